/* SPDX-License-Identifier: MIT */
/* follow_moved: lets a copy in a rule's directory take over from the main copy
 * elsewhere. `follow --into` does that whatever lies at the old place. A
 * running rule does it only for a main copy that is missing.
 *
 *   1. path_search.h finds the new copy.
 *   2. The move is stored, and the old copy becomes a secondary one.
 *   3. A rule downloads the item at the new place. That verifies the files
 *      there, and passes on the old copy's --keep and selection.
 *   4. The old copy is forgotten; its files stay. trash_moved.c takes care of
 *      the trash.
 */
#ifndef P2P_ENGINE_FOLLOW_MOVED_H
#define P2P_ENGINE_FOLLOW_MOVED_H

#include "engine/sync/follow/follow_rule.h"

struct follow_moves;
struct profiledb;

/* Whether `row` is a download that lies elsewhere than a rule with this
 * `directory` would put it. A single file may be in a subdirectory, as served
 * files are. */
bool follow_moved_is_elsewhere(const struct index_row *row,
                               const char *directory);

/* ---- For `follow --into` ---- */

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

/* ---- For a running rule ---- */

/* Call whenever the item is examined, with its main copy or NULL. Sets the
 * item's `moved_` fields while a move awaits its download, and ends the move
 * after it. Starts a search for a missing copy if one is due, and sets
 * `i->search_ms`. Returns true while it is too early to say that the user has
 * removed the copy. */
bool follow_moved_seek(struct follow_item *i, const struct index_row *copy);

#endif /* P2P_ENGINE_FOLLOW_MOVED_H */
