/* SPDX-License-Identifier: MIT */
/* confine: a process that talks to strangers gives up the user's files and
 * local sockets, by Landlock and seccomp. This holds for its children too, and
 * cannot be undone. On a system that lacks the means, the process goes on.
 */
#ifndef P2P_CONFINE_CONFINE_H
#define P2P_CONFINE_CONFINE_H

/* Step 1, before any thread starts. The arguments are those of landlock.h. */
void confine_files(const char *const *writable_dirs,
                   const char *const *readable_files);

/* Step 2, once its Unix sockets listen: no thread can make another that could
 * connect. It does nothing unless step 1 has succeeded. */
void confine_sockets(void);

/* "yes" after both steps, "unsupported" if one failed, "no" without them.
 * "ecryptfs" if they were left out because a directory is on that file system.
 */
const char *confine_result(void);

#endif /* P2P_CONFINE_CONFINE_H */
