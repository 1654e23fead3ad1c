/* SPDX-License-Identifier: MIT */
/* transfer_heal: what follows a check that found damage. A repair that the user
 * asks for replaces every file of a download that does not fit. Without that,
 * and in an original, only decay is repaired (transfer_bitrot.h).
 */
#ifndef P2P_ENGINE_TRANSFER_HEAL_H
#define P2P_ENGINE_TRANSFER_HEAL_H

#include <stdint.h>

struct core;
struct transfer;

typedef void (*transfer_repair_fn)(struct core *c, const uint8_t hash[32],
                                   uint64_t request);

/* `verify --repair`. Decay in an original is left to `repair_original`. */
void transfer_repair(struct transfer *t, uint64_t request,
                     transfer_repair_fn repair_original);

/* Check the files that have changed, and answer whether it is whole. */
void transfer_confirm(struct transfer *t, uint64_t request);

/* Steps of the reconciler, for the first waiter: after the check, and when the
 * copy is away or unfinished, so that there can be none. */
void transfer_heal(struct transfer *t);
void transfer_heal_unchecked(struct transfer *t);

#endif /* P2P_ENGINE_TRANSFER_HEAL_H */
