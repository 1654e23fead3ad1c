/* SPDX-License-Identifier: MIT */
/* versionrevert: `revert`: choose the place and the files, and have them put
 * back (update/revert.h). The command's path is the download directory at
 * first, and in the end what is to be shared. For workers. */
#ifndef P2P_ENGINE_VERSIONREVERT_H
#define P2P_ENGINE_VERSIONREVERT_H

struct versionjob;

void versionrevert_run(struct versionjob *j);

#endif /* P2P_ENGINE_VERSIONREVERT_H */
