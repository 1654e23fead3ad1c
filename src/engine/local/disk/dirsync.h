/* SPDX-License-Identifier: MIT */
/* dirsync: group commit for directories. Workers that ask while a sync of the
 * same directory is running share the next one.
 */
#ifndef P2P_ENGINE_DIRSYNC_H
#define P2P_ENGINE_DIRSYNC_H

/* The result of an fd_sync_dir() that began after this call. Blocks. */
int dirsync(const char *path);

#endif /* P2P_ENGINE_DIRSYNC_H */
