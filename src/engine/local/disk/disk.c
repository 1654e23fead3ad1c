/* SPDX-License-Identifier: MIT */
/* A submitted job waits in the queue of its class, or behind the jobs of its
 * lane. A worker takes it, runs work(), and puts it on the done list of its
 * port, whose wake runs done() on the loop. When the port was freed the worker
 * runs drop() instead.
 *
 * One mutex guards queues, lanes and done lists. It is never held while a
 * job's functions run.
 */
#include "config.h"

#include "engine/local/disk/disk.h"

#include <assert.h>
#include <poll.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "net/loop.h"
#include "util/child.h"
#include "util/clock.h"
#include "util/map.h"
#include "util/mem.h"

enum {
    CLASSES = 3,
    THREADS_MIN = 2, /* one slow disk access must not stop everything */
    THREADS_MAX = 64,
    THREADS_AUTO = 16, /* more than that the hashing of one computer rarely
                          needs, however many processors it has */
    THREADS_SPARE = 2, /* stand in for those that wait for a sync */
    /* More are made when many wait: a file system serves all syncs of one
     * moment with one write of its journal. */
    THREADS_SPARE_MAX = 32,
    /* Every so many jobs the lowest class goes first, so that hashing a share
     * goes on while peers load at full speed. */
    FAIR_TURN = 16,
    LANE_AT_ONCE = 256,
    STALL_MS = 2000,  /* without a free worker: then others stand in */
    DEVICES = 64,     /* slots; the first is for all local disks */
    DEVICE_LANES = 8, /* for each class; in all fewer than the spare threads */
    PAGE = 4096,
};

struct disk_entry {
    struct disk_job job;
    struct disk_port *port;
    struct disk_entry *next;
    bool is_worked; /* only drop() is left to do */
};

struct disk_list {
    struct disk_entry *first, *last;
};

/* Jobs that wait for one of the same lane that is queued or runs. Exists as
 * long as there is one. */
struct disk_lane {
    struct disk_list waiting;
};

struct disk_device {
    atomic_size_t bytes;     /* of its jobs */
    struct disk_list parked; /* wait for room */
    unsigned turns[CLASSES];
    char lanes[CLASSES][DEVICE_LANES]; /* only their addresses count */
};

struct disk {
    pthread_mutex_t lock;
    pthread_cond_t work_to_do;
    struct disk_list queue[CLASSES];
    struct disk_device devices[DEVICES];
    struct map *lanes; /* pointer -> struct disk_lane */
    unsigned turns;
    atomic_size_t bytes, most_bytes; /* of jobs; the limit */
    atomic_bool is_ending;
    unsigned ports;
    unsigned working, most_working; /* the others are idle, or stand aside */
    unsigned aside;
    unsigned stalls; /* each has moved all that were working to `aside` */
    unsigned idle;
    bool is_waking;        /* one of those is signalled, and wakes the next */
    unsigned thread_count; /* grows under the lock, until it is ending */
    unsigned started, joined; /* of those threads */
    /* When each worker began its job; 0 while it has none. */
    int64_t began_ms[THREADS_MAX + THREADS_SPARE_MAX];
    pthread_t threads[];
};

struct disk_port {
    struct disk *disk;
    struct wake *wake;
    struct timer *watchdog; /* runs while jobs are pending */
    unsigned seen_turns;    /* when it was started */
    struct disk_list done;  /* under the lock */
    struct disk_list
        batch;      /* owner thread only: done() is being called for these */
    size_t pending; /* owner thread only */
    size_t entries; /* of this port, anywhere; under the lock */
    bool is_closed; /* under the lock */
    pthread_mutex_t dropping; /* held during a drop() */
    bool *is_gone;            /* set when the port is freed inside a done() */
    void (*on_idle)(void *arg);
    void *on_idle_arg;
    void (*on_slow)(void *arg);
    bool is_slow;
};

static void list_add(struct disk_list *l, struct disk_entry *e)
{
    e->next = NULL;
    if (l->last == NULL) {
        l->first = e;
    } else {
        l->last->next = e;
    }
    l->last = e;
}

static struct disk_entry *list_take(struct disk_list *l)
{
    struct disk_entry *e = l->first;

    if (e != NULL) {
        l->first = e->next;
        l->last = l->first == NULL ? NULL : l->last;
        e->next = NULL;
    }
    return e;
}

/* ---- Workers ------------------------------------------------------------ */

static pthread_key_t scratch_key;
static pthread_once_t scratch_once = PTHREAD_ONCE_INIT;

