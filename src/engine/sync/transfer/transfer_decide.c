/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_decide.h"

static bool is_quiet(const struct transfer_facts *f)
{
    return !f->has_job && !f->has_ending_swarm;
}

static enum transfer_step decide_away(const struct transfer_facts *f)
{
    if (!is_quiet(f) || f->waits_for_share) {
        return STEP_NONE;
    }
    return f->is_open       ? STEP_CLOSE
           : f->is_back     ? STEP_OPEN
           : f->wants_check ? STEP_REFUSE_CHECK
                            : STEP_NONE;
}

static enum transfer_step decide_reopening(const struct transfer_facts *f)
{
    if (f->stage != STAGE_QUEUED || f->is_active || f->asks_group) {
        return STEP_RELEASE;
    }
    return is_quiet(f) && !f->waits_for_share ? STEP_OPEN : STEP_NONE;
}

/* Stopping never has to wait. Starting does: a download waits for its previous
 * swarm to end, and a complete copy for its jobs, since it is offered only once
 * its stamps are taken. */
static enum transfer_step decide_queued(const struct transfer_facts *f)
{
    if (!f->wants_run) {
        return STEP_STOP;
    }
    if (f->is_complete ? f->has_job : f->has_ending_swarm) {
        return STEP_NONE;
    }
    if (!f->is_complete && f->waits_for_share) {
        return STEP_NONE;
    }
    if (!f->is_complete && (f->wants_fill || f->is_standby)) {
        return f->wants_fill && !f->has_job ? STEP_FILL : STEP_NONE;
    }
    return f->is_unchecked ? STEP_CHECK
           : f->asks_group ? STEP_NONE
                           : STEP_START;
}

static enum transfer_step decide_commands(const struct transfer_facts *f)
{
    if (!f->is_complete) {
        return f->wants_check ? STEP_REFUSE_CHECK : STEP_NONE;
    }
    if (f->has_job) {
        return STEP_NONE;
    }
    if (f->wants_answer && !f->wants_files && !f->is_unchecked &&
        !(f->is_new_share && f->asks_group)) {
        return STEP_ANSWER;
    }
    return f->wants_check ? STEP_CHECK : STEP_NONE;
}

static enum transfer_step decide_open(const struct transfer_facts *f)
{
    enum transfer_step step;

    if (f->wants_repair && !f->has_job) {
        return STEP_REPAIR;
    }
    if (f->wants_files && !f->is_unchecked && f->stage != STAGE_FAILED) {
        return decide_reopening(f);
    }
    step = f->stage == STAGE_QUEUED ? decide_queued(f) : STEP_NONE;
    return step != STEP_NONE ? step : decide_commands(f);
}

enum transfer_step transfer_decide(const struct transfer_facts *f)
{
    switch (f->stage) {
    case STAGE_REMOVING:
        return is_quiet(f) ? STEP_FORGET : STEP_NONE;
    case STAGE_OPENING:
    case STAGE_LOOKING:
    case STAGE_HASHING:
    case STAGE_FORGETTING:
        return STEP_NONE;
    case STAGE_LOST:
        return f->is_stopping ? STEP_NONE : decide_away(f);
    default:
        return f->is_stopping ? STEP_NONE : decide_open(f);
    }
}
