/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/disk/copywatch.h"

#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/crc32c.h"
#include "engine/local/disk/dirwatch.h"
#include "engine/local/disk/guard.h"
#include "engine/local/disk/mounts.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"

enum { BUCKET_FILES = 8 /* average, until COPYWATCH_BUCKETS is reached */ };

/* One watched directory of a tree. inotify gives overlapping trees the same
 * watch descriptor (`number`) for it. */
struct watched_dir {
    LIST_ENTRY(watched_dir) link; /* in its tree */
    struct watched_dir *twin;     /* next with the same `number` */
    struct watched_tree *tree;
    int number;
    char path[]; /* relative to the top; "" for the top itself */
};

/* A watched folder or, if `buckets` is 0, a directory of single-file copies. */
struct watched_tree {
    LIST_HEAD(, watched_dir) dirs;
    char *path;
    int top; /* watch descriptor of the top directory */
    uint64_t device, inode;
    size_t buckets;
    /* For each bucket: the confirmed digest, 0 if there is none, or the ticket
     * of a check that is in progress. */
    uint64_t digests[];
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct {
    /* By path: [0] has the folders, [1] the directories of single files. The
     * maps are NULL while inotify is closed. */
    struct map *trees[2];
    struct map *dirs; /* by watch descriptor */
    struct map *changes;
    int notify;
    size_t room; /* maximum number of watches */
    uint64_t tickets;
    bool is_lost, has_yielded;
} all;

/* ---- With the lock ------------------------------------------------------- */

static void note_change(const char *path)
{
    (void)map_put_text(all.changes, path, &all);
}

static struct watched_dir *dirs_of(int number)
{
    return map_get(all.dirs, &number, sizeof number);
}

static void drop_dir(struct watched_dir *d)
{
    struct watched_dir *first = dirs_of(d->number), **at = &first;

    while (*at != d) {
        at = &(*at)->twin;
    }
    *at = d->twin;
    if (first != NULL) {
        (void)map_put(all.dirs, &d->number, sizeof d->number, first);
    } else {
        (void)map_remove(all.dirs, &d->number, sizeof d->number);
        dirwatch_remove(all.notify, d->number);
    }
    free(d);
}

static void drop_tree(struct watched_tree *t)
{
    for (struct watched_dir *d = LIST_FIRST(&t->dirs), *next; d != NULL;
         d = next) {
        next = LIST_NEXT(d, link);
        drop_dir(d);
    }
    note_change(t->path);
    (void)map_remove_text(all.trees[t->buckets == 0], t->path);
    free(t->path);
    free(t);
}

static struct watched_tree *next_tree(size_t cursors[2])
{
    struct watched_tree *t = NULL;

