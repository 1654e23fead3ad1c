/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/path_check/path_monitor.h"

#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/copywatch.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/diskping.h"
#include "engine/local/disk/filecache.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/place.h"
#include "engine/sync/path_check/path_look.h"
#include "engine/sync/path_check/path_probe.h"
#include "engine/sync/path_check/replaced.h"
#include "engine/sync/path_check/scrub.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "util/clock.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"

enum {
    SWEEP_ROWS = 1024,  /* rows per disk job */
    SWEEP_FOLDERS = 32, /* folders per job; each may have to be opened */
    /* Delay of the first sweep over many rows, so that commands go first. */
    SWEEP_START_MS = 1000,
    SWEEP_PAUSE_MS = 10,
    /* Each poll checks the first SAMPLE_FIRST away rows of a directory, and
     * every SAMPLE_STEP-th of the others. */
    SAMPLE_FIRST = 8,
    SAMPLE_STEP = 256,
    POLL_MS = 500,
    POLL_MAX_MS = 8000,
    ROUND_MS = 60000, /* between rounds, plus 1 ms per file */
    /* Between rounds that include the rows without an inotify watch, plus
     * POLLED_FILE_MS per file. */
    POLLED_MS = 600000,
    POLLED_FILE_MS = 10,
    RENEW_MS = 86400000, /* between rounds that renew all watches */
    TELL_MS = 200,       /* delay, so that one notice covers many copies */
    /* A deleted secondary copy is forgotten once its download is this old. */
    DELETED_S = 30 * 86400,

};

/* A sweep is one pass over the index, which probes the rows of its kind:
 *
 *   SAMPLE  some of the away rows
 *   AWAY    all away rows
 *   MOUNT   also rows below a changed mount, and one row of each directory
 *   ROUND   periodic: rows that inotify has named, or that have no watch
 *   ALL     all rows
 *
 * Two requests merge into the later kind, which includes the earlier ones. A
 * round is the exception, and is never merged.
 */
enum sweep_kind {
    SWEEP_NONE,
    SWEEP_SAMPLE,
    SWEEP_AWAY,
    SWEEP_MOUNT,
    SWEEP_ROUND,
    SWEEP_ALL
};

struct path_sweep {
    enum sweep_kind kind;
    struct map *points;  /* SWEEP_MOUNT: mount points that came or went */
    struct map *changes; /* SWEEP_ROUND: copywatch_take_changes() */
    bool takes_polled;   /* SWEEP_ROUND: also rows without a watch */
};

struct path_batch {
    struct path_monitor *places;
    struct profiledb *db;
    bool closes_files;
    size_t count;
    struct path_probe probes[SWEEP_ROWS];
    bool is_silent[SWEEP_ROWS]; /* its disk has not answered */
};

/* A pending path_monitor_when_seen(). */
struct sweep_waiter {
    LIST_ENTRY(sweep_waiter) link;
    void (*on_seen)(void *arg);
    void *arg;
};

struct path_monitor {
    struct scrub *scrub;
    struct replaced *replaced;
    struct core *core;
    struct mounts_watch *mounts;
    const struct path_events *events;
    LIST_HEAD(, sweep_waiter) waits;

    /* The running sweep, and the one that has been requested. */
    struct path_sweep now, next;
    size_t cursor;
    struct map *directories; /* directory -> its rows seen by this sweep */
    bool is_working;
    struct timer *step;

    struct timer *poll, *tell, *round;
    int64_t polled_due_ms, renew_due_ms;
    /* Result of take_changes(), owned by the worker until on_changes() runs. */
    struct map *changes;
    struct map *unwatched; /* for path_monitor_take_unwatched(); or NULL */
    bool is_renewing;
    int64_t poll_ms;
    unsigned polls;
    /* Files visited by the current or last sweep; more lengthen the next
     * pause. */
    uint64_t polled_files;
    char *why; /* first reason for a missing copy since the last notice */
};

/* ---- Sweeps -------------------------------------------------------------- */

