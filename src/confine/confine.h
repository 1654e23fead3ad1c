/* SPDX-License-Identifier: MIT */
/* confine: a sandbox for processes that handle untrusted network input.
 * Landlock and seccomp deny the process access to the user's files and to Unix
 * sockets. The sandbox is inherited by children and cannot be undone. If the
 * system does not support it, the process runs without it.
 *
 * The sandbox does not cover:
 *  - the network, including this computer's TCP and UDP ports;
 *  - metadata: whoever guesses a file's path can read its size and attributes,
 *    and change its date;
 *  - the user's other processes, whose command lines can be read and whose
 *    scheduling can be changed. Before Linux 6.12 they can be killed;
 *  - the commands that start and back up a tracker, which open its
 *    configuration and database;
 *  - root's privileges, which a process started as root keeps. */
#ifndef P2P_CONFINE_CONFINE_H
#define P2P_CONFINE_CONFINE_H

/* Step 1: restrict file access. Call it before starting any thread. The
 * arguments are those of landlock_enter(). */
void confine_files(const char *const *writable_dirs,
                   const char *const *readable_files);

/* Step 2: forbid all threads to create Unix sockets that could reach another
 * process; connected socket pairs stay allowed. Call it once the process's own
 * Unix sockets are listening. Does nothing unless step 1 has succeeded. */
void confine_sockets(void);

/* The state of the sandbox, as a static string:
 *   "yes"          both steps have succeeded
 *   "no"           confine_files() was not called
 *   "ecryptfs"     skipped, because a writable directory is on eCryptfs
 *   "unsupported"  a step has failed, or step 2 has not run */
const char *confine_result(void);

#endif /* P2P_CONFINE_CONFINE_H */
