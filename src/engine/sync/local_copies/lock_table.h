/* SPDX-License-Identifier: MIT */
/* lock_table: the locks (copy_lock.h) of all copies, in the order of their
 * requests. local_copies.h describes the functions for writers. */
#ifndef P2P_ENGINE_LOCK_TABLE_H
#define P2P_ENGINE_LOCK_TABLE_H

#include "engine/sync/local_copies/copy_lock.h"

struct core;

struct copylocks_ops {
    /* Make the transfers give way. Returns false while one is still at work. */
    bool (*yield)(struct core *c, const struct copylock *l);
    /* `l` is released, or is a share that has changed its target. */
    void (*resume)(struct core *c, const struct copylock *l);
};

struct copylocks *copylocks_new(struct core *c,
                                const struct copylocks_ops *ops);
void copylocks_free(struct copylocks *all); /* its locks may outlive it */

void copylock_take(struct copylocks *all, struct copylock *l,
                   struct copylock_target target, void (*on_held)(void *arg),
                   void *arg);
void copylock_await(struct copylocks *all, struct copylock *l,
                    struct copylock_target target, struct task *t,
                    void (*next)(void *task));
bool copylock_try(struct copylocks *all, struct copylock *l,
                  struct copylock_target target);
void copylock_share(struct copylocks *all, struct copylock *l,
                    struct copylock_target target);
void copylock_release(struct copylock *l);

const struct copylock *copylocks_holder(const struct copylocks *all,
                                        const uint8_t copy[INDEX_HASH],
                                        unsigned scope);
bool copylocks_is_wanted(const struct copylocks *all,
                         const uint8_t copy[INDEX_HASH], unsigned scope);
const struct copylock *copylocks_find_writer(struct copylocks *all,
                                             const uint8_t copy[INDEX_HASH],
                                             uint64_t request);

/* Whether a share or a request for `scope` is in the way. */
bool copylocks_is_blocked(const struct copylocks *all,
                          const uint8_t copy[INDEX_HASH], unsigned scope);

/* The opposite, for a writer that is about to begin. If it must wait, the
 * command `request` (0: none) is told what for. */
bool copylocks_may_write(struct copylocks *all, const uint8_t copy[INDEX_HASH],
                         unsigned scope, uint64_t request);

/* Try again to grant waiting requests, since a transfer may have become
 * idle. */
void copylocks_wake(struct copylocks *all);

#endif /* P2P_ENGINE_LOCK_TABLE_H */
