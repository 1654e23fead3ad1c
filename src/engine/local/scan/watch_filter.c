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

struct change_search {
    struct treewalk walk;
    const struct hash_reuse *base;
    int quiet_ms;
};

static struct map *copy_set(const struct map *set, struct map *directories)
{
    struct map *copy = map_new();
    size_t size, cursor = 0;
    const void *key;

    while (set != NULL && map_next(set, &cursor, &key, &size) != NULL) {
        char *path = mem_strndup(key, size);

        (void)map_put_text(copy, path, copy);
        if (directories != NULL && size > 0) {
            tree_collect_directories(directories, path);
        }
        free(path);
    }
    return copy;
}

void watch_filter_open(struct watch_filter *f, const struct map *recent,
                       const struct map *urgent)
{
    f->restless = map_new();
    f->recent = copy_set(recent, f->restless);
    f->urgent = copy_set(urgent, NULL);
}

void watch_filter_close(struct watch_filter *f)
{
    map_free(f->recent, NULL);
    map_free(f->urgent, NULL);
    map_free(f->restless, NULL);
}

static bool is_fresh(const struct change_search *s, const struct stat *status)
{
    struct storage_stamp stamp;

    storage_make_stamp(status, &stamp);
    return hash_reuse_is_fresh(s->base, &stamp, s->quiet_ms);
}

static enum leftout_cause judge(void *arg, const struct treewalk_entry *x,
                                enum leftout_cause rule)
{
    (void)arg;
    (void)rule;
    return x->parent->depth > MANIFEST_DEPTH_MAX ? LEFTOUT_TOO_DEEP
                                                 : LEFTOUT_NONE;
}

static int on_file(void *arg, const struct treewalk_entry *x)
{
    return is_fresh(arg, &x->status);
}

static int on_directory(void *arg, struct treewalk_dir *d)
{
    const struct change_search *s = arg;
    struct stat status;

    return (fstat(d->fd, &status) == 0 && is_fresh(s, &status)) ||
           treewalk_read(&s->walk, d);
}

/* No event tells of changes from before a directory was watched. */
static bool has_fresh_entry(const struct watch_filter *f,
                            const struct hash_reuse *base, const char *top,
                            const char *path)
{
    static const atomic_bool never;
    struct change_search s = {{.cancel = &never,
                               .judge = judge,
                               .on_file = on_file,
                               .on_directory = on_directory,
                               .arg = &s},
                              base,
                              f->quiet_ms};
    char *full = mem_join(top, path);
    const int fd = open(full, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);

    free(full);
    return fd >= 0 && treewalk_run(&s.walk, fd) != 0;
}

/* The outermost new directory decides for all in it. */
static bool is_arriving(const struct watch_filter *f,
                        const struct hash_reuse *base, const char *top,
                        const char *path)
{
    const char *slash = strrchr(path, '/');
    char *parent = mem_strndup(path, slash ? (size_t)(slash - path) : 0);
    char *shown = name_escape_printable(path, strlen(path));
    const bool is = !hash_reuse_has(base, path) &&
                    (slash == NULL || hash_reuse_has(base, parent)) &&
                    map_get_text(f->urgent, "") == NULL &&
                    map_get_text(f->urgent, shown) == NULL &&
                    (map_get_text(f->restless, path) != NULL ||
                     has_fresh_entry(f, base, top, path));

    free(shown);
    free(parent);
    return is;
}

enum leftout_cause watch_filter_judge(const struct watch_filter *f,
                                      const struct hash_reuse *base,
                                      const char *top, const char *path,
                                      const struct storage_stamp *stamp)
{
    const char *slash = strrchr(path, '/');

    if (f->is_private(slash != NULL ? slash + 1 : path) &&
        !hash_reuse_has(base, path) && !hash_reuse_has_moved(base, top, path)) {
        return LEFTOUT_TEMPORARY;
    }
    if (stamp == NULL && is_arriving(f, base, top, path)) {
        return LEFTOUT_ARRIVING;
    }
    return map_get_text(f->recent, path) != NULL ||
                   (stamp != NULL &&
                    hash_reuse_is_fresh(base, stamp, f->quiet_ms))
               ? LEFTOUT_CHANGED
               : LEFTOUT_NONE;
}