static void ask_sweep(struct path_monitor *p, enum sweep_kind kind,
                      int64_t delay_ms)
{
    p->next.kind = kind > p->next.kind ? kind : p->next.kind;
    if (!p->is_working) {
        timer_start(p->step, delay_ms);
    }
}

/* Count the row, and return how many rows of its directory this sweep has
 * counted before. */
static size_t count_in_directory(struct path_monitor *p,
                                 const struct index_row *row)
{
    size_t *count = map_get_text(p->directories, row->directory);

    if (count == NULL) {
        count = mem_calloc(1, sizeof *count);
        (void)map_put_text(p->directories, row->directory, count);
    }
    return (*count)++;
}

static bool is_below_mount(const struct path_monitor *p, const char *directory,
                           bool or_above)
{
    const char *point;
    size_t cursor = 0;

    while ((point = map_next(p->now.points, &cursor, NULL, NULL)) != NULL &&
           !mounts_is_below(directory, point) &&
           !(or_above && mounts_is_below(point, directory))) {
    }
    return point != NULL;
}

static bool can_be_watched(const struct index_row *row)
{
    return row->state != INDEX_INCOMPLETE && !row->is_away;
}

static bool is_due(const struct path_sweep *s, const struct index_row *row)
{
    char *path;
    bool is_named;

    if (!can_be_watched(row)) {
        return s->takes_polled || row->is_quiet || row->is_polled;
    }
    if (s->changes == NULL ||
        (!row->is_quiet && (s->takes_polled || !row->is_polled))) {
        return true;
    }
    path = mem_join(row->directory, row->file_name);
    is_named = map_get_text(s->changes, path) != NULL ||
               (!row->is_directory &&
                map_get_text(s->changes, row->directory) != NULL);
    free(path);
    return is_named;
}

/* Whether the running sweep probes `row`. A path may reach a mount through a
 * symbolic link, so a mount sweep always probes the first row of each
 * directory. If that one is missing, apply() has all rows probed. */
static bool is_swept(struct path_monitor *p, const struct index_row *row)
{
    size_t nth;

    /* Polling of secondary copies ends once the backoff is at its limit: a
     * backup disk is absent most of the time, and returns with a mount
     * event. */
    if (row->pending != NULL ||
        (p->now.kind == SWEEP_SAMPLE && row->role == INDEX_FURTHER &&
         p->poll_ms == POLL_MAX_MS)) {
        return false;
    }
    if (p->now.kind == SWEEP_ROUND) {
        return is_due(&p->now, row);
    }
    if (p->now.kind == SWEEP_SAMPLE && row->is_away) {
        nth = count_in_directory(p, row);
        return nth < SAMPLE_FIRST || (nth + p->polls) % SAMPLE_STEP == 0;
    }
    return row->is_away || p->now.kind == SWEEP_ALL ||
           (p->now.kind == SWEEP_MOUNT &&
            (is_below_mount(p, row->directory, row->is_directory) ||
             count_in_directory(p, row) == 0));
}

/* Whether the disk of probe `i` does not respond. Each folder is pinged, since
 * it may be a mount point; consecutive single files of a directory share one
 * ping. */
static bool is_silent(const struct path_batch *j, size_t i)
{
    const struct path_probe *probe = &j->probes[i];
    char *path;
    bool is;

    if (i > 0 && !probe->is_directory && !probe[-1].is_directory &&
        strcmp(probe[-1].directory, probe->directory) == 0) {
        return j->is_silent[i - 1];
    }
    path = mem_join(probe->directory, probe->is_directory ? probe->name : "");
    is = !diskping_answers(path, DISKPING_SPIN_UP);
    free(path);
    return is;
}

