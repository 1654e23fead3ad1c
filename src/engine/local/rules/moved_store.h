/* SPDX-License-Identifier: MIT */
/* moved_store: updates the records of private entries after a walk. */
#ifndef P2P_ENGINE_RULES_MOVED_STORE_H
#define P2P_ENGINE_RULES_MOVED_STORE_H

#include "engine/local/rules/private_records.h"
#include "engine/local/rules/rules_internal.h"

/* Note which recorded directories of the folder exist before the walk. One that
 * moves during the walk may be missed under both names, so it is sought again.
 */
void moved_store_begin(const struct rules *r, struct private_records *all);

/* Store the records in r->batch. `is_whole`: the walk has skipped no directory.
 * `is_search`: it would have met any entry that has moved, so the recorded ones
 * that are missing count as departed. */
void moved_store(struct rules *r, struct private_records *all, bool is_whole,
                 bool is_search);

#endif /* P2P_ENGINE_RULES_MOVED_STORE_H */
