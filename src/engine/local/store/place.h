/* SPDX-License-Identifier: MIT */
/* place: is an item where it is said to be? The profile remembers the mount
 * points that items were seen on, so that an unplugged disk is told from
 * deleted files. All functions block.
 */
#ifndef P2P_ENGINE_PLACE_H
#define P2P_ENGINE_PLACE_H

#include <stdbool.h>
#include <stdint.h>

struct err;
struct map;
struct profiledb;
struct storage;

enum place_state {
    PLACE_HERE,
    PLACE_MISSING,   /* deleted, moved, or not to be reached */
    PLACE_UNMOUNTED, /* its disk is not mounted, or does not answer */
    PLACE_PARTLY, /* a folder that lacks files; only from location_monitor.h */
};

/* Is DIRECTORY/NAME there, or the `staging` (NULL: none) of an unfinished one?
 * `e` gets the reason if not. */
enum place_state place_look(struct profiledb *db, const char *directory,
                            const char *name, const char *staging,
                            struct err *e);

/* The same for an open storage (NULL: none). A download whose directory has
 * been replaced, as by a remount, counts as unmounted: it must be opened anew.
 */
enum place_state place_look_at(struct profiledb *db, const char *directory,
                               const char *name, const char *staging,
                               const struct storage *s, struct err *e);

/* PLACE_MISSING, for the work on another copy: a disk that hangs gives false.
 */
bool place_is_missing(struct profiledb *db, const char *directory,
                      const char *name, const char *staging);

/* Is the name taken, be it by a dangling link? */
bool place_exists(const char *directory, const char *name);

/* Do two paths lead to one directory? Those that are missing, or on a disk
 * that hangs, do if they differ only in "." and slashes. */
bool place_is_same(const char *a, const char *b);
bool place_is_spelled_alike(const char *a, const char *b); /* does not block */

/* Replace an absolute path (or NULL) by one without "..", so that it does not
 * depend on the directories that it leaves. Only a link that ".." leaves is
 * resolved. Returns true if the path has changed. */
bool place_resolve_parents(char **path);

/* Is `path`, as far as it exists, on the file system of `other`? */
bool place_is_on_disk_of(const char *path, const char *other);

/* False for an empty or a missing directory. */
bool place_has_entries(const char *path);

/* The reason where nothing more is known; free(). Does not block. */
char *place_missing_text(const char *directory, const char *name);

/* P2P_ENOENT when `path` is or lies below a missing or empty directory that is
 * a mount point, by the profile or by fstab. Nothing may be written there. */
int place_check_mounted(struct profiledb *db, const char *path, struct err *e);

/* Remember the mount points on the way to `path`, as far as it exists. */
void place_note(struct profiledb *db, const char *path);

/* For an item whose mounts were never noted: if it is missing, remember the
 * likely mount point, unless that lies on `device` (0: not known) and is not
 * taken for a bind mount. */
void place_infer(struct profiledb *db, const char *directory, const char *name,
                 uint64_t device, bool may_be_bound);

/* A served directory also remembers which disk it saw at its top and at each
 * mount point below, under the prefix from place_served_prefix(); free(). */
#define PLACE_UNSEEN UINT64_C(3) /* no mounts_identity() is this */
struct place_mount {
    uint64_t identity; /* 0: it is no mount point */
    bool is_away;      /* not stored */
    char path[];       /* relative; "" for the top */
};
char *place_served_prefix(const char *group, const char *top);

/* A map by path, with values to free(). While the top is PLACE_UNSEEN it
 * includes the mount points that are known from items. */
struct map *place_served_load(struct profiledb *db, const char *prefix,
                              const char *top);
struct place_mount *place_served_get(struct map *mounts, const char *path);
void place_served_store(struct profiledb *db, const char *prefix,
                        const char *path, uint64_t identity);

#endif /* P2P_ENGINE_PLACE_H */
