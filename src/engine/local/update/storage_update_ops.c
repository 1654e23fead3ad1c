/* SPDX-License-Identifier: MIT */
/* storage_update_ops: the storage_ops of an open download, which manage its
 * staging and apply it to the base, and the queries of storage_update.h about
 * the result. */
#include "config.h"

#include "engine/local/update/storage_update.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "crypto/merkle.h"
#include "crypto/sha256.h"
#include "engine/local/disk/attributes.h"
#include "engine/local/disk/filecache.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/storage.h"
#include "engine/local/store/storage_files.h"
#include "engine/local/store/storage_room.h"
#include "engine/local/trash/trash.h"
#include "engine/local/update/apply.h"
#include "engine/local/update/base.h"
#include "engine/local/update/leftovers.h"
#include "engine/local/update/masschange.h"
#include "engine/local/update/plan.h"
#include "engine/local/update/update_patterns.h"
#include "engine/local/update/storage_update_internal.h"
#include "engine/local/update/versions.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* After this many rescues beyond one for each file, fail: some program keeps
 * writing to the staging. */
enum { RESCUES_MAX = 5 };

void storage_update_take(struct storage *s, const struct apply_result *result)
{
    struct storage_update *u = s->update;

    pthread_mutex_lock(&s->lock);
    for (uint32_t i = 0; i < s->m->file_count; i++) {
        if (bitfield_test(result->in_place, i)) {
            s->stamps[i] = result->stamps[i];
            (void)bitfield_set(s->placed, i);
        } else if (u->is_done || bitfield_test(s->placed, i)) {
            s->stamps[i] =
                u->is_done ? result->stamps[i] : (struct storage_stamp){0};
            bitfield_clear(s->placed, i);
        }
    }
    if (result->notice != NULL) {
        mem_set_string(&u->notice, result->notice);
    }
    u->is_conflict |= result->is_conflict;
    u->trashed += result->trashed;
    pthread_mutex_unlock(&s->lock);
}

static bool clear(struct storage *s, int dir,
                  const struct item_record *overtaken)
{
    struct storage_update *u = s->update;
    struct bitfield *needed = choice_copy(s->chosen);
    bool is_needed;

    bitfield_subtract(needed, s->placed);
    is_needed = bitfield_count(needed) > 0 || !s->has_base;
    u->trashed += leftovers_clear(u->db, u->wanted, dir, overtaken,
                                  is_needed ? needed : NULL);
    bitfield_free(needed);
    return is_needed;
}

static int stage(struct storage *s, int dir,
                 const struct item_record *overtaken, struct err *e)
{
    struct storage_update *u = s->update;
    int rv;

    if (u->changes == 0) {
        u->changes = profiledb_changes(u->db);
    }
    if (!clear(s, dir, overtaken)) {
        return 0;
    }
    rv = storage_stage(s, dir, e);
    if (rv == 0 && s->has_base &&
        (s->m->is_directory || u->wanted->is_original ||
         access(s->path, F_OK) == 0)) {
        attributes_make_private(dir, s->part); /* as the copy may be private */
    }
    return rv == 0 ? storage_check_size(s, dir, e) : rv;
}

static int apply_to_base(struct storage *s, struct err *e)
{
    struct storage_update *u = s->update;
    const struct apply_task task = {u->db,        u->base,    u->wanted,
                                    u->is_sure,   u->omitted, u->spared,
                                    u->trashed_at};
    struct storage_stamp *built = mem_calloc(s->m->file_count, sizeof *built);
    struct apply_result result = {0};
    int rv;

    pthread_mutex_lock(&s->lock);
    for (size_t i = 0; i < s->m->file_count; i++) {
        if (storage_is_pending(s, i)) {
            built[i] = s->stamps[i];
        }
    }
    pthread_mutex_unlock(&s->lock);
    filecache_forget(s); /* close its writable descriptors */
    rv = apply_update(&task, built, &result, e);
    if (rv == 0) {
        u->is_done = bitfield_count(result.missing) == 0;
        u->has_written = plan_was_begun(u->db, u->base);
        u->removed = result.removed;
        storage_update_take(s, &result);
        /* Renew the age of the old version, so that it counts from the time at
         * which its files went to the trash. */
        versions_add(
            u->db,
            (struct signed_manifest){&u->base->listing, u->base->manifest},
            (struct signed_manifest){&u->wanted->listing, s->m});
    }
    if (u->is_done && s->m->is_directory) {
        masschange_review(u->db,
                          (struct signed_manifest){&u->wanted->listing, s->m},
                          s->path, u->wanted->layout, u->wanted->chosen);
    }
    if (u->is_done && s->is_update) {
        struct diff *d = diff_new(u->base->manifest, s->m);

        u->changed = diff_count(d);
        diff_free(d);
    }
    filecache_forget(s);
    apply_result_free(&result);
    free(built);
    return rv;
}

