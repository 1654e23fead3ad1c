/* SPDX-License-Identifier: MIT */
/* moved_pattern: finds the pattern of a recorded entry. Only an edit of its
 * .p2pignore ends it. If that file cannot be found, the pattern lasts. */
#ifndef P2P_ENGINE_RULES_MOVED_PATTERN_H
#define P2P_ENGINE_RULES_MOVED_PATTERN_H

#include "engine/local/rules/private_records.h"
#include "engine/local/rules/rules_internal.h"

/* The strings last as long as the rules. */
struct moved_pattern {
    const char *owner; /* where it is now; as in struct private_entry */
    const char *line;  /* NULL if it was not found */
};

/* Returns false if the pattern of `h`, which is at `path` now, has ended. */
bool moved_pattern_find(struct rules *r, const struct private_entry *h,
                        const char *path, struct moved_pattern *out);

/* Update the owner of `h` after a walk, which may have met that directory under
 * a new name. Returns false if the pattern has ended. */
bool moved_pattern_follow(struct rules *r, struct private_entry *h);

#endif /* P2P_ENGINE_RULES_MOVED_PATTERN_H */
