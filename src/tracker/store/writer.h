/* SPDX-License-Identifier: MIT */
/* writer: the thread that writes the database.
 *
 * A batch of effects goes in; committed or failed comes out, on the loop's
 * thread, and nothing in between: a failed batch has left no trace on disk.
 * While one is being written the loop goes on and collects the next one.
 */
#ifndef P2P_TRACKER_WRITER_H
#define P2P_TRACKER_WRITER_H

#include <stddef.h>
#include <stdint.h>

struct effects;
struct err;
struct loop;
struct store;
struct worker_job;
struct writer;

/* One transaction. All of it is borrowed until its end and must not change.
 * Without effects it only tries whether the disk takes a write. */
struct batch {
    const struct effects *const *effects;
    size_t count;
    uint64_t applied; /* index of the last mutation in it */
};

/* The end of a batch: `e->code` is 0, or why nothing was written; `us` is how
 * long the disk took. */
typedef void (*writer_done_cb)(void *arg, const struct err *e, int64_t us);

/* The store belongs to the writer's thread until writer_free(). */
struct writer *writer_new(struct loop *l, struct store *s);
void writer_free(struct writer *w); /* NULL is allowed; nothing is written */

/* Index of the last mutation in the store at the start. */
uint64_t writer_applied(const struct writer *w);

/* Write a batch; one at a time. */
void writer_commit(struct writer *w, const struct batch *b, writer_done_cb done,
                   void *arg);

/* Let the thread do something else with the store, between two batches. At
 * most two such jobs at a time. */
void writer_run(struct writer *w, struct worker_job *job);

/* Wait on the loop's thread for the end of the batch, if there is one. */
void writer_wait(struct writer *w);

#endif /* P2P_TRACKER_WRITER_H */