static int apply(struct storage *s, struct err *e)
{
    struct storage_update *u = s->update;
    struct stat status;

    if (u->wanted->role == INDEX_MAIN) {
        masschange_store_end_restored(u->db, &u->wanted->listing);
    }
    if (u->base == NULL && bitfield_is_full(s->chosen) &&
        item_is_whole(u->wanted)) {
        if (update_patterns_note_download(u->db, u->wanted)) {
            u->changes = profiledb_changes(u->db);
        }
        /* Commit the row before the rename, or after a kill the download would
         * be taken for the user's own files. */
        if (profiledb_durable(u->db) < u->changes) {
            (void)profiledb_flush(u->db, NULL);
        }
        u->has_written = true;
        return 1;
    }
    if (u->base == NULL && lstat(s->path, &status) == 0) {
        return err_set(e, P2P_EEXIST, _("%s exists already"), s->path);
    }
    if (u->base == NULL) { /* the plan commits this base */
        u->base = base_empty(u->wanted);
        item_base_save(u->db, u->base);
    }
    return apply_to_base(s, e);
}

/* Whether a piece has a block of zeros, which is taken for one that was never
 * written. */
static bool has_gap(uint8_t (*leaves)[32], uint32_t length)
{
    static const uint8_t zeros[MERKLE_BLOCK];
    uint32_t last = (length - 1) / MERKLE_BLOCK;
    uint8_t empty[32] = {0};

    for (uint32_t i = 0; i <= last; i++) {
        if (i == 0 || i == last) {
            sha256_digest(zeros,
                          i < last ? MERKLE_BLOCK : length - i * MERKLE_BLOCK,
                          empty);
        }
        if (memcmp(leaves[i], empty, sizeof empty) == 0) {
            return true;
        }
    }
    return false;
}

/* Whether another program has written to the staged file `f`. A kill during one
 * of our own writes also leaves a file without the sign of guard.h, but then
 * each piece either has the right hash or is unfinished. */
static bool has_foreign_piece(struct storage *s, const struct manifest_file *f)
{
    uint8_t(*leaves)[32] =
        mem_calloc(s->m->piece_length / MERKLE_BLOCK, sizeof *leaves);
    bool fits = true;

    for (uint32_t i = 0; i < f->piece_count && fits; i++) {
        const uint32_t length = manifest_piece_size(s->m, f->first_piece + i);

        fits =
            storage_hash_piece(s, f->first_piece + i, leaves, &fits, NULL) ==
                0 &&
            (fits || (bitfield_test(s->assumed, (uint32_t)(f - s->m->files)) &&
                      has_gap(leaves, length)));
    }
    free(leaves);
    return !fits;
}

static int rescue(struct storage *s, size_t file, uint64_t size)
{
    const struct manifest_file *f = &s->m->files[file];
    struct storage_update *u = s->update;
    char *path;
    int rv;

    if (size == f->size && !has_foreign_piece(s, f)) {
        return 0;
    }
    if (++u->rescues % (RESCUES_MAX + s->m->file_count) == 0) {
        errno = EBUSY;
        return -1;
    }
    path = storage_relative_path(s, file);
    rv = leftovers_rescue(u->db, u->wanted, path);
    free(path);
    pthread_mutex_lock(&s->lock);
    u->trashed += rv == 0;
    pthread_mutex_unlock(&s->lock);
    return rv;
}

