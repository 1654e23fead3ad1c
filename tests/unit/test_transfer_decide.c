/* SPDX-License-Identifier: MIT */
/* Rules that hold for every combination of facts. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "engine/sync/transfer/transfer_decide.h"

typedef void rule_fn(const struct transfer_facts *f, enum transfer_step step);

static void for_all_facts(rule_fn *rule)
{
    struct transfer_facts f = {0};
    bool *const flags[] = {
        &f.is_stopping,  &f.is_open,          &f.is_complete,  &f.is_active,
        &f.has_job,      &f.has_ending_swarm, &f.asks_group,   &f.is_unchecked,
        &f.is_new_share, &f.is_standby,       &f.is_back,      &f.wants_run,
        &f.wants_files,  &f.wants_check,      &f.wants_repair, &f.wants_answer,
        &f.wants_fill,   &f.waits_for_share};
    enum { FLAGS = sizeof flags / sizeof *flags };

    for (unsigned bits = 0; bits < (STAGE_FORGETTING + 1U) << FLAGS; bits++) {
        f.stage = (enum transfer_stage)(bits >> FLAGS);
        for (unsigned i = 0; i < FLAGS; i++) {
            *flags[i] = (bits >> i & 1) != 0;
        }
        if (f.is_complete || !f.is_unchecked) { /* only those are checked */
            rule(&f, transfer_decide(&f));
        }
    }
}

static void one_job(const struct transfer_facts *f, enum transfer_step step)
{
    if (step == STEP_OPEN || step == STEP_CLOSE || step == STEP_FORGET) {
        assert_false(f->has_job || f->has_ending_swarm);
    }
    if (step == STEP_CHECK || step == STEP_REPAIR || step == STEP_FILL) {
        assert_false(f->has_job);
    }
}

static void true_success(const struct transfer_facts *f,
                         enum transfer_step step)
{
    if (step == STEP_ANSWER) {
        assert_true(f->is_complete && f->stage > STAGE_LOST &&
                    f->stage < STAGE_LOOKING);
        assert_false(f->has_job || f->wants_files || f->wants_repair ||
                     f->is_unchecked);
    }
}

static void wished_start(const struct transfer_facts *f,
                         enum transfer_step step)
{
    if (step == STEP_START) {
        assert_true(f->wants_run);
        assert_false(f->is_unchecked || f->is_stopping || f->asks_group);
        assert_true(f->is_complete || !f->is_standby);
    }
    if (step == STEP_START || step == STEP_FILL) {
        assert_true(f->is_complete || !f->waits_for_share);
    }
}

static void event_to_come(const struct transfer_facts *f,
                          enum transfer_step step)
{
    const bool has_work = f->stage == STAGE_QUEUED ||
                          f->stage == STAGE_REMOVING ||
                          (f->wants_check && f->stage > STAGE_OPENING &&
                           f->stage < STAGE_LOOKING);

    if (step == STEP_NONE && has_work && !f->is_stopping) {
        assert_true(f->has_job || f->has_ending_swarm || f->asks_group ||
                    f->is_standby || f->waits_for_share);
    }
}

static void decide_runs_one_job_at_a_time(void **state)
{
    (void)state;
    for_all_facts(one_job);
}

static void decide_answers_only_when_all_is_there(void **state)
{
    (void)state;
    for_all_facts(true_success);
}

static void decide_starts_nothing_stopped_or_unchecked(void **state)
{
    (void)state;
    for_all_facts(wished_start);
}

static void decide_waits_only_for_an_event(void **state)
{
    (void)state;
    for_all_facts(event_to_come);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(decide_runs_one_job_at_a_time),
        cmocka_unit_test(decide_answers_only_when_all_is_there),
        cmocka_unit_test(decide_starts_nothing_stopped_or_unchecked),
        cmocka_unit_test(decide_waits_only_for_an_event),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
