/* SPDX-License-Identifier: MIT */
/* moved_pattern: finds the pattern of a recorded entry. Only an edit of its
 * .p2pignore ends it. If that file cannot be found, the pattern lasts. */
#ifndef P2P_ENGINE_RULES_MOVED_PATTERN_H
#define P2P_ENGINE_RULES_MOVED_PATTERN_H

#include "engine/local/rules/private_records.h"
#include "engine/local/rules/rules_internal.h"

/* Update the owner and the checksum of `tie`, which belongs to `h`, an entry
 * that is at `path` now. Returns false if its patterns have ended. The
 * strings last as long as the rules. */
bool moved_pattern_find(struct rules *r, const struct private_entry *h,
                        const char *path, struct private_tie *tie);

/* The same after a walk, which may have met the owner under a new name. */
bool moved_pattern_follow(struct rules *r, const struct private_entry *h,
                          struct private_tie *tie);

#endif /* P2P_ENGINE_RULES_MOVED_PATTERN_H */