    for (size_t i = 0; i < 2 && t == NULL && all.dirs != NULL; i++) {
        t = map_next(all.trees[i], &cursors[i], NULL, NULL);
    }
    return t;
}

static void close_all(void)
{
    size_t cursors[2] = {0};
    struct watched_tree *t;

    if (all.dirs == NULL) {
        return;
    }
    while ((t = next_tree(cursors)) != NULL) {
        drop_tree(t);
    }
    map_free(all.trees[0], NULL);
    map_free(all.trees[1], NULL);
    map_free(all.dirs, NULL);
    map_free(all.changes, NULL);
    all.trees[0] = all.trees[1] = all.dirs = all.changes = NULL;
    all.is_lost = true;
    fd_close(all.notify);
}

static void note_entry(const struct watched_dir *d, const char *name)
{
    struct watched_tree *t = d->tree;
    char *path = t->buckets == 0      ? mem_join(t->path, name)
                 : d->path[0] != '\0' ? mem_join(d->path, name)
                                      : mem_strdup(name);

    if (t->buckets > 0) {
        t->digests[copywatch_bucket(t->buckets, path)] = 0;
    }
    note_change(t->buckets > 0 ? t->path : path);
    free(path);
}

/* An event about a watched directory itself drops its tree, because a directory
 * that moves takes its files along without events for them. The exception is a
 * touched top directory: every update sets an attribute on it, and add_tree()
 * detects a replaced one by its watch descriptor. */
static void on_event(void *is_lost, const struct dirwatch_event *e)
{
    *(bool *)is_lost |= e->change == DIRWATCH_LOST;
    for (struct watched_dir *d = dirs_of(e->watch), *twin; d != NULL;
         d = twin) {
        twin = d->twin; /* belongs to another tree, so it survives */
        if (e->name != NULL) {
            note_entry(d, e->name);
        } else if (d->path[0] == '\0' && e->change == DIRWATCH_TOUCHED) {
            note_change(d->tree->path);
        } else {
            drop_tree(d->tree);
        }
    }
}

static void read_events(void)
{
    bool is_lost = false;

    if (all.dirs != NULL) {
        dirwatch_read(all.notify, on_event, &is_lost);
    }
    if (is_lost) {
        close_all();
    }
}

/* Open inotify if needed; returns whether it is open. Half of the user's watch
 * limit is left for shared directories and for other programs. */
static bool open_all(void)
{
    read_events();
    if (all.dirs == NULL && !all.has_yielded &&
        (all.notify = dirwatch_open()) >= 0) {
        all.trees[0] = map_new();
        all.trees[1] = map_new();
        all.dirs = map_new();
        all.changes = map_new();
        all.room = dirwatch_limit() / 2;
    }
    return all.dirs != NULL;
}

static int add_watch(int fd)
{
    const int number = dirwatch_add(all.notify, fd);

    if (number >= 0 && dirs_of(number) == NULL &&
        map_count(all.dirs) >= all.room) {
        dirwatch_remove(all.notify, number);
        return -1;
    }
    return number;
}

/* Returns false if the tree already has this directory under another path. */
static bool add_dir(struct watched_tree *t, int number, const char *path)
{
    const size_t size = strlen(path) + 1;
    struct watched_dir *d = dirs_of(number);

    while (d != NULL && d->tree != t) {
        d = d->twin;
    }
    if (d == NULL) {
        d = mem_alloc(sizeof *d + size);
        d->tree = t;
        d->number = number;
        memcpy(d->path, path, size);
        d->twin = map_put(all.dirs, &number, sizeof number, d);
        LIST_INSERT_HEAD(&t->dirs, d, link);
    }
    return strcmp(d->path, path) == 0;
}

static struct watched_tree *add_tree(const char *path, int fd,
                                     const struct stat *status, size_t buckets)
{
    struct watched_tree *t = map_get_text(all.trees[buckets == 0], path);
    int number = add_watch(fd);

    if (t != NULL && (t->top != number || t->buckets < buckets)) {
        drop_tree(t);
        t = NULL;
        number = add_watch(fd);
    }
    if (t == NULL && number >= 0) {
        t = mem_calloc(1, sizeof *t + buckets * sizeof *t->digests);
        t->path = mem_strdup(path);
        t->top = number;
        t->device = status->st_dev;
        t->inode = status->st_ino;
        t->buckets = buckets;
        (void)map_put_text(all.trees[buckets == 0], path, t);
        (void)add_dir(t, number, "");
    }
    return t;
}

/* Returns the tree that `l` began with, or NULL if it has since been dropped,
 * or replaced by a different one. */
static struct watched_tree *tree_of(const struct copywatch_look *l)
{
    struct watched_tree *t =
        all.dirs != NULL ? map_get_text(all.trees[0], l->path) : NULL;

