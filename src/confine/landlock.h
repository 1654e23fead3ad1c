/* SPDX-License-Identifier: MIT */
/* landlock: limits the files that a thread and its offspring can open. */
#ifndef P2P_CONFINE_LANDLOCK_H
#define P2P_CONFINE_LANDLOCK_H

#include <stdbool.h>

/* Keep the paths of the two lists, which end with NULL or are NULL, and read
 * access to the system, this program and its libraries. False without Landlock,
 * and if the parent of the first directory stays readable because it is part of
 * the system. */
bool landlock_enter(const char *const *writable_dirs,
                    const char *const *readable_files);

#endif /* P2P_CONFINE_LANDLOCK_H */
