/* SPDX-License-Identifier: MIT */
/* staging: the file or directory in which a download lies until its files get
 * their names. It is called NAME.3fa9c1d2.part, with digits that depend only on
 * the item. So whatever has that name is ours, also after a lost profile.
 */
#ifndef P2P_ENGINE_STAGING_H
#define P2P_ENGINE_STAGING_H

#include <stdbool.h>

/* For `item` of a group under the local `name`, which is cut if need be. Both
 * results are for free(). */
char *staging_name(const char *name, const char *group_id, const char *by,
                   const char *item);

/* The directory for the staging and the trash of DIRECTORY/NAME. It is the
 * folder itself if that is a file system of its own or another user's, or if
 * `directory` is not writable; else `directory`. free(). Blocks. */
char *staging_parent(const char *directory, const char *name);

/* The staging, relative to `directory`. Inside a folder it is
 * "NAME/.p2ptui.3fa9c1d2.part". Where another user has taken the usual name,
 * ours has "-UID" before the digits. free(). Blocks. */
char *staging_choose(const char *directory, const char *name, bool is_directory,
                     const char *group_id, const char *by, const char *item);

/* The path of our trash in `parent`, by the same rule. free(). Blocks. */
char *staging_trash(const char *parent, const char *usual);

/* "NAME.part", as other programs and the releases up to 0.2 call it. */
char *staging_plain_name(const char *name);

bool staging_is_name(const char *name);

/* Keep other processes out of what `fd` is open on. Takes `fd`. Returns NULL
 * when another process was first. Where the disk has no locks, all get one. On
 * NFS and SMB, a file needs `is_remote_file` and must be open for writing; a
 * directory's lock holds only on this computer. Any thread. */
struct staging_lock;
struct staging_lock *staging_lock(int fd, bool is_remote_file);
void staging_unlock(struct staging_lock *l); /* NULL is allowed */

#endif /* P2P_ENGINE_STAGING_H */
