/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_reconcile.h"

#include "engine/core/state/core.h"
#include "engine/local/index/index.h"
#include "engine/sync/transfer/transfer_check.h"
#include "engine/sync/transfer/transfer_heal.h"
#include "engine/sync/transfer/transfer_internal.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/transfer/transfer_wait.h"
#include "util/bitfield.h"
#include "util/log.h"

bool transfer_heeds_shares(const struct transfer *t)
{
    const bool may_start_download =
        !t->record->complete && transfer_is_in(t, STAGE_QUEUED);

    return may_start_download || t->more != NULL;
}

static enum transfer_step next_step(const struct transfer *t)
{
    const struct transfer_locks locks = transfer_find_locks(t);
    const struct waiting *w = STAILQ_FIRST(&t->waiters[GOAL_COMPLETE]);

    /* A held copy lock counts as a job. A requested one counts as standby, so
     * that no swarm starts. */
    return transfer_decide(&(struct transfer_facts){
        .stage = (enum transfer_stage)t->stage.now,
        .is_stopping = t->core->is_stopping,
        .is_open = t->content != NULL,
        .is_complete = t->record->complete,
        .is_active = t->row->is_offered || t->swarm != NULL,
        .has_job = t->jobs > 0 || locks.is_held,
        .has_ending_swarm = t->ending != NULL,
        .asks_group = t->waits_for_group,
        .is_unchecked = transfer_check_is_due(t),
        .is_new_share = t->origin == FILEJOB_SHARE,
        .is_standby = t->row->is_standby || locks.is_wanted,
        .is_back = t->comes_back,
        .waits_for_share = transfer_heeds_shares(t) &&
                           transfer_awaits_share(t, w != NULL ? w->request : 0),
        .wants_run = !t->row->is_paused,
        .wants_fill = t->to_fill != BITFIELD_NONE,
        .wants_files = t->more != NULL,
        .wants_check = transfer_is_awaited(t, GOAL_CHECK),
        .wants_repair = transfer_is_awaited(t, GOAL_REPAIR),
        .wants_answer = transfer_is_awaited(t, GOAL_COMPLETE),
    });
}

static void release(struct transfer *t)
{
    transfer_release(t);
    transfer_move(t, STAGE_QUEUED, NULL);
}

/* A paused download keeps its swarm, and so its peers. */
static void stop(struct transfer *t)
{
    transfer_forget_group_wait(t);
    transfer_withdraw(t);
    if (t->record->complete) {
        transfer_end_swarm(t);
    } else if (t->swarm != NULL) {
        swarm_set_paused(t->swarm, true);
    }
    transfer_move(t, STAGE_PAUSED, NULL);
}

/* Whether the transfer's state reflects the last pause or resume, so that
 * commands waiting for GOAL_SETTLED can be answered. */
static bool is_settled(const struct transfer *t)
{
    return !transfer_is_opening(t) &&
           !(transfer_is_in(t, STAGE_QUEUED) && t->jobs > 0);
}

void transfer_reconcile(struct transfer *t)
{
    static void (*const steps[STEP_FORGET])(struct transfer *) = {
        [STEP_CLOSE] = transfer_close_files,
        [STEP_OPEN] = transfer_open_again,
        [STEP_RELEASE] = release,
        [STEP_START] = transfer_start,
        [STEP_STOP] = stop,
        [STEP_ANSWER] = transfer_answer_complete,
        [STEP_CHECK] = transfer_check,
        [STEP_REFUSE_CHECK] = transfer_heal_unchecked,
        [STEP_REPAIR] = transfer_heal,
        [STEP_FILL] = transfer_fill,
    };
    static const char *const verdicts[] = {
        [STEP_CLOSE] = "close its files",
        [STEP_OPEN] = "open its files",
        [STEP_RELEASE] = "release its files",
        [STEP_FILL] = "fill from local copies",
        [STEP_START] = "start",
        [STEP_STOP] = "stop",
        [STEP_ANSWER] = "report completion",
        [STEP_CHECK] = "verify",
        [STEP_REFUSE_CHECK] = "refuse to verify",
        [STEP_REPAIR] = "repair",
    };
    enum transfer_step step;

    if (t->is_reconciling) { /* the outer call's loop sees the change */
        return;
    }
    t->is_reconciling = true;
    while ((step = next_step(t)) != STEP_NONE && step < STEP_FORGET) {
        log_trace("decide", "transfer of %s: %s", t->record->name,
                  verdicts[step]);
        steps[step](t);
    }
    t->is_reconciling = false;
    transfer_tell_changed(t->core, t->row);
    if (step == STEP_FORGET) {
        transfer_finish_removal(t);
    } else if (is_settled(t)) {
        transfer_answer_settled(t);
    }
}
