/* SPDX-License-Identifier: MIT */
/* versionexact: finds the strays of a reverted folder: files that sharing the
 * folder would publish, but that the restored version lacks. With --exact they
 * are moved to the trash. Runs on a disk worker. */
#ifndef P2P_ENGINE_VERSIONEXACT_H
#define P2P_ENGINE_VERSIONEXACT_H

struct item_record;
struct versionjob;

/* Call this once the files of `r` are in place. It first restores a lost
 * .p2pignore, and then sets j->strays, j->publishable and j->may_expose.
 * Returns 0, or an error code with j->err set. */
int versionexact_run(struct versionjob *j, const struct item_record *r);

#endif /* P2P_ENGINE_VERSIONEXACT_H */
