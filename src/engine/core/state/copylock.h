/* SPDX-License-Identifier: MIT */
/* copylock: who may change the files of a copy. A queue, owned by the loop.
 *
 * A copy's state is in its row, its record and its files, and a change of them
 * takes several turns of the loop. The copy's transfer has the lock as long as
 * nobody asks for it. Any other writer keeps a struct copylock in its own
 * struct, and takes these steps:
 *
 *   fetch     whatever it needs from the network
 *   lock      copylock_take(), or copylock_await() for a task
 *   check     row and record, which may have changed during the wait
 *   change    the files on a worker, and then row and record
 *   unlock    copylock_release(); a task's `clear` calls that too
 *
 * These rules hold:
 *
 * - Requests that overlap are granted in their order. Others do not wait for
 *   each other, so a hung backup disk does not block the main copy.
 * - A request stops the copy's swarm, and is granted when the transfer has
 *   finished its disk work. Until the release the transfer opens, fills and
 *   removes nothing, and no download begins at the place.
 * - A share scans only when no command has the files at its place. From then
 *   until its row is stored, nobody else gets them, and no download starts
 *   there. Shares do not wait for each other. While a share waits for the
 *   tracker, it holds up only those who need the stored version.
 * - Nobody holds COPYLOCK_FILES or COPYLOCK_MAIN while waiting for the network,
 *   or for the copy's transfer.
 */
#ifndef P2P_ENGINE_COPYLOCK_H
#define P2P_ENGINE_COPYLOCK_H

#include <sys/queue.h>

#include "engine/local/index/indexrow.h"

struct copylocks;
struct core;
struct task;
struct timer;

/* What a lock covers. MAIN, STAGING and REPAIR concern all copies of the item.
 */
enum copylock_scope {
    COPYLOCK_FILES = 1, /* the files, row and record of one copy */
    COPYLOCK_MAIN = 2,  /* the choice of the main copy */
    /* Temporary files that a fetch fills. They are reserved for as long as the
     * network takes, so nobody waits for them: see copylock_try(). */
    COPYLOCK_STAGING = 4,  /* of a revert */
    COPYLOCK_REPAIR = 8,   /* of the repair of an original */
    COPYLOCK_SHARING = 16, /* the place, for any item; see copylock_share() */
    /* These reserve nothing, and only say which shares a writer waits for. */
    COPYLOCK_RECORD = 32, /* it relies on the stored version */
    COPYLOCK_UPDATE = 64, /* it begins to download another one */
};

/* All zero at first. */
struct copylock {
    bool needs_transfer; /* the owner sets it to have an idle copy opened */
    /* A share may set this callback, which asks it to end early because a
     * command is waiting. It returns false if the share cannot. */
    bool (*give_way)(void *arg);

    /* These may be read. */
    uint8_t copy[INDEX_HASH];
    char *name; /* of the item */
    unsigned scope;
    bool is_held;
    void *arg;

    /* Private. */
    struct copylocks *all; /* NULL: neither held nor requested */
    TAILQ_ENTRY(copylock) link;
    void (*on_held)(void *arg);
    struct task *task;
    unsigned holds_up; /* shares only: the scopes that must wait */
    bool is_awaited;   /* shares only: somebody has waited for it */
};

/* A copy, which need not have a row. */
struct copylock_target {
    const uint8_t *copy; /* as in struct index_key */
    const char *name;
    unsigned scope; /* bits of enum copylock_scope */
};

/* ---- For writers --------------------------------------------------------- */

/* Call `on_held` with the lock, in a later turn of the loop. The transfer has
 * no job at that moment. A holder that needs such a moment again repeats the
 * call, and keeps its place in the queue. */
void copylock_take(struct copylocks *all, struct copylock *l,
                   struct copylock_target target, void (*on_held)(void *arg),
                   void *arg);

/* copylock_take() for a task, as the last call of its step. `next` runs with
 * the lock. If the task is stopped while it waits, it ends at once. */
void copylock_await(struct copylocks *all, struct copylock *l,
                    struct copylock_target target, struct task *t,
                    void (*next)(void *task));

/* Reserve temporary files. Returns false if somebody else has them. */
bool copylock_try(struct copylocks *all, struct copylock *l,
                  struct copylock_target target);

/* Take COPYLOCK_SHARING without waiting, or change its target. `target.scope`
 * says who must wait: with COPYLOCK_FILES every writer at the same path,
 * otherwise those that ask for one of its scopes: COPYLOCK_RECORD at the same
 * path, or COPYLOCK_UPDATE of this copy. */
void copylock_share(struct copylocks *all, struct copylock *l,
                    struct copylock_target target);

/* Unlock, or leave the queue. Does nothing if `l` is not held or requested. */
void copylock_release(struct copylock *l);

/* The lock that is held on any part of `scope`, or NULL. */
const struct copylock *copylocks_holder(const struct copylocks *all,
                                        const uint8_t copy[INDEX_HASH],
                                        unsigned scope);

/* Whether any part of `scope` is held, or asked for and not held up by a share.
 */
bool copylocks_is_wanted(const struct copylocks *all,
                         const uint8_t copy[INDEX_HASH], unsigned scope);

/* The lock of a command other than `request` that has the files at the place of
 * `copy`, for whatever item; or NULL. `request` is told that it must wait. */
const struct copylock *copylocks_find_writer(struct copylocks *all,
                                             const uint8_t copy[INDEX_HASH],
                                             uint64_t request);

/* ---- For transfers and orders -------------------------------------------- */

/* Whether a share or a request for `scope` is in the way. */
bool copylocks_is_blocked(const struct copylocks *all,
                          const uint8_t copy[INDEX_HASH], unsigned scope);

/* The opposite, for a writer that is about to begin. If it must wait, the
 * command `request` (0: none) is told what for. */
bool copylocks_may_write(struct copylocks *all, const uint8_t copy[INDEX_HASH],
                         unsigned scope, uint64_t request);

struct copylocks_ops {
    /* Make the transfers give way. Returns false while one is still at work. */
    bool (*yield)(struct core *c, const struct copylock *l);
    void (*resume)(struct core *c,
                   const struct copylock *l); /* l is released */
};

struct copylocks *copylocks_new(struct core *c,
                                const struct copylocks_ops *ops);
void copylocks_free(struct copylocks *all); /* its locks may outlive it */

/* Try again to grant waiting requests, since a transfer may have become
 * idle. */
void copylocks_wake(struct copylocks *all);

/* Make `timer` fire after each release. NULL turns that off. */
void copylocks_observe(struct copylocks *all, struct timer *timer);

#endif /* P2P_ENGINE_COPYLOCK_H */
