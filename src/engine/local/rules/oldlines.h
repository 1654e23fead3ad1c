/* SPDX-License-Identifier: MIT */
/* oldlines: tells the old lines of a .p2pignore from the new ones. */
#ifndef P2P_ENGINE_RULES_OLDLINES_H
#define P2P_ENGINE_RULES_OLDLINES_H

#include "engine/local/rules/rules_internal.h"

struct rows_move;

int oldlines_open(struct rules *r);
/* Whether a folder at or below `top` has been scanned for another group. */
bool oldlines_has_other_group(struct profiledb *db, const char *group,
                              const char *top);
/* Returns 0 or P2P_EIO. */
int oldlines_move(const struct rows_move *m, const char *group);
/* The patterns of `d` that are new since the previous version. */
const struct ignore *oldlines_new_patterns(struct rules *r,
                                           struct rules_directory *d);
void oldlines_store(struct rules *r, bool is_whole);

#endif /* P2P_ENGINE_RULES_OLDLINES_H */
