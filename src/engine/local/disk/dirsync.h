/* SPDX-License-Identifier: MIT */
/* dirsync: fsync() of a directory, with group commit. Workers that call while a
 * sync of the same directory is running all share the next sync. */
#ifndef P2P_ENGINE_DIRSYNC_H
#define P2P_ENGINE_DIRSYNC_H

/* Sync the directory, and return the result of an fd_sync_dir() that began
 * after this call: 0 or a negative error code. Blocks. */
int dirsync(const char *path);

#endif /* P2P_ENGINE_DIRSYNC_H */
