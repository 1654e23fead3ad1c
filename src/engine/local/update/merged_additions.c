/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/update/merged_additions.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/index/profiledb.h"
#include "engine/local/scan/tree.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/update/planfile.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

#define KEY "additions %s" /* in the table meta */

void merged_additions_note(struct profiledb *db, const char *path,
                           struct index_key row)
{
    char *key = mem_printf(KEY, path);

    profiledb_put(db, PROFILEDB_META, key, strlen(key), &row, sizeof row);
    free(key);
}

/* Whether `copy` has shared additions. `out` (may be NULL) gets their
 * record. */
static bool load(struct profiledb *db, const struct item_record *copy,
                 struct item_record **out)
{
    char *key = mem_printf(KEY "/%s", copy->directory, copy->file_name);
    uint8_t *row = NULL;
    size_t size;
    const bool exists =
        copy->manifest->is_directory && !copy->is_original &&
        profiledb_get(db, PROFILEDB_META, key, strlen(key), &row, &size) == 0 &&
        size == sizeof(struct index_key) &&
        item_exists(db, *(struct index_key *)row) &&
        (out == NULL ||
         item_load(db, *(struct index_key *)row, out, NULL) == 0);

    free(row);
    free(key);
    return exists;
}

bool merged_additions_is_possible(struct profiledb *db,
                                  const struct item_record *copy)
{
    return load(db, copy, NULL);
}

/* Returns a map from Merkle root to struct manifest_file, of the selected files
 * at new paths, except for those that the additions `own` have at the same
 * path. */
static struct map *find_arrivals(const struct merged_additions_update *t,
                                 const struct manifest *own)
{
    const struct manifest *m = t->new->manifest;
    struct map *old = tree_collect_paths(t->old->manifest);
    struct map *roots = map_new();

    for (size_t i = 0; i < m->file_count; i++) {
        if (m->files[i].size > 0 && choice_has(t->new->chosen, i) &&
            map_get_text(old, m->files[i].true_path) == NULL) {
            (void)map_put(roots, m->files[i].root, MANIFEST_HASH, &m->files[i]);
        }
    }
    for (size_t i = 0; i < own->file_count; i++) {
        const struct manifest_file *f =
            map_get(roots, own->files[i].root, MANIFEST_HASH);

        if (f != NULL && strcmp(f->true_path, own->files[i].true_path) == 0) {
            (void)map_remove(roots, f->root, MANIFEST_HASH);
        }
    }
    map_free(old, NULL);
    return roots;
}

size_t merged_additions_find(const struct merged_additions_update *t,
                             const struct plan_top *home, struct planfile **out)
{
    struct item_record *own = NULL;
    struct map *roots;
    size_t count = 0;

    *out = NULL;
    if (!load(t->db, t->new, &own)) {
        return 0;
    }
    roots = find_arrivals(t, own->manifest);
    *out = mem_calloc(own->manifest->file_count, sizeof **out);
    for (size_t i = 0; i < own->manifest->file_count; i++) {
        struct planfile f = planfile_describe(own, t->new->file_name, i);
        struct storage_stamp now;

        if (map_remove(roots, f.root, sizeof f.root) != NULL &&
            planfile_examine(home, f.path, &f, STAMP_PROVEN, &now) ==
                PLANFILE_FITS) {
            f.stamp = now;
            (*out)[count++] = f;
        } else {
            planfile_close(&f);
        }
    }
    map_free(roots, NULL);
    item_record_free(own);
    return count;
}
