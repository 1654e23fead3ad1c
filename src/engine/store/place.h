/* SPDX-License-Identifier: MIT */
/* place: is an item where it is said to be? The profile remembers the mount
 * points that items were seen on, so that an unplugged disk is told from
 * deleted files. All functions block.
 */
#ifndef P2P_ENGINE_PLACE_H
#define P2P_ENGINE_PLACE_H

struct err;
struct profiledb;

enum place_state {
    PLACE_HERE,
    PLACE_MISSING,   /* deleted, moved, or not to be reached */
    PLACE_UNMOUNTED, /* its disk is not mounted, or does not answer */
};

/* Is DIRECTORY/NAME or its .part there? `e` gets the reason if not. */
enum place_state place_look(struct profiledb *db, const char *directory,
                            const char *name, struct err *e);

/* P2P_ENOENT when `path` is or lies below a missing or empty directory that is
 * a mount point, by the profile or by fstab. Nothing may be written there. */
int place_check_mounted(struct profiledb *db, const char *path, struct err *e);

/* Remember the mount points on the way to `path`, which exists. */
void place_note(struct profiledb *db, const char *path);

#endif /* P2P_ENGINE_PLACE_H */
