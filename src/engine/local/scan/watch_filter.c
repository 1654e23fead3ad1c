/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/scan/watch_filter.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/treewalk.h"
#include "engine/local/scan/hash_reuse.h"
#include "engine/local/scan/tree.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"

/* What find() looks for, in order: a file that no rule excludes; a recent
 * change to such a file; that, or a recent change to any
 * directory, as when an ignored file is created in it. */
enum search_goal { FIND_FILE, FIND_CHANGE, FIND_ANY_CHANGE };

/* A search in the new directory `path` below `top`. */
struct entry_search {
    struct watch_filter *filter;
    const struct hash_reuse *base;
    struct rules *rules;
    const char *top, *path;
    enum search_goal goal;
    struct treewalk walk;
};

static struct map *copy_set(const struct map *set)
{
    struct map *copy = map_new();
    size_t size, cursor = 0;
    const void *key;

    while (set != NULL && map_next(set, &cursor, &key, &size) != NULL) {
        (void)map_put(copy, key, size, copy);
    }
    return copy;
}

void watch_filter_open(struct watch_filter *f, const struct map *recent,
                       const struct map *urgent, const struct map *renamed)
{
    f->recent = copy_set(recent);
    f->urgent = copy_set(urgent);
    f->renamed = copy_set(renamed);
}

void watch_filter_close(struct watch_filter *f)
{
    map_free(f->recent, NULL);
    map_free(f->urgent, NULL);
    map_free(f->renamed, NULL);
    map_free(f->restless, NULL);
}

static bool is_fresh(const struct entry_search *s, const struct stat *status)
{
    struct storage_stamp stamp;

    storage_make_stamp(status, &stamp);
    return hash_reuse_is_fresh(s->base, &stamp, s->filter->quiet_ms);
}

static enum leftout_cause judge(void *arg, const struct treewalk_entry *x)
{
    const struct entry_search *s = arg;
    struct treewalk_entry in_top = *x;
    char *path;
    enum leftout_cause cause;

    if (x->parent->depth > MANIFEST_DEPTH_MAX) {
        return LEFTOUT_TOO_DEEP;
    }
    if (s->goal == FIND_ANY_CHANGE && S_ISDIR(x->status.st_mode)) {
        return LEFTOUT_NONE;
    }
    in_top.path = path = mem_join(s->path, x->path);
    cause = rules_ask(s->rules, &in_top);
    free(path);
    /* A copied directory's .p2pignore may come after such an entry. */
    if (cause == LEFTOUT_MOVED_PRIVATE && s->goal == FIND_ANY_CHANGE) {
        return LEFTOUT_NONE;
    }
    return cause == LEFTOUT_TEMPORARY || cause == LEFTOUT_FROZEN ? LEFTOUT_NONE
                                                                 : cause;
}

static int on_file(void *arg, const struct treewalk_entry *x)
{
    const struct entry_search *s = arg;

    return s->goal == FIND_FILE || is_fresh(s, &x->status);
}

/* A directory's own stamp counts only for FIND_ANY_CHANGE, because creating an
 * ignored file changes it too. */
static int on_directory(void *arg, struct treewalk_dir *d)
{
    const struct entry_search *s = arg;
    struct stat status;

    return (s->goal == FIND_ANY_CHANGE && fstat(d->fd, &status) == 0 &&
            is_fresh(s, &status)) ||
           treewalk_read(&s->walk, d);
}

/* Search below s->path. If that cannot be opened as a directory, it counts as a
 * file without a recent change. */
static bool find(struct entry_search *s, enum search_goal goal)
{
    static const atomic_bool never;
    char *full = mem_join(s->top, s->path);
    const int fd = open(full, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);

    free(full);
    s->goal = goal;
    s->walk = (struct treewalk){.cancel = &never,
                                .judge = judge,
                                .on_file = on_file,
                                .on_directory = on_directory,
                                .arg = s};
    return fd >= 0 ? treewalk_run(&s->walk, fd) != 0 : goal == FIND_FILE;
}

static bool is_ignored(struct rules *rules, const char *path)
{
    const enum leftout_cause cause =
        rules_ask_private(rules, path, false, false);

    return rules_is_private(cause) && cause != LEFTOUT_MOVED_PRIVATE;
}

/* Whether an event has named something below s->path that is not ignored. */
static bool is_restless(const struct entry_search *s)
{
    struct watch_filter *f = s->filter;
    size_t cursor = 0, size;
    const void *key;

    if (f->restless != NULL) {
        return map_get_text(f->restless, s->path) != NULL;
    }
    f->restless = map_new();
    while (map_next(f->recent, &cursor, &key, &size) != NULL) {
        char *path = mem_strndup(key, size);

        if (size > 0 && *path != '/' && !is_ignored(s->rules, path)) {
            tree_collect_directories(f->restless, path);
        }
        free(path);
    }
    return is_restless(s);
}

/* Changes from before the directory was watched caused no event, so the disk is
 * searched. A new ignored file counts too, since a nested .p2pignore may be
 * copied after it; but a directory that was renamed has arrived whole. */
static bool is_being_filled(struct entry_search *s)
{
    if (!rules_is_nested_on() ||
        map_get_text(s->filter->renamed, s->path) != NULL) {
        return find(s, FIND_CHANGE);
    }
    return is_restless(s) || find(s, FIND_ANY_CHANGE);
}

/* Whether s->path is a new directory that is still being filled. Only the
 * outermost new directory is tested, and decides for everything in it. */
static bool is_arriving(struct entry_search *s)
{
    const struct watch_filter *f = s->filter;
    const char *path = s->path, *slash = strrchr(path, '/');
    char *parent = mem_strndup(path, slash ? (size_t)(slash - path) : 0);
    char *shown = name_escape_printable(path, strlen(path));
    const bool is_outermost =
        !hash_reuse_has(s->base, path) &&
        (slash == NULL || hash_reuse_has(s->base, parent));
    const bool is_urgent = map_get_text(f->urgent, "") != NULL ||
                           map_get_text(f->urgent, shown) != NULL;

    free(shown);
    free(parent);
    return is_outermost && !is_urgent && is_being_filled(s);
}

enum leftout_cause watch_filter_explain(struct rules *rules, const char *top,
                                        const char *path,
                                        enum leftout_cause cause)
{
    struct entry_search s = {.rules = rules, .top = top, .path = path};
    const enum leftout_cause if_empty = rules_ask_empty(rules, path);

    return if_empty != LEFTOUT_NONE && !find(&s, FIND_FILE) ? if_empty : cause;
}

enum leftout_cause watch_filter_judge(struct watch_filter *f,
                                      const struct hash_reuse *base,
                                      struct rules *rules, const char *top,
                                      const char *path,
                                      const struct storage_stamp *stamp)
{
    struct entry_search s = {f, base, rules, top, .path = path};

    if (stamp == NULL && is_arriving(&s)) {
        return LEFTOUT_ARRIVING;
    }
    return map_get_text(f->recent, path) != NULL ||
                   (stamp != NULL &&
                    hash_reuse_is_fresh(base, stamp, f->quiet_ms))
               ? LEFTOUT_CHANGED
               : LEFTOUT_NONE;
}
