/* SPDX-License-Identifier: MIT */
/* scheduler: jobs and timers on one thread, in an order that the schedule
 * decides.
 */
#include "config.h"

#include <errno.h>
#include <pthread.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#include "engine/local/disk/disk.h"
#include "net/loop.h"
#include "sim/sim.h"
#include "util/clock.h"
#include "util/mem.h"

enum { SLOW_PERCENT = 1, SLOW_MS = 3000, TEXT_SIZE = 2048 };

struct job {
    TAILQ_ENTRY(job) link;
    struct disk_job job;
    bool has_worked;
};

struct timer {
    TAILQ_ENTRY(timer) link; /* while it runs, by `due_ms` */
    void (*cb)(void *arg);
    void *arg;
    int64_t due_ms;
    bool is_running;
};

static TAILQ_HEAD(, job) jobs = TAILQ_HEAD_INITIALIZER(jobs),
                         hung = TAILQ_HEAD_INITIALIZER(hung);
static TAILQ_HEAD(, timer) timers = TAILQ_HEAD_INITIALIZER(timers);
static unsigned job_count;
static const void *current_job;
static bool is_on_worker;

/* splitmix64 */
static unsigned draw(uint64_t *stream, unsigned limit)
{
    uint64_t z = *stream += UINT64_C(0x9e3779b97f4a7c15);

    z = (z ^ (z >> 30)) * UINT64_C(0xbf58476d1ce4e5b9);
    z = (z ^ (z >> 27)) * UINT64_C(0x94d049bb133111eb);
    return (unsigned)((z ^ (z >> 31)) % limit);
}

unsigned sim_below(unsigned limit)
{
    return draw(&world->act_stream, limit);
}

bool sim_chance(unsigned percent)
{
    return sim_below(100) < percent;
}

unsigned schedule_below(unsigned limit)
{
    return draw(&world->schedule_stream, limit);
}

bool schedule_chance(unsigned percent)
{
    return schedule_below(100) < percent;
}

void sim_strip_top(char *text)
{
    char *top;

    while (world->top[0] != '\0' && (top = strstr(text, world->top)) != NULL) {
        const char *rest = top + strlen(world->top);

        rest += rest[0] == '/';
        memmove(top, rest, strlen(rest) + 1);
    }
}

void sim_trace(const char *format, ...)
{
    char text[TEXT_SIZE];
    va_list args;

    if (world->is_verbose) {
        va_start(args, format);
        (void)vsnprintf(text, sizeof text, format, args);
        va_end(args);
        sim_strip_top(text);
        (void)fprintf(stderr, "%7ld ms: %s\n", (long)world->now_ms, text);
    }
}

void sim_fail(const char *format, ...)
{
    char text[TEXT_SIZE];
    va_list args;

    va_start(args, format);
    (void)vsnprintf(text, sizeof text, format, args);
    va_end(args);
    sim_strip_top(text);
    if (world->story_file != NULL) {
        (void)fprintf(stderr, "FAILED: %s:%u: %s, schedule %lu: %s\n",
                      world->story_file, world->line_number, world->story_name,
                      (unsigned long)world->seed, text);
    } else {
        (void)fprintf(stderr, "FAILED: seed %lu: %s\n",
                      (unsigned long)world->seed, text);
    }
    _exit(EXIT_FAILURE);
}

/* ---- Kills -------------------------------------------------------------- */

static bool (*is_kill_due)(void);

void sim_kill_when(bool (*is_due)(void))
{
    is_kill_due = is_due;
}

static void count_down(const char *before)
{
    if ((sim_is_running() && world->kill_in > 0 && --world->kill_in == 0) ||
        (is_kill_due != NULL && is_kill_due())) {
        sim_trace("killed before %s", before);
        _exit(SIM_KILLED);
    }
}

/* Not by the C library's names in C, whose headers may rename them. */
int sim_renameat2(int from_dir, const char *from, int to_dir, const char *to,
                  unsigned flags) __asm__("renameat2");
int sim_renameat(int from_dir, const char *from, int to_dir,
                 const char *to) __asm__("renameat");
int sim_unlinkat(int dir, const char *path, int flags) __asm__("unlinkat");
int sim_fsync(int fd) __asm__("fsync");

static int check_after(const char *operation, long result)
{
    continuity_check(operation);
    return (int)result;
}

int sim_renameat(int from_dir, const char *from, int to_dir, const char *to)
{
    return check_after("a rename",
                       syscall(SYS_renameat2, from_dir, from, to_dir, to, 0));
}

int sim_renameat2(int from_dir, const char *from, int to_dir, const char *to,
                  unsigned flags)
{
    count_down("a rename");
    if (disks_must_copy(from_dir, to_dir)) {
        errno = EXDEV;
        return -1;
    }
    sim_trace("  rename %s to %s", from, to);
    repeatable_note_rename(from_dir, from);
    return check_after(
        "a rename", syscall(SYS_renameat2, from_dir, from, to_dir, to, flags));
}

int sim_unlinkat(int dir, const char *path, int flags)
{
    count_down("an unlink");
    return check_after("an unlink", syscall(SYS_unlinkat, dir, path, flags));
}

/* A kill loses nothing that the kernel has. */
int sim_fsync(int fd)
{
    (void)fd;
    count_down("a sync");
    return 0;
}

/* The profile is committed only when somebody waits for that, never by the real
 * clock. */
int sim_timedwait(
    pthread_cond_t *condition, pthread_mutex_t *lock,
    const struct timespec *until) __asm__("pthread_cond_timedwait");

