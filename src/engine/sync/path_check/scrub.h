/* SPDX-License-Identifier: MIT */
/* scrub: the background check for bit rot. Every complete copy is hashed once
 * per period. Its infohash decides when, so the work is spread evenly and only
 * the position in the period has to be stored. Copies are read one at a time,
 * in short steps, without a transfer. A mismatch starts the usual check
 * (transfer_check.h). */
#ifndef P2P_ENGINE_SCRUB_H
#define P2P_ENGINE_SCRUB_H

struct core;
struct scrub;

/* Start scrubbing with a period of `days`. Returns NULL if that is 0. Close it
 * after the disk port. */
struct scrub *scrub_open(struct core *c, unsigned days);
void scrub_close(struct scrub *s); /* NULL is allowed */

#endif /* P2P_ENGINE_SCRUB_H */