static void make_scratch_key(void)
{
    int rv = pthread_key_create(&scratch_key, free);

    assert(rv == 0);
    (void)rv;
}

void *disk_scratch(void)
{
    void *buffer;

    pthread_once(&scratch_once, make_scratch_key);
    buffer = pthread_getspecific(scratch_key);
    if (buffer == NULL) {
        /* Aligned by hand: only this many are made, one a thread. */
        if (posix_memalign(&buffer, PAGE, DISK_BUFFER) != 0) {
            buffer = mem_alloc(DISK_BUFFER);
        }
        pthread_setspecific(scratch_key, buffer);
    }
    return buffer;
}

/* The next job, or NULL. Under the lock. */
static struct disk_entry *next_entry(struct disk *d)
{
    bool is_reversed = ++d->turns % FAIR_TURN == 0;
    int i;

    for (i = 0; i < CLASSES; i++) {
        struct disk_entry *e =
            list_take(&d->queue[is_reversed ? CLASSES - 1 - i : i]);

        if (e != NULL) {
            return e;
        }
    }
    return NULL;
}

static bool has_job(const struct disk *d)
{
    bool has = false;

    for (int i = 0; i < CLASSES; i++) {
        has |= d->queue[i].first != NULL;
    }
    return has;
}

/* One at a time: a burst of short jobs would wake a thread for each. */
static void wake_worker(struct disk *d)
{
    if (has_job(d) && d->idle > 0 && !d->is_waking &&
        d->working < d->most_working) {
        d->is_waking = true;
        pthread_cond_signal(&d->work_to_do);
    }
}

static void enqueue(struct disk *d, struct disk_entry *e)
{
    list_add(&d->queue[e->job.class], e);
    wake_worker(d);
}

static size_t slot_of(uint64_t device)
{
    return device != 0 ? 1 + (size_t)(device % (DEVICES - 1)) : 0;
}

/* Data left the memory: those who waited for room may go. Under the lock. */
static void drop_bytes(struct disk *d, struct disk_entry *e)
{
    if (e->job.bytes == 0) {
        return;
    }
    atomic_fetch_sub(&d->bytes, e->job.bytes);
    atomic_fetch_sub(&d->devices[slot_of(e->job.device)].bytes, e->job.bytes);
    e->job.bytes = 0;
    for (size_t i = 0; i < DEVICES; i++) {
        struct disk_list *parked = &d->devices[i].parked;

        while (parked->first != NULL &&
               disk_has_room(d, parked->first->job.device)) {
            enqueue(d, list_take(parked));
        }
    }
}

/* The job of a lane has run: let the next one go. Under the lock. */
static void leave_lane(struct disk *d, const void *lane)
{
    struct disk_lane *l;
    struct disk_entry *next;

    if (lane == NULL) {
        return;
    }
    l = map_get(d->lanes, &lane, sizeof lane);
    next = list_take(&l->waiting);
    if (next != NULL) {
        enqueue(d, next);
    } else {
        map_remove(d->lanes, &lane, sizeof lane);
        free(l);
    }
}

/* Free a closed port that has no entries left. Under the lock. */
static void destroy_port(struct disk_port *p)
{
    p->disk->ports--;
    pthread_mutex_destroy(&p->dropping);
    free(p);
}

/* One entry less; the last one takes a closed port along. Under the lock. */
static void release_entry(struct disk_entry *e)
{
    struct disk_port *p = e->port;

    drop_bytes(p->disk, e);
    p->entries--;
    if (p->entries == 0 && p->is_closed) {
        destroy_port(p);
    }
    free(e);
}

static _Thread_local const void *current_job;

const void *disk_current_job(void)
{
    return current_job;
}

/* Under the lock, which is given up while the job's functions run. */
static void run(struct disk *d, struct disk_entry *e)
{
    struct disk_port *p = e->port;

    if (!e->is_worked) {
        pthread_mutex_unlock(&d->lock);
        current_job = e->job.arg;
        e->job.work(e->job.arg);
        pthread_mutex_lock(&d->lock);
        e->is_worked = true;
        leave_lane(d, e->job.lane);
    }
    if (!p->is_closed) {
        bool is_first = p->done.first == NULL;

        list_add(&p->done, e);
        if (is_first) {
            wake_send(p->wake);
        }
        return;
    }
    pthread_mutex_unlock(&d->lock);
    if (e->job.drop != NULL) {
        pthread_mutex_lock(&p->dropping);
        e->job.drop(e->job.arg);
        pthread_mutex_unlock(&p->dropping);
    }
    pthread_mutex_lock(&d->lock);
    release_entry(e);
}

