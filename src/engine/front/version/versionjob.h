/* SPDX-License-Identifier: MIT */
/* versionjob: what a worker does for versioncmd: list the versions of an item,
 * and the files or the changes of one. */
#ifndef P2P_ENGINE_VERSIONJOB_H
#define P2P_ENGINE_VERSIONJOB_H

#include "engine/front/version/versionjob_parts.h"

/* On the loop, as the last call of a step: run `next` with the lock of the main
 * copy, which is then j->held, or else of the place where one would be built.
 */
void versionjob_lock(struct versionjob *j, task_fn *next);

/* Repeated after each wait for the members (versionpast.h). */
int versionjob_open(struct versionjob *j);
void versionjob_close(struct versionjob *j);

/* Go on with another version, for which nothing is fetched yet. Takes `m`. */
void versionjob_switch(struct versionjob *j, const struct version *v,
                       struct manifest *m);

/* A record of the named version, without a place; item_record_free(). */
struct item_record *versionjob_make_record(const struct versionjob *j);

void versionjob_list(struct versionjob *j);
void versionjob_changes(struct versionjob *j);
void versionjob_contents(struct versionjob *j);

#endif /* P2P_ENGINE_VERSIONJOB_H */
