/* SPDX-License-Identifier: MIT */
/* versionignore: decides which .p2pignore a revert obeys. Normally that is the
 * one on disk. If it was deleted or overwritten, for example by ransomware, the
 * item's versions are searched for the newest intact one. During that search
 * j->version is the version being tried. Runs on a disk worker. */
#ifndef P2P_ENGINE_VERSIONIGNORE_H
#define P2P_ENGINE_VERSIONIGNORE_H

#include <stdbool.h>

struct item_record;
struct versionjob;

/* Fill j->ignore for the revert to `r`. Returns false after an error (in
 * j->err), or while the job must wait for a member. */
bool versionignore_open(struct versionjob *j, const struct item_record *r);
/* Continue an interrupted search, if there is one; each run of the revert
 * begins with this. Returns false while the job must wait for a member. */
bool versionignore_resume(struct versionjob *j);

/* Write the .p2pignore that the search found, if any. The caller must first
 * move away any file of that name. Returns 0, or an error code with j->err
 * set. */
int versionignore_restore(struct versionjob *j, const struct item_record *r);

#endif /* P2P_ENGINE_VERSIONIGNORE_H */