/* The same for `e` and those that wait in its lane. */
static void run_lane(struct disk *d, struct disk_entry *e)
{
    struct disk_lane *l = map_get(d->lanes, &e->job.lane, sizeof e->job.lane);
    struct disk_entry *all[LANE_AT_ONCE];
    void *args[LANE_AT_ONCE];
    size_t count = 0;
    bool is_worked;

    do {
        all[count] = e;
        args[count++] = e->job.arg;
    } while (count < LANE_AT_ONCE && (e = list_take(&l->waiting)) != NULL);
    pthread_mutex_unlock(&d->lock);
    is_worked = all[0]->job.work_all(args, count);
    pthread_mutex_lock(&d->lock);
    leave_lane(d, all[0]->job.lane);
    for (size_t i = 0; i < count; i++) {
        all[i]->job.lane = NULL;
        all[i]->job.work_all = NULL;
        all[i]->is_worked = is_worked;
        (is_worked ? run : enqueue)(d, all[i]);
    }
}

static _Thread_local struct disk *own; /* the worker's */
static _Thread_local unsigned seen_stalls;
static _Thread_local unsigned aside_depth; /* the calls may nest */

static void begin_working(struct disk *d)
{
    d->working++;
    seen_stalls = d->stalls;
}

static void end_working(struct disk *d)
{
    if (seen_stalls == d->stalls) {
        d->working--;
    } else {
        d->aside--;
    }
}

bool disk_is_ending(void)
{
    return own != NULL && atomic_load(&own->is_ending);
}

static void *worker(void *arg)
{
    struct disk *d = arg;
    struct disk_entry *e;
    int64_t *began_ms;

    own = d;
    pthread_mutex_lock(&d->lock);
    began_ms = &d->began_ms[d->started++];
    for (;;) {
        e = d->working < d->most_working ? next_entry(d) : NULL;
        if (e != NULL) {
            begin_working(d);
            wake_worker(d);
            *began_ms = clock_now_ms();
            (e->job.work_all != NULL ? run_lane : run)(d, e);
            *began_ms = 0;
            end_working(d);
        } else if (atomic_load(&d->is_ending)) {
            break;
        } else {
            d->idle++;
            pthread_cond_wait(&d->work_to_do, &d->lock);
            d->idle--;
            d->is_waking = false;
        }
    }
    pthread_mutex_unlock(&d->lock);
    return NULL;
}

static unsigned choose_threads(void)
{
    long n = sysconf(_SC_NPROCESSORS_ONLN);

    if (n < THREADS_MIN) {
        return THREADS_MIN;
    }
    return n > THREADS_AUTO ? THREADS_AUTO : (unsigned)n;
}

static void start_workers(struct disk *d, unsigned count)
{
    while (d->thread_count < count) {
        pthread_t *thread = &d->threads[d->thread_count];
        char name[24]; /* 15 are used: threads are few */

        if (child_thread(thread, worker, d) != 0) {
            break;
        }
        (void)snprintf(name, sizeof name, "p2p-disk-%u", ++d->thread_count);
        pthread_setname_np(*thread, name);
    }
    if (d->thread_count == 0) {
        abort(); /* no thread at all: as bad as no memory */
    }
}

/* Let spare threads stand in for `count` workers. Under the lock. */
static void replace_workers(struct disk *d, unsigned count)
{
    d->aside += count;
    if (!atomic_load(&d->is_ending)) {
        start_workers(d, d->most_working + (d->aside < THREADS_SPARE_MAX
                                                ? d->aside
                                                : THREADS_SPARE_MAX));
    }
    wake_worker(d);
}

void disk_step_aside(void)
{
    if (own != NULL && aside_depth++ == 0) {
        pthread_mutex_lock(&own->lock);
        end_working(own);
        replace_workers(own, 1);
        pthread_mutex_unlock(&own->lock);
    }
}

void disk_step_back(void)
{
    if (own != NULL && --aside_depth == 0) {
        pthread_mutex_lock(&own->lock);
        begin_working(own);
        own->aside--;
        pthread_mutex_unlock(&own->lock);
    }
}

bool disk_sleep(int ms)
{
    if (own == NULL || disk_is_ending()) {
        return false;
    }
    disk_step_aside();
    (void)poll(NULL, 0, ms);
    disk_step_back();
    return true;
}

struct disk *disk_new(unsigned threads)
{
    struct disk *d;

