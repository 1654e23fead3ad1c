/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/update/sources.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/diskping.h"
#include "engine/local/disk/layout.h"
#include "engine/local/disk/staging.h"
#include "engine/local/index/pack.h"
#include "engine/local/store/filejob.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/store/storage.h"
#include "engine/local/store/storage_files.h"
#include "engine/local/trash/trash.h"
#include "engine/local/update/predecessor_search.h"
#include "util/bitfield.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

/* The trash is not searched for an item smaller than this, unless a copy of it
 * is known. */
enum { TRASH_LEAST = 1 << 20 };

struct source_search {
    struct storage *s;
    /* For the files that need a source: root -> the first slot in `twins`. */
    struct map *roots;
    void **twins;    /* for each file, the slot of the next with its root */
    char *directory; /* the path that `dir` is open on */
    int dir;
    const char *item; /* for the sources that are offered now */
    /* Which first bytes occur in `roots`. This saves most lookups. */
    bool has_first[UINT8_MAX + 1];
};

static bool needs_source(const struct storage *s, size_t file)
{
    return storage_is_pending(s, file) && s->m->files[file].size > 0 &&
           !storage_has_source(s, file);
}

/* Make `path` the source of `file` if it is a regular file of at least `size`
 * bytes. Returns whether it is. */
static bool offer(struct source_search *k, size_t file, const char *directory,
                  const char *path, uint64_t size)
{
    struct storage *s = k->s;
    struct stat status;

    if (!text_equal(k->directory, directory)) {
        mem_set_string(&k->directory, directory);
        fd_close(k->dir);
        k->dir = diskping_open(directory, path);
    }
    if (k->dir < 0 || beneath_stat(k->dir, path, &status) < 0 ||
        !S_ISREG(status.st_mode) || (uint64_t)status.st_size < size) {
        return false;
    }
    if (s->sources == NULL) {
        s->sources = mem_calloc(s->m->file_count, sizeof *s->sources);
    }
    s->sources[file] = (struct storage_source){
        mem_strdup(directory), mem_strdup(path), mem_strdup(k->item)};
    return true;
}

static void offer_root(void *search, const uint8_t *root, const char *directory,
                       const char *path)
{
    struct source_search *k = search;

    for (void **twin = map_get(k->roots, root, MANIFEST_HASH); twin != NULL;
         twin = *twin) {
        const size_t file = (size_t)(twin - k->twins);

        if (!offer(k, file, directory, path, k->s->m->files[file].size)) {
            return;
        }
    }
    (void)map_remove(k->roots, root, MANIFEST_HASH);
}

static char *path_of(const struct manifest *m, const struct item_layout *layout,
                     const char *name, size_t file)
{
    return m->is_directory ? mem_join(name, layout_source(layout, m, file))
                           : mem_strdup(name);
}

static void find_in_copy(struct source_search *k, const struct item_record *r)
{
    const struct manifest *m = r->manifest;

    for (size_t i = 0; i < m->file_count && map_count(k->roots) > 0; i++) {
        if (m->files[i].size > 0 && k->has_first[m->files[i].root[0]] &&
            map_get(k->roots, m->files[i].root, MANIFEST_HASH) != NULL) {
            char *path = path_of(m, r->layout, r->file_name, i);

            offer_root(k, m->files[i].root, r->directory, path);
            free(path);
        }
    }
}

static void find_in_trash_of(struct source_search *k, const uint8_t *root,
                             const char *item)
{
    void **twin = map_get(k->roots, root, MANIFEST_HASH);
    const struct storage_source *found;

    if (twin == NULL) {
        return;
    }
    found = k->s->ops->find_trashed(k->s, (size_t)(twin - k->twins), item);
    if (found != NULL) {
        offer_root(k, root, found->directory, found->path);
    }
}

static void find_in_siblings(struct source_search *k, const struct buf *found)
{
    struct unpack u = {buf_head(found), buf_length(found), false};

    while (u.left > 0 && !u.has_failed) {
        size_t size;
        const uint8_t *root = unpack_bytes(&u, &size);
        const char *directory = unpack_text(&u), *path = unpack_text(&u);

        k->item = unpack_text(&u);
        if (!u.has_failed && path != NULL) {
            offer_root(k, root, directory, path);
        }
        if (!u.has_failed && k->item != NULL) {
            find_in_trash_of(k, root, k->item);
        }
    }
    k->item = NULL;
}

static void find_by_path(struct source_search *k, int dir, const char *name)
{
    const struct storage *s = k->s;
    struct stat status;

    if (strcmp(name, s->part) == 0 || beneath_stat(dir, name, &status) < 0) {
        return;
    }
    for (size_t i = 0; i < s->m->file_count; i++) {
        if (needs_source(s, i)) {
            char *path = path_of(s->m, s->layout, name, i);

            (void)offer(k, i, s->directory, path, 1);
            free(path);
        }
    }
}

/* A file of one block has no part that could be reused. */
static void find_predecessors(struct source_search *k,
                              const struct item_record *base)
{
    const struct manifest *m = k->s->m;
    struct bitfield *wanted = bitfield_new((uint32_t)m->file_count);
    uint32_t *found = NULL;

    for (uint32_t i = 0; i < m->file_count; i++) {
        if (m->files[i].size > MANIFEST_BLOCK && needs_source(k->s, i)) {
            (void)bitfield_set(wanted, i);
        }
    }
    if (bitfield_count(wanted) > 0) {
        found = predecessor_guess(&(struct predecessor_task){
            base->manifest, m, base->chosen, wanted});
    }
    for (uint32_t i = 0; found != NULL && i < m->file_count; i++) {
        if (found[i] != DIFF_NONE) {
            char *path = path_of(base->manifest, base->layout, base->file_name,
                                 found[i]);

            (void)offer(k, i, base->directory, path, 1);
            free(path);
        }
    }
    free(found);
    bitfield_free(wanted);
}

void sources_find(struct storage *s, int dir, struct profiledb *db,
                  const struct item_record *r, const struct filejob_wish *w,
                  const struct item_record *base,
                  const struct item_record *const *copies, size_t count)
{
    struct source_search k = {
        s,      map_new(), mem_calloc(s->m->file_count + 1, sizeof(void *)),
        NULL,   -1,        NULL,
        {false}};
    char *plain = staging_plain_name(s->name);

    for (size_t i = 0; i < s->m->file_count; i++) {
        if (needs_source(s, i)) {
            k.has_first[s->m->files[i].root[0]] = true;
            k.twins[i] = map_put(k.roots, s->m->files[i].root, MANIFEST_HASH,
                                 (void *)&k.twins[i]);
        }
    }
    for (size_t i = 0; i < count; i++) {
        find_in_copy(&k, copies[i]);
    }
    if (w->is_by_author && map_count(k.roots) > 0 &&
        (count > 0 || s->m->size >= TRASH_LEAST)) {
        trash_each_root(db, r, offer_root, &k);
    }
    find_in_siblings(&k, &w->siblings);
    find_by_path(&k, dir, plain);
    if (base != NULL) {
        find_predecessors(&k, base);
        find_by_path(&k, dir, s->name);
    }
    map_free(k.roots, NULL);
    free((void *)k.twins);
    free(k.directory);
    fd_close(k.dir);
    free(plain);
}
