/* SPDX-License-Identifier: MIT */
/* oldversion_serve: answers one peer's query about earlier versions.
 *
 *   1. Read the query, and load the group's list.
 *   2. Check access (oldversion_access.h). If the list lacks the item, try to
 *      list it again (share/relist.h), and refuse this query.
 *   3. Fetch the newest manifest, if the answer needs it.
 *   4. Have a worker make the answer (oldversion_job.h), and again if the copy
 *      has taken another version meanwhile.
 *   5. Check access again, since it may have ended meanwhile, and send.
 */
#ifndef P2P_ENGINE_OLDVERSION_SERVE_H
#define P2P_ENGINE_OLDVERSION_SERVE_H

struct conn;
struct group;
struct oldversion;

enum { OLDVERSION_SERVE_EACH = 8 /* queries of one member at once */ };

void oldversion_serve_incoming(struct oldversion *p, const struct group *g,
                               struct conn *parcel); /* takes it */
void oldversion_serve_stop_all(struct oldversion *p);

#endif /* P2P_ENGINE_OLDVERSION_SERVE_H */
