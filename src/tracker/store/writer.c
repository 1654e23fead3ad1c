/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/store/writer.h"

#include <assert.h>
#include <stdbool.h>
#include <stdlib.h>

#include "tracker/store/store.h"
#include "tracker/store/worker.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/mem.h"

enum { WRITER_JOBS = 3 /* a batch, and two of writer_run() */ };

struct writer {
    struct worker_job job; /* first; the batch under way */
    struct worker *worker;
    struct store *store; /* of the thread while the job is under way */
    struct batch batch;
    writer_done_cb done;
    void *arg;
    struct err error;
    int64_t us;
    uint64_t applied;
    bool is_writing;
};

static int write_batch(struct store *s, const struct batch *b, struct err *e)
{
    int rv = store_begin(s, e);
    size_t i;

    if (rv == 0 && b->count == 0) {
        rv = store_touch(s, e);
    }
    for (i = 0; rv == 0 && i < b->count; i++) {
        rv = store_write(s, b->effects[i], e);
    }
    if (rv == 0) {
        rv = store_commit(s, b->applied, e);
    }
    if (rv < 0) {
        store_rollback(s);
    }
    return rv;
}

static void work(struct worker_job *job)
{
    struct writer *w = (struct writer *)job;
    int64_t start = clock_now_us();

    w->error = (struct err){0, ""};
    w->error.code = write_batch(w->store, &w->batch, &w->error);
    w->us = clock_now_us() - start;
}

static void on_written(struct worker_job *job)
{
    struct writer *w = (struct writer *)job;
    struct err e = w->error;

    w->is_writing = false;
    w->done(w->arg, &e, w->us); /* it may begin the next batch */
}

struct writer *writer_new(struct loop *l, struct store *s)
{
    struct writer *w = mem_calloc(1, sizeof(*w));

    w->job.work = work;
    w->job.done = on_written;
    w->worker = worker_new(l, "p2p-write", 1, WRITER_JOBS);
    w->store = s;
    w->applied = store_applied(s);
    return w;
}

void writer_free(struct writer *w)
{
    if (w != NULL) {
        assert(!w->is_writing);
        worker_free(w->worker);
        free(w);
    }
}

uint64_t writer_applied(const struct writer *w)
{
    return w->applied;
}

void writer_commit(struct writer *w, const struct batch *b, writer_done_cb done,
                   void *arg)
{
    assert(!w->is_writing);
    w->is_writing = true;
    w->batch = *b;
    w->done = done;
    w->arg = arg;
    writer_run(w, &w->job);
}

void writer_run(struct writer *w, struct worker_job *job)
{
    int rv = worker_submit(w->worker, job);

    assert(rv == 0);
    (void)rv;
}

void writer_wait(struct writer *w)
{
    worker_wait(w->worker);
}
