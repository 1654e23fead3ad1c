/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/typedname.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/task.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/catalog/catalog_paths.h"
#include "engine/group/history/groupowner.h"
#include "engine/local/index/index.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/path_check/path_look.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_row.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"

char *typedname_group(struct core *c, const char *typed, bool takes_owner,
                      struct err *e)
{
    bool is_ambiguous = false;
    const struct group *g;
    size_t cursor = 0;

    if (typed == NULL || group_find(c, typed) != NULL) {
        return mem_strdup(typed);
    }
    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        if (spelling_is_equivalent(group_name(g), typed)) {
            return mem_strdup(group_name(g));
        }
    }
    g = takes_owner ? groupowner_find(c, typed, &is_ambiguous) : NULL;
    if (is_ambiguous) {
        err_set(e, P2P_EINVAL,
                _("several of your groups are %s; 'mygroups' shows a name for "
                  "each"),
                typed);
    }
    return mem_strdup(g != NULL ? group_name(g) : typed);
}

/* The roster itself knows the accents of some alphabets only. */
static void respell_user(struct core *c, struct command *command)
{
    const struct group *g =
        command->group != NULL ? group_find(c, command->group) : NULL;
    const struct roster *r = g != NULL ? group_roster(g) : NULL;

    if (r == NULL || command->user == NULL ||
        roster_find_name(r, command->user) != NULL) {
        return;
    }
    for (uint32_t i = 0; i < r->member_count; i++) {
        if (spelling_is_equivalent(r->members[i].card.name, command->user)) {
            mem_set_string(&command->user, r->members[i].card.name);
        }
    }
}

/* ---- Files -------------------------------------------------------------- */

struct typedname {
    struct task task;
    errand_handler handler;
    unsigned traits;
    struct spelling_search search;
    char *group;              /* of the best file here */
    uint8_t copy[INDEX_HASH]; /* that is looked at */
};

static void offer(struct typedname *n, const struct index_row *row)
{
    const struct command *command = n->task.command;
    struct listing l;

    indexrow_listing(row, &l);
    if ((row->role == INDEX_MAIN || command->at != NULL) &&
        (command->group == NULL || strcmp(command->group, row->group) == 0) &&
        listing_is_by(&l, row->publisher, command->name) &&
        spelling_search_offer(&n->search, row->name, NULL)) {
        mem_set_string(&n->group, row->group);
    }
}

static void search_here(struct typedname *n)
{
    const struct spelling_search *s = &n->search;
    struct index *x = n->task.core->index;
    const struct index_row *row = NULL;

    for (size_t i = 0; i < sizeof s->keys / sizeof *s->keys; i++) {
        while ((row = index_spelled(x, s->keys[i], row)) != NULL) {
            offer(n, row);
        }
    }
    for (size_t i = 0; i < sizeof s->hashed / sizeof *s->hashed; i++) {
        while (s->hashed[i] != NULL &&
               (row = index_named(x, s->hashed[i], row)) != NULL) {
            offer(n, row);
        }
    }
}

static void clear(void *task)
{
    struct typedname *n = task;

    spelling_search_close(&n->search);
    free(n->group);
}

/* Once `verify` no longer waits, a check must tell its findings itself. */
static bool end_expectation(void *task)
{
    struct typedname *n = task;

    if (n->task.command->kind == COMMAND_VERIFY) {
        transfer_pool_expect(n->task.core, n->copy, false);
    }
    return false;
}

static const struct task_type name_task = {.size = sizeof(struct typedname),
                                           .clear = clear,
                                           .on_stop = end_expectation};

static void on_open(void *arg)
{
    struct typedname *n = arg;

    if (task_resume(&n->task, 0, NULL)) {
        n->handler(n->task.core, n->task.command);
        task_free(&n->task);
    }
}

static void open_item(struct typedname *n, bool opens)
{
    struct index_row *row = NULL;

    if (opens) {
        (void)transfer_row_of_command(n->task.core, n->task.command, &row,
                                      &(struct err){0});
    }
    transfer_when_open(n->task.core, row, on_open, n);
}

/* `resume` does not need the main copy's files to seed a secondary copy. */
static bool needs_files(const struct typedname *n)
{
    struct core *c = n->task.core;
    const struct command *command = n->task.command;
    struct index_row *row;

    if (command->kind == COMMAND_RESUME &&
        transfer_row_of_command(c, command, &row, &(struct err){0}) == 0) {
        return !local_copies_has_stand_in(c, row);
    }
    return (n->traits & TRAIT_NEEDS_FILES) != 0;
}

