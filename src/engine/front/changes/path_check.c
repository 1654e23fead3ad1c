/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/changes/path_check.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/task.h"
#include "engine/front/changes/sharecheck.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/rules/rules.h"
#include "engine/local/store/unpublished.h"
#include "engine/sync/mirror/mirrors.h"
#include "engine/sync/mirror/published_folders.h"
#include "engine/sync/mirror/serve_hidden.h"
#include "engine/sync/lookup/original.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/spelling.h"
#include "util/text.h"
#include "wire/ignore.h"

struct path_check {
    struct task task;
    struct profiledb *db;
    char *group;
    char *path; /* without trailing slashes */

    /* Set by workers. */
    char *real; /* NULL if the path does not exist */
    struct rules_named verdict;
    bool is_unpublished; /* a served file that somebody took off the list */
    char *hidden;        /* serve_hidden_find() */
    struct published_folders *folders;
    const char *folder; /* the one of `folders` in which the path lies */
};

static void clear(void *check)
{
    struct path_check *k = check;

    free(k->group);
    free(k->path);
    free(k->real);
    free(k->verdict.path);
    free(k->hidden);
    published_folders_free(k->folders);
}

static const struct task_type check_task = {.size = sizeof(struct path_check),
                                            .clear = clear};

static char *printable(const char *path)
{
    return name_escape_printable(path, strlen(path));
}

/* free() the result. */
static char *parent_of(const char *path)
{
    const size_t length = (size_t)(strrchr(path, '/') - path);

    return mem_strndup(path, length > 0 ? length : 1);
}

/* Whether the group has an item of the user's from `path`. A served file does
 * not count, since its directory's patterns decide what it publishes. */
static bool is_shared_from(const struct path_check *k, const char *path)
{
    struct core *c = k->task.core;
    char *directory = parent_of(path);
    const char *name = strrchr(path, '/') + 1;
    const struct index_row *row = NULL;
    bool is_shared = false;

    while (!is_shared &&
           (row = index_at(c->index, directory, name, row)) != NULL) {
        const bool is_listed =
            !row->is_withdrawn || original_newer(c, row) != NULL;

        is_shared = is_listed && !row->is_served &&
                    strcmp(row->group, k->group) == 0 &&
                    text_equal(row->by, profile_user_id(c->profile));
    }
    free(directory);
    return is_shared;
}

static bool is_allowed(const struct path_check *k, const char *path)
{
    if (command_has(k->task.command, COMMAND_OPTION_FORCE)) {
        return true;
    }
    return k->task.command->kind == COMMAND_SERVE
               ? mirrors_is_served(k->task.core->mirrors, k->group, path)
               : is_shared_from(k, path);
}

static void pass_on(struct core *c, const struct command *command)
{
    if (command->kind == COMMAND_SERVE) {
        mirrors_command(c, command);
    } else {
        sharecheck_run(c, command);
    }
}

/* ---- Refusals ------------------------------------------------------------ */

/* Takes `text`, which is not cut to ERR_TEXT_MAX since it ends with the advice.
 * `cause` may be NULL. */
static void fail(struct path_check *k, char *text, const char *cause)
{
    struct event *e = event_new(EVENT_REPLY);

    e->request = k->task.command->request;
    e->code = P2P_EINVAL;
    e->text = text;
    if (cause != NULL) {
        rows_init(&e->rows, ROWS_FIELDS);
        core_add_field(&e->rows, "private", "", cause);
    }
    core_post(k->task.core, e);
    task_free(&k->task);
}

/* How a script can share the path; free(). */
static char *advise(const struct path_check *k)
{
    char *directory, *shown, *line, *advice;

    if (k->is_unpublished) {
        return mem_strdup(_("It is shared only if you name it alone."));
    }
    /* A '!' line would publish it with that folder too. */
    if (k->folder != NULL || !k->verdict.accepts_line) {
        return mem_strdup(_("To publish it anyway, name it alone on a "
                            "terminal, or use a copy in another place."));
    }
    directory = parent_of(k->verdict.path);
    shown = printable(directory);
    line = ignore_line_for(strrchr(k->verdict.path, '/') + 1);
    advice = mem_printf(_("To publish it anyway, name it alone on a terminal, "
                          "or add the line '!%s' to %s/%s."),
                        line, shown, IGNORE_FILE);
    free(line);
    free(shown);
    free(directory);
    return advice;
}

