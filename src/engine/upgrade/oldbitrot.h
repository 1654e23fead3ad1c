/* SPDX-License-Identifier: MIT */
/* oldbitrot: release 0.2 recorded hash mismatches without telling bit rot
 * (index/bitrot.h) from edits. The first start of a later release classifies
 * them. */
#ifndef P2P_ENGINE_OLDBITROT_H
#define P2P_ENGINE_OLDBITROT_H

struct core;

/* Call this after the index is loaded, and before anything is shared.
 * Blocks. */
void oldbitrot_record(struct core *c);

#endif /* P2P_ENGINE_OLDBITROT_H */
