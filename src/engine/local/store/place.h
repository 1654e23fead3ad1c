/* SPDX-License-Identifier: MIT */
/* place: checks whether a copy is still at its path. The profile remembers the
 * mount points on which items were seen, to tell an unplugged disk from deleted
 * files. Functions block, unless they say otherwise. */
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
    PLACE_MISSING,   /* deleted, moved, or permission denied */
    PLACE_UNMOUNTED, /* its disk is not mounted, or does not answer */
};

/* Check whether DIRECTORY/NAME exists, or else `staging`, the temporary name of
 * an unfinished download (NULL: none). `e` gets the reason for any result but
 * PLACE_HERE. */
enum place_state place_look(struct profiledb *db, const char *directory,
                            const char *name, const char *staging,
                            struct err *e);

/* Like place_look(), for a copy with the open storage `s` (NULL: none). A
 * download whose directory has been replaced, as by a remount, counts as
 * unmounted, because it must be reopened. */
enum place_state place_look_at(struct profiledb *db, const char *directory,
                               const char *name, const char *staging,
                               const struct storage *s, struct err *e);

/* Whether place_look() gives PLACE_MISSING. A disk that does not answer
 * promptly gives false, so that it cannot block the work on another copy. */
bool place_is_missing(struct profiledb *db, const char *directory,
                      const char *name, const char *staging);

/* Whether DIRECTORY/NAME exists, even as a dangling symbolic link. */
bool place_exists(const char *directory, const char *name);

/* Whether two paths lead to the same directory. If one is missing or on a disk
 * that hangs, only their spelling is compared. */
bool place_is_same(const char *a, const char *b);
/* Whether two paths differ only in "." components and slashes. Does not
 * block. */
bool place_is_spelled_alike(const char *a, const char *b);

/* Remove the ".." components from the absolute `*path` (may be NULL), so that
 * it stays valid when the directories before them are deleted. Only a symbolic
 * link just before a ".." is resolved. Returns true if `*path` was freed and
 * replaced. */
bool place_resolve_parents(char **path);

/* Remove the "." components and repeated slashes from `path`, if it is absolute
 * (NULL is allowed). If it ended with either, it ends with one slash. Does not
 * block. */
void place_drop_dots(char *path);

/* Whether `path`, or its deepest existing ancestor, is on the same file system
 * as `other`. */
bool place_is_on_disk_of(const char *path, const char *other);

/* Returns false for an empty or a missing directory. A file, or a directory
 * that we may not read, gives true. */
bool place_has_entries(const char *path);

/* Returns the message for a missing copy whose cause is unknown; free(). Does
 * not block. */
char *place_missing_text(const char *directory, const char *name);

/* Returns P2P_ENOENT if `path` is at or below an unmounted mount point whose
 * directory is missing or empty; nothing may be written there. Otherwise
 * returns 0. Mount points are those that the profile remembers, and those in
 * fstab. */
int place_check_mounted(struct profiledb *db, const char *path, struct err *e);

/* Remember the mount points along `path`, as far as it exists. */
void place_note(struct profiledb *db, const char *path);

/* For an item whose mount points were never recorded: if it is missing, guess
 * its mount point and remember it. A directory on the item's own `device` (0:
 * unknown) is ruled out, unless `may_be_bound` says that the item may be on a
 * bind mount. */
void place_infer(struct profiledb *db, const char *directory, const char *name,
                 uint64_t device, bool may_be_bound);

/* A served directory also remembers which disk it saw at its top and at each
 * mount point below. PLACE_UNSEEN stands for a disk that has not been seen
 * yet. */
#define PLACE_UNSEEN UINT64_C(3) /* never a mounts_identity() */
struct place_mount {
    uint64_t identity; /* mounts_identity(); 0: not a mount point */
    bool is_away;      /* not stored */
    char path[];       /* relative; "" for the top */
};
/* Returns the prefix of the database keys for this served directory; free(). */
char *place_served_prefix(const char *group, const char *top);

/* Returns a map from path to struct place_mount; map_free(map, free). If the
 * top is PLACE_UNSEEN, the map includes the mount points below `top` that are
 * known from items. */
struct map *place_served_load(struct profiledb *db, const char *prefix,
                              const char *top);
/* Returns the entry for `path`, and adds one if the map has none. */
struct place_mount *place_served_get(struct map *mounts, const char *path);
/* Whether the disk that holds the relative `path` is missing. */
bool place_served_is_away(const struct map *mounts, const char *path);
/* Store the disk's identity for `path`; 0 deletes the entry. */
void place_served_store(struct profiledb *db, const char *prefix,
                        const char *path, uint64_t identity);

#endif /* P2P_ENGINE_PLACE_H */
