/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/rules/published_content.h"

#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/store/leaves.h"
#include "util/fd.h"
#include "util/map.h"
#include "wire/manifest.h"

static const struct manifest *base_of(const struct rules *r)
{
    const struct rules_setup *s = &r->setup;

    return s->get_base != NULL ? s->get_base(s->arg) : s->previous;
}

bool published_content_is_empty(const struct rules *r, const char *path)
{
    const struct manifest *m = base_of(r);
    size_t i;

    if (r->setup.served != NULL) {
        const struct rules_served *f = map_get_text(r->setup.served, path);

        return f != NULL && f->size == 0;
    }
    return m != NULL && choice_find(m, path, strlen(path), &i) == 1 &&
           m->files[i].size == 0;
}

static bool is_missing(const struct rules *r, const char *path)
{
    struct stat status;

    return beneath_stat(r->fd, path, &status) < 0;
}

static bool has_left_folder(const struct rules *r, uint64_t size,
                            const uint8_t root[MANIFEST_HASH])
{
    const struct manifest *m = base_of(r);

    for (size_t i = 0; m != NULL && i < m->file_count; i++) {
        const struct manifest_file *f = &m->files[i];

        if (f->size == size && memcmp(f->root, root, MANIFEST_HASH) == 0 &&
            is_missing(r, f->true_path)) {
            return true;
        }
    }
    return false;
}

static bool has_left_served(const struct rules *r, uint64_t size,
                            const uint8_t root[MANIFEST_HASH])
{
    const struct rules_served *f;
    size_t cursor = 0;
    bool has = false;

    while (!has &&
           (f = map_next(r->setup.served, &cursor, NULL, NULL)) != NULL) {
        struct item_record *item = NULL;

        has = f->size == size && is_missing(r, f->path) &&
              item_load(r->setup.db, f->key, &item, &(struct err){0}) == 0 &&
              memcmp(item->manifest->files[0].root, root, MANIFEST_HASH) == 0;
        item_record_free(item);
    }
    return has;
}

/* Returns the file's size, or 0 if it was not hashed. Unless `sizes` is NULL,
 * only a file with a size in that set is read. */
static uint64_t hash_file(const struct rules *r, const char *path,
                          const struct map *sizes, uint8_t root[MANIFEST_HASH])
{
    struct stat status;
    const int fd = beneath_open_file(r->fd, path, O_RDONLY, &status);
    const uint64_t size = fd >= 0 ? (uint64_t)status.st_size : 0;
    const bool is_wanted =
        size > 0 &&
        (sizes == NULL || map_get(sizes, &size, sizeof size) != NULL);
    const bool is_hashed = is_wanted && leaves_hash_file(fd, size, root);

    fd_close(fd);
    return is_hashed ? size : 0;
}

bool published_content_has_moved(const struct rules *r, const char *path,
                                 uint8_t root[32])
{
    const uint64_t size = hash_file(r, path, NULL, root);

    if (size == 0) {
        return false;
    }
    return r->setup.served != NULL ? has_left_served(r, size, root)
                                   : has_left_folder(r, size, root);
}

/* Returns the set of the roots and the sizes of the previous version's files.
 */
static const struct map *index_previous(struct rules *r)
{
    const struct manifest *m = r->setup.previous;

    if (r->published_roots == NULL) {
        r->published_roots = map_new();
        for (size_t i = 0; i < m->file_count; i++) {
            const struct manifest_file *f = &m->files[i];

            (void)map_put(r->published_roots, f->root, sizeof f->root, r);
            (void)map_put(r->published_roots, &f->size, sizeof f->size, r);
        }
    }
    return r->published_roots;
}

bool published_content_has(struct rules *r, const char *path)
{
    uint8_t root[MANIFEST_HASH];

    return r->setup.previous != NULL &&
           hash_file(r, path, index_previous(r), root) > 0 &&
           map_get(index_previous(r), root, sizeof root) != NULL;
}
