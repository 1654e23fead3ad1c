/* SPDX-License-Identifier: MIT */
/* beneath: open files below a directory without ever leaving it.
 *
 * Paths come from manifests and from directories others can write to. No
 * symbolic link is followed, "..", absolute paths and mount tricks do not lead
 * out (openat2 RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS; component by component
 * where the kernel or a sandbox lacks it). All functions return -1 with errno.
 */
#ifndef P2P_ENGINE_BENEATH_H
#define P2P_ENGINE_BENEATH_H

#include <stdbool.h>
#include <sys/stat.h>
#include <sys/types.h>

/* Open `path`, '/'-joined components, relative to the directory `dir`.
 * O_CLOEXEC and O_NOFOLLOW are added. A worker waits for a file server's lease.
 */
int beneath_open(int dir, const char *path, int flags, mode_t mode);

/* The same for a regular file: EINVAL for anything else, and never a wait for
 * the other end of a pipe. `status` receives its fstat(). */
int beneath_open_file(int dir, const char *path, int flags,
                      struct stat *status);

/* The directory that holds `path` as an O_PATH descriptor, and where its last
 * component starts. Missing directories are made when `make` is set. */
int beneath_open_parent(int dir, const char *path, bool make,
                        const char **last);

/* stat() of `path` itself. */
int beneath_stat(int dir, const char *path, struct stat *status);

/* The same, without the size and dates that a network disk has cached. */
int beneath_stat_fresh(int dir, const char *path, struct stat *status);

/* Whether `path` exists at the server of a network disk. On SMB, a file or
 * directory that was moved away stays cached under its other spellings. This
 * drops such names, for which a worker may have to wait a few seconds. */
bool beneath_revalidate(int dir, const char *path);

/* beneath_stat() for many paths below one `dir`, among which the caller renames
 * nothing: the last one's directory stays open. Begins as zeros; NULL: none. */
struct beneath_cache {
    char *parent; /* NULL: `fd` is not open */
    int fd;
    bool is_missing; /* `parent` did not exist, and is not looked for again */
};
int beneath_stat_next(struct beneath_cache *c, int dir, const char *path,
                      struct stat *status);
/* Returns the cached directory of `*path`, which the cache owns, and shortens
 * `*path` to its last name. If that cannot be opened, returns `dir`. */
int beneath_cache_enter(struct beneath_cache *c, int dir, const char **path);
void beneath_cache_close(struct beneath_cache *c);

/* Rename, never over something that exists (EEXIST). The names have no slash.
 */
int beneath_rename(int from_dir, const char *from, int to_dir, const char *to);

/* Remove the directories above `path` that are empty, deepest first. `path` is
 * cut meanwhile. */
void beneath_remove_parents(int dir, char *path);

/* Send a file on its way to the disk without waiting for it. */
void beneath_start_sync(int dir, const char *path);

/* fdatasync() a file. What does not exist has nothing to sync. */
int beneath_sync(int dir, const char *path);

/* fsync() the directories between a file and `dir`, but not those that hold the
 * file `before` too. */
int beneath_sync_parents(int dir, const char *path, const char *before);

/* Tests only: behave as if the kernel had neither openat2 nor renameat2. */
void beneath_act_old(bool old);

#endif /* P2P_ENGINE_BENEATH_H */
