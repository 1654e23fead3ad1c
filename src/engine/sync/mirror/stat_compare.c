/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/stat_compare.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/layout.h"
#include "engine/local/index/kept.h"
#include "engine/local/scan/hash_reuse.h"
#include "engine/local/scan/tree.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/store/provenance.h"
#include "engine/local/store/storage.h"
#include "engine/sync/share/additions.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/ignore.h"

void stat_compare_add_row(struct rows *rows, enum change_source source,
                          enum change_kind kind, const char *path,
                          const char *from, uint64_t size)
{
    struct row_change *row = rows_add(rows);

    *row = (struct row_change){.path = mem_strdup(path),
                               .from = mem_strdup(from),
                               .kind = kind,
                               .source = source,
                               .size = size};
}

static void add(struct stat_compare_job *s, enum change_kind kind,
                const char *path, const char *from, uint64_t size)
{
    s->counts[kind]++;
    if (s->rows != NULL) {
        stat_compare_add_row(s->rows, CHANGE_ON_DISK, kind, path, from, size);
    }
}

static bool has_old_content(const struct stat_compare_job *s,
                            struct storage *storage, const struct manifest *m,
                            uint32_t file)
{
    const struct manifest_file *f = &m->files[file];
    uint8_t(*leaves)[32] =
        mem_calloc(m->piece_length / MANIFEST_BLOCK, sizeof *leaves);
    bool matches = true;

    for (uint32_t i = 0; matches && i < f->piece_count; i++) {
        if (atomic_load(s->cancel) ||
            storage_hash_piece(storage, f->first_piece + i, leaves, &matches,
                               &(struct err){0}) < 0) {
            matches = false;
        }
    }
    free(leaves);
    return matches;
}

static bool is_same(const struct stat_compare_job *s, struct storage *storage,
                    const struct item_record *r, const struct tree_file *f,
                    uint32_t file)
{
    const struct manifest_file *old = &r->manifest->files[file];

    if (f->source == file + 1 || f->stamp.size != old->size) {
        return f->source == file + 1;
    }
    return storage != NULL
               ? has_old_content(s, storage, r->manifest, file)
               : f->stamp.mtime_ns == r->stamps[file].mtime_ns &&
                     (r->good == NULL || choice_is_whole(old, r->good));
}

/* Whether the executable bit has changed. Only an original counts, since a
 * download may lie on a disk that stores no modes. */
static bool has_other_mode(const struct item_record *r, const struct tree *t,
                           const struct tree_file *f, uint32_t file)
{
    return r->is_original &&
           f->is_executable != r->manifest->files[file].is_executable &&
           t->has_modes;
}

/* Report the changed, new and renamed files. For each file of the manifest that
 * is found, bit (index + 1) is set in `met`. */
static void compare_files(struct stat_compare_job *s,
                          const struct hash_reuse *c, const struct tree *t,
                          struct bitfield *met)
{
    const struct item_record *r = c->record;
    struct storage *storage = NULL;
    struct map *kept = map_new();

    (void)kept_load(c->db, r->copy, kept);
    if (s->rows != NULL) {
        (void)storage_open_at(ITEM_SITE(r), &storage, &(struct err){0});
    }
    for (size_t i = 0; i < t->count; i++) {
        const struct tree_file *f = &t->files[i];
        uint32_t at = hash_reuse_at(c, t, f->path);

        (void)bitfield_set(met, at);
        if (at > 0 &&
            (choice_has(r->chosen, at - 1) ||
             provenance_find_owner(map_get_text(kept, f->path), t->dir, f->path,
                                   HASH_TOUCHED) == OWNER_USER) &&
            (has_other_mode(r, t, f, at - 1) ||
             !is_same(s, storage, r, f, at - 1))) {
            add(s, CHANGE_CHANGED, f->path, NULL, f->stamp.size);
        }
    }
    storage_unref(storage);
    map_free(kept, free);
    for (size_t i = 0; i < t->count; i++) {
        const struct tree_file *f = &t->files[i];
        uint32_t source =
            f->source > 0 ? f->source : hash_reuse_guess_renamed(c, &f->stamp);
        bool has_moved = source > 0 && !bitfield_test(met, source);

        if (hash_reuse_at(c, t, f->path) == 0) {
            add(s, has_moved ? CHANGE_RENAMED : CHANGE_NEW, f->path,
                has_moved ? r->manifest->files[source - 1].true_path : NULL,
                f->stamp.size);
            (void)bitfield_set(met, source);
            s->strays += strcmp(f->path, IGNORE_FILE) != 0 &&
                         !rules_is_nested_file(f->path);
        }
    }
}

static void compare_extras(struct stat_compare_job *s,
                           const struct hash_reuse *c, const struct tree *t)
{
    const struct item_record *r = c->record;
    struct map *found = map_new();
    struct stat status;

    for (size_t i = 0; i < t->extra_count; i++) {
        (void)map_put_text(found, t->extras[i].path, &t->extras[i]);
        if (!t->extras[i].has_litter && !hash_reuse_has(c, t->extras[i].path)) {
            add(s, CHANGE_NEW, t->extras[i].path, NULL, 0);
            s->strays += t->extras[i].target != NULL;
        }
    }
    for (size_t i = 0; i < r->manifest->extra_count; i++) {
        const char *path = layout_extra(r->layout, r->manifest, i);
        const struct tree_extra *x = map_get_text(found, path);

        if (x != NULL &&
            !text_equal(x->target, layout_target(r->layout, r->manifest, i))) {
            add(s, CHANGE_CHANGED, path, NULL, 0);
        } else if (r->chosen == NULL && !layout_omits_links(r->layout) &&
                   !tree_is_below(t->held, path) &&
                   beneath_stat(t->dir, path, &status) < 0) {
            add(s, CHANGE_REMOVED, path, NULL, 0);
        }
    }
    map_free(found, NULL);
}

static bool is_published(void *item, const char *path)
{
    return hash_reuse_has(*(const struct hash_reuse **)item, path);
}

int stat_compare_run(struct stat_compare_job *s, const struct hash_reuse *item,
                     struct err *e)
{
    const struct item_record *r = item->record;
    const struct manifest *m = r->manifest;
    char *path = mem_printf("%s/%s", r->directory, r->file_name);
    struct map *only =
        r->is_original && additions_lie_in(r->name, r->publisher, path)
            ? tree_collect_paths(m)
            : NULL;
    struct bitfield *met;
    struct tree t;
    int rv = tree_scan(
        &t,
        &(struct tree_setup){
            .path = path,
            .rules = {.db = item->db,
                      .forgets_patterns = !r->is_original || only != NULL,
                      .group = r->group,
                      .previous = m,
                      .downloads = s->downloads,
                      .detects_edits = true,
                      .is_published = is_published,
                      .arg = &item},
            .model = m,
            .only = only,
            .on_left_out = s->on_left_out,
            .arg = s->arg,
            .cancel = s->cancel},
        e);

    free(path);
    map_free(only, NULL);
    if (rv < 0) {
        return rv;
    }
    met = bitfield_new((uint32_t)m->file_count + 1);
    (void)hash_reuse_match(item, &t);
    compare_files(s, item, &t, met);
    for (uint32_t i = 0; i < m->file_count; i++) {
        const struct manifest_file *f = &m->files[i];

        if (!bitfield_test(met, i + 1) && choice_has(r->chosen, i) &&
            !tree_is_below(t.held, f->true_path)) {
            add(s, CHANGE_REMOVED, f->true_path, NULL, f->size);
        }
    }
    compare_extras(s, item, &t);
    bitfield_free(met);
    tree_close(&t);
    return 0;
}
