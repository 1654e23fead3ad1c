/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/step_lock.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/index/index.h"
#include "engine/sync/local_copies/item_queue.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/lock_table.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_yield.h"
#include "util/mem.h"

/* ---- Granting ----------------------------------------------------------- */

/* Call `visit` for each transfer of the locked copy. `visit` may remove
 * rows. */
static void visit_locked(struct core *c, const struct copylock *l,
                         void (*visit)(struct transfer *t))
{
    struct index_key *keys = NULL;
    struct index_row *row = NULL;
    size_t count = 0;

    while ((row = index_named_copy(c->index, l->name, row)) != NULL) {
        if (memcmp(row->copy, l->copy, INDEX_HASH) == 0) {
            keys = mem_resize(keys, count + 1, sizeof *keys);
            keys[count++] = row->key;
        }
    }
    for (size_t i = 0; i < count; i++) {
        row = index_find(c->index, &keys[i]);
        if (row != NULL && row->transfer != NULL) {
            visit(row->transfer);
        }
    }
    free(keys);
}

/* Whether the lock has to wait for this row. An idle, unfinished copy is opened
 * first, because opening writes to it and must not happen under the lock. */
static bool is_at_work(struct core *c, const struct copylock *l,
                       struct index_row *row)
{
    if (row->transfer != NULL) {
        return transfer_yield_is_at_work(row->transfer);
    }
    return (l->needs_transfer || row->state == INDEX_INCOMPLETE) &&
           (transfer_must_wait(c, row) || transfer_of(c, row) != NULL);
}

static bool yield(struct core *c, const struct copylock *l)
{
    struct index_row *row = NULL;
    bool is_busy = false;

    visit_locked(c, l, transfer_yield_begin);
    while (!is_busy &&
           (row = index_named_copy(c->index, l->name, row)) != NULL) {
        if (memcmp(row->copy, l->copy, INDEX_HASH) == 0) {
            is_busy = is_at_work(c, l, row);
        } else if ((l->scope & COPYLOCK_MAIN) != 0 &&
                   memcmp(row->copy, l->copy, XATTR_TAG_ITEM) == 0) {
            is_busy = transfer_yield_may_change_main(row->transfer);
        }
    }
    return !is_busy;
}

static void resume(struct core *c, const struct copylock *l)
{
    item_queue_wake(&c->local_copies->items, NULL, ENDS_WITH_UNLOCK);
    if (l->scope == COPYLOCK_SHARING && l->is_awaited) {
        transfer_yield_end_for_share(c);
    } else if ((l->scope & COPYLOCK_FILES) != 0) {
        visit_locked(c, l, transfer_yield_end);
    }
}

struct copylocks *step_lock_new_table(struct core *c)
{
    static const struct copylocks_ops ops = {.yield = yield, .resume = resume};

    return copylocks_new(c, &ops);
}

/* ---- For transfers ------------------------------------------------------ */

struct transfer_locks step_lock_find(const struct core *c,
                                     const struct index_row *row)
{
    const struct copylocks *locks = c->local_copies->locks;

    return (struct transfer_locks){
        .is_held = copylocks_holder(locks, row->copy, COPYLOCK_FILES) != NULL,
        .is_wanted = copylocks_is_wanted(locks, row->copy, COPYLOCK_FILES),
        .is_shared =
            copylocks_holder(locks, row->copy, COPYLOCK_SHARING) != NULL};
}

bool step_lock_awaits_share(struct core *c, const struct index_row *row,
                            uint64_t request)
{
    return !copylocks_may_write(c->local_copies->locks, row->copy,
                                COPYLOCK_RECORD, request);
}

/* ---- For writers -------------------------------------------------------- */

void local_copies_lock(struct core *c, struct copylock *l,
                       struct copylock_target target,
                       void (*on_held)(void *arg), void *arg)
{
    copylock_take(c->local_copies->locks, l, target, on_held, arg);
}

void local_copies_await_lock(struct task *t, struct copylock *l,
                             struct copylock_target target,
                             void (*next)(void *task))
{
    copylock_await(t->core->local_copies->locks, l, target, t, next);
}

bool local_copies_try_lock(struct core *c, struct copylock *l,
                           struct copylock_target target)
{
    return copylock_try(c->local_copies->locks, l, target);
}

void local_copies_lock_for_share(struct core *c, struct copylock *l,
                                 struct copylock_target target)
{
    copylock_share(c->local_copies->locks, l, target);
}

void local_copies_unlock(struct copylock *l)
{
    copylock_release(l);
}

const struct copylock *local_copies_lock_holder(const struct core *c,
                                                const uint8_t copy[INDEX_HASH],
                                                unsigned scope)
{
    return copylocks_holder(c->local_copies->locks, copy, scope);
}

bool local_copies_is_lock_wanted(const struct core *c,
                                 const uint8_t copy[INDEX_HASH], unsigned scope)
{
    return copylocks_is_wanted(c->local_copies->locks, copy, scope);
}

const struct copylock *local_copies_find_writer(struct core *c,
                                                const uint8_t copy[INDEX_HASH],
                                                uint64_t request)
{
    return copylocks_find_writer(c->local_copies->locks, copy, request);
}
