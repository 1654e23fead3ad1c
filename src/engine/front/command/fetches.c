/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/fetches.h"

#include <stdlib.h>
#include <string.h>

#include "engine/group/catalog/catalog.h"
#include "engine/local/index/index.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/oldversion/oldversion_access.h"
#include "engine/sync/share/sharing_version.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/glimpse.h"
#include "engine/sync/transfer/transfer_row.h"
#include "msgq/status.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"

/* The next task that fetches. A screen's previews do not count. */
static struct task *next_fetch(struct core *c, struct task *t)
{
    do {
        t = tasks_next(c, NULL, t);
    } while (t != NULL && (t->glimpse == NULL ||
                           (t->command->kind == COMMAND_LOOK &&
                            core_is_of_screen(c, t->command->request))));
    return t;
}

/* The task that fetches for the item of a command, or NULL. */
static struct task *find_fetch(struct core *c, const struct command *command)
{
    struct task *t = NULL;

    while (command->name != NULL && (t = next_fetch(c, t)) != NULL) {
        const char *group = t->command->group;
        const struct catalog *k = filelist_loaded(c->files, group);
        const struct catalog_file *f =
            k != NULL ? catalog_find(k, command->name, &(struct err){0}) : NULL;

        if ((command->group == NULL || text_equal(command->group, group)) &&
            (f != NULL ? text_equal(f->name, t->item.name) &&
                             text_equal(f->by, t->item.by)
                       : text_equal(command->name, t->item.name))) {
            break;
        }
    }
    return t;
}

/* ---- Showing them -------------------------------------------------------- */

/* A sentence without figures, since `status` stores each change; free(). */
static char *describe(const struct task *t)
{
    static const char *const words[COMMAND_KIND_COUNT] = {
        [COMMAND_REVERT] = "revert",
        [COMMAND_DOWNLOAD_FILE] = "get --version",
        [COMMAND_TAKE_ADDED] = "take_additions",
        [COMMAND_VERIFY] = "verify --repair",
        [COMMAND_LOOK] = "look",
    };
    const char *word = words[t->command->kind];
    char *name = spelling_shown(t->item.name);
    char *text = mem_printf(
        glimpse_measure(t->glimpse).peers > 0
            ? _("'%s' is fetching files of %s")
            : _("'%s' waits for a seeder of %s"),
        word != NULL ? word : command_kind_name(t->command->kind), name);

    free(name);
    return text;
}

void fetches_add_transfers(struct core *c, struct rows *rows)
{
    struct task *t = NULL;

    while ((t = next_fetch(c, t)) != NULL) {
        const struct event_progress p = glimpse_measure(t->glimpse);

        *(struct row_transfer *)rows_add(rows) = (struct row_transfer){
            .group = mem_strdup(t->command->group),
            .name = mem_strdup(t->item.name),
            .item_name = mem_strdup(t->item.name),
            .path = mem_strdup(""),
            .state = p.peers > 0 ? TRANSFER_LOADING : TRANSFER_WAITING,
            .cause = mem_strdup("fetching"),
            .reason = describe(t),
            .size = p.total,
            .have = p.done,
            .rate_down = p.rate,
            .eta = p.eta,
            .peers = p.peers,
            .is_main = true};
        core_stir(c); /* no transfer keeps the tick going */
    }
}

void fetches_add_status(struct core *c, struct rows *list)
{
    struct task *t = NULL;

    while ((t = next_fetch(c, t)) != NULL) {
        char *key = mem_join(command_kind_name(t->command->kind), t->item.name);
        char *text = describe(t);

        status_add(list,
                   (struct status_entry){.kind = STATUS_FETCHING,
                                         .key = key,
                                         .group = t->command->group,
                                         .name = t->item.name,
                                         .message = mem_printf("%s.", text)});
        free(text);
        free(key);
    }
}

