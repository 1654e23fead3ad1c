/* SPDX-License-Identifier: MIT */
/* place: is an item where it is said to be? The profile remembers the mount
 * points that items were seen on, so that an unplugged disk is told from
 * deleted files. All functions block.
 */
#ifndef P2P_ENGINE_PLACE_H
#define P2P_ENGINE_PLACE_H

struct err;
struct profiledb;
struct storage;

enum place_state {
    PLACE_HERE,
    PLACE_MISSING,   /* deleted, moved, or not to be reached */
    PLACE_UNMOUNTED, /* its disk is not mounted, or does not answer */
    PLACE_PARTLY,    /* a folder that lacks files; only from places.h */
};

/* Is DIRECTORY/NAME or its .part there? `e` gets the reason if not. */
enum place_state place_look(struct profiledb *db, const char *directory,
                            const char *name, struct err *e);

/* The same for an open storage (NULL: none). A download whose directory has
 * been replaced, as by a remount, counts as unmounted: it must be opened anew.
 */
enum place_state place_look_at(struct profiledb *db, const char *directory,
                               const char *name, const struct storage *s,
                               struct err *e);

/* The reason where nothing more is known; free(). Does not block. */
char *place_missing_text(const char *directory, const char *name);

/* P2P_ENOENT when `path` is or lies below a missing or empty directory that is
 * a mount point, by the profile or by fstab. Nothing may be written there. */
int place_check_mounted(struct profiledb *db, const char *path, struct err *e);

/* Remember the mount points on the way to `path`, which exists. */
void place_note(struct profiledb *db, const char *path);

#endif /* P2P_ENGINE_PLACE_H */
