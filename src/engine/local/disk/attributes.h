/* SPDX-License-Identifier: MIT */
/* attributes: preserves what the user has set on a file or directory (mode,
 * owner, group, ACLs and other extended attributes) when we replace or move it.
 * This is best effort: whatever the file system or our privileges do not allow
 * is skipped. Paths are as in beneath.h. All functions block. */
#ifndef P2P_ENGINE_ATTRIBUTES_H
#define P2P_ENGINE_ATTRIBUTES_H

#include <stdbool.h>

/* Copy the attributes between two open files, or two open directories. A file
 * gets no setuid, setgid or sticky bit. A directory always gets full
 * permissions for its owner. */
void attributes_copy(int from, int to);

/* Call this before renaming the staged file `from` to `to`. It gives `from` the
 * attributes of the file that it will replace. If there is none, but either
 * parent directory is setgid or has a default ACL, `from` gets those that a new
 * file at `to` would inherit. In both cases the executable bits then follow
 * `is_executable`, except that `keeps_bits` keeps those of a replaced file. */
void attributes_prepare(int from_dir, const char *from, int to_dir,
                        const char *to, bool is_executable, bool keeps_bits);

/* Give execute permission to everybody who has read permission, or remove it
 * from all. */
void attributes_set_executable(int fd, bool is_executable);

/* Create the missing parent directories of `to`. Each gets the attributes of
 * the ancestor of `from` that is the same number of levels up. */
void attributes_make_parents(int from_dir, const char *from, int to_dir,
                             const char *to);

/* Remove all permissions of group and others from `name`. */
void attributes_make_private(int dir, const char *name);

#endif /* P2P_ENGINE_ATTRIBUTES_H */
