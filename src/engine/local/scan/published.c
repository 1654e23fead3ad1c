/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/scan/published.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/layout.h"
#include "engine/local/scan/hash_reuse.h"
#include "engine/local/scan/tree.h"
#include "engine/local/store/itemrecord.h"
#include "util/buf.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "wire/manifest.h"

enum { DATE_STEP_S = 2 /* the mtime resolution of FAT */ };

/* ---- Modes and dates ---------------------------------------------------- */

static void restore_attributes(const struct hash_reuse *base, struct tree *t)
{
    const struct manifest_file *files = base->record->manifest->files;

    for (struct tree_file *f = t->files; f < t->files + t->count; f++) {
        uint32_t n =
            f->source > 0 ? f->source : hash_reuse_at(base, t, f->path);

        n = n > 0 ? n : hash_reuse_guess_renamed(base, &f->stamp);
        f->is_executable = n > 0 && files[n - 1].is_executable;
        if (n > 0 && files[n - 1].has_mtime &&
            files[n - 1].mtime > f->mtime - DATE_STEP_S &&
            files[n - 1].mtime < f->mtime + DATE_STEP_S) {
            f->mtime = files[n - 1].mtime;
        }
    }
}

/* ---- Links and directories ---------------------------------------------- */

/* If this copy never had the item's symbolic links, add them back: the user
 * cannot have deleted them. Returns whether any were added. */
static bool restore_links(const struct hash_reuse *base, struct tree *t)
{
    const struct item_record *r = base->record;
    const size_t before = t->extra_count;

    for (size_t i = 0;
         layout_omits_links(r->layout) && i < r->manifest->extra_count; i++) {
        if (r->manifest->extras[i].target != NULL) {
            hash_reuse_add_extra(base, t, i);
        }
    }
    return t->extra_count > before;
}

/* Drop directories that hold only junk files and are not in `base`, so that
 * junk does not bring back a deleted directory. The entry becomes its nearest
 * ancestor in `base`, which may now be empty. Returns whether anything
 * changed. */
static bool drop_littered(const struct hash_reuse *base, struct tree *t)
{
    bool has_changed = false;
    size_t kept = 0;

    for (struct tree_extra *x = t->extras; x < t->extras + t->extra_count;
         x++) {
        while (x->has_litter && x->path[0] != '\0' &&
               !hash_reuse_has(base, x->path)) {
            char *slash = strrchr(x->path, '/');

            *(slash != NULL ? slash : x->path) = '\0';
            has_changed = true;
        }
        if (x->path[0] != '\0') {
            t->extras[kept++] = *x;
        } else {
            free(x->path);
            free(x->standin);
        }
    }
    t->extra_count = kept;
    return has_changed;
}

/* ---- Names -------------------------------------------------------------- */

struct renaming {
    const struct hash_reuse *base;
    struct map *by_path; /* local path -> the true name of its last component */
    struct map *by_name; /* the same by local name, for moved entries */
    struct map *taken;   /* set of the paths on disk */
    struct map *local;
};

static void collect_substitutes(struct renaming *n, const struct item_record *r)
{
    const struct manifest *m = r->manifest;
    size_t cursor = 0, size;
    const void *path;
    char *name;

    for (size_t i = 0; i < m->file_count; i++) {
        name_escape_collect(n->by_path, layout_file(r->layout, m, i),
                            m->files[i].true_path);
    }
    for (size_t i = 0; i < m->extra_count; i++) {
        name_escape_collect(n->by_path, layout_extra(r->layout, m, i),
                            m->extras[i].true_path);
        name_escape_collect(n->by_path, layout_target(r->layout, m, i),
                            m->extras[i].true_target);
    }
    while ((name = map_next(n->by_path, &cursor, &path, &size)) != NULL) {
        const char *slash = memrchr(path, '/', size);
        const size_t start =
            slash != NULL ? (size_t)(slash + 1 - (const char *)path) : 0;

        (void)map_put(n->by_name, (const char *)path + start, size - start,
                      name);
    }
}

/* Returns the true name of the component of `path` from `start` to `end`.
 * Returns NULL if the local name is no substitute, or if a sibling on disk has
 * the true name. */
