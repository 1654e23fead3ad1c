/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/step_role.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/index/index.h"
#include "engine/local/index/kept.h"
#include "engine/local/index/roles.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/step_pause.h"
#include "engine/sync/local_copies/step_row.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_secondary.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/event.h"
#include "trust/listing.h"
#include "util/intl.h"
#include "util/mem.h"

void local_copies_demote(struct core *c, struct index_row *row)
{
    const bool is_paused = row->state == INDEX_INCOMPLETE;
    const bool was_stopped = step_pause_is_stopped(row);
    struct listing item;

    if (is_paused && row->transfer != NULL) {
        transfer_secondary_end_waits(row->transfer);
    }
    item_base_note_demotion(profile_db(c->profile), row->copy);
    index_set_role(c->index, row, INDEX_FURTHER);
    if (row->transfer != NULL) {
        transfer_set_running(row->transfer, !is_paused);
    } else {
        transfer_pool_set_running(c, row, !is_paused);
    }
    if (was_stopped) {
        indexrow_listing(row, &item);
        step_pause_secondaries(c, &item);
    }
    (void)item_save_wish(profile_db(c->profile), row);
}

/* Its role and its record go at once, since its transfer may take a while to
 * end. */
static void forget_original(struct core *c, struct index_row *row)
{
    index_set_role(c->index, row, INDEX_FURTHER);
    item_forget(profile_db(c->profile), row->key);
    if (row->transfer != NULL) {
        transfer_remove(row->transfer, 0);
    } else {
        step_row_forget_idle(c, row);
    }
}

/* Take the main role from `loser`. An original is forgotten rather than
 * demoted, because it must never become a download, whose files `remove` would
 * delete. Returns a message for the user; free() it. */
static char *take_role(struct core *c, const struct role_candidate *loser)
{
    struct profiledb *db = profile_db(c->profile);
    struct index_row *row = loser->row, *winner = loser->winner;
    const bool ends = row->transfer != NULL &&
                      transfer_choice_gives_way(row->transfer) &&
                      transfer_choice_is_abandoned(row->transfer, true);
    char *text = mem_printf(
        loser->is_original
            ? _("the original is %s/%s; %s/%s is forgotten, and any files "
                "stay there")
        : ends ? _("%s/%s replaces the unfinished download to %s/%s; any "
                   "finished files stay there")
               : _("the main copy is now %s/%s; %s/%s stays as a secondary "
                   "copy"),
        winner->directory, winner->file_name, row->directory, row->file_name);

    core_notice(c, NOTICE_INFO, row->group, row->name, "%s: %s", row->name,
                text);
    /* If both rows are active with the same hash, only the earlier one has
     * begun to serve, so the loser may have nothing to stop. */
    if (memcmp(row->hash, winner->hash, INDEX_HASH) == 0 &&
        !winner->is_standby) {
        if (row->is_offered ||
            (row->transfer != NULL && transfer_has_swarm(row->transfer))) {
            transfer_pool_deactivate(c, row);
        }
        index_set_standby(c->index, row, true);
    }
    if (loser->is_original) {
        forget_original(c, row);
        return text;
    }
    if (!winner->is_original && kept_choice(db, winner->copy) == KEEP_UNSET) {
        kept_set_choice(db, winner->copy, kept_choice(db, row->copy));
    }
    local_copies_demote(c, row);
    if (ends) {
        transfer_discard(row->transfer);
    }
    return text;
}

/* Collect the copies that compete for the main role; the caller frees *out. A
 * copy that is being created competes only once it is open. On a tie the copy
 * that has just changed loses, unless the user has shared it. */
static size_t list_candidates(struct index *x, struct role_change change,
                              struct role_candidate **out)
{
    struct index_row *row = NULL;
    size_t count = 0;

    while ((row = index_named_copy(x, change.name, row)) != NULL) {
        const struct transfer *t = row->transfer;
        struct role_candidate k = {.row = row,
                                   .is_original = t != NULL
                                                      ? transfer_is_original(t)
                                                      : row->is_original,
                                   .claims = row == change.row && change.claims,
                                   .tiebreak = row->state != INDEX_INCOMPLETE};

        if (row == change.row) {
            k.tiebreak = t != NULL && transfer_is_new_share(t) ? 2 : -1;
        } else if (t != NULL && transfer_is_being_created(t)) {
            continue;
        }
        if ((row->role == INDEX_MAIN || k.claims) && row->pending == NULL &&
            !transfer_is_going(t)) {
            *out = mem_resize(*out, count + 1, sizeof k);
            (*out)[count++] = k;
        }
    }
    return count;
}

void step_role_assign(struct core *c, struct role_change change)
{
    struct role_candidate *all = NULL;
    const size_t count = list_candidates(c->index, change, &all);

    if (count > 0) {
        roles_assign(all, count);
    }
    /* Losers are sorted after their winners. Go backwards, so that a kill in
     * between does not leave both as main copies. */
    for (size_t i = count; i-- > 0;) {
        if (all[i].winner != NULL && all[i].row->role == INDEX_MAIN) {
            char *text = take_role(c, &all[i]);
            const char *first = task_text(c, change.request);
            char *both =
                first != NULL ? mem_printf("%s; %s", first, text) : NULL;

            task_set_text(c, change.request, both != NULL ? both : text);
            free(both);
            free(text);
        } else if (all[i].winner == NULL && all[i].claims) {
            index_set_role(c->index, all[i].row, INDEX_MAIN);
            (void)item_save_wish(profile_db(c->profile), all[i].row);
        }
    }
    free(all);
}

/* Stored rows are read in the order of their keys, so those of one item are
 * adjacent. */
void step_role_assign_all(struct core *c)
{
    uint8_t last_item[XATTR_TAG_ITEM] = {0};
    const struct index_row *row;
    size_t cursor = 0;

    while ((row = index_next(c->index, NULL, &cursor)) != NULL) {
        const bool has_rival =
            memcmp(last_item, row->copy, sizeof last_item) == 0 ||
            index_with_hash(c->index, row->hash, row) != NULL;

        memcpy(last_item, row->copy, sizeof last_item);
        if (has_rival) {
            step_role_assign(c, (struct role_change){.name = row->name});
        }
    }
}
