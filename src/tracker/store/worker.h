/* SPDX-License-Identifier: MIT */
/* worker: threads that do what takes long, so that the loop does not wait.
 *
 * A job is the first member of what its user needs. work() runs on a thread
 * and touches nothing but the job; then done() runs on the loop's thread and
 * owns the job again. A short queue bounds memory and time: what does not fit
 * is refused.
 */
#ifndef P2P_TRACKER_WORKER_H
#define P2P_TRACKER_WORKER_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/queue.h>

struct loop;
struct worker;

struct worker_job {
    void (*work)(struct worker_job *job);
    void (*done)(struct worker_job *job);
    uint64_t session; /* who waits for it, for worker_cancel(); 0: nobody */
    bool is_canceled; /* work() was not called: the worker or the session ended
                         before */
    STAILQ_ENTRY(worker_job) link;
};

/* The threads are called `name`-0 and so on (at most 15 bytes). At most `queue`
 * jobs wait. */
struct worker *worker_new(struct loop *l, const char *name, unsigned threads,
                          unsigned queue);

/* Waits for the jobs that run. */
void worker_free(struct worker *w); /* NULL is allowed. */

/* 0: the job is taken. P2P_EBUSY: the queue is full and the caller owns it. */
int worker_submit(struct worker *w, struct worker_job *job);

/* The session has ended: what it waits for is not begun any more and comes back
 * as canceled. NULL is allowed. */
void worker_cancel(struct worker *w, uint64_t session);

/* Wait until all jobs are done, on the loop's thread: for the end of a program
 * and for tests. */
void worker_wait(struct worker *w);

#endif /* P2P_TRACKER_WORKER_H */
