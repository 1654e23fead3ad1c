/* SPDX-License-Identifier: MIT */
/* versionexact: the strays of a reverted folder: what sharing it would publish,
 * and its version lacks. With --exact they go to the trash. For workers. */
#ifndef P2P_ENGINE_VERSIONEXACT_H
#define P2P_ENGINE_VERSIONEXACT_H

struct item_record;
struct versionjob;

/* Once `r` is in place. Replaces a lost .p2pignore first, and sets j->strays
 * and j->publishable. */
int versionexact_run(struct versionjob *j, const struct item_record *r);

#endif /* P2P_ENGINE_VERSIONEXACT_H */
