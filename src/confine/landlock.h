/* SPDX-License-Identifier: MIT */
/* landlock: limits the files that a thread and its offspring can open. */
#ifndef P2P_CONFINE_LANDLOCK_H
#define P2P_CONFINE_LANDLOCK_H

#include <stdbool.h>

/* Keep the two paths, either of which may be NULL, and read access to the
 * system, this program and its libraries. False without Landlock, and if the
 * parent of `writable_dir` stays readable because it is part of the system. */
bool landlock_enter(const char *writable_dir, const char *readable_file);

#endif /* P2P_CONFINE_LANDLOCK_H */
