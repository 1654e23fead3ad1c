/* SPDX-License-Identifier: MIT */
/* share_resume: finishes shares that a crash interrupted. A share stores a note
 * of its version before it publishes (sharing_version.h). Each leftover note is
 * compared with the index and the group's catalog:
 *
 *   the version has a row    earlier versions and the note are forgotten
 *   it is listed, no row     the path is hashed, and seeded if it matches
 *   neither                  nothing was published; the note stays
 */
#ifndef P2P_ENGINE_SHARE_RESUME_H
#define P2P_ENGINE_SHARE_RESUME_H

struct mirrors;

/* Call at startup, before anything is shared, and whenever a tracker session
 * becomes ready. */
void share_resume_run(struct mirrors *v);

#endif /* P2P_ENGINE_SHARE_RESUME_H */
