/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/store/provenance.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/index/kept.h"
#include "engine/local/index/metarow.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/store/leaves.h"
#include "engine/local/store/storage_stamp.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

#define REVERT_KEY "reverted %s/%s"       /* directory, name */
#define DAMAGE_KEY "mass change %s/%s/%s" /* group id, by, name */

/* Kept files are not verified, so an edit does not change their owner. A
 * leftover is recognised even without an entry in the list, because release 0.8
 * wrote none. */
enum file_owner provenance_owner(bool is_selected,
                                 const struct kept_file *listed,
                                 bool is_unmodified)
{
    if (!is_selected && listed != NULL && !listed->leftover.is_set) {
        return OWNER_KEPT;
    }
    return !is_unmodified ? OWNER_USER
           : is_selected  ? OWNER_AUTHOR
                          : OWNER_LEFTOVER;
}

enum file_owner provenance_find_owner(const struct kept_file *listed, int dir,
                                      const char *path, enum hashing which)
{
    struct storage_stamp now;
    uint8_t root[KEPT_ROOT];
    struct stat status;
    const int fd = listed != NULL && listed->leftover.is_set
                       ? beneath_open_file(dir, path, O_RDONLY, &status)
                       : -1;
    bool is_same = fd >= 0 && (uint64_t)status.st_size == listed->leftover.size;

    if (is_same && status.st_size > 0) {
        storage_make_stamp(&status, &now);
        is_same =
            (which != HASH_ALL && now.mtime_ns == listed->leftover.mtime_ns) ||
            (which != HASH_NONE && leaves_hash_file(fd, now.size, root) &&
             memcmp(root, listed->root, sizeof root) == 0);
    }
    fd_close(fd);
    return provenance_owner(false, listed, is_same);
}

static char *edit_key(const struct item_record *r, const char *inside)
{
    return mem_printf("edited %s/%s/%s/%s", r->listing.group, r->listing.by,
                      r->name, inside);
}

static char *own_key(const struct storage_stamp *s)
{
    return mem_printf("displaced %" PRIu64 " %" PRId64, s->size, s->mtime_ns);
}

void provenance_note_edit(struct profiledb *db, const struct item_record *copy,
                          const char *path)
{
    const char *slash = strchr(path, '/');

    if (slash != NULL && !copy->is_original) {
        metarow_set(db, edit_key(copy, slash + 1), "1");
    }
}

void provenance_note_own(struct profiledb *db, int dir, const char *path)
{
    struct storage_stamp stamp;
    struct stat status;

    if (beneath_stat(dir, path, &status) == 0 && S_ISREG(status.st_mode)) {
        storage_make_stamp(&status, &stamp);
        metarow_set(db, own_key(&stamp), "1");
    }
}

/* Unless the previous version was here in full, the file may be an older one of
 * the author's, so it is not recorded. */
void provenance_note_arrival(struct profiledb *db,
                             const struct item_record *copy, int dir,
                             const char *path)
{
    const char *slash = strchr(path, '/');

    if (slash != NULL && copy->complete && copy->chosen == NULL &&
        !copy->is_original && !provenance_is_edit(db, copy, slash + 1)) {
        provenance_note_own(db, dir, path);
    }
}

bool provenance_is_edit(struct profiledb *db, const struct item_record *copy,
                        const char *inside)
{
    return metarow_has(db, edit_key(copy, inside));
}

/* The directory is resolved, because the same path may also be reached through
 * a symbolic link. */
static char *original_key(const char *path)
{
    const char *name = strrchr(path, '/');
    char *directory = mem_strndup(path, (size_t)(name - path));
    char *real = realpath(directory, NULL);
    char *key =
        mem_printf("original %s%s", real != NULL ? real : directory, name);

    free(real);
    free(directory);
    return key;
}

void provenance_note_original(struct profiledb *db, const struct index_row *row)
{
    char *path = mem_join(row->directory, row->file_name);

    metarow_set(db, original_key(path), row->by);
    free(path);
}

bool provenance_is_original(struct profiledb *db, const char *path,
                            const char *by)
{
    char *author = metarow_get(db, original_key(path));
    bool is = author != NULL && strcmp(author, by) != 0;

    if (is && access(path, F_OK) < 0) {
        metarow_set(db, original_key(path), NULL);
        is = false;
    }
    free(author);
    return is;
}

void provenance_note_revert(struct profiledb *db, const struct index_row *row)
{
    char *key = mem_printf(REVERT_KEY, row->directory, row->file_name);

    profiledb_put(db, PROFILEDB_META, key, strlen(key), row->copy, INDEX_HASH);
    free(key);
}

static void add_revert(void *set, const struct profiledb_row *row)
{
    if (!row->is_damaged) {
        (void)map_put(set, row->value, row->size, set);
    }
}

struct map *provenance_load_reverts(struct profiledb *db, const char *directory)
{
    char *prefix = mem_printf(REVERT_KEY, directory, "");
    struct map *set = map_new();

    (void)profiledb_each(db, PROFILEDB_META, prefix, strlen(prefix), add_revert,
                         set);
    free(prefix);
    return set;
}

void provenance_forget_reverts(struct profiledb *db, const char *directory)
{
    char *prefix = mem_printf(REVERT_KEY, directory, "");

    profiledb_delete_prefix(db, PROFILEDB_META, prefix, strlen(prefix));
    free(prefix);
}

bool provenance_is_own(struct profiledb *db, const struct storage_stamp *file)
{
    return metarow_has(db, own_key(file));
}

void provenance_set_damage(struct profiledb *db, const struct listing *item,
                           enum provenance_damage state,
                           const uint8_t *way_back)
{
    char *key = mem_printf(DAMAGE_KEY, item->group, item->by, item->name);

    if (state == PROVENANCE_NO_DAMAGE) {
        profiledb_delete(db, PROFILEDB_META, key, strlen(key));
    } else if (state == PROVENANCE_DAMAGED) {
        profiledb_put(db, PROFILEDB_META, key, strlen(key), way_back,
                      MANIFEST_HASH);
    } else {
        metarow_set(db, mem_strdup(key), "1");
    }
    free(key);
}

enum provenance_damage provenance_get_damage(struct profiledb *db,
                                             const struct listing *item,
                                             uint8_t *way_back)
{
    char *key = mem_printf(DAMAGE_KEY, item->group, item->by, item->name);
    enum provenance_damage state = PROVENANCE_NO_DAMAGE;
    uint8_t *value = NULL;
    size_t size;

    if (profiledb_get(db, PROFILEDB_META, key, strlen(key), &value, &size) ==
        0) {
        state = size == MANIFEST_HASH ? PROVENANCE_DAMAGED : PROVENANCE_UNDONE;
    }
    if (state == PROVENANCE_DAMAGED && way_back != NULL) {
        memcpy(way_back, value, MANIFEST_HASH);
    }
    free(value);
    free(key);
    return state;
}
