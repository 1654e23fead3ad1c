/* SPDX-License-Identifier: MIT */
/* copy_lock: a request to change the files of a copy exclusively. Its functions
 * are in local_copies.h.
 *
 * A copy's state is in its row, its record and its files, and a change of them
 * takes several turns of the loop. The copy's transfer has the lock as long as
 * nobody asks for it. Any other writer keeps a struct copylock in its own
 * struct, and takes these steps:
 *
 *   fetch     whatever it needs from the network
 *   lock      local_copies_lock(), or local_copies_await_lock() for a task
 *   check     row and record, which may have changed during the wait
 *   change    the files on a worker, and then row and record
 *   unlock    local_copies_unlock(); a task's `clear` calls that too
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
#ifndef P2P_ENGINE_COPY_LOCK_H
#define P2P_ENGINE_COPY_LOCK_H

#include <sys/queue.h>

#include "engine/local/index/indexrow.h"

struct copylocks;
struct task;

/* What a lock covers. MAIN, STAGING and REPAIR concern all copies of the item.
 */
enum copylock_scope {
    COPYLOCK_FILES = 1, /* the files, row and record of one copy */
    COPYLOCK_MAIN = 2,  /* the choice of the main copy */
    /* Temporary files that a fetch fills. They are reserved for as long as the
     * network takes, so nobody waits for them: see local_copies_try_lock(). */
    COPYLOCK_STAGING = 4,  /* of a revert */
    COPYLOCK_REPAIR = 8,   /* of the repair of an original */
    COPYLOCK_SHARING = 16, /* the place, for any item */
    /* These reserve nothing, and only say which shares a writer waits for. */
    COPYLOCK_RECORD = 32, /* it relies on the stored version */
    COPYLOCK_UPDATE = 64, /* it begins to download another one */
};

/* All zero at first. */
struct copylock {
    bool needs_transfer; /* the writer sets it to have an idle copy opened */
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

#endif /* P2P_ENGINE_COPY_LOCK_H */
