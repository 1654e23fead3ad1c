/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/scan/rescan.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/sidecar.h"
#include "engine/local/scan/hash_reuse.h"
#include "engine/local/scan/tree.h"
#include "engine/local/store/item.h"
#include "util/bitfield.h"
#include "util/map.h"
#include "engine/local/disk/layout.h"
#include "util/err.h"
#include "util/mem.h"

/* With more changes than this, everything is scanned. That bounds the
 * memory. */
enum { CHANGES_MAX = 10000 };

struct rescan {
    const struct hash_reuse *base;
    struct map *changed, *above, *skipped; /* sets of paths */
    struct bitfield *files;  /* the base's files below `skipped` */
    struct leftout left_out; /* what rules excluded in the last scan */
};

struct rescan *rescan_new(void)
{
    return mem_dup(&(struct rescan){.changed = map_new(),
                                    .above = map_new(),
                                    .skipped = map_new()},
                   sizeof(struct rescan));
}

void rescan_free(struct rescan *r)
{
    if (r != NULL) {
        map_free(r->changed, NULL);
        map_free(r->above, NULL);
        map_free(r->skipped, NULL);
        bitfield_free(r->files);
        leftout_close(&r->left_out);
        free(r);
    }
}

bool rescan_is_all(const struct rescan *r)
{
    return map_count(r->changed) > CHANGES_MAX ||
           map_get_text(r->changed, "") != NULL;
}

void rescan_add(struct rescan *r, const char *path, size_t size)
{
    if (rescan_is_all(r)) {
        return;
    }
    (void)map_put(r->changed, path, size, r);
    for (size_t end = 0; end < size; end++) {
        if (path[end] == '/') {
            (void)map_put(r->above, path, end, r);
        }
    }
}

void rescan_add_all(struct rescan *r)
{
    rescan_add(r, "", 0);
}

void rescan_add_left_out(struct rescan *r, const struct leftout *l)
{
    leftout_close(&r->left_out);
    if (l->count < l->total) {
        rescan_add_all(r);
    }
    for (size_t i = 0; i < l->count; i++) {
        const struct leftout_entry *x = &l->entries[i];

        if (x->cause == LEFTOUT_MOVED) { /* its new place must be read too */
            rescan_add_all(r);
        } else if (x->cause < LEFTOUT_IGNORED) {
            rescan_add(r, x->path, strlen(x->path));
        } else {
            leftout_add(&r->left_out, x->path, x->cause);
        }
    }
}

