/* SPDX-License-Identifier: MIT */
/* share_resume: finishes shares that a crash interrupted. A share stores a note
 * of its version and path (sharing_version.h). Each leftover note is compared
 * with the index and the group's catalog:
 *
 *   - If the version has a complete row, the note is forgotten, and so are
 *     the rows of earlier versions at that path.
 *   - If it is listed as the user's but has no such row, the path is hashed,
 *     and seeded if it matches. This is skipped if a later version has a row,
 *     or if a watch of that path will publish by itself.
 *   - Otherwise the note stays. The version may never have been published, or
 *     may have been replaced or withdrawn since.
 */
#ifndef P2P_ENGINE_SHARE_RESUME_H
#define P2P_ENGINE_SHARE_RESUME_H

struct mirrors;

/* Call at startup, before anything is shared, and whenever a tracker session
 * becomes ready. */
void share_resume_run(struct mirrors *v);

#endif /* P2P_ENGINE_SHARE_RESUME_H */