static void sweep_work(void *arg)
{
    struct path_batch *j = arg;
    const char *directory = ""; /* of the last single file */
    bool is_watched = false;

    if (j->closes_files) { /* open files may be on the previous disk */
        filecache_close_idle(0);
    }
    for (size_t i = 0; i < j->count && !disk_is_ending(); i++) {
        struct path_probe *probe = &j->probes[i];

        j->is_silent[i] = is_silent(j, i);
        if (j->is_silent[i]) {
            continue;
        }
        if (probe->watches && !probe->is_directory) {
            if (strcmp(directory, probe->directory) != 0) {
                directory = probe->directory;
                is_watched = copywatch_add_flat(directory);
            }
            probe->watches = is_watched;
        }
        path_probe_take(probe, j->db);
    }
}

static void sweep_drop(void *arg)
{
    struct path_batch *j = arg;

    for (size_t i = 0; i < j->count; i++) {
        path_probe_close(&j->probes[i]);
    }
    free(j);
}

/* Whether `row` is a finished download that was already missing at startup. Its
 * row shows that; a notice would be repeated at every start. */
static bool is_filed_away(const struct index_row *row)
{
    return row->state != INDEX_INCOMPLETE && !row->is_original &&
           !row->was_here && !row->is_unmounted;
}

/* Whether a missing copy gets a notice. A served directory sends its own, and a
 * secondary copy needs one only while it is being downloaded. */
static bool is_worth_telling(const struct index_row *row)
{
    return !row->is_served && !is_filed_away(row) &&
           (row->role == INDEX_MAIN ||
            (row->state == INDEX_INCOMPLETE && !row->is_paused));
}

static void note_unwatched(struct path_monitor *p, const struct index_row *row)
{
    if (row->is_original && row->is_directory && !row->is_watched) {
        p->unwatched = p->unwatched != NULL ? p->unwatched : map_new();
        (void)map_put(p->unwatched, row->copy, INDEX_HASH, p);
    }
}

struct map *path_monitor_take_unwatched(struct core *c)
{
    struct map *taken = c->monitor->unwatched;

    c->monitor->unwatched = NULL;
    return taken;
}

/* Apply a probe's result. If a sampled row is back, the rows that the sample
 * skipped may be back too, so all away rows are probed. */
static void apply(struct path_monitor *p, const struct path_probe *probe)
{
    struct index_row *row = path_probe_row(probe, p->core);
    bool was_away = row != NULL && row->is_away;
    const bool was_seen = row != NULL && row->was_here;

    if (row == NULL) {
        return;
    }
    if (!path_probe_apply(probe, p->core)) {
        p->next.kind = SWEEP_ALL;
    }
    if (p->now.kind == SWEEP_ROUND) {
        row->is_quiet = probe->is_quiet;
        row->is_polled = !probe->is_quiet && can_be_watched(row);
        note_unwatched(p, row);
    }
    if (probe->is_deleted && row->role == INDEX_FURTHER &&
        row->state != INDEX_INCOMPLETE &&
        row->finished < clock_wall() - DELETED_S) {
        p->events->on_deleted(p->core, row);
        return;
    }
    if (probe->facts.presence == PRESENCE_FOUND) {
        p->polled_files += row->files;
        row->was_here = true;
    }
    if (was_away && probe->facts.presence == PRESENCE_FOUND &&
        !probe->facts.has_changed && p->now.kind == SWEEP_SAMPLE) {
        ask_sweep(p, SWEEP_AWAY, 0);
    } else if (!was_away && row->is_away) {
        if (p->why == NULL && is_worth_telling(row)) {
            p->why = mem_strdup(probe->why);
        }
        if (p->now.kind == SWEEP_MOUNT &&
            !is_below_mount(p, row->directory, false)) {
            ask_sweep(p, SWEEP_ALL, 0);
        }
    } else if (probe->looks_inside && !probe->is_quiet && !row->is_away) {
        /* Opening the transfer checks each file. */
        transfer_when_open(p->core, row, NULL, NULL);
    }
    if (!was_seen && row->was_here) {
        p->events->on_found(p->core, row);
    }
}

/* The disk did not respond: have the next round probe the row again. */
static void postpone(struct path_monitor *p, const struct path_probe *probe)
{
    struct index_row *row = path_probe_row(probe, p->core);

    if (row != NULL) {
        row->is_quiet = row->is_polled = false;
    }
}

