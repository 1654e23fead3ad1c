/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/share/removedfiles.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/scan/hidden_names.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/place.h"
#include "engine/local/update/masschange.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/hex.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "wire/manifest.h"

/* Key prefixes in the table meta, followed by GROUP/AUTHOR/NAME. The paths have
 * a row of their own, so that `status` need not read them. */
#define NOTE_KEY "removal note "
#define PATHS_KEY "removal paths "

enum {
    TRASH_S = 30 * 86400, /* assumed: the members' trash settings are unknown */
    ONLY_MAX = 50,        /* most --only options in the command */
};

/* ---- The record ---------------------------------------------------------- */

static char *key_of(const char *prefix, const struct listing *item)
{
    return mem_printf("%s%s/%s/%s", prefix, item->group, item->by, item->name);
}

static void unpack_note(struct unpack u, struct removal_note *n)
{
    unpack_into(&u, n->item.group, sizeof n->item.group);
    unpack_into(&u, n->item.by, sizeof n->item.by);
    unpack_into(&u, n->item.name, sizeof n->item.name);
    unpack_into(&u, n->way_back, sizeof n->way_back);
    unpack_into(&u, n->only, sizeof n->only);
    n->item.serial = unpack_number(&u);
    n->serial = unpack_number(&u);
    n->until = unpack_number(&u);
    n->missing = unpack_number(&u);
    n->files_before = unpack_number(&u);
    n->has_later_work = unpack_number(&u) != 0;
}

/* Store the record, or delete it if no file is missing. */
static void save(struct profiledb *db, const struct removal_note *n,
                 const struct buf *paths)
{
    struct profiledb_batch *batch = profiledb_batch_new();
    struct buf note;

    buf_init(&note, PACK_MAX);
    pack_text(&note, n->item.group);
    pack_text(&note, n->item.by);
    pack_text(&note, n->item.name);
    pack_text(&note, n->way_back);
    pack_text(&note, n->only);
    pack_number(&note, n->item.serial);
    pack_number(&note, n->serial);
    pack_number(&note, n->until);
    pack_number(&note, n->missing);
    pack_number(&note, n->files_before);
    pack_number(&note, n->has_later_work);
    for (int i = 0; i < 2; i++) {
        char *key = key_of(i == 0 ? NOTE_KEY : PATHS_KEY, &n->item);
        const struct buf *value = i == 0 ? &note : paths;

        if (n->missing > 0) {
            profiledb_batch_put(batch, PROFILEDB_META, key, strlen(key),
                                buf_head(value), buf_length(value));
        } else {
            profiledb_batch_delete(batch, PROFILEDB_META, key, strlen(key));
        }
        free(key);
    }
    profiledb_submit(db, batch);
    buf_close(&note);
}

/* Point `out` at a stored row; a missing row reads as empty. Returns the buffer
 * to free(). */
static uint8_t *read_row(struct profiledb *db, const char *prefix,
                         const struct listing *item, struct unpack *out)
{
    char *key = key_of(prefix, item);
    uint8_t *value = NULL;
    size_t size = 0;
    const int rv =
        profiledb_get(db, PROFILEDB_META, key, strlen(key), &value, &size);

    *out = (struct unpack){value, rv == 0 ? size : 0, rv < 0};
    free(key);
    return value;
}

struct note_visitor {
    removedfiles_cb found;
    void *arg;
};

static void visit(void *visitor, const struct profiledb_row *stored)
{
    const struct note_visitor *v = visitor;
    struct removal_note n = {0};

    if (!stored->is_damaged) {
        unpack_note((struct unpack){stored->value, stored->size, false}, &n);
        v->found(v->arg, &n);
    }
}

void removedfiles_each(struct profiledb *db, removedfiles_cb found, void *arg)
{
    (void)profiledb_each(db, PROFILEDB_META, NOTE_KEY, strlen(NOTE_KEY), visit,
                         &(struct note_visitor){found, arg});
}

void removedfiles_forget(struct profiledb *db, const struct listing *item)
{
    save(db, &(struct removal_note){.item = *item}, NULL);
}

/* ---- A new version ------------------------------------------------------- */

static bool has_path(const struct manifest *m, const char *path, size_t length)
{
    return choice_find(m, path, length, &(size_t){0}) > 0;
}

/* The set of paths that the new version removes. Files that are still on disk
 * were only excluded, and do not count. Nor does the data of tools. */
static struct map *list_removed(const struct diff *d,
                                const struct manifest *old, const char *top)
{
    struct map *paths = map_new();

    for (size_t i = 0; i < old->file_count; i++) {
        if (d->old_files[i].kind == DIFF_REMOVED &&
            !hidden_names_is_tool_data(old->files[i].true_path) &&
            !place_exists(top, old->files[i].true_path)) {
            (void)map_put_text(paths, old->files[i].path, paths);
        }
    }
    return paths;
}

/* Whether this version is a mass change (masschange.h), as by ransomware, or
 * its repair. Neither counts as a removal: the first has its own status entry,
 * and the second removes the encrypted files. */
