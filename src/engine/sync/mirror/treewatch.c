/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/treewatch.h"

#include <fcntl.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>
#include <sys/stat.h>

#include "engine/local/disk/copywatch.h"
#include "engine/local/disk/dirwatch.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/exclusion.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/disk/sidecar.h"
#include "engine/local/disk/open_writers.h"
#include "engine/local/scan/share.h"
#include "engine/sync/mirror/dirscan.h"
#include "net/loop.h"
#include "net/readable.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    /* So many finished writes (see note_activity()) in a row, each within
     * SHARE_QUIET_MS of the last, mark a file as in use. */
    RESTLESS_WRITES = 4,
    QUEUE_MAX = 16384,  /* queued events; the kernel's default limit */
    POLL_MS = 600000,   /* interval of scans for changes without an event */
    POLL_ENTRY_MS = 10, /* added to POLL_MS for each entry found */
    /* If mtime and ctime are further apart than this, the mtime was set
     * explicitly and not by a write. */
    DATE_SET_S = 2,
};

/* The recent writes to a file and its sidecars. Dropped once they are quiet. */
struct activity {
    int64_t last_ms;
    unsigned writes;
};

struct treewatch_job {
    struct treewatch *watch; /* NULL: the treewatch has been freed */
    struct treewatch_hub *hub;
    struct dirscan_request request;
    char *top, *group;
    atomic_bool is_cancelled;
    bool is_done;
    int64_t began_ms;
    struct dirscan found;
    /* A set of files that were written. The worker removes those that may still
     * have a writer. */
    struct map *closed;
    bool has_unknown_writer;
    struct err err;
};

/* A periodic stat() of the top, to notice that its path leads elsewhere. It
 * needs no disk access while inotify holds the inode. */
struct top_probe {
    struct treewatch *watch; /* NULL: the treewatch has been freed */
    struct stat status;
    char top[];
};

/* An event that came during a scan. */
struct queued_event {
    STAILQ_ENTRY(queued_event) link;
    struct dirwatch_event event;
    char name[];
};

struct treewatch_hub {
    int notify; /* the inotify descriptor, or a negative error code */
    struct readable *events;
    LIST_HEAD(, treewatch) watches;
};

struct treewatch {
    LIST_ENTRY(treewatch) link;
    struct treewatch_setup setup;
    bool keeps_litter, has_unwatched;
    STAILQ_HEAD(, queued_event) queue;
    const struct queued_event *last; /* tail of `queue`, or NULL */
    size_t queued;
    struct mounts_watch *mounts;
    struct map *watched; /* watch descriptor -> relative path */
    struct map *open;    /* path -> &created or &written */
    struct map *active;  /* stem -> struct activity */
    struct timer *soon, *look, *sweep, *next_probe;
    struct top_probe *probe; /* under way, or NULL */
    uint64_t device, inode;  /* of the top, at the last full scan */
    int64_t scanned_ms;
    int64_t soon_ms; /* when the timer `soon` fires */
    int64_t away_ms; /* current backoff for a missing top */
    struct treewatch_job *scan;

    /* What the next scan has to cover. */
    bool is_due, needs_all, has_directories, is_remounted;
    struct map *paths;
};

/* Values of `open`. */
static char created, written;

/* ---- Asking for a scan --------------------------------------------------- */

static void arm(struct treewatch *w, int64_t delay_ms)
{
    int64_t due = loop_now_ms(w->setup.loop) + delay_ms;

    if (!timer_is_running(w->soon) || due < w->soon_ms) {
        w->soon_ms = due;
        timer_start(w->soon, delay_ms);
    }
}

void treewatch_scan(struct treewatch *w, const char *path, int64_t delay_ms)
{
    w->needs_all |= path == NULL || map_count(w->paths) > DIRSCAN_FILES_MAX;
    if (!w->needs_all) {
        (void)map_put_text(w->paths, path, w);
    }
    arm(w, delay_ms);
}

static void on_look(void *arg)
{
    treewatch_scan(arg, NULL, 0);
}

void treewatch_hub_scan(struct treewatch_hub *hub)
{
    struct treewatch *w;

    LIST_FOREACH(w, &hub->watches, link)
    {
        treewatch_scan(w, NULL, 0);
    }
}

/* `point` is NULL if the mount table changed and ended up as before. That needs
 * a scan only without inotify, which would report an unmount within this
 * tree. */
