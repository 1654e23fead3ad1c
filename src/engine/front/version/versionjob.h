/* SPDX-License-Identifier: MIT */
/* versionjob: the disk worker's part of versioncmd.h. It loads an item's
 * versions, and lists them, or the files or changes of one. versionjob_parts.h
 * has the job's state. */
#ifndef P2P_ENGINE_VERSIONJOB_H
#define P2P_ENGINE_VERSIONJOB_H

#include "engine/front/version/versionjob_parts.h"

/* Lock the item's main copy, set j->held to it, and call `next`. If there is no
 * copy, lock the path where one would be built. Call this on the loop's thread,
 * as the last action of a task step. */
void versionjob_lock(struct versionjob *j, task_fn *next);

/* Load the copy, the list of versions and the manifest of the version that the
 * command names. It is called again after each wait for other members
 * (versionpast.h). Returns 0 or an error code, which is P2P_EAGAIN while the
 * job must wait. */
int versionjob_open(struct versionjob *j);
void versionjob_close(struct versionjob *j);

/* Continue the job with the version `v`, and discard the state of the previous
 * version's revert and file search. Takes ownership of `m`. */
void versionjob_switch(struct versionjob *j, const struct version *v,
                       struct manifest *m);

/* Returns a new record of j->version that has no path yet; free it with
 * item_record_free(). */
struct item_record *versionjob_make_record(const struct versionjob *j);

/* The commands `versions`, `changes --version` and `contents --version`. Each
 * sets j->rows or j->err. */
void versionjob_list(struct versionjob *j);
void versionjob_changes(struct versionjob *j);
void versionjob_contents(struct versionjob *j);

#endif /* P2P_ENGINE_VERSIONJOB_H */
