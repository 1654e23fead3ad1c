/* SPDX-License-Identifier: MIT */
/* ledger: the one path by which durable state changes.
 *
 * Mutations wait in a queue. When nothing is being written, all that wait
 * become the next batch: each is decided (plan) as if those before it had
 * happened, and the effects go to the writer. The registry, and with it all
 * that is read and told, changes when the batch is on disk; then the answers
 * follow. While the disk works the loop serves reads and the queue grows. When
 * writing fails, nothing has happened: each mutation of the batch is tried
 * alone, and the one that does not fit is refused.
 *
 * In a cluster a mutation is on the disks of a majority before it comes here.
 * So the registry changes at once, and the store follows when it is asked to.
 */
#ifndef P2P_TRACKER_LEDGER_H
#define P2P_TRACKER_LEDGER_H

#include <stdint.h>

struct mutation;
struct effects;
struct ledger;
struct registry;
struct writer;

struct ledger_ops {
    /* There is something to flush: call ledger_flush() soon. */
    void (*wake)(void *arg);
    /* A mutation is committed. Effects still hold what was there before. */
    void (*on_applied)(void *arg, const struct mutation *c,
                       const struct effects *effects);
    /* Deciding about it, or telling of it, has held the loop so long; also when
     * it is refused. May be NULL. */
    void (*on_spent)(void *arg, const struct mutation *c, int64_t us);
};

/* The end of a submitted mutation: 0 with the outcome ("" or an id), or a code
 * with a sentence. */
typedef void (*ledger_done_cb)(void *arg, int code, const char *outcome,
                               const char *text);

struct ledger_stats {
    uint64_t mutations; /* committed */
    uint64_t commits;
    uint64_t refused;  /* by the rules */
    uint64_t failures; /* transactions that could not be written */
    uint64_t applied;  /* index of the last mutation in the state */
    int64_t commit_us; /* sum over the commits */
};

/* Both are borrowed and outlive the ledger. */
struct ledger *ledger_new(struct registry *r, struct writer *w,
                          const struct ledger_ops *ops, void *arg);

/* What was submitted and not begun ends as canceled; settle before. */
void ledger_free(struct ledger *l); /* NULL is allowed. */

/* Queue a mutation (taken). `done` (NULL allowed) runs from the loop when it is
 * on disk, or refused. */
void ledger_submit(struct ledger *l, struct mutation *c, ledger_done_cb done,
                   void *arg);

/* The same in a cluster, for the entry with this index in its log; `c` is NULL
 * for one that changes nothing, and `done` runs at once. */
void ledger_apply(struct ledger *l, uint64_t index, struct mutation *c,
                  ledger_done_cb done, void *arg);

/* Let the store catch up with what was applied, and call `done` then, or at
 * once when it is not behind. After a failure that waits for ledger_retry(). */
void ledger_catch_up(struct ledger *l, ledger_done_cb done, void *arg);

/* Store and registry were replaced while nothing waited here. */
void ledger_skip_to(struct ledger *l, uint64_t index);

/* Begin to write what waits, unless something is being written. */
void ledger_flush(struct ledger *l);

/* Write all that waits, and wait for it: for the end of a program and for
 * tests. */
void ledger_settle(struct ledger *l);

/* Why nothing can be written, a sentence for the operator; NULL when all is
 * well. */
const char *ledger_problem(const struct ledger *l);

/* After a failure: try whether writing works again. Call it now and then: no
 * event tells that a disk has room. */
void ledger_retry(struct ledger *l);

const struct ledger_stats *ledger_stats(const struct ledger *l);

#endif /* P2P_TRACKER_LEDGER_H */
