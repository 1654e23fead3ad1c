/* SPDX-License-Identifier: MIT */
/* versionignore: the .p2pignore that a revert obeys. That is the present one.
 * If it is gone or overwritten, the versions are searched for the newest sound
 * one; meanwhile j->version is the version that is being tried. For workers.
 */
#ifndef P2P_ENGINE_VERSIONIGNORE_H
#define P2P_ENGINE_VERSIONIGNORE_H

#include <stdbool.h>

struct item_record;
struct versionjob;

/* Fill j->ignore for the revert to `r`. Both return false after an error, or
 * while the job waits for a member. Each run of the job begins with the second.
 */
bool versionignore_open(struct versionjob *j, const struct item_record *r);
bool versionignore_resume(struct versionjob *j);

/* Write the sound one that was found, if any. Its name must be free. */
int versionignore_restore(struct versionjob *j, const struct item_record *r);

#endif /* P2P_ENGINE_VERSIONIGNORE_H */
