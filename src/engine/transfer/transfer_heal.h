/* SPDX-License-Identifier: MIT */
/* transfer_heal: what follows a check that found damage. A repair that the user
 * asks for replaces every file that does not fit. Without that only decay is
 * repaired: other content under the same stamp, ctime included.
 */
#ifndef P2P_ENGINE_TRANSFER_HEAL_H
#define P2P_ENGINE_TRANSFER_HEAL_H

#include <stdint.h>

struct core;
struct transfer;

/* `verify --repair`; never of an original. */
void transfer_repair(struct transfer *t, uint64_t request);

/* From now on a check that finds decay is followed by a repair. */
void transfer_heal_open(struct core *c);

#endif /* P2P_ENGINE_TRANSFER_HEAL_H */
