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

bool published_content_has_moved(const struct rules *r, const char *path,
                                 uint8_t root[32])
{
    struct stat status;
    const int fd = beneath_open_file(r->fd, path, O_RDONLY, &status);
    const uint64_t size = fd >= 0 ? (uint64_t)status.st_size : 0;
    const bool is_read = size > 0 && leaves_hash_file(fd, size, root);

    fd_close(fd);
    if (!is_read) {
        return false;
    }
    return r->setup.served != NULL ? has_left_served(r, size, root)
                                   : has_left_folder(r, size, root);
}
