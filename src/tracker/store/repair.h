/* SPDX-License-Identifier: MIT */
/* repair: checks and repairs the database of a standalone tracker at startup.
 *
 * A single flipped bit in a row is corrected with the row's checksum, except in
 * items and their parts. Damaged items, requests and the like are removed,
 * because clients send them again. Losing an account, a group, a member, an
 * entry of the membership log or a ban could give somebody access, so such a
 * row is never removed. Each finding is logged.
 */
#ifndef P2P_TRACKER_REPAIR_H
#define P2P_TRACKER_REPAIR_H

struct err;
struct store;

/* Call before store_load(). A repair is one transaction. Rows that release 0.1
 * wrote get their checksums. Returns 0 or a negative error code: P2P_EVERIFY if
 * the damage cannot be repaired safely, in which case no row was changed. */
int repair_store(struct store *s, struct err *e);

#endif /* P2P_TRACKER_REPAIR_H */
