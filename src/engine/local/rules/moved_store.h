/* SPDX-License-Identifier: MIT */
/* moved_store: updates the records of hidden entries after a walk. */
#ifndef P2P_ENGINE_RULES_MOVED_STORE_H
#define P2P_ENGINE_RULES_MOVED_STORE_H

#include "engine/local/rules/rules_internal.h"

/* Add what the walk has hidden. `is_whole`: it has skipped no directory.
 * `is_search`: it would have met any entry that has moved, so the recorded ones
 * that are missing count as departed. */
void moved_store(struct rules *r, bool is_whole, bool is_search);

#endif /* P2P_ENGINE_RULES_MOVED_STORE_H */