static size_t find_first_after(const struct manifest *m, const char *path)
{
    size_t low = 0, high = m->file_count;

    while (low < high) {
        size_t middle = low + (high - low) / 2;

        if (manifest_compare_paths(m->files[middle].path, path) <= 0) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

static bool lies_in(const char *path, const char *directory, size_t length)
{
    return strncmp(path, directory, length) == 0 && path[length] == '/';
}

static int64_t mtime_of(const struct storage_stamp *s)
{
    return s->mtime_ns / 1000000000;
}

/* Whether the stored entry can stand in for a stat(). A stamp without a ctime
 * cannot: the file may be on NFS, where changes by other computers cause no
 * event. */
static bool is_current(const struct hash_reuse *base, uint32_t file)
{
    const struct item_record *r = base->record;
    const struct manifest_file *f = &r->manifest->files[file];
    const struct storage_stamp *s = &r->stamps[file];

    return s->inode != 0 && s->ctime_ns != 0 &&
           hash_reuse_is_intact(base, file) &&
           (!f->has_mtime || f->mtime == mtime_of(s)) &&
           strcmp(layout_file(r->layout, r->manifest, file), f->true_path) == 0;
}

/* If the directory need not be read, record that and return the number of the
 * base's files below it. Otherwise return 0. */
static size_t skip(struct rescan *r, const char *directory)
{
    const struct manifest *m = r->base->record->manifest;
    size_t length = strlen(directory), first, end;

    if (map_get_text(r->above, directory) != NULL ||
        tree_is_below(r->changed, directory)) {
        return 0;
    }
    first = find_first_after(m, directory);
    for (end = first;
         end < m->file_count && lies_in(m->files[end].path, directory, length);
         end++) {
        if (!is_current(r->base, (uint32_t)end) ||
            !lies_in(m->files[end].true_path, directory, length)) {
            return 0;
        }
    }
    if (end == first) {
        return 0;
    }
    if (r->files == NULL) {
        r->files = bitfield_new((uint32_t)m->file_count);
    }
    for (size_t i = first; i < end; i++) {
        (void)bitfield_set(r->files, (uint32_t)i);
    }
    (void)map_put_text(r->skipped, directory, r);
    return end - first;
}

static struct timespec timespec_of(int64_t ns)
{
    return (struct timespec){.tv_sec = (time_t)(ns / 1000000000),
                             .tv_nsec = (long)(ns % 1000000000)};
}

/* In a directory that is read, a file that no event named gets its stat()
 * result from the previous version. Memory-mapped sidecars are excepted, since
 * writes through a mapping cause no event. */
static bool recall(const struct rescan *r, const char *path, struct stat *out)
{
    const struct manifest *m = r->base->record->manifest;
    const size_t after = find_first_after(m, path);
    const struct storage_stamp *s;

    if (after == 0 || strcmp(m->files[after - 1].true_path, path) != 0 ||
        !is_current(r->base, (uint32_t)after - 1) || sidecar_is_mapped(path) ||
        tree_is_below(r->changed, path)) {
        return false;
    }
    s = &r->base->record->stamps[after - 1];
    *out = (struct stat){
        .st_mode = S_IFREG | (m->files[after - 1].is_executable ? S_IXUSR : 0),
        .st_size = (off_t)s->size,
        .st_mtim = timespec_of(s->mtime_ns),
        .st_ctim = timespec_of(s->ctime_ns),
        .st_ino = (ino_t)s->inode,
        .st_dev = (dev_t)s->device};
    return true;
}

/* Add to `set` the hidden components of `path` that lie below a skipped
 * directory. The walk has already counted those down to that directory. */
static void note_hidden(const struct rescan *r, struct map *set,
                        const char *path)
{
    for (const char *at = path; (at = strstr(at, "/.")) != NULL; at++) {
        char *parent = mem_strndup(path, (size_t)(at - path));

        if (tree_is_below(r->skipped, parent)) {
            (void)map_put(set, path, strlen(parent) + 1 + strcspn(at + 1, "/"),
                          set);
        }
        free(parent);
    }
}

static bool fill(const struct rescan *r, struct tree *t)
{
    const struct manifest *m = r->base->record->manifest;
    struct map *hidden = map_new();

    for (uint32_t i = 0; r->files != NULL && i < m->file_count; i++) {
        if (bitfield_test(r->files, i)) {
            struct tree_file *f = hash_reuse_add_file(r->base, t, i);

            f->mtime = mtime_of(&f->stamp); /* the base may have no dates */
            note_hidden(r, hidden, f->path);
        }
    }
    for (size_t i = 0; i < m->extra_count; i++) {
        if (tree_is_below(r->skipped, m->extras[i].true_path)) {
            hash_reuse_add_extra(r->base, t, i);
            note_hidden(r, hidden, m->extras[i].true_path);
        }
    }
    t->hidden += (uint32_t)map_count(hidden);
    map_free(hidden, NULL);
    for (size_t i = 0; i < r->left_out.count; i++) {
        const struct leftout_entry *x = &r->left_out.entries[i];

        if (tree_is_below(r->skipped, x->path)) {
            tree_leave_out(t, x->path, x->cause);
        }
    }
    return m->has_standins;
}

/* Whether the events account for all changes. They do not if a file that an
 * event named has another hard link. And a missing file may have moved into a
 * skipped directory, unless an event named the path that has vanished: then
 * another event has named the destination. */
static bool is_explained(const struct rescan *r, const struct tree *t)
{
    struct map *vanished = map_new();
    size_t cursor = 0, size;
    bool ok = true;
    const void *key;

    while (ok && map_next(r->changed, &cursor, &key, &size) != NULL) {
        char *path = mem_strndup(key, size);
        struct stat status;

        if (beneath_stat(t->dir, path, &status) < 0) {
            (void)map_put_text(vanished, path, vanished);
        } else {
            ok = !S_ISREG(status.st_mode) || status.st_nlink == 1;
        }
        free(path);
    }
    ok = ok && !hash_reuse_misses_files(r->base, t, vanished);
    map_free(vanished, NULL);
    return ok;
}

bool rescan_run(struct rescan *r, const struct hash_reuse *base, struct tree *t,
                const struct tree_setup *setup)
{
    struct tree_setup partial = *setup;

    r->base = base;
    partial.rescan = r;
    partial.skip = skip;
    partial.fill = fill;
    partial.recall = recall;
    if (rescan_is_all(r) || setup->only != NULL ||
        tree_scan(t, &partial, &(struct err){0}) < 0) {
        return false;
    }
    if (!is_explained(r, t)) {
        tree_close(t);
        return false;
    }
    return true;
}
