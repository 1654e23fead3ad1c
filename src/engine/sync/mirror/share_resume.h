/* SPDX-License-Identifier: MIT */
/* share_resume: finishes the shares that a crash interrupted. The note of each
 * (sharing_version.h) is compared with the index and the catalog:
 *
 *   it has a row                the versions before it are forgotten
 *   it is listed, and has none  its path is hashed, and is held if it matches
 *   neither                     nothing was published; the note stays
 */
#ifndef P2P_ENGINE_SHARE_RESUME_H
#define P2P_ENGINE_SHARE_RESUME_H

struct mirrors;

/* At a start, before anything is shared, and when a tracker is there again. */
void share_resume_run(struct mirrors *v);

#endif /* P2P_ENGINE_SHARE_RESUME_H */
