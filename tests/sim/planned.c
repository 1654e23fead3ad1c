/* SPDX-License-Identifier: MIT */
/* planned: a request starts or joins a download only as the planner has just
 * said. Nothing in between may override it. Nothing polls, so a request that
 * waits must know what wakes it. */
#include "config.h"

#include "engine/sync/local_copies/plan_step.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_ask.h"
#include "engine/sync/transfer/transfer_view.h"
#include "sim/sim.h"

WRAP(plan_step);
WRAP(transfer_download);
WRAP(transfer_wait_for);

static struct copy_step last;
static struct index_key last_copy; /* of a STEP_JOIN */

struct copy_step wrap_plan_step(const struct item_facts *f)
{
    last = real_plan_step(f);
    if (last.kind == STEP_JOIN) {
        last_copy = last.copy->key;
    }
    return last;
}

static void take_step(enum step_kind kind, bool matches)
{
    if (last.kind != kind || !matches) {
        sim_fail("the planner has said '%s', but the engine does '%s'%s",
                 plan_step_name(last.kind), plan_step_name(kind),
                 matches ? "" : " with another copy or role");
    }
    last.kind = STEP_WAIT;
}

void wrap_transfer_download(struct core *c, struct index_row *row,
                            struct item_record *r, struct transfer_ask ask,
                            uint64_t request)
{
    take_step(STEP_DOWNLOAD, (r->role == INDEX_MAIN) == last.is_main &&
                                 r->becomes_main == last.becomes_main);
    real_transfer_download(c, row, r, ask, request);
}

void wrap_transfer_wait_for(struct transfer *t, const struct transfer_ask *ask,
                            uint64_t request)
{
    if (ask->on_end != NULL) {
        take_step(STEP_JOIN,
                  index_key_equal(&transfer_row(t)->key, &last_copy));
    }
    real_transfer_wait_for(t, ask, request);
}

void planned_check_waits(void)
{
    const struct local_copies *all = sim_core()->local_copies;
    const struct open_request *o;

    if (all == NULL) {
        return;
    }
    TAILQ_FOREACH(o, &all->lists[REQUESTS_STARTING], link)
    {
        const struct request_attempt *a = o->attempt;

        if (!a->is_busy && !a->entry.is_due &&
            obstacle_type(a->entry.obstacle)->ends == 0) {
            sim_fail("the request for %s waits, and nothing will wake it",
                     o->name);
        }
    }
}
