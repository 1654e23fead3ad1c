/* SPDX-License-Identifier: MIT */
/* attributes: what the user has set on a file or directory: mode, owner, group,
 * ACLs and other extended attributes. Each is set where the disk and our
 * rights allow it. Paths are as in beneath.h. All functions block.
 */
#ifndef P2P_ENGINE_ATTRIBUTES_H
#define P2P_ENGINE_ATTRIBUTES_H

#include <stdbool.h>

/* Between open files, or open directories, which stay usable by their owner. */
void attributes_copy(int from, int to);

/* For the staged file `from`, before it is renamed to `to`: the attributes of
 * the file there, or those that a new file would inherit there. The executable
 * bits of that file stay if the version `keeps_bits`. */
void attributes_prepare(int from_dir, const char *from, int to_dir,
                        const char *to, bool is_executable, bool keeps_bits);

/* For those who may read it. */
void attributes_set_executable(int fd, bool is_executable);

/* Make the missing directories above `to`, each with the attributes of the one
 * that is as far above `from`. */
void attributes_make_parents(int from_dir, const char *from, int to_dir,
                             const char *to);

/* Only the owner may use `name`. */
void attributes_make_private(int dir, const char *name);

#endif /* P2P_ENGINE_ATTRIBUTES_H */
