/* SPDX-License-Identifier: MIT */
/* idleness: a follower that is stuck does nothing between its retries. */
#include "config.h"

#include "engine/sync/follow/follow_run.h"
#include "engine/sync/local_copies/plan_rule.h"
#include "sim/sim.h"

enum {
    WATCHED_MS = 30 * 60 * 1000,
    /* A retry doubles its pause, and a clock is stored once an hour. */
    PASSES_MAX = 30,
};

WRAP(plan_rule);
WRAP(follow_run_due);

static unsigned plans, passes, probes;

struct rule_step wrap_plan_rule(const struct rule_facts *f)
{
    plans++;
    return real_plan_rule(f);
}

int64_t wrap_follow_run_due(struct follow_rule *r)
{
    passes++;
    return real_follow_run_due(r);
}

void idleness_note_probe(void)
{
    probes++;
}

/* Each look for an absent disk is a retry too. */
void idleness_check(void)
{
    plans = passes = probes = 0;
    sim_run_for(WATCHED_MS);
    if (plans > PASSES_MAX + probes || passes > PASSES_MAX + probes) {
        sim_fail("in half an hour, the stuck rule has run %u times, and has "
                 "asked the planner %u times",
                 passes, plans);
    }
}
