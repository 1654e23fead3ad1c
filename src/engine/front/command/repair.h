/* SPDX-License-Identifier: MIT */
/* repair: the second half of `verify --repair` for an original, after the check
 * has found bit rot. The bad pieces of each corrupt file are fetched by a
 * separate swarm (glimpse.h), and repairjob.c replaces the file. The item stays
 * complete and shared throughout. */
#ifndef P2P_ENGINE_REPAIR_H
#define P2P_ENGINE_REPAIR_H

#include <stdint.h>

struct core;

/* Repair the original with this hash, which must be in the index, and answer
 * `request` at the end. The answer is P2P_EBUSY if it is being repaired
 * already. */
void repair_start(struct core *c, const uint8_t hash[32], uint64_t request);

#endif /* P2P_ENGINE_REPAIR_H */
