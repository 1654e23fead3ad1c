/* SPDX-License-Identifier: MIT */
/* landlock: limits which files the calling thread, and the threads and
 * processes that it starts, can open. See landlock(7). */
#ifndef P2P_CONFINE_LANDLOCK_H
#define P2P_CONFINE_LANDLOCK_H

#include <stdbool.h>

/* Restrict file access to the listed paths. The system directories, this
 * program and its libraries stay readable. Each list is NULL-terminated, or
 * NULL.
 *
 * Returns false if Landlock is unavailable or a writable directory cannot be
 * allowed. It also returns false, with the limits in force, if the parent of
 * the first writable directory stays readable because it is in a system
 * directory.
 */
bool landlock_enter(const char *const *writable_dirs,
                    const char *const *readable_files);

#endif /* P2P_CONFINE_LANDLOCK_H */
