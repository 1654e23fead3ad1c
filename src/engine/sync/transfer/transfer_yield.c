/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_yield.h"

#include "engine/core/state/core.h"
#include "engine/local/index/index.h"
#include "engine/sync/transfer/transfer_reconcile.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "engine/sync/transfer/transfer_view.h"

/* End the swarm for the sake of a lock, since a swarm could rename files to
 * their final names at any moment. */
void transfer_yield_begin(struct transfer *t)
{
    const bool is_downloading =
        !t->record->complete && (t->swarm != NULL || t->waits_for_group);

    transfer_end_swarm(t);
    if (is_downloading) {
        transfer_forget_group_wait(t);
        transfer_run(t);
    } else if (transfer_is_in(t, STAGE_REMOVING) && t->jobs == 0 &&
               t->ending == NULL) {
        /* Its removal waited for a lock holder, which is now asking again. */
        transfer_touch(t);
    }
}

void transfer_yield_end(struct transfer *t)
{
    transfer_touch(t);
}

void transfer_yield_end_for_share(struct core *c)
{
    struct transfer *t;
    size_t cursor = 0;

    while ((t = index_next_transfer(c->index, &cursor)) != NULL) {
        if (transfer_heeds_shares(t)) {
            transfer_touch(t);
        }
    }
}

bool transfer_yield_is_at_work(const struct transfer *t)
{
    return t->jobs > 0 || t->ending != NULL || transfer_is_going(t);
}

bool transfer_yield_may_change_main(const struct transfer *t)
{
    return t != NULL &&
           (transfer_is_going(t) || transfer_is_being_created(t)) &&
           (t->row->role == INDEX_MAIN || t->record->becomes_main);
}
