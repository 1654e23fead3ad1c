/* SPDX-License-Identifier: MIT */
/* fs_names: finds out which file names a file system accepts, by creating test
 * files.
 *
 * The file system's type is not enough: FUSE hides it, and mount options change
 * the rules. The test files go in a hidden directory, which is created on first
 * use. In a directory that is not writable, every name counts as accepted. For
 * worker threads.
 */
#ifndef P2P_ENGINE_FS_NAMES_H
#define P2P_ENGINE_FS_NAMES_H

struct fs_names;

/* `directory` must be absolute, and must outlive the result. */
struct fs_names *fs_names_new(const char *directory);
void fs_names_free(struct fs_names *p);

/* Test whether a file can have this name alongside the names reserved since the
 * last fs_names_release(), and if so reserve it. Returns 1 if it can, 0 if not,
 * or a negative error code if the disk fails. The caller must not ask twice for
 * the same name, since duplicates are not always detected. */
int fs_names_reserve(struct fs_names *p, const char *name);
void fs_names_release(struct fs_names *p);

/* Returns 1 if the file system supports symbolic links, 0 if not, or a negative
 * error code. */
int fs_names_links(struct fs_names *p);

#endif /* P2P_ENGINE_FS_NAMES_H */