static void on_mount(void *arg, const char *point)
{
    struct treewatch *w = arg;

    if (point == NULL ? treewatch_problem(w) < 0
                      : mounts_is_below(point, w->setup.top) ||
                            mounts_is_below(w->setup.top, point)) {
        w->is_remounted = true;
        treewatch_scan(w, NULL, 0);
    }
}

static void probe_work(void *arg)
{
    struct top_probe *p = arg;

    (void)stat(p->top, &p->status);
}

static void probe_done(void *arg)
{
    struct top_probe *p = arg;
    struct treewatch *w = p->watch;

    if (w != NULL) {
        w->probe = NULL;
        if (p->status.st_dev != w->device || p->status.st_ino != w->inode) {
            on_mount(w, w->setup.top);
        } else {
            timer_start(w->next_probe, TREEWATCH_LOOK_MS);
        }
    }
    free(p);
}

/* After a mismatch, probing pauses until the next successful full scan. */
static void on_next_probe(void *arg)
{
    struct treewatch *w = arg;
    const size_t size = strlen(w->setup.top) + 1;

    if (w->probe != NULL) {
        return;
    }
    w->probe = mem_calloc(1, sizeof *w->probe + size);
    w->probe->watch = w;
    memcpy(w->probe->top, w->setup.top, size);
    disk_submit(w->setup.port, &(struct disk_job){.work = probe_work,
                                                  .done = probe_done,
                                                  .drop = free,
                                                  .arg = w->probe,
                                                  .class = DISK_NORMAL});
}

/* ---- Events -------------------------------------------------------------- */

static void on_sweep(void *arg)
{
    struct treewatch *w = arg;
    const struct activity *a;
    const void *stem;
    size_t cursor = 0, size;

    while ((a = map_next(w->active, &cursor, &stem, &size)) != NULL) {
        if (a->last_ms + SHARE_QUIET_MS <= loop_now_ms(w->setup.loop)) {
            free(map_remove(w->active, stem, size));
        } else {
            timer_start(w->sweep, SHARE_QUIET_MS);
        }
    }
}

/* Count a finished write: `path` was closed after writing, renamed or deleted.
 * A single one to a sidecar is enough to mark its database as in use. */
static void note_activity(struct treewatch *w, const char *path)
{
    size_t stem = sidecar_stem(path);
    struct activity *a = map_get(w->active, path, stem);
    int64_t now = loop_now_ms(w->setup.loop);

    if (a == NULL) {
        a = mem_calloc(1, sizeof *a);
        (void)map_put(w->active, path, stem, a);
    }
    a->writes = path[stem] != '\0' ? RESTLESS_WRITES
                : a->last_ms + SHARE_QUIET_MS > now
                    ? a->writes + (a->writes < RESTLESS_WRITES)
                    : 1;
    a->last_ms = now;
    if (!timer_is_running(w->sweep)) {
        timer_start(w->sweep, SHARE_QUIET_MS);
    }
}

/* Count recently modified sidecars as writes, since there are no events from
 * before a directory was watched. */
static void note_fresh_sidecars(struct treewatch *w, const struct dirscan *d)
{
    int64_t now = clock_wall_ms();

    for (size_t i = 0; d->has_directories && i < d->file_count; i++) {
        const struct dirscan_file *f = &d->files[i];
        int64_t age_ms = now - f->stamp.mtime_ns / 1000000;

        if (age_ms >= 0 && age_ms < SHARE_QUIET_MS &&
            f->path[sidecar_stem(f->path)] != '\0') {
            note_activity(w, f->path);
        }
    }
}

static void on_entry_event(struct treewatch *w, const char *path,
                           const struct dirwatch_event *e)
{
    if (w->setup.on_directory != NULL && e->is_directory &&
        (e->change == DIRWATCH_CREATED || e->change == DIRWATCH_CLOSED)) {
        w->setup.on_directory(w->setup.arg, path, e->change == DIRWATCH_CLOSED);
    }
    if (w->setup.on_change != NULL) {
        w->setup.on_change(w->setup.arg, path);
        if (!e->is_directory || w->setup.is_flat) {
            return;
        }
    }
    if (e->is_directory) {
        w->has_directories = true;
    } else if (e->change == DIRWATCH_WRITTEN) {
        if (map_put_text(w->open, path, &written) == &written) {
            return;
        }
    } else if (e->change == DIRWATCH_CREATED) {
        (void)map_put_text(w->open, path, &created);
    } else if (e->change != DIRWATCH_TOUCHED) {
        (void)map_remove_text(w->open, path);
        note_activity(w, path);
    }
    treewatch_scan(w, path, TREEWATCH_GATHER_MS);
    if (!e->is_directory && path[sidecar_stem(path)] != '\0') {
        char *stem = mem_strndup(path, sidecar_stem(path));

        /* Whether the database can be published depends on this sidecar. */
        treewatch_scan(w, stem, TREEWATCH_GATHER_MS);
        free(stem);
    }
}

