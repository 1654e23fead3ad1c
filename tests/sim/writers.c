/* SPDX-License-Identifier: MIT */
/* writers: whoever moves a copy's files has its lock. The engine asserts only
 * that nobody else has it. */
#include "config.h"

#include "engine/core/state/task.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/removal.h"
#include "engine/local/update/checkout.h"
#include "engine/local/update/plan.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_view.h"
#include "sim/sim.h"

/* A job is a task's, or else a transfer's, which has what no task holds. */
static void check_holder(const char *what, const uint8_t *copy,
                         const char *directory)
{
    const struct task *t = NULL;
    const struct copylock *holder;

    do {
        t = tasks_next(sim_core(), NULL, t);
    } while (t != NULL && t != disk_current_job());
    holder = local_copies_lock_holder(sim_core(), copy, COPYLOCK_FILES);
    if ((holder != NULL ? holder->arg : NULL) != t) {
        sim_fail("%s of a %s in %s lacks the lock", what,
                 t != NULL ? "command" : "transfer", directory);
    }
}

static void check_writer(const char *what, const struct item_record *r)
{
    uint8_t copy[ITEM_COPY_KEY];

    item_copy_key(r, copy);
    check_holder(what, copy, r->directory);
}

WRAP(checkout_run);
int wrap_checkout_run(struct checkout *k, struct err *e)
{
    if (k->inside != NULL) {
        check_holder("a checkout", k->inside, k->record->directory);
    }
    return real_checkout_run(k, e);
}

WRAP(plan_run);
int wrap_plan_run(struct profiledb *db, const struct item_record *old,
                  const struct buf *steps, struct err *e)
{
    check_writer("a plan", old);
    return real_plan_run(db, old, steps, e);
}

WRAP(removal_take);
int wrap_removal_take(struct profiledb *db, const struct item_record *r,
                      const struct bitfield *placed,
                      const struct removal_rescue *rescue, struct err *e)
{
    check_writer("a removal", r);
    keeping_note_removal(r);
    return real_removal_take(db, r, placed, rescue, e);
}

WRAP(removal_undo);
int wrap_removal_undo(struct profiledb *db, const struct item_aside *removed,
                      const char *rescued, struct item_record **out,
                      struct err *e)
{
    const int rv = real_removal_undo(db, removed, rescued, out, e);

    if (rv == 0) {
        check_writer("an undo", *out);
    }
    return rv;
}
