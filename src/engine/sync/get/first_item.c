/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/get/first_item.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/sync/get/downloadcmd.h"
#include "engine/sync/lookup/group_search.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_row.h"
#include "trust/roster.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

struct first_item {
    struct task task;
    char *group; /* the empty one that the command may mean */
    bool is_waiting;
};

static void clear(void *task)
{
    struct first_item *w = task;

    free(w->group);
}

static const struct task_type first_item_task = {
    .size = sizeof(struct first_item), .clear = clear};

static bool is_empty(const struct catalog *k)
{
    return k != NULL && catalog_totals(k)->files == 0;
}

static void download(void *task)
{
    struct task *t = task;

    downloadcmd_run(t->core, t->command);
    task_free(t);
}

/* Without a current list, the download reports what is wrong. */
static void on_listed(void *task, int code, const char *text,
                      const struct catalog *k)
{
    struct first_item *w = task;
    struct task *t = &w->task;

    if (!task_resume(t, code == P2P_ECANCELED ? code : 0, text)) {
        return;
    }
    if (!is_empty(k) || filelist_is_old(t->core->files, t->command->group)) {
        download(t);
        return;
    }
    task_tell_wait(t->core, t->command->request,
                   mem_printf(_("%s has no files yet. Waiting for the first "
                                "share, which may still be hashing."),
                              t->command->group));
    w->is_waiting = true;
    task_await(t);
}

static void ask_for_list(struct first_item *w)
{
    struct task *t = &w->task;

    mem_set_string(&t->command->group, w->group);
    t->needs |= TASK_FRONT | TASK_GROUP;
    (void)snprintf(t->item.name, sizeof t->item.name, "%s", t->command->name);
    filelist_ask_known(t->core->files, w->group, t->command->name, on_listed,
                       w);
}

static void on_searched(void *task, int code, const char *text,
                        const char *group)
{
    (void)group;
    if (!task_resume(task, code == P2P_ECANCELED ? code : 0, text)) {
        return;
    }
    if (code == P2P_ENOENT) {
        ask_for_list(task);
    } else {
        download(task);
    }
}

/* Among several groups, AUTHOR/NAME can only mean one that has the author. */
static bool may_mean(struct core *c, const struct command *command,
                     const struct group *g)
{
    const char *slash = strchr(command->name, '/');
    char *author;
    bool has_author;

    if (command->group != NULL) {
        return g == group_find(c, command->group);
    }
    if (map_count(c->groups) == 1 || slash == NULL) {
        return map_count(c->groups) == 1;
    }
    author = mem_strndup(command->name, (size_t)(slash - command->name));
    has_author = group_roster(g) != NULL &&
                 roster_find_name(group_roster(g), author) != NULL;
    free(author);
    return has_author;
}

/* Goes by the stored lists, so that an ordinary download asks nothing more. */
static const char *find_empty_group(struct core *c,
                                    const struct command *command)
{
    const struct group *g;
    size_t cursor = 0;

    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        if (may_mean(c, command, g) &&
            !filelist_must_wait(c->files, group_name(g)) &&
            is_empty(filelist_catalog(c->files, group_name(g)))) {
            return group_name(g);
        }
    }
    return NULL;
}

static bool may_wait(struct core *c, const struct command *command)
{
    struct index_row *row;

    return command_has(command, COMMAND_OPTION_BY_HAND) &&
           command->name != NULL && c->session != NULL &&
           transfer_row_choose(c, command->group, command->name, &row,
                               &(struct err){0}) == P2P_ENOENT;
}

void first_item_get(struct core *c, const struct command *command)
{
    const char *group =
        may_wait(c, command) ? find_empty_group(c, command) : NULL;
    struct first_item *w;

    if (group == NULL) {
        downloadcmd_run(c, command);
        return;
    }
    w = task_new(c, command, &first_item_task);
    w->group = mem_strdup(group);
    if (command->group == NULL) {
        group_search_start(c, command->name, on_searched, w);
    } else {
        ask_for_list(w);
    }
}

void first_item_check(struct core *c)
{
    struct first_item *w = tasks_next(c, &first_item_task, NULL), *next;

    for (; w != NULL; w = next) {
        next = tasks_next(c, &first_item_task, &w->task);
        if (w->is_waiting && !is_empty(filelist_loaded(c->files, w->group))) {
            w->is_waiting = false;
            task_sleep(&w->task, 0, download);
        }
    }
}

void first_item_refresh(struct core *c, const char *group)
{
    const struct task *t = NULL;

    while ((t = tasks_next(c, &first_item_task, t)) != NULL) {
        if (text_equal(t->command->group, group)) {
            filelist_ask(c->files, group, t->command->name, NULL, NULL);
            return;
        }
    }
}
