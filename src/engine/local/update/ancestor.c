/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/update/ancestor.h"

#include <stdlib.h>

#include "engine/local/disk/layout.h"
#include "engine/local/store/choice.h"
#include "engine/local/store/item.h"
#include "engine/local/store/storage_stamp.h"
#include "engine/local/update/diff.h"
#include "engine/local/update/versions.h"
#include "util/bitfield.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "wire/manifest.h"

static struct manifest *load_common(struct profiledb *db,
                                    const struct item_record *held,
                                    const struct manifest *wanted)
{
    const struct versions list = versions_list(db, &held->listing);
    const uint8_t *best = NULL;
    size_t least = SIZE_MAX;
    struct manifest *m = NULL;

    for (size_t i = 0; i < list.count; i++) {
        const uint8_t *hash = list.all[i].hash;
        const size_t distance = manifest_distance(wanted, hash);

        if (distance < least &&
            manifest_distance(held->manifest, hash) != SIZE_MAX) {
            least = distance;
            best = hash;
        }
    }
    if (best != NULL) {
        (void)versions_load(db, &held->listing, best, held->manifest, &m, NULL);
    }
    free(list.all);
    return m;
}

/* Choose the local names for `m`. Files that `held` has too keep the names that
 * they have there, since the disk may accept no others. */
static struct item_layout *find_names(const struct manifest *m,
                                      const struct item_record *held,
                                      const struct diff *d)
{
    struct map *names = map_new();

    for (size_t i = 0; m->is_directory && i < m->file_count; i++) {
        const uint32_t k = d->new_files[i].at_path;

        name_escape_collect(names, m->files[i].path,
                            k != DIFF_NONE
                                ? layout_file(held->layout, held->manifest, k)
                                : m->files[i].true_path);
    }
    for (size_t i = 0; i < m->extra_count; i++) {
        name_escape_collect(names, m->extras[i].path, m->extras[i].true_path);
        name_escape_collect(names, m->extras[i].target,
                            m->extras[i].true_target);
    }
    return layout_new(m, names, layout_omits_links(held->layout));
}

/* Carry names and stamps over from `held`, so that the files that are the same
 * in both need no hashing. */
static void take_same(struct item_record *r, const struct item_record *held)
{
    struct diff *d = diff_new(held->manifest, r->manifest);

    r->layout = find_names(r->manifest, held, d);

    for (uint32_t i = 0; i < r->manifest->file_count; i++) {
        const uint32_t k = d->new_files[i].content;

        if (d->new_files[i].kind != DIFF_SAME) {
            continue;
        }
        if (r->chosen != NULL) {
            (void)bitfield_set(r->chosen, i);
        }
        if (held->stamps != NULL &&
            (held->good == NULL || held->stamps[k].inode == 0 ||
             choice_is_whole(&held->manifest->files[k], held->good))) {
            r->stamps[i] = held->stamps[k];
        }
    }
    diff_free(d);
}

struct item_record *ancestor_find(struct profiledb *db,
                                  const struct item_record *held,
                                  const struct manifest *wanted)
{
    struct item_record *r;

    if (manifest_distance(wanted, held->manifest->hash) != SIZE_MAX) {
        return NULL;
    }
    r = mem_calloc(1, sizeof *r);
    r->file_name = mem_strdup(held->file_name);
    r->manifest = load_common(db, held, wanted);
    /* No common ancestor. The selection has one spare bit, so that it never
     * counts as "all files", which would include the links. */
    if (r->manifest == NULL) {
        r->manifest = manifest_ref(wanted);
        r->chosen = bitfield_new((uint32_t)wanted->file_count + 1);
    }

    r->stamps = mem_calloc(r->manifest->file_count + 1, sizeof *r->stamps);
    take_same(r, held);
    return r;
}
