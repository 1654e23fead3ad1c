/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/fetches.h"

#include <string.h>

#include "engine/group/catalog/catalog.h"
#include "engine/local/index/index.h"
#include "engine/sync/order/order_control.h"
#include "engine/sync/past/pastaccess.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/glimpse.h"
#include "engine/sync/transfer/transfer_row.h"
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
    const struct catalog_file *f = pastaccess_listed(
        filelist_loaded(c->files, t->command->group), t->item.by, t->item.name);
    const struct index_row *own =
        index_main(c->index, &t->item, INDEX_ANY_KIND);

    if (f == NULL || f->serial <= t->item.serial ||
        strcmp(f->hash, t->item.hash) == 0) {
        return false;
    }
    return own == NULL || (own != index_get_hex(c->index, f->hash) &&
                           (c->is_sharing == NULL || !c->is_sharing(c, own)));
}

void fetches_check_versions(struct core *c)
{
    const struct task *t = tasks_next(c, NULL, NULL);

    while (t != NULL && !c->is_stopping) {
        const struct task *next = tasks_next(c, NULL, t);

        if ((t->needs & TASK_VERSION) != 0 && t->item.name[0] != '\0' &&
            is_superseded(t) &&
            tasks_end(c, (struct task_scope){.need = TASK_VERSION,
                                             .item = &t->item})) {
            next = tasks_next(c, NULL, NULL); /* the list has changed */
        }
        t = next;
    }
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
        return order_control_named(c, command) == NULL;
    }
    return false;
}