/* Whether the event needs a full scan: it concerns a .p2pignore, or the top
 * itself. The events of any other directory also arrive from its parent. */
static bool concerns_all(const char *directory, const struct dirwatch_event *e)
{
    return e->change != DIRWATCH_WRITTEN &&
           (e->name != NULL ? strcmp(e->name, EXCLUSION_FILE) == 0
                            : directory[0] == '\0');
}

static void on_event(void *arg, const struct dirwatch_event *e)
{
    struct treewatch *w = arg;
    const char *directory = map_get(w->watched, &e->watch, sizeof e->watch);
    char *path;

    if (e->change == DIRWATCH_LOST) { /* close events may be lost too */
        map_free(w->open, NULL);
        w->open = map_new();
        treewatch_scan(w, NULL, TREEWATCH_GATHER_MS);
    } else if (directory == NULL) {
        return;
    } else if (e->change == DIRWATCH_UNMOUNTED) {
        on_mount(w, w->setup.top);
    } else if (concerns_all(directory, e)) {
        treewatch_scan(w, NULL, TREEWATCH_GATHER_MS);
    } else if (e->change == DIRWATCH_ENDED) {
        /* Another treewatch may have removed this inotify watch. */
        w->has_directories = true;
        treewatch_scan(w, directory, TREEWATCH_GATHER_MS);
    } else if (e->name != NULL && (w->setup.on_change != NULL ||
                                   !exclusion_is_temporary(e->name))) {
        path = mem_printf("%s%s%s", directory, *directory ? "/" : "", e->name);
        on_entry_event(w, path, e);
        free(path);
    }
    if (e->change == DIRWATCH_ENDED) {
        free(map_remove(w->watched, &e->watch, sizeof e->watch));
    }
}

/* Queue an event that arrives during a scan: the directories of new watch
 * descriptors are known only when the scan is done. An overflow becomes
 * DIRWATCH_LOST. */
static void enqueue(struct treewatch *w, const struct dirwatch_event *e)
{
    size_t size = e->name != NULL ? strlen(e->name) + 1 : 0;
    struct queued_event *q;

    if (w->queued++ > QUEUE_MAX) {
        return;
    }
    q = mem_alloc(sizeof *q + size);
    q->event = *e;
    q->event.name = e->name != NULL ? memcpy(q->name, e->name, size) : NULL;
    q->event.change = w->queued > QUEUE_MAX ? DIRWATCH_LOST : e->change;
    STAILQ_INSERT_TAIL(&w->queue, q, link);
    w->last = q;
}

static void drain_queue(struct treewatch *w, bool replays)
{
    struct queued_event *q;

    w->last = NULL;
    while ((q = STAILQ_FIRST(&w->queue)) != NULL) {
        STAILQ_REMOVE_HEAD(&w->queue, link);
        if (replays) {
            on_event(w, &q->event);
        }
        free(q);
    }
    w->queued = 0;
}

/* Whether `e` repeats the last queued event. Repeats are merged, as in the
 * kernel, so that a fast writer in another tree does not fill the queue. */
static bool is_repeat(const struct treewatch *w, const struct dirwatch_event *e)
{
    const struct dirwatch_event *last =
        w->last != NULL ? &w->last->event : NULL;

    return last != NULL && last->watch == e->watch &&
           last->change == e->change && e->name != NULL &&
           text_equal(last->name, e->name);
}

static void broadcast(void *arg, const struct dirwatch_event *e)
{
    const struct treewatch_hub *hub = arg;
    struct treewatch *w;

    LIST_FOREACH(w, &hub->watches, link)
    {
        if (w->scan == NULL || w->scan->is_done) {
            on_event(w, e);
        } else if (!is_repeat(w, e)) {
            enqueue(w, e);
        }
    }
}

static void on_events(void *arg)
{
    struct treewatch_hub *hub = arg;

    dirwatch_read(hub->notify, broadcast, hub);
}

/* Remove an inotify watch unless a treewatch still uses it. Overlapping trees
 * get the same watch descriptor for a directory. */
