/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_heal.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/local/index/index.h"
#include "engine/local/store/storage.h"
#include "engine/sync/transfer/transfer_check.h"
#include "engine/sync/transfer/transfer_bitrot.h"
#include "engine/sync/transfer/transfer_missing.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/transfer/transfer_wait.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "util/intl.h"
#include "util/mem.h"

/* A version that was replaced or withdrawn cannot be repaired: nobody seeds it,
 * and an update may already own its path. A secondary copy is the exception,
 * since it may find the data on this computer. */
static bool is_repairable(const struct transfer *t)
{
    return t->row->wish == INDEX_THIS_VERSION || t->row->role == INDEX_FURTHER;
}

void transfer_repair(struct transfer *t, uint64_t request,
                     transfer_repair_fn repair_original)
{
    struct waiting *w = transfer_check_enqueue(t, SCOPE_REPAIR, request);

    if (w != NULL) {
        w->repair_original = repair_original;
        transfer_touch(t);
    }
}

void transfer_confirm(struct transfer *t, uint64_t request)
{
    if (t->core->is_stopping) {
        core_reply(t->core, request, P2P_ECANCELED, _("p2ptui is stopping"));
    } else {
        transfer_check_ask(t, SCOPE_CHANGED, request);
    }
}

/* Only the owner ends a pause. A transfer that has failed tries again. */
static void run_for_repair(struct transfer *t)
{
    if (t->row->is_paused) {
        transfer_tell_repair(t);
    } else {
        transfer_set_paused(t, false);
    }
}

void transfer_heal_unchecked(struct transfer *t)
{
    struct waiting *w = STAILQ_FIRST(&t->waiters[GOAL_CHECK]);

    if (transfer_is_lost(t)) {
        core_reply(t->core, transfer_waiter_take(w), P2P_EIO, t->reason);
    } else if (w->scope != SCOPE_REPAIR ||
               (!t->is_update && t->record->mode == ITEM_FETCH)) {
        core_reply(t->core, transfer_waiter_take(w), P2P_EBUSY,
                   _("it is not complete; the download verifies every piece"));
    } else if (!is_repairable(t)) {
        transfer_refuse_outdated(t, transfer_waiter_take(w));
    } else {
        /* An update leaves changed files alone, so let it finish and repair
         * afterwards. */
        transfer_waiter_move(w, GOAL_COMPLETE);
        run_for_repair(t);
    }
}

static bool repairs_itself(const struct transfer *t)
{
    return !t->record->is_original && t->row->role == INDEX_MAIN &&
           !t->row->is_paused && is_repairable(t);
}

static void tell_decay(struct transfer *t)
{
    const struct item_record *r = t->record;
    char *text = transfer_bitrot_text(t, repairs_itself(t));

    if (text != NULL) {
        core_notice(t->core, r->is_original ? NOTICE_ERROR : NOTICE_WARNING,
                    r->group, r->name, "%s/%s: %s", r->directory, r->file_name,
                    text);
    }
    free(text);
}

/* Download the files with bit rot again. ITEM_MEND replaces only the
 * mismatching files that have a stamp, so the stamps of the other mismatching
 * files are cleared. */
static void repair_decay(struct transfer *t)
{
    struct item_record *r = t->record;

    for (uint32_t i = 0; i < r->manifest->file_count; i++) {
        if (!choice_is_whole(&r->manifest->files[i], r->good) &&
            !transfer_bitrot_has(t, i, &r->stamps[i])) {
            r->stamps[i] = (struct storage_stamp){0};
        }
    }
    transfer_remember(t);
    transfer_choice_renew(t, ITEM_MEND);
}

static void repair_download(struct transfer *t, struct waiting *w)
{
    if (is_repairable(t)) {
        transfer_waiter_move(w, GOAL_COMPLETE);
        transfer_choice_renew(t, ITEM_REPAIR);
        run_for_repair(t);
    } else if (t->is_damaged) {
        transfer_refuse_outdated(t, transfer_waiter_take(w));
    } else {
        core_notice(t->core, NOTICE_WARNING, t->record->group, t->record->name,
                    _("%s is no longer shared in this version, so missing "
                      "links and empty files are not put back"),
                    t->record->name);
        transfer_waiter_move(w, GOAL_COMPLETE);
    }
}

void transfer_heal(struct transfer *t)
{
    struct waiting *w = STAILQ_FIRST(&t->waiters[GOAL_REPAIR]);

    /* An update may have begun at this path and taken over the copy's
     * record. */
    if (t->record->stamps == NULL ||
        index_copy_at(t->core->index, &t->record->listing, t->row->directory,
                      t->row->file_name) != t->row) {
        core_reply(t->core, transfer_waiter_take(w), P2P_EBUSY,
                   _("it changed while it was checked; try again"));
    } else if (w->request == 0) { /* no command: a check found bit rot */
        (void)transfer_waiter_take(w);
        tell_decay(t);
        if (repairs_itself(t) && t->more == NULL &&
            transfer_bitrot_has_any(t)) {
            repair_decay(t);
        }
    } else if (!transfer_is_at_original(t)) {
        repair_download(t, w);
    } else if (transfer_bitrot_has_any(t)) {
        const transfer_repair_fn repair = w->repair_original;

        repair(t->core, t->hash, transfer_waiter_take(w));
    } else {
        char *text = transfer_missing_advise_revert(
            t, mem_strdup(_("this is your original, and the change is not bit "
                            "rot, so it is not overwritten; share it again, or "
                            "download a copy to another path")));

        core_reply(t->core, transfer_waiter_take(w), P2P_EINVAL, text);
        free(text);
    }
}
