/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/store/worker.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>

#include "net/loop.h"
#include "util/child.h"
#include "util/err.h"
#include "util/mem.h"

STAILQ_HEAD(jobs, worker_job);

struct worker {
    struct wake *wake;
    unsigned queue_max;
    pthread_mutex_t lock; /* guards what follows */
    pthread_cond_t more;
    pthread_cond_t idle; /* nothing waits or runs */
    struct jobs waiting;
    struct jobs finished;
    unsigned queued;
    unsigned running;
    bool stops;
    unsigned thread_count;
    pthread_t threads[];
};

/* Under the lock, which is given up meanwhile. */
static void run(struct worker *w, struct worker_job *job)
{
    w->queued--;
    w->running++;
    pthread_mutex_unlock(&w->lock);
    job->work(job);
    pthread_mutex_lock(&w->lock);
    w->running--;
    STAILQ_INSERT_TAIL(&w->finished, job, link);
    wake_send(w->wake);
    if (w->queued + w->running == 0) {
        pthread_cond_signal(&w->idle);
    }
}

static void *run_thread(void *arg)
{
    struct worker *w = arg;

    pthread_mutex_lock(&w->lock);
    while (!w->stops) {
        struct worker_job *job = STAILQ_FIRST(&w->waiting);

        if (job == NULL) {
            pthread_cond_wait(&w->more, &w->lock);
            continue;
        }
        STAILQ_REMOVE_HEAD(&w->waiting, link);
        run(w, job);
    }
    pthread_mutex_unlock(&w->lock);
    return NULL;
}

/* Runs on the loop's thread. */
static void on_wake(void *arg)
{
    struct worker *w = arg;

    for (;;) {
        struct worker_job *job;

        pthread_mutex_lock(&w->lock);
        job = STAILQ_FIRST(&w->finished);
        if (job != NULL) {
            STAILQ_REMOVE_HEAD(&w->finished, link);
        }
        pthread_mutex_unlock(&w->lock);
        if (job == NULL) {
            return;
        }
        job->done(job);
    }
}

struct worker *worker_new(struct loop *l, const char *name, unsigned threads,
                          unsigned queue)
{
    struct worker *w =
        mem_calloc(1, sizeof(*w) + threads * sizeof(w->threads[0]));
    unsigned i;

    STAILQ_INIT(&w->waiting);
    STAILQ_INIT(&w->finished);
    pthread_mutex_init(&w->lock, NULL);
    pthread_cond_init(&w->more, NULL);
    pthread_cond_init(&w->idle, NULL);
    w->wake = wake_new(l, on_wake, w);
    w->queue_max = queue;
    w->thread_count = threads;
    for (i = 0; i < threads; i++) {
        char text[32];

        if (child_thread(&w->threads[i], run_thread, w) != 0) {
            abort(); /* at start, without threads nothing works */
        }
        snprintf(text, sizeof(text), "%s-%u", name, i);
        pthread_setname_np(w->threads[i], text);
    }
    return w;
}

void worker_free(struct worker *w)
{
    struct worker_job *job;
    unsigned i;

    if (w == NULL) {
        return;
    }
    pthread_mutex_lock(&w->lock);
    w->stops = true;
    pthread_cond_broadcast(&w->more);
    pthread_mutex_unlock(&w->lock);
    for (i = 0; i < w->thread_count; i++) {
        pthread_join(w->threads[i], NULL);
    }
    on_wake(w);
    while ((job = STAILQ_FIRST(&w->waiting)) != NULL) {
        STAILQ_REMOVE_HEAD(&w->waiting, link);
        job->is_canceled = true;
        job->done(job);
    }
    wake_free(w->wake);
    pthread_mutex_destroy(&w->lock);
    pthread_cond_destroy(&w->more);
    pthread_cond_destroy(&w->idle);
    free(w);
}

int worker_submit(struct worker *w, struct worker_job *job)
{
    int rv = 0;

    pthread_mutex_lock(&w->lock);
    if (w->queued >= w->queue_max) {
        rv = P2P_EBUSY;
    } else {
        STAILQ_INSERT_TAIL(&w->waiting, job, link);
        w->queued++;
        pthread_cond_signal(&w->more);
    }
    pthread_mutex_unlock(&w->lock);
    return rv;
}

void worker_cancel(struct worker *w, uint64_t session)
{
    struct jobs rest = STAILQ_HEAD_INITIALIZER(rest);
    struct worker_job *job;

    if (w == NULL) {
        return;
    }
    pthread_mutex_lock(&w->lock);
    while ((job = STAILQ_FIRST(&w->waiting)) != NULL) {
        STAILQ_REMOVE_HEAD(&w->waiting, link);
        if (job->session == session) {
            job->is_canceled = true;
            w->queued--;
            STAILQ_INSERT_TAIL(&w->finished, job, link);
            wake_send(w->wake);
        } else {
            STAILQ_INSERT_TAIL(&rest, job, link);
        }
    }
    STAILQ_CONCAT(&w->waiting, &rest);
    pthread_mutex_unlock(&w->lock);
}

void worker_wait(struct worker *w)
{
    pthread_mutex_lock(&w->lock);
    while (w->queued + w->running > 0) {
        pthread_cond_wait(&w->idle, &w->lock);
    }
    pthread_mutex_unlock(&w->lock);
    on_wake(w);
}