static void unwatch_if_unused(const struct treewatch_hub *hub, int number)
{
    const struct treewatch *w = LIST_FIRST(&hub->watches);

    while (w != NULL && map_get(w->watched, &number, sizeof number) == NULL) {
        w = LIST_NEXT(w, link);
    }
    if (w == NULL) {
        dirwatch_remove(hub->notify, number);
    }
}

/* ---- Scanning ------------------------------------------------------------ */

static void scan_free(void *arg)
{
    struct treewatch_job *n = arg;

    fd_close(n->request.notify);
    map_free(n->request.paths, NULL);
    map_free(n->request.published, NULL);
    map_free(n->request.served, free);
    map_free(n->closed, NULL);
    dirscan_close(&n->found);
    free(n->group);
    free(n->top);
    free(n);
}

/* Guess whether a file is closed when its writers cannot be determined: its
 * mtime was set after the last write, or it has not changed for POLL_MS. */
static bool seems_closed(int top, const char *path)
{
    struct stat s;

    return fstatat(top, path, &s, AT_SYMLINK_NOFOLLOW) == 0 &&
           (s.st_mtime < s.st_ctime - DATE_SET_S ||
            s.st_mtime > s.st_ctime + DATE_SET_S ||
            s.st_ctime <= clock_wall() - POLL_MS / 1000);
}

/* Reduce n->closed to the files that have no writer. This check is needed
 * because setting an mtime gives a write event that no close event follows. */
static void keep_closed(struct treewatch_job *n)
{
    const int top = open(n->top, O_PATH | O_DIRECTORY | O_CLOEXEC);
    size_t cursor = 0, size;
    const void *key;

    while (map_next(n->closed, &cursor, &key, &size) != NULL) {
        char *path = mem_strndup(key, size);
        const enum open_writers_state writer = open_writers_find(top, path);

        if (writer == OPEN_WRITERS_EXISTS ||
            (writer == OPEN_WRITERS_UNKNOWN && !seems_closed(top, path))) {
            n->has_unknown_writer |= writer == OPEN_WRITERS_UNKNOWN;
            (void)map_remove_text(n->closed, path);
        }
        free(path);
    }
    fd_close(top);
}

static void forget_closed(struct treewatch *w, const struct map *closed)
{
    size_t cursor = 0, size;
    const void *path;

    while (map_next(closed, &cursor, &path, &size) != NULL) {
        (void)map_remove(w->open, path, size);
    }
}

/* A new set of the paths in the next scan that were written or created, and not
 * closed. A hard link is created without being opened. */
static struct map *list_unclosed(const struct treewatch *w)
{
    const struct map *covered = w->needs_all ? w->open : w->paths;
    struct map *paths = map_new();
    size_t cursor = 0, size;
    const void *path;

    while (map_next(covered, &cursor, &path, &size) != NULL) {
        if (map_get(w->open, path, size) != NULL) {
            (void)map_put(paths, path, size, paths);
        }
    }
    return paths;
}

static void scan_work(void *arg)
{
    struct treewatch_job *n = arg;

    if (dirscan_run(&n->request, &n->found, &n->err) == 0 &&
        map_count(n->closed) > 0) {
        keep_closed(n);
    }
}

/* Record the inotify watches that the scan has added, and remove those of
 * directories that it no longer found. A directory that was moved keeps its
 * watch under the new path. */
static void take_watches(struct treewatch *w, const struct dirscan *found)
{
    struct map *fresh = map_new();
    const char *path;
    const void *key;
    size_t cursor = 0;

    for (size_t i = 0; i < found->dir_count; i++) {
        const struct dirscan_dir *d = &found->dirs[i];

        (void)map_put(fresh, &d->watch, sizeof d->watch, w);
        free(map_put(w->watched, &d->watch, sizeof d->watch,
                     mem_strdup(d->path)));
    }
    while (found->has_directories &&
           (path = map_next(w->watched, &cursor, &key, NULL)) != NULL) {
        int watch;

        memcpy(&watch, key, sizeof watch);
        if (map_get(fresh, &watch, sizeof watch) == NULL &&
            dirscan_covers(found, path)) {
            free(map_remove(w->watched, &watch, sizeof watch));
            unwatch_if_unused(w->setup.hub, watch);
        }
    }
    map_free(fresh, NULL);
}

