/* SPDX-License-Identifier: MIT */
/* step_take_over: lets a copy in a rule's directory take over from the main
 * copy elsewhere. A running rule does that only for a main copy that is
 * missing.
 *
 *   1. path_search.h finds the new copy.
 *   2. The move is stored, and the old copy becomes a secondary one.
 *   3. A rule downloads the item at the new place. That verifies the files
 *      there, and passes on the old copy's --keep and selection.
 *   4. The old copy is forgotten; its files stay. trash_moved.c takes care of
 *      the trash.
 */
#ifndef P2P_ENGINE_STEP_TAKE_OVER_H
#define P2P_ENGINE_STEP_TAKE_OVER_H

struct index_row;
struct rule_request;

/* Search for the missing `copy`, and schedule the next search. */
void step_take_over_search(struct rule_request *q,
                           const struct index_row *copy);

/* Fill in `q->move` if a move of its item is stored. */
void step_take_over_load(struct rule_request *q);

/* The item has a finished main copy again. */
void step_take_over_end(struct rule_request *q, const struct index_row *copy);

#endif /* P2P_ENGINE_STEP_TAKE_OVER_H */