static bool is_mass_change(struct profiledb *db, const struct diff *d,
                           const struct listing *item)
{
    const struct diff_counts n = diff_count(d);
    struct masschange_row row;

    masschange_store_load(db, item, &row);
    return row.item.serial == item->serial &&
           (row.verdict.is_mass ||
            (row.verdict.is_repair && masschange_is_most(masschange_loss(&n)) &&
             2 * (n.of[DIFF_NEW] + n.of[DIFF_CHANGED]) > n.of[DIFF_REMOVED]));
}

/* Whether the recorded version `way_back` has all of `paths`. A slow restore
 * from a backup spans several versions, and one revert should undo them all. */
static bool way_back_has(struct profiledb *db, const struct removal_note *n,
                         const struct manifest *near, const struct map *paths)
{
    uint8_t hash[MANIFEST_HASH];
    struct manifest *m = NULL;
    size_t cursor = 0, length;
    const void *path;
    bool has = n->missing > 0 &&
               hex_decode(n->way_back, hash, sizeof hash) == 0 &&
               versions_load(db, &n->item, hash, near, &m, NULL) == 0;

    while (has && map_next(paths, &cursor, &path, &length) != NULL) {
        has = has_path(m, path, length);
    }
    manifest_free(m);
    return has;
}

/* Add an --only option for the highest directory above `path` in which `m` has
 * no file, or else for `path`, so that the revert touches nothing else. Returns
 * false if the options grow too long. */
static bool add_only(struct removal_note *n, struct map *named,
                     const struct manifest *m, const char *path)
{
    size_t length = strcspn(path, "/"), used = strlen(n->only);
    char *option, *word;

    while (path[length] != '\0' && has_path(m, path, length)) {
        length += 1 + strcspn(path + length + 1, "/");
    }
    if (map_put(named, path, length, named) != NULL) {
        return true;
    }
    option = mem_printf("--only=%.*s", (int)length, path);
    word = spelling_escaped(option);
    used += (size_t)snprintf(n->only + used, REMOVEDFILES_ONLY_SIZE - used,
                             " %s", word);
    free(word);
    free(option);
    return used < REMOVEDFILES_ONLY_SIZE && map_count(named) <= ONLY_MAX;
}

static int compare_paths(const void *a, const void *b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

/* Store those of `paths` that the newest version `m` lacks. */
static void save_missing(struct profiledb *db, struct removal_note *n,
                         const struct manifest *m, const struct map *paths)
{
    char **missing = mem_calloc(map_count(paths), sizeof *missing);
    struct map *named = map_new();
    size_t cursor = 0, length;
    bool fits = true;
    struct buf packed;
    const void *key;

    buf_init(&packed, PACK_MAX);
    n->missing = 0;
    n->only[0] = '\0';
    while (map_next(paths, &cursor, &key, &length) != NULL) {
        if (!has_path(m, key, length)) {
            missing[n->missing++] = mem_strndup(key, length);
        }
    }
    qsort(missing, (size_t)n->missing, sizeof *missing, compare_paths);
    for (size_t i = 0; i < n->missing; i++) {
        pack_text(&packed, missing[i]);
        fits = fits && add_only(n, named, m, missing[i]);
        free(missing[i]);
    }
    free(missing);
    if (!fits) {
        n->only[0] = '\0';
    }
    save(db, n, &packed);
    buf_close(&packed);
    map_free(named, NULL);
}

void removedfiles_record(struct profiledb *db, const char *top,
                         const struct manifest *old, struct signed_manifest new)
{
    struct diff *d = diff_new(old, new.manifest);
    struct map *paths = list_removed(d, old, top);
    const bool is_many = map_count(paths) >= MASSCHANGE_MANY &&
                         !is_mass_change(db, d, new.listing);
    struct removal_note n = {0};
    struct unpack u;
    uint8_t *value = read_row(db, NOTE_KEY, new.listing, &u);
    const char *path;

    unpack_note(u, &n);
    free(value);
    value = read_row(db, PATHS_KEY, new.listing, &u);
    n.has_later_work |=
        !is_many && d->files[DIFF_CHANGED] + d->files[DIFF_REMOVED] > 0;
    if (!is_many) {
        map_free(paths, NULL);
        paths = map_new();
    } else if (!way_back_has(db, &n, old, paths)) {
        n = (struct removal_note){.until = (uint64_t)clock_wall() + TRASH_S,
                                  .files_before = old->file_count};
        hex_encode(old->hash, MANIFEST_HASH, n.way_back);
        u.left = 0; /* drop the paths of the earlier record */
    } else {
        n.has_later_work |= d->files[DIFF_CHANGED] > 0;
    }
    while ((path = unpack_text(&u)) != NULL) {
        (void)map_put_text(paths, path, paths);
    }
    if (map_count(paths) > 0) {
        n.item = *new.listing;
        n.serial = is_many ? n.item.serial : n.serial;
        n.has_later_work |= d->files[DIFF_NEW] + d->files[DIFF_MOVED] > 0;
        save_missing(db, &n, new.manifest, paths);
    }
    map_free(paths, NULL);
    diff_free(d);
    free(value);
}