static void sweep_done(void *arg)
{
    struct path_batch *j = arg;
    struct path_monitor *p = j->places;

    for (size_t i = 0; i < j->count; i++) {
        if (j->is_silent[i]) {
            postpone(p, &j->probes[i]);
        } else {
            apply(p, &j->probes[i]);
        }
    }
    sweep_drop(j);
    p->is_working = false;
    timer_start(p->step, LIST_EMPTY(&p->waits) ? SWEEP_PAUSE_MS : 0);
}

/* Submit the sweep's next batch of probes. Returns false if no rows are
 * left. */
static bool submit_rows(struct path_monitor *p)
{
    struct path_batch *j = mem_calloc(1, sizeof *j);
    const struct index_row *row;
    unsigned folders = 0;

    j->places = p;
    j->db = profile_db(p->core->profile);
    j->closes_files = p->cursor == 0 && p->now.points != NULL;
    while (j->count < SWEEP_ROWS && folders < SWEEP_FOLDERS &&
           (row = index_next_copy(p->core->index, NULL, &p->cursor)) != NULL) {
        if (is_swept(p, row)) {
            struct path_probe *probe = &j->probes[j->count++];

            path_probe_init(probe, row);
            probe->looks_inside =
                p->now.kind >= SWEEP_ROUND && row->is_directory;
            probe->notes_mounts =
                p->now.kind >= SWEEP_ROUND &&
                (row->is_directory || count_in_directory(p, row) == 0);
            probe->watches = p->now.kind == SWEEP_ROUND && can_be_watched(row);
            folders += row->is_directory;
            p->polled_files++;
        }
    }
    if (j->count == 0) {
        free(j);
        return false;
    }
    p->is_working = true;
    disk_submit(p->core->port, &(struct disk_job){.work = sweep_work,
                                                  .done = sweep_done,
                                                  .drop = sweep_drop,
                                                  .arg = j,
                                                  .class = DISK_NORMAL});
    return true;
}

static void end_waits(struct path_monitor *p)
{
    while (!LIST_EMPTY(&p->waits)) {
        struct sweep_waiter *w = LIST_FIRST(&p->waits);

        LIST_REMOVE(w, link);
        w->on_seen(w->arg);
        free(w);
    }
}

/* Schedule the next round. The first one comes late, so that a short-lived
 * process needs no inotify instance. So does the round after an inotify
 * overflow, whose cause may persist. */
static void plan_round(struct path_monitor *p)
{
    const int64_t files = (int64_t)p->polled_files;
    const int64_t pause_ms = POLLED_MS + POLLED_FILE_MS * files;
    const bool is_late =
        p->renew_due_ms == 0 || (p->now.kind == SWEEP_ROUND &&
                                 p->now.changes == NULL && !p->is_renewing);

    if (p->now.kind == SWEEP_ALL || p->now.takes_polled) {
        p->polled_due_ms = loop_now_ms(p->core->loop) + pause_ms;
    }
    timer_start(p->round, is_late ? pause_ms : ROUND_MS + files);
}

static void end_sweep(struct path_monitor *p)
{
    if (p->polled_files > 0 && p->now.kind == SWEEP_SAMPLE) {
        timer_start(p->poll, p->poll_ms + (int64_t)(p->polled_files / 4));
    }
    if (p->now.kind >= SWEEP_ROUND) {
        plan_round(p);
    }
    if (p->now.kind == SWEEP_ROUND && p->polled_files > 0) {
        transfer_pool_trim_soon(p->core);
    }
    map_free(p->now.changes, NULL);
    map_free(p->directories, free);
    map_free(p->now.points, free);
    p->directories = NULL;
    p->now = (struct path_sweep){0};
    if (p->next.kind != SWEEP_NONE) {
        timer_start(p->step, p->next.kind == SWEEP_ALL ? POLL_MS : 0);
    }
    end_waits(p);
}

