/* SPDX-License-Identifier: MIT */
/* mounts: identifies the mount and the file system that a directory is on, and
 * reports mounts and unmounts, which inotify does not. */
#ifndef P2P_ENGINE_MOUNTS_H
#define P2P_ENGINE_MOUNTS_H

#include <stdbool.h>
#include <stdint.h>

struct loop;
struct mounts_watch;

enum mounts_match {
    MOUNTS_SAME,
    MOUNTS_ASSUMED, /* both FAT, exFAT or NTFS, or both the profile's disk */
    MOUNTS_OTHER,
};

/* Returns an id of the mount that holds `path`, relative to `dir` ("" for `dir`
 * itself). It is valid until the unmount. Returns 0 with errno on failure.
 * Blocks. */
uint64_t mounts_id(int dir, const char *path);

/* Returns the file's birth time, or 0 if the file system keeps none. That
 * includes FAT and exFAT, whose creation times change: exFAT resets that of a
 * directory at each rename into it. */
int64_t mounts_birth_ns(int dir, const char *path);

/* Returns an id that distinguishes a directory from all others on its disk, and
 * survives renames. Inode numbers are reused, so it includes the birth time.
 * On FAT and exFAT the id can change, so only a match proves something. Returns
 * 0 if the file system reports no birth time, or on failure. */
uint64_t mounts_directory_id(int dir, const char *path);

/* Returns a persistent identity of the disk or bind-mounted directory that
 * holds `dir`, for mounts_compare(); never 0. `profile` is the mounts_id() of
 * the profile directory. Blocks. */
uint64_t mounts_identity(int dir, uint64_t profile);

/* Decide whether two results of mounts_identity() mean the same disk. A caller
 * that accepts the disk should store `now` in place of `stored`. */
enum mounts_match mounts_compare(uint64_t stored, uint64_t now);

/* Whether `path` is the directory `top` or lies below it. Only the strings are
 * compared. */
bool mounts_is_below(const char *path, const char *top);

/* Watch the mount table. `cb` gets the mount point of each mount that appeared
 * or disappeared, or NULL after an event that left the table unchanged. Returns
 * NULL if the system cannot report changes. */
struct mounts_watch *mounts_watch_new(struct loop *l,
                                      void (*cb)(void *arg, const char *point),
                                      void *arg);
void mounts_watch_free(struct mounts_watch *w); /* NULL is allowed */

/* Returns a directory on the same file system as the item DIRECTORY/NAME: the
 * item itself if it is a mount point or a subvolume, else `directory`. free()
 * the result. Blocks. */
char *mounts_disk_of(const char *directory, const char *name);

/* Whether a file system stores each file's permission bits. */
enum mounts_modes {
    MODES_STORED,
    MODES_FIXED,   /* no: the mount options set them */
    MODES_UNKNOWN, /* it may: NTFS, SMB, FUSE, 9p, vboxsf */
};
enum mounts_modes mounts_find_modes(int dir); /* blocks */

bool mounts_is_remote(int fd); /* NFS or SMB */

/* Whether `fd` is on a file system that depends on a server: a network disk or
 * FUSE. Also true on failure. Blocks until that server has responded. */
bool mounts_has_server(int fd);

#endif /* P2P_ENGINE_MOUNTS_H */