    if (threads == 0) {
        threads = choose_threads();
    }
    threads = threads > THREADS_MAX ? THREADS_MAX : threads;
    d = mem_calloc(1, sizeof *d +
                          (threads + THREADS_SPARE_MAX) * sizeof d->threads[0]);
    pthread_mutex_init(&d->lock, NULL);
    pthread_cond_init(&d->work_to_do, NULL);
    d->lanes = map_new();
    atomic_init(&d->bytes, 0);
    atomic_init(&d->most_bytes, DISK_MEMORY);
    d->most_working = threads;
    start_workers(d, threads + THREADS_SPARE);
    return d;
}

static void stop_workers(struct disk *d)
{
    pthread_mutex_lock(&d->lock);
    atomic_store(&d->is_ending, true);
    pthread_cond_broadcast(&d->work_to_do);
    pthread_mutex_unlock(&d->lock);
}

bool disk_join(struct disk *d, int ms)
{
    const int64_t end_ms = clock_wall_ms() + ms;
    const struct timespec end = {(time_t)(end_ms / 1000),
                                 (long)(end_ms % 1000) * 1000000};

    stop_workers(d);
    while (d->joined < d->thread_count &&
           pthread_timedjoin_np(d->threads[d->joined], NULL, &end) == 0) {
        d->joined++;
    }
    for (unsigned i = d->joined; i < d->thread_count; i++) {
        pthread_detach(d->threads[i]); /* nobody will join it later */
    }
    return d->joined == d->thread_count;
}

void disk_free(struct disk *d)
{
    if (d == NULL) {
        return;
    }
    stop_workers(d);
    while (d->joined < d->thread_count) {
        pthread_join(d->threads[d->joined++], NULL);
    }
    assert(d->ports == 0);
    map_free(d->lanes, NULL);
    pthread_cond_destroy(&d->work_to_do);
    pthread_mutex_destroy(&d->lock);
    free(d);
}

unsigned disk_threads(const struct disk *d)
{
    return d->most_working;
}

void disk_limit_memory(struct disk *d, size_t bytes)
{
    atomic_store(&d->most_bytes, bytes);
}

static bool has_reached(const struct disk *d, uint64_t device, size_t limit)
{
    return atomic_load(&d->bytes) >= limit &&
           atomic_load(&d->devices[slot_of(device)].bytes) >= limit / 4;
}

bool disk_is_full(const struct disk *d, uint64_t device)
{
    return has_reached(d, device, atomic_load(&d->most_bytes));
}

bool disk_has_room(const struct disk *d, uint64_t device)
{
    return !has_reached(d, device, atomic_load(&d->most_bytes) / 2);
}

/* ---- Ports -------------------------------------------------------------- */

static void set_slow(struct disk_port *p, bool is_slow)
{
    if (p->is_slow != is_slow && p->on_slow != NULL) {
        p->is_slow = is_slow;
        p->on_slow(p->on_idle_arg);
    }
}

/* Take what is done. What comes later sends another wake. */
static void take_batch(struct disk_port *p)
{
    struct disk *d = p->disk;
    struct disk_entry *e;

    pthread_mutex_lock(&d->lock);
    p->batch = p->done;
    p->done = (struct disk_list){NULL, NULL};
    for (e = p->batch.first; e != NULL; e = e->next) {
        drop_bytes(d, e);
        p->entries--;
    }
    pthread_mutex_unlock(&d->lock);
}

/* A done() may free the port: the rest of the batch went to the workers then.
 */
static void on_wake(void *arg)
{
    struct disk_port *p = arg;
    bool is_gone = false;

    assert(p->is_gone == NULL);
    take_batch(p);
    p->is_gone = &is_gone;
    while (!is_gone) {
        struct disk_entry *e = list_take(&p->batch);
        struct disk_job job;

        if (e == NULL) {
            p->is_gone = NULL;
            break;
        }
        job = e->job;
        free(e);
        if (--p->pending == 0) {
            timer_stop(p->watchdog);
            set_slow(p, false);
        }
        job.done(job.arg);
        if (!is_gone && p->pending == 0 && p->on_idle != NULL) {
            p->on_idle(p->on_idle_arg);
        }
    }
}