static void begin_sweep(struct path_monitor *p, struct path_sweep sweep)
{
    p->now = sweep;
    p->cursor = p->polled_files = 0;
    p->directories = map_new();
}

static void on_step(void *arg)
{
    struct path_monitor *p = arg;

    if (p->core->is_stopping) {
        end_waits(p);
        return;
    }
    if (p->now.kind == SWEEP_NONE) {
        begin_sweep(p, p->next);
        p->next = (struct path_sweep){0};
    }
    if (transfer_pool_is_busy(p->core)) {
        timer_start(p->step, SWEEP_PAUSE_MS);
    } else if (!submit_rows(p)) {
        end_sweep(p);
    }
}

void path_monitor_when_seen(struct core *c, void (*cb)(void *arg), void *arg)
{
    struct path_monitor *p = c->monitor;
    struct sweep_waiter *w;

    if (p->now.kind < SWEEP_MOUNT && p->next.kind < SWEEP_MOUNT) {
        cb(arg);
        return;
    }
    w = mem_calloc(1, sizeof *w);
    w->on_seen = cb;
    w->arg = arg;
    LIST_INSERT_HEAD(&p->waits, w, link);
    ask_sweep(p, SWEEP_NONE, 0);
}

static void take_changes(void *arg)
{
    struct path_monitor *p = arg;

    if (p->is_renewing) {
        copywatch_reset();
    }
    p->changes = copywatch_take_changes();
}

static void on_changes(void *arg)
{
    struct path_monitor *p = arg;

    if (p->is_renewing) {
        map_free(p->changes, NULL);
    } else {
        p->now.changes = p->changes;
    }
    p->changes = NULL;
    p->now.takes_polled |= p->now.changes == NULL;
    p->is_working = false;
    on_step(p);
}

/* Start a round. Without rounds, a copy that nobody requests would still count
 * as intact long after it was changed. */
static void on_round(void *arg)
{
    struct path_monitor *p = arg;
    const int64_t now = loop_now_ms(p->core->loop);

    if (p->now.kind != SWEEP_NONE || p->next.kind != SWEEP_NONE) {
        timer_start(p->round, POLL_MS);
        return;
    }
    p->is_renewing = now >= p->renew_due_ms;
    p->renew_due_ms = p->is_renewing ? now + RENEW_MS : p->renew_due_ms;
    begin_sweep(p,
                (struct path_sweep){.kind = SWEEP_ROUND,
                                    .takes_polled = now >= p->polled_due_ms});
    p->is_working = true;
    disk_submit(p->core->port, &(struct disk_job){.work = take_changes,
                                                  .done = on_changes,
                                                  .arg = p,
                                                  .class = DISK_NORMAL});
}

static void on_mount(void *arg, const char *point)
{
    struct path_monitor *p = arg;

    if (p->next.points == NULL) {
        p->next.points = map_new();
    }
    diskping_note_mount();
    if (point != NULL) {
        copywatch_note_mount(point);
        free(map_put_text(p->next.points, point, mem_strdup(point)));
    }
    ask_sweep(p, SWEEP_MOUNT, 0);
    p->events->on_mounts(p->core);
}

/* ---- Rows that are away -------------------------------------------------- */

/* Away rows are polled, because moving a directory back causes no event. */
static void on_poll(void *arg)
{
    struct path_monitor *p = arg;

    p->polls++;
    p->poll_ms =
        p->poll_ms * 3 / 2 < POLL_MAX_MS ? p->poll_ms * 3 / 2 : POLL_MAX_MS;
    if (p->now.kind != SWEEP_NONE || p->next.kind != SWEEP_NONE) {
        timer_start(p->poll, p->poll_ms);
    } else {
        ask_sweep(p, SWEEP_SAMPLE, 0);
    }
}

