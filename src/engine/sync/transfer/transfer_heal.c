/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_heal.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/local/index/index.h"
#include "engine/local/store/item.h"
#include "engine/local/store/storage.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_check.h"
#include "engine/sync/transfer/transfer_decay.h"
#include "engine/sync/transfer/transfer_internal.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "engine/sync/transfer/transfer_update.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/transfer/transfer_wait.h"
#include "util/intl.h"

/* Nobody gives another version, and its place may be an update's already. */
static bool is_repairable(const struct transfer *t)
{
    return t->row->wish == INDEX_THIS_VERSION;
}

static void repair(struct transfer *t, uint64_t request)
{
    if (transfer_is_opening(t)) {
        transfer_postpone(t, request, repair);
    } else if (t->record->complete || transfer_is_going(t) ||
               (!t->is_update && t->record->mode == ITEM_FETCH)) {
        t->repair_request = request;
        transfer_verify(t, request);
    } else if (!is_repairable(t)) {
        transfer_refuse_outdated(t, request);
    } else {
        /* That leaves changed files as they are. */
        transfer_when_complete(t, request, repair);
        if (t->record->wish != ITEM_RUN) {
            transfer_resume(t, 0);
        }
    }
}

void transfer_repair(struct transfer *t, uint64_t request,
                     transfer_repair_fn repair_original)
{
    t->repair_original = repair_original;
    repair(t, request);
}

static void tell_result(struct transfer *t, uint64_t request)
{
    if (transfer_is_opening(t) || transfer_is_checking(t)) {
        transfer_postpone(t, request, tell_result);
    } else if (transfer_is_lost(t) || transfer_check_is_due(t)) {
        core_reply(t->core, request, P2P_EIO, t->reason);
    } else if (t->is_damaged || !t->record->complete) {
        transfer_refuse_unfit(t, request);
    } else {
        transfer_answer_later(t, request, NULL);
        transfer_answer_waiters(t, 0, NULL);
    }
}

void transfer_confirm(struct transfer *t, uint64_t request)
{
    if (transfer_is_going(t)) {
        core_reply(t->core, request, P2P_EBUSY, _("it is being removed"));
    } else if (transfer_is_opening(t) || transfer_is_checking(t)) {
        transfer_postpone(t, request, transfer_confirm);
    } else if (transfer_is_lost(t) || !t->record->complete) {
        transfer_verify(t, request); /* which refuses with the cause */
    } else {
        transfer_postpone(t, request, tell_result);
        transfer_check(t, 0, transfer_on_checked);
    }
}

static bool is_at_hand(const struct transfer *t)
{
    return t->content != NULL && t->record->complete &&
           t->record->stamps != NULL && !transfer_is_going(t) &&
           !transfer_is_lost(t) && !transfer_is_checking(t) &&
           !t->core->is_stopping;
}

static bool repairs_itself(const struct transfer *t)
{
    return !t->record->is_original && t->record->wish == ITEM_RUN &&
           is_repairable(t);
}

static void tell_decay(struct transfer *t)
{
    const struct item_record *r = t->record;
    char *text = transfer_decay_text(t, repairs_itself(t));

    if (text != NULL) {
        core_notice(t->core, r->is_original ? NOTICE_ERROR : NOTICE_WARNING,
                    r->group, r->name, "%s/%s: %s", r->directory, r->file_name,
                    text);
    }
    free(text);
}

/* Of the files that do not fit, only decayed ones keep their stamp, which marks
 * them for the repair. */
static void repair_decay(struct transfer *t)
{
    struct item_record *r = t->record;

    for (uint32_t i = 0; i < r->manifest->file_count; i++) {
        if (!choice_is_whole(&r->manifest->files[i], r->good) &&
            !transfer_decay_has(t, i, &r->stamps[i])) {
            r->stamps[i] = (struct storage_stamp){0};
        }
    }
    transfer_remember(t);
    transfer_update_repair(t, ITEM_MEND);
}

static void repair_download(struct transfer *t, uint64_t request)
{
    if (is_repairable(t)) {
        transfer_remember(t);
        transfer_when_complete(t, request, tell_result);
        transfer_update_repair(t, ITEM_REPAIR);
    } else if (t->is_damaged) {
        transfer_refuse_outdated(t, request);
    } else {
        core_notice(t->core, NOTICE_WARNING, t->record->group, t->record->name,
                    _("%s is no longer shared in this version, so missing "
                      "links and empty files are not put back"),
                    t->record->name);
        tell_result(t, request);
    }
}

/* After the check: for that request, or with 0 for the decay that it found. */
static void transfer_heal(struct transfer *t, uint64_t request)
{
    if (!is_at_hand(t)) {
        core_reply(t->core, request, P2P_EBUSY,
                   _("it changed while it was checked; try again"));
    } else if (request == 0) {
        tell_decay(t);
        if (repairs_itself(t) && transfer_decay_has_any(t)) {
            repair_decay(t);
        }
    } else if (!t->record->is_original) {
        repair_download(t, request);
    } else if (transfer_decay_has_any(t)) {
        t->repair_original(t->core, t->hash, request);
    } else {
        core_reply(t->core, request, P2P_EINVAL,
                   _("this is your original, and what differs is no decay, so "
                     "it is not overwritten; share it again, or download a "
                     "copy to another place"));
    }
}

void transfer_heal_open(struct core *c)
{
    c->pool->heal = transfer_heal;
    c->pool->restore = transfer_update_restore;
}