/* A disk that hangs must not keep all workers from the other disks. */
static void on_watchdog(void *port)
{
    struct disk_port *p = port;
    struct disk *d = p->disk;
    const int64_t limit_ms = clock_now_ms() - DISK_SLOW_MS;
    bool is_slow = false;

    pthread_mutex_lock(&d->lock);
    for (unsigned i = 0; i < d->started; i++) {
        is_slow |= d->began_ms[i] != 0 && d->began_ms[i] <= limit_ms;
    }
    if (d->turns == p->seen_turns && d->working >= d->most_working &&
        has_job(d)) {
        const unsigned stalled = d->working;

        d->working = 0;
        d->stalls++;
        replace_workers(d, stalled);
    }
    p->seen_turns = d->turns;
    pthread_mutex_unlock(&d->lock);
    timer_start(p->watchdog, STALL_MS);
    set_slow(p, is_slow);
}

struct disk_port *disk_port_new(struct disk *d, struct loop *l)
{
    struct disk_port *p = mem_calloc(1, sizeof *p);

    p->disk = d;
    pthread_mutex_init(&p->dropping, NULL);
    p->wake = wake_new(l, on_wake, p);
    p->watchdog = timer_new(l, on_watchdog, p);
    pthread_mutex_lock(&d->lock);
    d->ports++;
    pthread_mutex_unlock(&d->lock);
    return p;
}

void disk_port_free(struct disk_port *p)
{
    struct disk *d;
    struct disk_entry *e;
    struct wake *wake;

    if (p == NULL) {
        return;
    }
    d = p->disk;
    wake = p->wake;
    timer_free(p->watchdog);
    if (p->is_gone != NULL) {
        *p->is_gone = true;
    }
    pthread_mutex_lock(&d->lock);
    p->is_closed = true; /* no wake_send() from here on */
    for (e = list_take(&p->batch); e != NULL; e = list_take(&p->batch)) {
        p->entries++;
        enqueue(d, e); /* a worker calls drop() */
    }
    for (e = list_take(&p->done); e != NULL; e = list_take(&p->done)) {
        enqueue(d, e);
    }
    if (p->entries == 0) {
        destroy_port(p);
    }
    pthread_mutex_unlock(&d->lock);
    wake_free(wake);
}

void disk_port_on_idle(struct disk_port *p, void (*cb)(void *arg), void *arg)
{
    p->on_idle = cb;
    p->on_idle_arg = arg;
}

void disk_port_on_slow(struct disk_port *p, void (*cb)(void *arg))
{
    p->on_slow = cb;
}

bool disk_is_slow(const struct disk_port *p)
{
    return p->is_slow;
}

struct disk *disk_of(const struct disk_port *p)
{
    return p->disk;
}

/* The jobs of a network disk take its lanes in turn. Under the lock. */
static const void *choose_lane(struct disk *d, const struct disk_job *job)
{
    struct disk_device *v = &d->devices[slot_of(job->device)];
    const unsigned width =
        d->most_working < DEVICE_LANES ? d->most_working : DEVICE_LANES;

    if (job->device == 0 || job->lane != NULL || job->waits_for_room) {
        return job->lane;
    }
    return &v->lanes[job->class][v->turns[job->class]++ % width];
}

void disk_submit(struct disk_port *p, const struct disk_job *job)
{
    struct disk *d = p->disk;
    struct disk_entry *e = mem_calloc(1, sizeof *e);
    struct disk_device *v = &d->devices[slot_of(job->device)];
    struct disk_lane *l = NULL;

    assert(job->work != NULL && job->done != NULL);
    assert(job->work_all == NULL || job->lane != NULL);
    assert((unsigned)job->class < CLASSES);
    e->job = *job;
    e->port = p;
    pthread_mutex_lock(&d->lock);
    if (p->pending++ == 0) {
        p->seen_turns = d->turns;
        timer_start(p->watchdog, STALL_MS);
    }
    p->entries++;
    atomic_fetch_add(&d->bytes, job->bytes);
    atomic_fetch_add(&v->bytes, job->bytes);
    e->job.lane = choose_lane(d, job);
    if (e->job.lane != NULL) {
        l = map_get(d->lanes, &e->job.lane, sizeof e->job.lane);
        if (l == NULL) {
            struct disk_lane *made = mem_calloc(1, sizeof *made);

            (void)map_put(d->lanes, &e->job.lane, sizeof e->job.lane, made);
        }
    }
    if (l != NULL) {
        list_add(&l->waiting, e);
    } else if (job->waits_for_room && !disk_has_room(d, job->device)) {
        list_add(&v->parked, e);
    } else {
        enqueue(d, e);
    }
    pthread_mutex_unlock(&d->lock);
}

size_t disk_pending(const struct disk_port *p)
{
    return p->pending;
}