static void tell(struct path_monitor *p, const struct index_row *first,
                 unsigned count)
{
    char *missing = place_missing_text(first->directory, first->file_name);
    const char *why =
        first->transfer != NULL && transfer_is_lost(first->transfer)
            ? transfer_reason(first->transfer)
        : p->why != NULL ? p->why
                         : missing;

    if (count == 1) {
        core_notice(
            p->core, NOTICE_WARNING, first->group, first->name,
            first->is_unmounted
                ? _("%s is unavailable: %s. It continues when that is back; or "
                    "'forget' it")
            : first->is_original
                ? _("%s is unavailable: %s. Put it back, share it from its new "
                    "location, or 'forget' it")
                : _("%s is unavailable: %s. Put it back, download it "
                    "again, or 'forget' it"),
            first->name, why);
    } else {
        core_notice(
            p->core, NOTICE_WARNING, NULL, NULL,
            ngettext("%s and %u more item are unavailable: %s. They continue "
                     "when they are back",
                     "%s and %u more items are unavailable: %s. They continue "
                     "when they are back",
                     count - 1),
            first->name, count - 1, why);
    }
    free(missing);
}

static void on_tell(void *arg)
{
    struct path_monitor *p = arg;
    const struct index_row *first = NULL;
    struct index_row *row;
    size_t cursor = 0;
    unsigned count = 0;

    if (p->now.kind >= SWEEP_MOUNT) {
        timer_start(p->tell, TELL_MS);
        return;
    }
    while ((row = index_next_copy(p->core->index, NULL, &cursor)) != NULL) {
        if (row->is_away && !row->is_away_told && is_worth_telling(row)) {
            first = count++ == 0 ? row : first;
        }
        row->is_away_told = row->is_away;
    }
    if (first != NULL) {
        tell(p, first, count);
    }
    mem_set_string(&p->why, NULL);
    p->poll_ms = POLL_MS;
    timer_start(p->poll, p->poll_ms);
}

static void on_row(void *arg, const struct index_row *row, bool is_removed)
{
    struct path_monitor *p = arg;

    if (!is_removed && row->is_away && !row->is_away_told &&
        !timer_is_running(p->tell)) {
        timer_start(p->tell, TELL_MS);
    }
}

bool path_monitor_is_judging(struct core *c)
{
    return replaced_is_busy(c->monitor->replaced);
}

/* ---- Life ---------------------------------------------------------------- */

void path_monitor_refresh(struct core *c)
{
    struct path_monitor *p = c->monitor;

    if (p->next.points == NULL) {
        p->next.points = map_new();
    }
    ask_sweep(p, SWEEP_MOUNT, 0);
}

struct path_monitor *path_monitor_open(struct core *c, unsigned check_days,
                                       const struct path_events *events)
{
    struct path_monitor *p = mem_calloc(1, sizeof *p);

    c->monitor = p;
    path_look_open(c);
    p->core = c;
    p->events = events;
    p->scrub = scrub_open(c, check_days);
    p->replaced = replaced_open(c);
    p->mounts = mounts_watch_new(c->loop, on_mount, p);
    p->step = timer_new(c->loop, on_step, p);
    p->poll = timer_new(c->loop, on_poll, p);
    p->round = timer_new(c->loop, on_round, p);
    p->tell = timer_new(c->loop, on_tell, p);
    index_observe_copies(c->index, on_row, p);
    ask_sweep(p, SWEEP_ALL,
              index_count(c->index, NULL) > SWEEP_ROWS ? SWEEP_START_MS : 0);
    return p;
}

void path_monitor_close(struct path_monitor *p)
{
    if (p == NULL) {
        return;
    }
    path_look_close(p->core);
    end_waits(p);
    index_unobserve(p->core->index, p);
    scrub_close(p->scrub);
    replaced_close(p->replaced);
    mounts_watch_free(p->mounts);
    timer_free(p->step);
    timer_free(p->poll);
    timer_free(p->tell);
    timer_free(p->round);
    map_free(p->directories, free);
    map_free(p->now.points, free);
    map_free(p->next.points, free);
    map_free(p->now.changes, NULL);
    map_free(p->changes, NULL);
    map_free(p->unwatched, NULL);
    copywatch_reset();
    p->core->monitor = NULL;
    free(p->why);
    free(p);
}