static const char *find_true_name(const struct renaming *n, const char *path,
                                  size_t start, size_t end)
{
    const char *name = map_get(n->by_path, path, end);
    char *sibling;

    if (name == NULL &&
        map_get(n->by_name, path + start, end - start) != NULL) {
        char *local = mem_strndup(path, end);

        name = hash_reuse_has(n->base, local)
                   ? NULL
                   : map_get(n->by_name, path + start, end - start);
        free(local);
    }
    if (name == NULL) {
        return NULL;
    }
    sibling = mem_printf("%.*s%s", (int)start, path, name);
    name = map_get_text(n->taken, sibling) == NULL ? name : NULL;
    free(sibling);
    return name;
}

static void restore_name(const struct renaming *n, char **path)
{
    const char *local = *path;
    struct buf whole;

    buf_init(&whole, SIZE_MAX / 2);
    for (size_t start = 0, end = 0; local[end] != '\0'; start = end + 1) {
        const char *name;

        end = start + strcspn(local + start, "/");
        name = find_true_name(n, local, start, end);
        (void)(name != NULL ? buf_append_text(&whole, name)
                            : buf_append(&whole, local + start, end - start));
        (void)buf_append(&whole, local + end, 1);
    }
    if (strcmp(local, (const char *)buf_head(&whole)) != 0) {
        char *true_path = mem_strdup((const char *)buf_head(&whole));

        free(map_put_text(n->local, true_path, *path));
        *path = true_path;
    }
    buf_close(&whole);
}

static void rename_entries(const struct renaming *n, struct tree *t)
{
    for (size_t i = 0; i < t->count + t->extra_count; i++) {
        tree_collect_path(n->taken, i < t->count
                                        ? t->files[i].path
                                        : t->extras[i - t->count].path);
    }
    for (size_t i = 0; i < t->count; i++) {
        restore_name(n, &t->files[i].path);
    }
    for (size_t i = 0; i < t->extra_count; i++) {
        restore_name(n, &t->extras[i].path);
        if (t->extras[i].target != NULL) {
            restore_name(n, &t->extras[i].target);
        }
    }
}

static bool restore_names(const struct hash_reuse *base, struct tree *t,
                          struct map *local)
{
    const struct item_record *r = base->record;
    struct renaming n = {base, map_new(), map_new(), map_new(), local};

    if (r->layout != NULL || r->manifest->has_standins) {
        collect_substitutes(&n, r);
    }
    if (map_count(n.by_path) > 0) {
        rename_entries(&n, t);
    }
    map_free(n.taken, NULL);
    map_free(n.by_name, NULL);
    map_free(n.by_path, free);
    return map_count(local) > 0;
}

int published_restore(const struct hash_reuse *base, struct tree *t,
                      struct map *local, struct err *e)
{
    bool has_changed;

    if (!t->has_modes) {
        restore_attributes(base, t);
    }
    if (!t->is_directory || !base->record->manifest->is_directory) {
        return 0;
    }
    has_changed = drop_littered(base, t);
    has_changed |= restore_links(base, t);
    has_changed |= restore_names(base, t, local);
    return has_changed ? tree_rearrange(t, e) : 0;
}

static void collect_local(struct map *names, const struct map *local,
                          const char *path, const char *true_path)
{
    const char *on_disk =
        true_path != NULL ? map_get_text(local, true_path) : NULL;

    name_escape_collect(names, path, on_disk != NULL ? on_disk : true_path);
}

struct item_layout *published_layout(const struct hash_reuse *base,
                                     const struct tree *t,
                                     const struct manifest *m,
                                     const struct map *local)
{
    const bool omits_links = layout_omits_links(base->record->layout);
    struct map *names;

    if (map_count(local) + map_count(base->hidden) == 0 && !omits_links) {
        return layout_original(m);
    }
    names = map_new();
    for (size_t i = 0; m->is_directory && i < m->file_count; i++) {
        const char *moved = map_get(base->hidden, &t->files[i].source,
                                    sizeof t->files[i].source);

        if (moved != NULL) {
            layout_add_move(names, i, moved);
        }
        collect_local(names, local, m->files[i].path, m->files[i].true_path);
    }
    for (size_t i = 0; i < m->extra_count; i++) {
        collect_local(names, local, m->extras[i].path, m->extras[i].true_path);
        collect_local(names, local, m->extras[i].target,
                      m->extras[i].true_target);
    }
    return layout_new(m, names, omits_links);
}