    return t != NULL && t->buckets == l->buckets && t->device == l->device &&
                   t->inode == l->inode
               ? t
               : NULL;
}

/* ---- Looks --------------------------------------------------------------- */

/* Watch the top directory. Returns an O_PATH descriptor of it, or -1. A folder
 * that is shared in two groups has only one tree, so `*buckets` may be raised
 * to that tree's number. */
static int watch_top(const char *path, size_t *buckets, struct stat *status)
{
    const int flags = O_PATH | O_DIRECTORY | O_CLOEXEC;
    const int fd = guard_works(path)
                       ? open(path, *buckets > 0 ? flags | O_NOFOLLOW : flags)
                       : -1;
    const bool is_there = fd >= 0 && fstat(fd, status) == 0;
    const struct watched_tree *t;

    pthread_mutex_lock(&lock);
    t = is_there && open_all() ? add_tree(path, fd, status, *buckets) : NULL;
    *buckets = t != NULL ? t->buckets : *buckets;
    pthread_mutex_unlock(&lock);
    if (t == NULL) {
        fd_close(fd);
        return -1;
    }
    return fd;
}

bool copywatch_add_flat(const char *directory)
{
    struct stat status = {0};
    const int fd = watch_top(directory, &(size_t){0}, &status);

    fd_close(fd);
    return fd >= 0;
}

struct copywatch_look *copywatch_begin(const char *directory, const char *name,
                                       size_t files)
{
    struct copywatch_look *l = mem_calloc(1, sizeof *l);
    struct stat status;

    l->buckets = 1;
    while (l->buckets < COPYWATCH_BUCKETS &&
           l->buckets * BUCKET_FILES < files) {
        l->buckets *= 2;
    }
    l->path = mem_join(directory, name);
    l->fd = watch_top(l->path, &l->buckets, &status);
    if (l->fd < 0) {
        free(l->path);
        free(l);
        return NULL;
    }
    l->device = status.st_dev;
    l->inode = status.st_ino;
    l->entered = map_new();
    return l;
}

size_t copywatch_bucket(size_t buckets, const char *file)
{
    return crc32c(0, file, strlen(file)) & (buckets - 1);
}

void copywatch_recall(struct copywatch_look *l)
{
    struct watched_tree *t;

    pthread_mutex_lock(&lock);
    read_events();
    t = tree_of(l);
    l->ticket = ++all.tickets;
    for (size_t i = 0; t != NULL && i < l->buckets; i++) {
        l->is_known[i] = l->digests[i] != 0 && t->digests[i] == l->digests[i];
        t->digests[i] = l->is_known[i] ? t->digests[i] : l->ticket;
    }
    pthread_mutex_unlock(&lock);
}

/* Watch a subdirectory; returns false on failure. One on another device is
 * refused, since that file system may deliver no events. */
static bool watch_below(const struct copywatch_look *l, const char *path)
{
    const int fd = beneath_open(l->fd, path, O_PATH | O_DIRECTORY, 0);
    struct stat status;
    bool is_watched =
        fd >= 0 && fstat(fd, &status) == 0 && status.st_dev == l->device;
    struct watched_tree *t;
    int number;

    pthread_mutex_lock(&lock);
    t = is_watched ? tree_of(l) : NULL;
    number = t != NULL ? add_watch(fd) : -1;
    is_watched = number >= 0 && add_dir(t, number, path);
    pthread_mutex_unlock(&lock);
    fd_close(fd);
    return is_watched;
}

bool copywatch_enter(struct copywatch_look *l, const char *file)
{
    static char watched, blind;
    const char *verdict = &watched;

    for (const char *end = file;
         verdict == &watched && (end = strchr(end, '/')) != NULL; end++) {
        const size_t length = (size_t)(end - file);

        verdict = map_get(l->entered, file, length);
        if (verdict == NULL) {
            char *path = mem_strndup(file, length);
            char *found = watch_below(l, path) ? &watched : &blind;

            (void)map_put(l->entered, file, length, found);
            verdict = found;
            free(path);
        }
    }
    return verdict == &watched;
}

void copywatch_end(struct copywatch_look *l)
{
    struct watched_tree *t;

    pthread_mutex_lock(&lock);
    t = tree_of(l);
    for (size_t i = 0; t != NULL && i < l->buckets; i++) {
        if (t->digests[i] == l->ticket) {
            t->digests[i] = l->digests[i];
        }
    }
    pthread_mutex_unlock(&lock);
    fd_close(l->fd);
    map_free(l->entered, NULL);
    free(l->path);
    free(l);
}

/* ---- All trees ----------------------------------------------------------- */

void copywatch_distrust(void)
{
    size_t cursors[2] = {0};
    struct watched_tree *t;

    pthread_mutex_lock(&lock);
    while ((t = next_tree(cursors)) != NULL && t->buckets > 0) {
        memset(t->digests, 0, t->buckets * sizeof *t->digests);
    }
    pthread_mutex_unlock(&lock);
}

void copywatch_note_mount(const char *point)
{
    size_t cursors[2] = {0};
    struct watched_tree *t;

    pthread_mutex_lock(&lock);
    while ((t = next_tree(cursors)) != NULL) {
        if (mounts_is_below(point, t->path) ||
            mounts_is_below(t->path, point)) {
            drop_tree(t);
        }
    }
    pthread_mutex_unlock(&lock);
}

static void drop_if_moved(const char *path)
{
    struct stat status = {0};

    (void)stat(path, &status);
    pthread_mutex_lock(&lock);
    for (size_t i = 0; i < 2 && all.dirs != NULL; i++) {
        struct watched_tree *t = map_get_text(all.trees[i], path);

        if (t != NULL &&
            (t->device != status.st_dev || t->inode != status.st_ino)) {
            drop_tree(t);
        }
    }
    pthread_mutex_unlock(&lock);
}

struct map *copywatch_take_changes(void)
{
    struct map *tops = map_new(), *changes;
    size_t cursors[2] = {0}, cursor = 0;
    const struct watched_tree *t;
    const char *path;

    pthread_mutex_lock(&lock);
    while ((t = next_tree(cursors)) != NULL) {
        free(map_put_text(tops, t->path, mem_strdup(t->path)));
    }
    pthread_mutex_unlock(&lock);
    while ((path = map_next(tops, &cursor, NULL, NULL)) != NULL) {
        drop_if_moved(path);
    }
    map_free(tops, free);
    pthread_mutex_lock(&lock);
    read_events();
    changes = all.dirs != NULL ? all.changes : map_new();
    all.changes = all.dirs != NULL ? map_new() : NULL;
    if (all.is_lost) {
        map_free(changes, NULL);
        changes = NULL;
    }
    all.is_lost = false;
    pthread_mutex_unlock(&lock);
    return changes;
}

void copywatch_reset(void)
{
    pthread_mutex_lock(&lock);
    close_all();
    all.has_yielded = false;
    pthread_mutex_unlock(&lock);
}

bool copywatch_yield(void)
{
    const int number = errno;
    bool had_any;

    pthread_mutex_lock(&lock);
    had_any = all.dirs != NULL;
    close_all();
    all.has_yielded = true;
    pthread_mutex_unlock(&lock);
    errno = number;
    return had_any;
}
