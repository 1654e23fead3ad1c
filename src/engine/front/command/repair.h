/* SPDX-License-Identifier: MIT */
/* repair: `verify --repair` of an original, after its check. The item stays
 * complete and shared throughout: the bad pieces of each decayed file come by a
 * swarm of their own (glimpse.h), and repairjob.c replaces the file.
 */
#ifndef P2P_ENGINE_REPAIR_H
#define P2P_ENGINE_REPAIR_H

#include <stdint.h>

struct core;

void repair_start(struct core *c, const uint8_t hash[32], uint64_t request);

#endif /* P2P_ENGINE_REPAIR_H */
