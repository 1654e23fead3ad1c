/* SPDX-License-Identifier: MIT */
/* reaper: acts as init when the program is process 1 of a container. Process 1
 * inherits orphaned processes and must reap them, and the kernel kills all
 * other processes when it exits. */
#ifndef P2P_ATTACH_REAPER_H
#define P2P_ATTACH_REAPER_H

/* Does nothing unless this is process 1. Process 1 forks, and only the child
 * returns, so that reaping never takes a child that the program itself waits
 * for. Process 1 forwards SIGHUP, SIGINT and SIGTERM to the child. When the
 * child exits, process 1 stops the remaining processes, such as a hosted
 * tracker, and exits with the child's status.
 *
 * Call it before starting any thread, with all signals blocked. Returns 0, or a
 * negative error code if fork() fails.
 */
int reaper_enter(void);

#endif /* P2P_ATTACH_REAPER_H */
