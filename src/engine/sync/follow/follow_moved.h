/* SPDX-License-Identifier: MIT */
/* follow_moved: `follow --into` searches its directory for copies of the items
 * whose main copies are elsewhere. They take over, whatever lies at the old
 * place. */
#ifndef P2P_ENGINE_FOLLOW_MOVED_H
#define P2P_ENGINE_FOLLOW_MOVED_H

#include "engine/sync/follow/follow_rule.h"

struct follow_moves;
struct profiledb;

/* List the main downloads of `item` that lie elsewhere than in `top`. With
 * NULL, list those of the group's items that have no rule of their own. Returns
 * NULL if there are none. */
struct follow_moves *follow_moved_list(struct follows *all, const char *group,
                                       const struct listing *item,
                                       const char *top);
void follow_moved_free(struct follow_moves *moves); /* NULL is allowed */

/* Search for each of them in `top`. Blocks. */
void follow_moved_search(struct follow_moves *moves, struct profiledb *db,
                         bool adopts);

/* Let all copies that were found take over. If one of them may not, none does,
 * and the result is an error code. */
int follow_moved_take_over(struct follows *all, struct follow_moves *moves,
                           struct err *e);

#endif /* P2P_ENGINE_FOLLOW_MOVED_H */
