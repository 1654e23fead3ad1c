/* SPDX-License-Identifier: MIT */
/* mounts: which mount a directory is on, and word of each mount that comes or
 * goes. inotify reports neither.
 */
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

/* The number of the mount of `path` below `dir` ("": of `dir` itself), valid
 * until it is unmounted; 0 with errno. Blocks. */
uint64_t mounts_id(int dir, const char *path);

/* What tells that directory from all others of its disk, under any name. Inodes
 * are used again, so it is 0 where the disk keeps no time of birth. */
uint64_t mounts_directory_id(int dir, const char *path);

/* The stored form of the disk or directory that is mounted; never 0. `profile`
 * is the profile's mounts_id(). Blocks. */
uint64_t mounts_identity(int dir, uint64_t profile);

/* The rule for "the same disk". Who goes on with `now` stores it. */
enum mounts_match mounts_compare(uint64_t stored, uint64_t now);

/* Is `path` the directory `top`, or below it? Only the texts are compared. */
bool mounts_is_below(const char *path, const char *top);

/* `cb` gets the mount point of each mount that came or went, or NULL after a
 * change that left the table as it was. Returns NULL where the system does not
 * tell. */
struct mounts_watch *mounts_watch_new(struct loop *l,
                                      void (*cb)(void *arg, const char *point),
                                      void *arg);
void mounts_watch_free(struct mounts_watch *w); /* NULL is allowed */

/* A directory on the file system of the item DIRECTORY/NAME: the item itself if
 * it is a mount point or a subvolume, else `directory`; free(). Blocks. */
char *mounts_disk_of(const char *directory, const char *name);

enum mounts_modes {
    MODES_STORED,
    MODES_FIXED,   /* by the options of the mount */
    MODES_UNKNOWN, /* either: NTFS, SMB, FUSE, 9p, vboxsf */
};
enum mounts_modes mounts_find_modes(int dir); /* blocks */

bool mounts_is_remote(int fd); /* NFS or SMB */

/* A network disk, or FUSE. Blocks until that server has answered. */
bool mounts_has_server(int fd);

#endif /* P2P_ENGINE_MOUNTS_H */