static void on_looked(void *arg, enum path_verdict state, const char *why)
{
    struct typedname *n = arg;
    const struct command *command = n->task.command;

    (void)end_expectation(n);
    if (!task_resume(&n->task, 0, NULL)) {
        return;
    }
    if (why != NULL && needs_files(n) &&
        (state == PATH_DISK_ABSENT ||
         (command->options & COMMAND_OPTION_REPAIR) == 0)) {
        task_end(&n->task, P2P_EIO, why);
    } else {
        open_item(n, true);
    }
}

/* A handler finds an idle item open; one that speaks of its files, looked at.
 */
static void run(struct typedname *n)
{
    const struct command *command = n->task.command;
    const bool looks = (n->traits & (TRAIT_LOOKS | TRAIT_NEEDS_FILES)) != 0;
    struct index_row *row;
    struct err e = {0};

    if (looks && command->name != NULL &&
        transfer_row_of_command(n->task.core, command, &row, &e) == 0) {
        if (command->kind == COMMAND_VERIFY) {
            memcpy(n->copy, row->copy, INDEX_HASH);
            transfer_pool_expect(n->task.core, n->copy, true);
        }
        path_look(n->task.core, row, on_looked, n);
    } else {
        open_item(n, command->name != NULL &&
                         (n->traits & (TRAIT_NO_ITEM | TRAIT_UNOPENED)) == 0);
    }
}

static void respell_file(struct command *command, const char *name)
{
    char *typed = command->name;

    command->name = mem_printf("%.*s%s", (int)(listing_name_in(typed) - typed),
                               typed, name);
    free(typed);
}

/* `get` resolves served paths later (downloadcmd.c), and needs them as typed.
 */
static bool may_be_served(const struct catalog *k,
                          const struct command *command)
{
    return k != NULL && command->kind == COMMAND_DOWNLOAD_FILE &&
           command->version == NULL &&
           (catalog_paths_has_file(k, command->name) ||
            catalog_paths_prefers_directory(k, command->name,
                                            command->name_as_path));
}

static void on_listed(void *arg, int code, const char *text,
                      const struct catalog *k)
{
    struct typedname *n = arg;
    struct command *command = n->task.command;
    struct err e = {0};

    if (!task_resume(&n->task, code == P2P_ECANCELED ? code : 0, text)) {
        return;
    }
    if (k != NULL) {
        catalog_search(k, command->name, &n->search);
    }
    if (may_be_served(k, command)) {
        run(n);
    } else if (spelling_search_result(&n->search, &e) == NULL) {
        task_end(&n->task, e.code, e.text);
    } else if ((k == NULL || filelist_is_old(n->task.core->files, n->group)) &&
               (n->traits & TRAIT_EXACT_NAME) != 0 &&
               n->search.fit < SPELLING_SAME_NFC) {
        err_set(&e, P2P_ENOENT,
                _("%s is not on this computer; did you mean %s?"),
                command->name, n->search.best);
        task_end(&n->task, e.code, e.text);
    } else {
        respell_file(command, n->search.best);
        run(n);
    }
}

/* A download without a group searches all catalogs itself. */
static bool needs_search(struct core *c, const struct command *command)
{
    const struct catalog *k = NULL;

    if ((command->kind == COMMAND_DOWNLOAD_FILE && command->group == NULL) ||
        transfer_row_named(c, command->group, command->name) != NULL) {
        return false; /* and no catalog is loaded for it */
    }
    if (command->group != NULL && group_find(c, command->group) != NULL &&
        !filelist_must_wait(c->files, command->group)) {
        k = filelist_catalog(c->files, command->group);
    }
    return k == NULL ||
           catalog_named(k, listing_name_in(command->name)) == NULL;
}

void typedname_run(struct core *c, const struct command *command,
                   unsigned traits, errand_handler handler)
{
    struct typedname *n = task_new(c, command, &name_task);

    n->handler = handler;
    n->traits = traits;
    respell_user(c, n->task.command);
    if (command->name != NULL && (traits & TRAIT_NO_ITEM) == 0 &&
        needs_search(c, command)) {
        spelling_search_init(&n->search, listing_name_in(command->name));
        search_here(n);
    }
    if (n->group != NULL) {
        filelist_ask_known(c->files, n->group, command->name, on_listed, n);
    } else {
        run(n);
    }
}
