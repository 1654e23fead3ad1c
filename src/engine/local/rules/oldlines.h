/* SPDX-License-Identifier: MIT */
/* oldlines: tells the old lines of a .p2pignore from the new ones. */
#ifndef P2P_ENGINE_RULES_OLDLINES_H
#define P2P_ENGINE_RULES_OLDLINES_H

#include "engine/local/rules/rules_internal.h"

int oldlines_open(struct rules *r);
/* The patterns of `d` that are new since the previous version. */
const struct ignore *oldlines_new_patterns(struct rules *r,
                                           struct rules_directory *d);
void oldlines_store(struct rules *r, bool is_whole);

#endif /* P2P_ENGINE_RULES_OLDLINES_H */
