/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/rules/public_namesakes.h"

#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/rules/directories.h"
#include "engine/local/rules/plain.h"
#include "engine/local/rules/sample.h"
#include "engine/local/store/leaves.h"
#include "util/fd.h"
#include "util/map.h"
#include "wire/manifest.h"

static bool has_no_content(int dir, const struct private_entry *h)
{
    struct buf sample;
    bool has_none;

    buf_init(&sample, PACK_MAX);
    sample_take_entry(dir, h->name, &sample);
    has_none = buf_length(&sample) == 0;
    buf_close(&sample);
    return has_none;
}

bool public_namesakes_is_current(struct rules *r,
                                 const struct private_records *all,
                                 const char *path)
{
    const struct private_record *record =
        map_get_text(all->present, directories_parent(r, path)->absolute);
    const struct private_entry *h =
        record != NULL ? map_get_text(record->namesakes, plain_last_name(path))
                       : NULL;
    bool is = false;

    if (h != NULL) {
        const int dir = directories_open_at(r, record->path);

        is = buf_length(&h->sample) > 0 ? sample_is_current(dir, &h->sample)
                                        : has_no_content(dir, h);
        fd_close(dir);
    }
    return is;
}

static bool may_be_here(const struct rules *r, const struct private_entry *h,
                        const struct rules_directory *here)
{
    bool has_left;
    int old;

    if (strcmp(h->record->path, here->absolute) == 0) {
        return true;
    }
    old = directories_open_at(r, h->record->path);
    has_left = !private_entry_exists(h, old);
    fd_close(old);
    return has_left;
}

/* The records of other folders may be out of date. */
bool public_namesakes_has(struct rules *r, const struct private_records *all,
                          const char *path, bool needs_move)
{
    const struct rules_directory *d = directories_parent(r, path);
    const int dir = directories_open_at(r, d->absolute);
    const struct private_entry *h =
        map_get_text(all->public_names, plain_last_name(path));
    bool is = false;

    for (; h != NULL && !is; h = h->next_namesake) {
        const bool has_become_private =
            map_get_text(h->record->entries, h->name) != NULL;

        if (!has_become_private && directories_is_near(r, h->record->path)) {
            const struct sample_match n = sample_compare_at(dir, &h->sample);

            is = 2 * n.equal > n.all && (!needs_move || may_be_here(r, h, d));
        }
    }
    fd_close(dir);
    return is;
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

bool public_namesakes_has_content(struct rules *r, const char *path)
{
    struct stat status;
    const int fd = beneath_open_file(r->fd, path, O_RDONLY, &status);
    const uint64_t size = fd >= 0 ? (uint64_t)status.st_size : 0;
    uint8_t root[MANIFEST_HASH];
    const bool has = size > 0 && r->setup.previous != NULL &&
                     map_get(index_previous(r), &size, sizeof size) != NULL &&
                     leaves_hash_file(fd, size, root) &&
                     map_get(index_previous(r), root, sizeof root) != NULL;

    fd_close(fd);
    return has;
}
