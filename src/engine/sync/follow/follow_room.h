/* SPDX-License-Identifier: MIT */
/* follow_room: the space that a rule's downloads take, and what --max still
 * leaves. */
#ifndef P2P_ENGINE_FOLLOW_ROOM_H
#define P2P_ENGINE_FOLLOW_ROOM_H

#include "engine/sync/follow/follow_rule.h"

/* Recount `r->used`: the rule's copies below its directory, including
 * unfinished downloads, kept files and the trash. Returns that sum without the
 * cost of running updates, whose files may be counted twice. */
uint64_t follow_room_count(struct follow_rule *r);

/* The bytes that --max still leaves, or UINT64_MAX without a limit. May recount
 * if `cost` does not seem to fit. */
uint64_t follow_room_left(struct follow_rule *r, uint64_t cost);

/* Delete old files from the trash so that `cost` fits under --max, but only if
 * the setting allows it and the trash is large enough for that. */
void follow_room_evict(struct follow_rule *r, uint64_t cost);

#endif /* P2P_ENGINE_FOLLOW_ROOM_H */
