/* SPDX-License-Identifier: MIT */
/* copywatch: watches the directories of copies with inotify, so that a file
 * needs no new stat() until an event names it. Any thread.
 *
 * The files of a folder are hashed into buckets by path. Each bucket remembers
 * a digest of the paths and stamps that were last confirmed on disk, and an
 * event for any of its paths erases that digest. Writes through a memory
 * mapping that stays open, or through a hard link made later, cause no event.
 */
#ifndef P2P_ENGINE_COPYWATCH_H
#define P2P_ENGINE_COPYWATCH_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct map;

enum { COPYWATCH_BUCKETS = 1024 /* at most; a power of two */ };

/* One check of a folder, from copywatch_begin() to copywatch_end(). */
struct copywatch_look {
    char *path;
    int fd;
    uint64_t device, inode, ticket;
    size_t buckets;
    uint64_t digests[COPYWATCH_BUCKETS]; /* filled in by the caller */
    bool is_known[COPYWATCH_BUCKETS];    /* the bucket needs no check */
    struct map *entered;
};

/* Watch a directory that holds single-file copies, without its subdirectories.
 * Returns false if that is not possible, so that the files must be polled.
 * Blocks. */
bool copywatch_add_flat(const char *directory);

/* Begin a check of the folder DIRECTORY/NAME, which has `files` files. Returns
 * NULL if it cannot be watched and must be polled. Otherwise:
 *
 *  1. Fill in `digests` from the expected paths and stamps.
 *  2. Call copywatch_recall(), which sets `is_known`.
 *  3. Examine the files of the other buckets. If a file differs, set its
 *     bucket's digest to 0.
 *  4. Call copywatch_end(), which stores the digests and frees `l`.
 *
 * These functions block.
 */
struct copywatch_look *copywatch_begin(const char *directory, const char *name,
                                       size_t files);
size_t copywatch_bucket(size_t buckets, const char *file);
void copywatch_recall(struct copywatch_look *l);
/* Watch the directories above `file`; call this before examining it. Returns
 * false if one cannot be watched, so that a change would go unnoticed. */
bool copywatch_enter(struct copywatch_look *l, const char *file);
void copywatch_end(struct copywatch_look *l);

/* Erase all digests, so that the next check of each folder examines all its
 * files. */
void copywatch_distrust(void);

/* Call this after a mount or unmount at `point`. It drops the watches of the
 * folders above and below it. */
void copywatch_note_mount(const char *point);

/* Returns the set of paths that have changed since the last call; the caller
 * frees it. Each is the DIRECTORY/NAME of a copy, or a directory of single-file
 * copies. Returns NULL if all watches have ended meanwhile, so that anything
 * may have changed. It calls stat() on each top directory, since renaming a
 * parent causes no event. Blocks. */
struct map *copywatch_take_changes(void);

/* End all watches. */
void copywatch_reset(void);

/* End all watches, to free inotify resources for a shared directory that could
 * not get any. No copy is watched again until copywatch_reset(). Returns false
 * if there was nothing to free. Preserves errno. */
bool copywatch_yield(void);

#endif /* P2P_ENGINE_COPYWATCH_H */
