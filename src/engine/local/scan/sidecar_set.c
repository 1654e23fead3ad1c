/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/scan/sidecar_set.h"

#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/sidecar.h"
#include "engine/local/scan/tree.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"

/* The states of a family. Their addresses are the values of a map keyed by
 * stem. */
static char at_rest, in_use, unreadable;

static void note_sidecar(struct map *families, const char *path)
{
    size_t stem = sidecar_stem(path);

    if (path[stem] != '\0') {
        (void)map_put(families, path, stem, &at_rest);
    }
}

static const char *state_of(const struct map *families, const char *path)
{
    return map_get(families, path, sidecar_stem(path));
}

static void set_in_use(struct map *families, const char *path)
{
    (void)map_put(families, path, sidecar_stem(path), &in_use);
}

/* This also checks files whose hashes were reused, since an SQLite checkpoint
 * may have written to them. */
static bool has_changed(const struct tree *t, const struct tree_file *f)
{
    struct storage_stamp now;
    struct stat status;

    if (beneath_stat(t->dir, f->path, &status) < 0) {
        return true;
    }
    storage_make_stamp(&status, &now);
    return !storage_stamp_equal(&f->stamp, &now);
}

/* Mark the families that have a held member. An unreadable member gets its own
 * state, because waiting will not fix it. */
static void note_held(struct map *families, const struct tree *t)
{
    const struct map *held = t->held;
    size_t cursor = 0, size;
    const void *key;

    while (held != NULL && map_next(held, &cursor, &key, &size) != NULL) {
        char *path = mem_strndup(key, size);

        if (state_of(families, path) != NULL || sidecar_stem(path) < size) {
            (void)map_put(families, path, sidecar_stem(path),
                          faccessat(t->dir, path, R_OK, 0) < 0 &&
                                  errno != ENOENT
                              ? &unreadable
                              : &in_use);
        }
        free(path);
    }
}

static struct map *find_families(const struct tree *t,
                                 const struct manifest *base,
                                 const struct map *recent)
{
    size_t old_count = base != NULL ? base->file_count : 0;
    struct map *families = map_new();

    for (size_t i = 0; i < t->count; i++) {
        note_sidecar(families, t->files[i].path);
    }
    for (size_t i = 0; i < old_count; i++) {
        note_sidecar(families, base->files[i].true_path);
    }
    note_held(families, t);
    for (size_t i = 0; map_count(families) > 0 && i < t->count; i++) {
        if (state_of(families, t->files[i].path) == &at_rest &&
            has_changed(t, &t->files[i])) {
            set_in_use(families, t->files[i].path);
        }
    }
    for (size_t i = 0; map_count(families) > 0 && i < old_count; i++) {
        const char *path = base->files[i].true_path;

        if (state_of(families, path) == &at_rest &&
            tree_is_below(recent, path)) {
            set_in_use(families, path); /* it may just have been deleted */
        }
    }
    return families;
}

int sidecar_set_hold(struct tree *t, const struct manifest *base,
                     const struct map *recent, struct err *e)
{
    struct map *families;
    bool has_dropped = false;

    if (!t->is_directory) {
        return 0;
    }
    base = base != NULL && base->is_directory ? base : NULL;
    families = find_families(t, base, recent);
    for (size_t i = 0; map_count(families) > 0 && i < t->count; i++) {
        const char *state = state_of(families, t->files[i].path);

        if (state != NULL && state != &at_rest) {
            (void)tree_fail(
                t, i, state == &in_use ? LEFTOUT_CHANGED : LEFTOUT_UNREADABLE,
                P2P_EVERIFY, e);
            has_dropped = true;
        }
    }
    for (size_t i = 0;
         map_count(families) > 0 && base != NULL && i < base->file_count; i++) {
        const char *state = state_of(families, base->files[i].true_path);

        if (state != NULL && state != &at_rest) {
            tree_hold(t, base->files[i].true_path);
        }
    }
    map_free(families, NULL);
    return has_dropped ? tree_rearrange(t, e) : 0;
}