bool fetches_answer_why(struct core *c, const struct command *command)
{
    const struct task *t = find_fetch(c, command);
    const struct index_row *row =
        t != NULL ? index_main(c->index, &t->item, INDEX_ANY_KIND) : NULL;
    struct rows rows;
    char *text;

    if (t == NULL || (row != NULL && row->state == INDEX_INCOMPLETE)) {
        return false; /* the question is about the download */
    }
    text = describe(t);
    rows_init(&rows, ROWS_FIELDS);
    core_add_field(&rows, "cause", _("Cause"), "fetching");
    core_add_field(&rows, "reason", _("Why"), text);
    core_reply_rows(c, command->request, &rows);
    free(text);
    return true;
}

/* ---- Events -------------------------------------------------------------- */

void fetches_set_membership(struct core *c, struct membership *m)
{
    const struct task *t = NULL;

    while ((t = tasks_next(c, NULL, t)) != NULL) {
        if (t->glimpse != NULL) {
            glimpse_set_membership(t->glimpse, m);
        }
    }
}

void fetches_note_withdrawal(struct core *c, const char *group,
                             const char *hash)
{
    const struct catalog *k = filelist_loaded(c->files, group);
    const struct catalog_file *f = k != NULL ? catalog_get(k, hash) : NULL;
    const struct index_row *row = index_get_hex(c->index, hash);
    struct listing l;

    if (f != NULL) {
        l = catalog_listing(f);
    } else if (row != NULL) {
        indexrow_listing(row, &l);
    } else {
        return;
    }
    tasks_end(c, (struct task_scope){.need = TASK_ITEM, .item = &l});
}

/* Whether the item has a newer version that its copy here did not publish. */
static bool is_superseded(const struct task *t)
{
    struct core *c = t->core;
    const struct catalog_file *f = oldversion_access_listed(
        filelist_loaded(c->files, t->command->group), t->item.by, t->item.name);
    const struct index_row *own =
        index_main(c->index, &t->item, INDEX_ANY_KIND);

    if (f == NULL || f->serial <= t->item.serial ||
        strcmp(f->hash, t->item.hash) == 0) {
        return false;
    }
    return own == NULL ||
           (own != index_get_hex(c->index, f->hash) && !sharing_is_at(c, own));
}

void fetches_check_versions(struct core *c)
{
    const struct task *t = tasks_next(c, NULL, NULL);

    while (t != NULL && !c->is_stopping) {
        const struct task *next = tasks_next(c, NULL, t);

        if ((t->needs & TASK_VERSION) != 0 && t->item.hash[0] != '\0' &&
            is_superseded(t) &&
            tasks_end(c, (struct task_scope){.need = TASK_VERSION,
                                             .item = &t->item})) {
            next = tasks_next(c, NULL, NULL); /* the list has changed */
        }
        t = next;
    }
}

bool fetches_pause(struct core *c, const struct command *command)
{
    const struct task *t = find_fetch(c, command);
    bool has_copy;

    if (t == NULL) {
        return false;
    }
    if (!core_is_of_screen(c, command->request)) {
        char *text = describe(t);

        core_warn(c, command->request, "fetching", t->command->group,
                  _("%s. That goes on until you end that command."), text);
        free(text);
        return false;
    }
    has_copy = index_main(c->index, &t->item, INDEX_ANY_KIND) != NULL;
    (void)tasks_cancel(c, t->command->request);
    if (!has_copy) {
        core_reply(c, command->request, 0, NULL);
    }
    return !has_copy;
}

bool fetches_remove(struct core *c, const struct command *command)
{
    const struct task *t = find_fetch(c, command);
    struct listing l;
    const struct task_scope gone = {.need = TASK_FILES, .item = &l};
    struct index_row *row;
    const int rv = transfer_row_of_command(c, command, &row, &(struct err){0});

    if (rv == 0 && row->role == INDEX_MAIN) {
        indexrow_listing(row, &l);
        tasks_end(c, gone);
    } else if (rv == P2P_ENOENT && t != NULL && command->at == NULL) {
        l = t->item;
        tasks_end(c, gone);
        return local_copies_find_pending(c, command) == NULL;
    }
    return false;
}
