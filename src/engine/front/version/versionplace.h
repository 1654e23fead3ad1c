/* SPDX-License-Identifier: MIT */
/* versionplace: `get --version`. It chooses a path, builds the version there
 * (update/checkout.h), and reports the files that are missing. Runs on a disk
 * worker. */
#ifndef P2P_ENGINE_VERSIONPLACE_H
#define P2P_ENGINE_VERSIONPLACE_H

struct bitfield;
struct versionjob;

void versionplace_build(struct versionjob *j);

/* Returns the names of `files`, as many as fit in an error message; free() it.
 * If the names fill that space, it also sets j->missing to a longer list. */
char *versionplace_name_missing(struct versionjob *j,
                                const struct bitfield *files);

#endif /* P2P_ENGINE_VERSIONPLACE_H */