static void on_failure(struct treewatch *w, struct treewatch_job *n)
{
    struct err e = n->err;

    w->is_remounted = true; /* it may come back as another disk */
    w->needs_all = true;
    w->away_ms = w->away_ms * 3 / 2 + 500;
    if (w->away_ms > TREEWATCH_AWAY_MS) {
        w->away_ms = TREEWATCH_AWAY_MS;
    }
    timer_start(w->look, w->away_ms);
    treewatch_go_on(w);
    w->setup.on_failure(w->setup.arg, &e);
}

static void plan_polling(struct treewatch *w, const struct treewatch_job *n)
{
    const struct dirscan *d = &n->found;

    /* Only a full scan can show that every directory is watched again. */
    w->has_unwatched = n->request.notify < 0 || d->is_unwatched ||
                       d->misses_events ||
                       (w->has_unwatched && d->paths != NULL);
    if (n->request.notify < 0 || d->is_unwatched) {
        timer_start(w->look, TREEWATCH_LOOK_MS);
    } else if ((d->misses_events || n->has_unknown_writer) &&
               !timer_is_running(w->look)) {
        timer_start(w->look, POLL_MS + POLL_ENTRY_MS * (int64_t)(d->file_count +
                                                                 d->dir_count));
    }
    if (d->paths == NULL) {
        w->device = d->device;
        w->inode = d->inode;
        timer_start(w->next_probe, TREEWATCH_LOOK_MS);
    }
}

static void scan_done(void *arg)
{
    struct treewatch_job *n = arg;
    struct treewatch *w = n->watch;

    if (w == NULL) {
        for (size_t i = 0; i < n->found.dir_count; i++) {
            unwatch_if_unused(n->hub, n->found.dirs[i].watch);
        }
        scan_free(n);
        return;
    }
    n->is_done = true;
    w->scanned_ms = n->request.paths == NULL ? n->began_ms : w->scanned_ms;
    if (n->err.code == 0) {
        take_watches(w, &n->found);
        dirscan_forget_gone(&n->found, w->open, NULL);
        forget_closed(w, n->closed);
        note_fresh_sidecars(w, &n->found);
    }
    /* Handle the events from during the scan first, so that on_scan knows which
     * files are being written. */
    drain_queue(w, true);
    if (n->hub->events != NULL) {
        on_events(n->hub);
    }
    if (n->err.code != 0) {
        on_failure(w, n);
        return;
    }
    w->away_ms = 0;
    w->setup.is_new = false;
    plan_polling(w, n);
    w->setup.on_scan(w->setup.arg, &n->found);
}

static void fill_request(struct treewatch *w, struct treewatch_job *n)
{
    n->top = mem_strdup(w->setup.top);
    n->group = mem_strdup(w->setup.group);
    n->closed = list_unclosed(w);
    n->request = (struct dirscan_request){
        .top = n->top,
        .profile_mount = mounts_id(AT_FDCWD, w->setup.state_dir),
        .db = w->setup.db,
        .is_new = w->setup.is_new,
        .group = n->group,
        .keeps_litter = w->keeps_litter,
        .notify = n->hub->notify >= 0
                      ? fcntl(n->hub->notify, F_DUPFD_CLOEXEC, 0)
                      : -1,
        .cancel = &n->is_cancelled,
        .paths = w->needs_all ? NULL : w->paths,
        .has_directories = w->has_directories,
        .is_remounted = w->is_remounted,
        .only_directories = w->setup.on_change != NULL,
        .is_flat = w->setup.is_flat,
    };
    if (w->setup.list_published != NULL) {
        w->setup.list_published(w->setup.arg,
                                w->has_directories ? NULL : n->request.paths,
                                &n->request);
    }
    if (w->needs_all) {
        map_free(w->paths, NULL);
        timer_stop(w->look);
    }
    w->paths = map_new();
    w->is_due = w->needs_all = w->has_directories = w->is_remounted = false;
}

static void on_soon(void *arg)
{
    struct treewatch *w = arg;

    if (w->scan != NULL) {
        w->is_due = true;
        return;
    }
    w->scan = mem_calloc(1, sizeof *w->scan);
    w->scan->watch = w;
    w->scan->hub = w->setup.hub;
    w->scan->began_ms = loop_now_ms(w->setup.loop);
    fill_request(w, w->scan);
    disk_submit(w->setup.port, &(struct disk_job){.work = scan_work,
                                                  .done = scan_done,
                                                  .drop = scan_free,
                                                  .arg = w->scan,
                                                  .class = DISK_NORMAL});
}

