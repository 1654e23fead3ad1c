/* SPDX-License-Identifier: MIT */
/* follow_admit: what a rule decides once it has an item's manifest: whether its
 * selection leaves anything, hidden names, --max, and the place. */
#ifndef P2P_ENGINE_FOLLOW_ADMIT_H
#define P2P_ENGINE_FOLLOW_ADMIT_H

#include "engine/sync/pending/pending.h"

extern const struct pending_follower follow_admit_follower;

#endif /* P2P_ENGINE_FOLLOW_ADMIT_H */
