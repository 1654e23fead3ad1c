/* SPDX-License-Identifier: MIT */
/* dedup_access: decides which other items a download may copy blocks from.
 * Whatever is downloaded is also served. Without this rule, a member who knew
 * the Merkle root of a private or withdrawn file could publish an item with
 * that root, and have this computer supply the content. */
#ifndef P2P_ENGINE_DEDUP_ACCESS_H
#define P2P_ENGINE_DEDUP_ACCESS_H

#include <stdbool.h>

struct index_row;
struct item_record;

/* A dedup_sources_judge. True if both items are of one group and signed by
 * their authors, `row` is listed now or has the same author as `wanted`, and
 * the user has not stopped or paused `row`. */
bool dedup_access_is_allowed(void *core, const struct index_row *row,
                             const struct item_record *wanted);

#endif /* P2P_ENGINE_DEDUP_ACCESS_H */
