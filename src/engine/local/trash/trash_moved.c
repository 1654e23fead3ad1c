/* SPDX-License-Identifier: MIT */
/* trash_moved: keeps a bin with its copy when that was renamed, or its disk is
 * mounted elsewhere. Declared in trash_internal.h. */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/exclusion.h"
#include "engine/local/disk/staging.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/place.h"
#include "engine/local/trash/trash_internal.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"

struct copy_search {
    const struct bin *bin;
    const char *old_name;
    bool is_here;              /* the bin exists at its stored path */
    bool has_stayed;           /* a row still has the copy's old path */
    char *place, *home, *name; /* NULL: not found */
};

/* Returns where the bin is if it belongs to the copy `row`, for free(), or
 * NULL. A bin that still exists can only follow the main copy. A missing one
 * may have moved with the disk of any copy. */
static char *find_bin(const struct copy_search *s, const struct index_row *row)
{
    char *parent, *top, *place;

    if (s->is_here) {
        return row->role == INDEX_MAIN ? mem_strdup(s->bin->place) : NULL;
    }
    parent = staging_parent(row->directory, row->file_name);
    top = staging_trash(parent, EXCLUSION_TRASH);
    place = mem_printf("%s%s", top, strrchr(s->bin->place, '/'));
    free(top);
    free(parent);
    if (access(place, F_OK) < 0) { /* release 0.7 made it beside the folder */
        free(place);
        place = mem_printf("%s/" EXCLUSION_TRASH "%s", row->directory,
                           strrchr(s->bin->place, '/'));
    }
    if (access(place, F_OK) < 0) {
        mem_set_string(&place, NULL);
    }
    return place;
}

static void try_copy(void *search, const struct profiledb_row *stored)
{
    struct copy_search *s = search;
    struct index_row row;

    if (stored->is_damaged || stored->key_size != INDEX_HASH ||
        !indexrow_decode(stored->key, stored->value, stored->size, &row)) {
        return;
    }
    s->has_stayed |= s->is_here && strcmp(row.directory, s->bin->home) == 0 &&
                     strcmp(row.file_name, s->old_name) == 0;
    if (s->place == NULL && place_exists(row.directory, row.file_name) &&
        (s->place = find_bin(s, &row)) != NULL) {
        s->home = mem_strdup(row.directory);
        s->name = mem_strdup(row.file_name);
    }
}

static bool rename_top(const char *place, const char *from, const char *to)
{
    const int dir = open(place, O_PATH | O_DIRECTORY | O_CLOEXEC);
    const bool is_done = dir >= 0 && (strcmp(from, to) == 0 ||
                                      beneath_rename(dir, from, dir, to) == 0 ||
                                      errno == ENOENT);

    fd_close(dir);
    return is_done;
}

/* Store the bin and its proof `old` under the paths that were found. */
static void relocate(struct profiledb *db, struct bin *b,
                     const struct trash_proof *old, const struct copy_search *s)
{
    struct trash_proof *moved = trash_proof_new(old);
    const struct proof_entry *entry;
    char *before = b->place;

    mem_set_string(&moved->place, s->place);
    mem_set_string(&moved->home, s->home);
    for (size_t at = 0;
         (entry = map_next(old->entries, &at, NULL, NULL)) != NULL;) {
        struct proof_entry renamed = *entry;

        renamed.path = mem_printf("%s%s", s->name, strchrnul(entry->path, '/'));
        trash_proof_add(moved, &renamed);
        free(renamed.path);
    }
    b->place = mem_strdup(s->place);
    mem_set_string(&b->home, s->home);
    mem_set_string(&b->top, s->name);
    trash_proof_save(db, b->group, b->name, moved);
    trash_save_bin(db, b);
    if (strcmp(before, b->place) != 0) {
        trash_proof_forget(db, b->group, b->name, before);
        profiledb_delete(db, PROFILEDB_TRASH, before, strlen(before));
    }
    trash_proof_free(moved);
    free(before);
}

void trash_follow_copy(struct profiledb *db, struct bin *b)
{
    struct trash_proof *p = trash_proof_load(db, b->group, b->name, b->place);
    uint8_t copy[INDEX_HASH]; /* it begins with the item's key */
    char *name = trash_proof_find_copy(p, b->name, copy);
    struct copy_search s = {b, name, .is_here = access(b->place, F_OK) == 0};
    /* The copy of a removal is gone, and any other is not the same. */
    const bool has_copy = name != NULL && p->removed_ms == 0;

    if (has_copy && !(s.is_here && place_exists(b->home, name)) &&
        !trash_is_in_use(db, b)) {
        (void)profiledb_each(db, PROFILEDB_ITEMS, copy, XATTR_TAG_ITEM,
                             try_copy, &s);
        if (s.place != NULL && !s.has_stayed &&
            rename_top(s.place, name, s.name)) {
            relocate(db, b, p, &s);
        }
    }
    free(s.place);
    free(s.home);
    free(s.name);
    free(name);
    trash_proof_free(p);
}