static void refuse_private(void *check)
{
    struct path_check *k = check;
    const struct command *command = k->task.command;
    const char *reason = k->is_unpublished ? _("it was unpublished")
                                           : leftout_reason(k->verdict.cause);
    char *path = printable(k->path), *advice = advise(k);
    char *cause = mem_printf(_("%s is private (%s)."), path, reason);

    if (core_is_of_screen(k->task.core, command->request)) {
        fail(k, mem_strdup(cause), cause);
    } else if (command_has(command, COMMAND_OPTION_SEVERAL)) {
        core_warn(k->task.core, command->request, "not_shared", k->group,
                  _("Left out: %s (%s). %s"), path, reason, advice);
        task_end(&k->task, 0, NULL);
    } else {
        fail(k, mem_printf("%s %s", cause, advice), cause);
    }
    free(cause);
    free(advice);
    free(path);
}

static void refuse_hidden(struct path_check *k)
{
    char *hidden = printable(k->hidden);
    char *path = spelling_escaped(k->path), *group = spelling_escaped(k->group);

    fail(k,
         mem_printf(_("A '!' line asks for %s, but a hidden or temporary name "
                      "cannot be served. Remove that line, or share the "
                      "directory as a folder: p2ptui share %s %s --watch"),
                    hidden, path, group),
         NULL);
    free(group);
    free(path);
    free(hidden);
}

/* ---- Steps --------------------------------------------------------------- */

static void find_folder(void *check)
{
    struct path_check *k = check;
    char *directory = parent_of(k->verdict.path);

    k->folder = published_folders_find(k->folders, directory);
    free(directory);
}

/* Naming an unpublished file brings it back, but a wildcard must not. */
static void examine_unpublished(struct path_check *k)
{
    struct unpublished *u = unpublished_load(k->db, k->group);

    if (u->code < 0) {
        (void)err_set(&k->verdict.err, P2P_EIO, _("cannot read %s"),
                      "profile.db");
    } else {
        k->is_unpublished = map_get_text(u->files, k->real) != NULL;
    }
    unpublished_free(u);
}

static void examine(void *check)
{
    struct path_check *k = check;

    k->real = realpath(k->path, NULL);
    if (k->real == NULL) {
        return;
    }
    rules_ask_named(k->db, k->path, &k->verdict);
    if (k->task.command->kind == COMMAND_SERVE) {
        k->hidden = serve_hidden_find(k->db, k->real, &k->task.is_stopped);
    } else if (k->verdict.cause == LEFTOUT_NONE &&
               command_has(k->task.command, COMMAND_OPTION_SEVERAL) &&
               !command_has(k->task.command, COMMAND_OPTION_FORCE)) {
        examine_unpublished(k);
    }
}

static void on_examined(void *check)
{
    struct path_check *k = check;
    /* The next step reports a path that does not exist. */
    const bool is_exempt = k->real == NULL || is_allowed(k, k->real);

    if (k->hidden != NULL) {
        refuse_hidden(k);
    } else if (k->is_unpublished) {
        refuse_private(k);
    } else if (!is_exempt && k->verdict.cause != LEFTOUT_NONE) {
        k->folders = published_folders_list(k->task.core);
        task_read(&k->task, DISK_NORMAL, find_folder, refuse_private);
    } else if (!is_exempt && k->verdict.err.code != 0) {
        task_end(&k->task, k->verdict.err.code, k->verdict.err.text);
    } else {
        pass_on(k->task.core, k->task.command);
        task_free(&k->task);
    }
}

static const char *group_of(const struct core *c, const struct command *command)
{
    if (command->group == NULL && map_count(c->groups) == 1) {
        return group_name(map_next(c->groups, &(size_t){0}, NULL, NULL));
    }
    return command->group;
}

void path_check_run(struct core *c, const struct command *command)
{
    const char *group = group_of(c, command);
    struct path_check *k;

    if (group == NULL || command->path == NULL || command->path[0] != '/') {
        pass_on(c, command); /* which refuses it */
        return;
    }
    k = task_new(c, command, &check_task);
    k->db = profile_db(c->profile);
    k->group = mem_strdup(group);
    k->path = mem_strdup(command->path);
    for (size_t n = strlen(k->path); n > 1 && k->path[n - 1] == '/'; n--) {
        k->path[n - 1] = '\0';
    }
    if (command->kind != COMMAND_SERVE && is_allowed(k, k->path)) {
        pass_on(c, command);
        task_free(&k->task);
        return;
    }
    task_read(&k->task, DISK_NORMAL, examine, on_examined);
}
