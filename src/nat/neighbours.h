/* SPDX-License-Identifier: MIT */
/* neighbours: counts the other callers behind our public address.
 *
 * A libtorrent node ignores an address for five minutes after 50 packets in
 * 10 s. All computers of an office share that budget, and all of them ask the
 * same few nodes for a tracker. They see each other only in the call record.
 * Calls stay there for hours, so a nonce begins with the time of its call.
 *
 * No I/O, no clock.
 */
#ifndef P2P_NAT_NEIGHBOURS_H
#define P2P_NAT_NEIGHBOURS_H

#include "nat/record.h"

/* With fewer neighbours than this, everybody can call at full speed. */
enum { NEIGHBOURS_CROWD = 3 };

/* Make the nonce of a call. `wall` is in seconds since 1970. */
void neighbours_make_nonce(int64_t wall, uint8_t out[PATH_NONCE_SIZE]);

/* Count the other recent calls in `calls` that come from the same address as
 * `own`. */
unsigned neighbours_count(const struct call_record *calls,
                          const struct record_call *own, int64_t wall);

#endif /* P2P_NAT_NEIGHBOURS_H */
