/* SPDX-License-Identifier: MIT */
/* follow_admit: the checks that a rule's download must pass once its manifest
 * is known, before anything is written: the selection, hidden files, --max and
 * the destination. */
#ifndef P2P_ENGINE_FOLLOW_ADMIT_H
#define P2P_ENGINE_FOLLOW_ADMIT_H

#include "engine/sync/local_copies/local_copies.h"

/* Callbacks for local_copies_set_follower(). Their argument is the struct
 * follows. */
extern const struct pending_follower follow_admit_follower;

#endif /* P2P_ENGINE_FOLLOW_ADMIT_H */
