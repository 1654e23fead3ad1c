/* SPDX-License-Identifier: MIT */
/* staging: names and locks a download's staging path: the temporary file or
 * directory that holds its data until the files get their final names. It is
 * called NAME.3fa9c1d2.part, where the digits depend only on the item's group,
 * author and name. So we recognize it as ours even if the profile was lost. */
#ifndef P2P_ENGINE_STAGING_H
#define P2P_ENGINE_STAGING_H

#include <stdbool.h>

/* Returns the staging name for the local `name`, which is shortened if
 * necessary. `group_id`, the author `by` and the published name `item`
 * determine the digits. free() the result. */
char *staging_name(const char *name, const char *group_id, const char *by,
                   const char *item);

/* Returns the directory that holds the staging path and the trash for
 * DIRECTORY/NAME. That is normally `directory`. It is the folder itself if the
 * folder is a separate file system or belongs to another user, or if
 * `directory` is not writable. free() the result. Blocks. */
char *staging_parent(const char *directory, const char *name);

/* Returns the staging path, relative to `directory`. If it must be inside the
 * folder, it is "NAME/.p2ptui.3fa9c1d2.part". If another user has taken the
 * usual name, ours gets "-UID" before the digits. free() the result. Blocks. */
char *staging_choose(const char *directory, const char *name, bool is_directory,
                     const char *group_id, const char *by, const char *item);

/* Returns the path of our trash: PARENT/USUAL, with "-UID" appended if another
 * user has taken that name. free() the result. Blocks. */
char *staging_trash(const char *parent, const char *usual);

/* Returns "NAME.part", the name that other programs and releases up to 0.2 use;
 * free() it. */
char *staging_plain_name(const char *name);

/* Whether `name` has the form NAME.3fa9c1d2.part. */
bool staging_is_name(const char *name);

/* Lock the open file or directory `fd` against other processes, and take
 * ownership of `fd`. Returns NULL if another process holds the lock. On a file
 * system without locks it always succeeds. On NFS and SMB, a file needs
 * `is_remote_file` and must be open for writing, and a directory's lock holds
 * only on this computer. Any thread. */
struct staging_lock;
struct staging_lock *staging_lock(int fd, bool is_remote_file);
void staging_unlock(struct staging_lock *l); /* NULL is allowed */

#endif /* P2P_ENGINE_STAGING_H */