int sim_timedwait(pthread_cond_t *condition, pthread_mutex_t *lock,
                  const struct timespec *until)
{
    (void)until;
    return pthread_cond_wait(condition, lock);
}

/* The order of hash tables depends on it. */
ssize_t sim_getrandom(void *out, size_t size,
                      unsigned flags) __asm__("getrandom");

ssize_t sim_getrandom(void *out, size_t size, unsigned flags)
{
    static uint32_t state;

    (void)flags;
    for (size_t i = 0; i < size; i++) {
        state = state * 1664525 + 1013904223;
        ((uint8_t *)out)[i] = (uint8_t)(state >> 24);
    }
    return (ssize_t)size;
}

/* ---- Timers ------------------------------------------------------------- */

int64_t loop_now_ms(const struct loop *l)
{
    (void)l;
    return world->now_ms;
}

/* Ahead, so that a watch takes no file for one that was written just now. */
int64_t clock_wall_ms(void)
{
    struct timespec now;

    if (!world->takes_turns) {
        return repeatable_wall_ms();
    }
    (void)clock_gettime(CLOCK_REALTIME, &now);
    return (now.tv_sec + 60) * INT64_C(1000) + now.tv_nsec / 1000000;
}

struct timer *timer_new(struct loop *l, void (*cb)(void *arg), void *arg)
{
    (void)l;
    return mem_dup(&(struct timer){.cb = cb, .arg = arg}, sizeof(struct timer));
}

void timer_stop(struct timer *t)
{
    if (t->is_running) {
        TAILQ_REMOVE(&timers, t, link);
    }
    t->is_running = false;
}

void timer_start(struct timer *t, int64_t delay_ms)
{
    struct timer *later;

    timer_stop(t);
    t->is_running = true;
    t->due_ms = world->now_ms + delay_ms;
    TAILQ_FOREACH(later, &timers, link)
    {
        if (later->due_ms > t->due_ms) {
            TAILQ_INSERT_BEFORE(later, t, link);
            return;
        }
    }
    TAILQ_INSERT_TAIL(&timers, t, link);
}

bool timer_is_running(const struct timer *t)
{
    return t->is_running;
}

void timer_free(struct timer *t)
{
    if (t != NULL) {
        timer_stop(t);
    }
    free(t);
}

/* ---- Jobs --------------------------------------------------------------- */

static void add_job(struct job *j)
{
    const struct job *before;

    TAILQ_FOREACH(before, &hung, link)
    {
        if (j->job.lane != NULL && j->job.lane == before->job.lane) {
            TAILQ_INSERT_TAIL(&hung, j, link);
            return;
        }
    }
    TAILQ_INSERT_TAIL(&jobs, j, link);
    job_count++;
}

void sim_hang_jobs(void)
{
    sim_trace("%u jobs hang", job_count);
    TAILQ_CONCAT(&hung, &jobs, link);
    job_count = 0;
}

void sim_resume_jobs(void)
{
    const struct job *j;

    sim_trace("the jobs go on");
    TAILQ_FOREACH(j, &hung, link)
    {
        job_count++;
    }
    TAILQ_CONCAT(&jobs, &hung, link);
}

bool sim_has_jobs(void)
{
    return job_count > 0 || !TAILQ_EMPTY(&hung);
}

void disk_submit(struct disk_port *p, const struct disk_job *job)
{
    struct job *j = mem_calloc(1, sizeof *j);

    (void)p;
    j->job = *job;
    j->has_worked = job->work == NULL;
    add_job(j);
}

size_t disk_pending(const struct disk_port *p)
{
    (void)p;
    return job_count;
}

void sim_later(const void *lane, void (*cb)(void *arg), void *arg)
{
    disk_submit(NULL, &(struct disk_job){.done = cb, .arg = arg, .lane = lane});
}

/* Any job, or the first of its lane that is in the same half. */
static struct job *choose_job(void)
{
    struct job *j = TAILQ_FIRST(&jobs), *first;

    for (unsigned n = schedule_below(job_count); n > 0; n--) {
        j = TAILQ_NEXT(j, link);
    }
    TAILQ_FOREACH(first, &jobs, link)
    {
        if (j->job.lane != NULL && first->job.lane == j->job.lane &&
            first->has_worked == j->has_worked) {
            return first;
        }
    }
    return j;
}

const void *disk_current_job(void)
{
    return current_job;
}

bool sim_is_on_worker(void)
{
    return is_on_worker;
}

static void run_job(struct job *j)
{
    const struct disk_job job = j->job;

    if (!j->has_worked) {
        j->has_worked = true;
        current_job = job.arg;
        is_on_worker = true;
        job.work(job.arg);
        is_on_worker = false;
        return;
    }
    TAILQ_REMOVE(&jobs, j, link);
    job_count--;
    free(j);
    if (job.done != NULL) {
        job.done(job.arg);
    }
}

static void check_owner(void)
{
    row_changes_check();
    planned_check_waits();
}

bool sim_step(int64_t until_ms)
{
    struct timer *t = TAILQ_FIRST(&timers);

    count_down("a step");
    world->steps++;
    world->now_ms +=
        schedule_chance(SLOW_PERCENT) ? schedule_below(SLOW_MS) : 1;
    if (job_count > 0 &&
        (t == NULL || t->due_ms > world->now_ms || schedule_chance(50))) {
        run_job(choose_job());
        check_owner();
        return true;
    }
    if (t == NULL || (t->due_ms > until_ms && t->due_ms > world->now_ms)) {
        return false;
    }
    world->now_ms = t->due_ms > world->now_ms ? t->due_ms : world->now_ms;
    timer_stop(t);
    t->cb(t->arg);
    check_owner();
    return true;
}
