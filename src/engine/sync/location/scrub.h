/* SPDX-License-Identifier: MIT */
/* scrub: the background check for decay. Every complete item is hashed once in
 * a period. Its hash decides when, so the work is spread evenly and only the
 * position in the period is stored. It reads one item at a time, in short
 * steps, without a transfer. A mismatch starts the usual check
 * (transfer_check.h). */
#ifndef P2P_ENGINE_SCRUB_H
#define P2P_ENGINE_SCRUB_H

struct core;
struct scrub;

/* NULL for 0 days. Closed after the disk port. */
struct scrub *scrub_open(struct core *c, unsigned days);
void scrub_close(struct scrub *s); /* NULL is allowed */

#endif /* P2P_ENGINE_SCRUB_H */