void treewatch_go_on(struct treewatch *w)
{
    scan_free(w->scan);
    w->scan = NULL;
    if (w->is_due) {
        arm(w, 0);
    }
}

/* ---- Life ---------------------------------------------------------------- */

struct treewatch_hub *treewatch_hub_new(void)
{
    return mem_dup(&(struct treewatch_hub){.notify = P2P_ENOTSUP},
                   sizeof(struct treewatch_hub));
}

void treewatch_hub_free(struct treewatch_hub *hub)
{
    readable_free(hub->events);
    fd_close(hub->notify);
    free(hub);
}

static void open_hub(struct treewatch_hub *hub, struct loop *loop)
{
    int rv;

    hub->notify = dirwatch_open();
    if (hub->notify < 0 && copywatch_yield()) {
        hub->notify = dirwatch_open();
    }
    rv = hub->notify < 0
             ? 0
             : readable_new(loop, hub->notify, on_events, hub, &hub->events);
    if (rv < 0) {
        fd_close(hub->notify);
        hub->notify = rv;
    }
}

struct treewatch *treewatch_new(const struct treewatch_setup *setup)
{
    struct treewatch *w = mem_calloc(1, sizeof *w);

    w->setup = *setup;
    w->watched = map_new();
    w->open = map_new();
    w->paths = map_new();
    w->active = map_new();
    w->sweep = timer_new(setup->loop, on_sweep, w);
    w->soon = timer_new(setup->loop, on_soon, w);
    w->look = timer_new(setup->loop, on_look, w);
    w->next_probe = timer_new(setup->loop, on_next_probe, w);
    w->mounts = mounts_watch_new(setup->loop, on_mount, w);
    w->needs_all = w->is_remounted = true;
    STAILQ_INIT(&w->queue);
    LIST_INSERT_HEAD(&setup->hub->watches, w, link);
    if (setup->hub->notify < 0) {
        open_hub(setup->hub, setup->loop);
    }
    return w;
}

void treewatch_free(struct treewatch *w)
{
    const void *key;
    size_t cursor = 0;
    int number;

    if (w == NULL) {
        return;
    }
    if (w->scan != NULL && w->scan->is_done) {
        scan_free(w->scan);
    } else if (w->scan != NULL) {
        atomic_store(&w->scan->is_cancelled, true);
        w->scan->watch = NULL;
    }
    if (w->probe != NULL) {
        w->probe->watch = NULL;
    }
    timer_free(w->next_probe);
    mounts_watch_free(w->mounts);
    LIST_REMOVE(w, link);
    while (map_next(w->watched, &cursor, &key, NULL) != NULL) {
        memcpy(&number, key, sizeof number);
        unwatch_if_unused(w->setup.hub, number);
    }
    drain_queue(w, false);
    timer_free(w->soon);
    timer_free(w->look);
    timer_free(w->sweep);
    map_free(w->active, free);
    map_free(w->watched, free);
    map_free(w->open, NULL);
    map_free(w->paths, NULL);
    free(w);
}

int treewatch_problem(const struct treewatch *w)
{
    return w->setup.hub->notify < 0 ? w->setup.hub->notify : 0;
}

bool treewatch_has_unwatched(const struct treewatch *w)
{
    return w->has_unwatched;
}

void treewatch_keep_litter(struct treewatch *w, bool keeps_litter)
{
    w->keeps_litter = keeps_litter;
}

bool treewatch_is_busy(const struct treewatch *w)
{
    return w->scan != NULL || timer_is_running(w->soon);
}

int64_t treewatch_scanned_ms(const struct treewatch *w)
{
    return w->scanned_ms;
}

bool treewatch_is_in_use(const struct treewatch *w, const char *path,
                         uint64_t size)
{
    static const char *const suffixes[] = {"", "-wal", "-shm", "-journal"};
    size_t stem = sidecar_stem(path);
    const struct activity *a = map_get(w->active, path, stem);
    bool is_used = (size == 0 && map_get_text(w->open, path) == &created) ||
                   (a != NULL && a->writes == RESTLESS_WRITES &&
                    a->last_ms + SHARE_QUIET_MS > loop_now_ms(w->setup.loop));

    for (size_t i = 0; !is_used && map_count(w->open) > 0 &&
                       i < sizeof suffixes / sizeof suffixes[0];
         i++) {
        char *member = mem_printf("%.*s%s", (int)stem, path, suffixes[i]);

        is_used = map_get_text(w->open, member) == &written;
        free(member);
    }
    return is_used;
}
