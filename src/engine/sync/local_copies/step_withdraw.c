/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/step_withdraw.h"

#include <string.h>

#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/local/index/additions_name.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/provenance.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/lookup/newer.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/transfer/transfer_update.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/event.h"
#include "trust/listing.h"
#include "util/intl.h"
#include "util/text.h"

/* Whether an `unpublish` command is running on this computer. The tracker's
 * notice of the withdrawal may arrive before its reply to that command. */
static bool is_withdrawing(const struct core *c)
{
    const struct task *t = NULL;

    do {
        t = tasks_next(c, NULL, t);
    } while (t != NULL &&
             (t->command == NULL || t->command->kind != COMMAND_UNPUBLISH));
    return t != NULL;
}

/* Tell the user of a withdrawal, unless the reply to their own `unpublish` on
 * this computer says so. */
static void tell_withdrawn(struct core *c, const struct index_row *row,
                           const char *by)
{
    if (!text_equal(by, profile_user(c->profile))) {
        core_notice(c, NOTICE_INFO, row->group, row->name,
                    _("%s was withdrawn from %s by %s, says the tracker; your "
                      "copy stays on disk"),
                    row->name, row->group, by);
    } else if (!is_withdrawing(c)) {
        core_notice(c, NOTICE_INFO, row->group, row->name,
                    _("%s was withdrawn from %s; your copy stays on disk"),
                    row->name, row->group);
    }
}

void local_copies_retire(struct core *c, const uint8_t hash[32], const char *by,
                         bool is_replaced)
{
    struct index_row *row = NULL;

    while ((row = index_with_hash(c->index, hash, row)) != NULL) {
        if (row->role == INDEX_FURTHER) {
            index_changed(c->index, row); /* step_active.c chooses again */
        }
    }
    row = index_get(c->index, hash);
    if (row == NULL || row->wish != INDEX_THIS_VERSION ||
        transfer_is_going(row->transfer)) {
        return;
    }
    /* A watch that withdraws its additions posts a notice of its own. */
    if (!is_replaced && !(additions_is_row(row) && row->is_watched &&
                          text_equal(by, row->publisher))) {
        tell_withdrawn(c, row, by);
    }
    if (row->is_original && text_equal(row->by, profile_user_id(c->profile)) &&
        (!is_replaced || row->is_served)) {
        provenance_note_original(profile_db(c->profile), row);
        /* With this flag set, the status list keeps a note after the row is
         * removed. */
        row->is_taken_down =
            !row->is_served && !additions_is_row(row) && !is_withdrawing(c);
        local_copies_forget(c, row, 0);
    } else {
        transfer_update_retire(c, row, is_replaced);
    }
}

void step_withdraw_halt(struct core *c, struct index_row *row)
{
    (void)c;
    transfer_update_halt(row->transfer);
}

/* Another member offers the new version `f` directly. Ends the older versions,
 * as the tracker's notice of a new version would. */
static void end_older(struct core *c, const char *group,
                      const struct catalog_file *f)
{
    const struct listing l = catalog_listing(f);
    struct index_row *row, *next = index_named(c->index, l.name, NULL);
    uint8_t hash[INDEX_HASH];

    while ((row = next) != NULL) {
        next = index_named(c->index, l.name, row);
        if (row->serial < l.serial &&
            (!row->is_original || row == original_behind(c, &l)) &&
            strcmp(row->by, l.by) == 0 && strcmp(row->group_id, l.group) == 0 &&
            row != index_listed(c->index, &l) &&
            listing_is_by_author(&l, group_roster(group_find(c, group)))) {
            memcpy(hash, row->hash, sizeof hash);
            local_copies_end_requests(c, hash, true);
            local_copies_retire(c, hash, NULL, true);
        }
    }
}

void step_withdraw_note_listed(struct core *c, const char *group,
                               const struct catalog_file *f)
{
    struct index_row *held;

    if (f->is_nearby && f->publisher != NULL) {
        end_older(c, group, f);
    }
    held = newer_note(c->local_copies->newer, f, NULL);
    if (held != NULL && held->wish == INDEX_NOT_WANTED) {
        /* The copy was replaced, not withdrawn, so list it again. */
        transfer_update_retire(c, held, true);
    }
}
