/* SPDX-License-Identifier: MIT */
/* oldversion_serve: answers one peer's query about earlier versions.
 *
 *   1. Read the query, and load the group's file list.
 *   2. Check access (oldversion_access.h). If the list lacks the item, try to
 *      list it again (share/relist.h), and refuse this query.
 *   3. Fetch the newest manifest, if the answer needs it.
 *   4. Compute the answer on a worker (oldversion_job.h). Repeat that if the
 *      copy was updated to another version meanwhile.
 *   5. Check access again, since it may have ended meanwhile, and send.
 */
#ifndef P2P_ENGINE_OLDVERSION_SERVE_H
#define P2P_ENGINE_OLDVERSION_SERVE_H

struct conn;
struct group;
struct oldversion;

enum { OLDVERSION_SERVE_EACH = 8 /* limit of concurrent queries per member */ };

/* Serve a query connection, and take ownership of `parcel`. It is closed at
 * once if the peer is not a member or has too many queries open. */
void oldversion_serve_incoming(struct oldversion *p, const struct group *g,
                               struct conn *parcel);
void oldversion_serve_stop_all(struct oldversion *p);

#endif /* P2P_ENGINE_OLDVERSION_SERVE_H */