static void note_trashed(void *sources, const uint8_t *root, const char *place,
                         const char *path)
{
    if (map_get(sources, root, MANIFEST_HASH) == NULL) {
        const struct storage_source found = {.directory = mem_strdup(place),
                                             .path = mem_strdup(path)};

        (void)map_put(sources, root, MANIFEST_HASH,
                      mem_dup(&found, sizeof found));
    }
}

/* The trash of each item is read once, and only what the download's author has
 * published in its group. */
static const struct storage_source *find_trashed(struct storage *s, size_t file,
                                                 const char *name)
{
    struct storage_update *u = s->update;
    const struct storage_source *found;

    pthread_mutex_lock(&s->claim_lock);
    if (u->searched_items == NULL) {
        u->searched_items = map_new();
        u->trashed_sources = map_new();
    }
    if (map_put_text(u->searched_items, name, u) == NULL) {
        struct item_record other = {.listing = u->wanted->listing,
                                    .group = u->wanted->group,
                                    .name = mem_strdup(name)};

        trash_each_root(u->db, &other, note_trashed, u->trashed_sources);
        free(other.name);
    }
    found = map_get(u->trashed_sources, s->m->files[file].root, MANIFEST_HASH);
    pthread_mutex_unlock(&s->claim_lock);
    return found;
}

static void free_source(void *source)
{
    struct storage_source *from = source;

    free(from->directory);
    free(from->path);
    free(from);
}

static void free_update(struct storage *s)
{
    for (size_t i = 0; s->update->trashed_at != NULL && i < s->m->file_count;
         i++) {
        free(s->update->trashed_at[i]);
    }
    free(s->update->trashed_at);
    map_free(s->update->searched_items, NULL);
    map_free(s->update->trashed_sources, free_source);
    item_record_free(s->update->wanted);
    item_record_free(s->update->base);
    free(s->update->notice);
    free(s->update);
}

const struct storage_ops storage_update_ops = {.stage = stage,
                                               .clear = clear,
                                               .apply = apply,
                                               .rescue = rescue,
                                               .find_trashed = find_trashed,
                                               .free = free_update};

bool storage_update_is_done(const struct storage *s)
{
    return s->update == NULL || s->update->is_done ||
           (storage_is_complete(s) && s->update->base == NULL);
}

bool storage_update_has_written(const struct storage *s)
{
    return s->update != NULL && s->update->has_written;
}

bool storage_update_has_base(const struct storage *s)
{
    return s->update != NULL && s->update->base != NULL;
}

bool storage_update_changes(const struct storage *s, struct diff_counts *out)
{
    if (!s->is_update || !s->update->is_done) {
        return false;
    }
    *out = s->update->changed;
    return true;
}

unsigned storage_update_removed(const struct storage *s)
{
    return s->update != NULL ? s->update->removed : 0;
}

char *storage_update_take_notice(struct storage *s, bool *is_conflict)
{
    struct storage_update *u = s->update;
    char *notice, *both;
    unsigned trashed;

    if (u == NULL) {
        return NULL;
    }
    pthread_mutex_lock(&s->lock);
    notice = u->notice;
    trashed = u->trashed;
    if (is_conflict != NULL) {
        *is_conflict = u->is_conflict || trashed > 0;
    }
    u->notice = NULL;
    u->is_conflict = false;
    u->trashed = 0;
    pthread_mutex_unlock(&s->lock);
    if (trashed > 0) {
        char *text =
            mem_printf(ngettext("%u file in %s/%s that may be yours went to "
                                "the trash; 'restore' it to another path",
                                "%u files in %s/%s that may be yours went to "
                                "the trash; 'restore' them to another path",
                                trashed),
                       trashed, s->directory, s->part);

        both = notice != NULL ? mem_printf("%s; %s", notice, text)
                              : mem_strdup(text);
        free(text);
        free(notice);
        notice = both;
    }
    return notice;
}
