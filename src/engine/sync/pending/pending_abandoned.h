/* SPDX-License-Identifier: MIT */
/* pending_abandoned: an interactive `get` overrules the selection or
 * destination of a main copy that was interrupted and never complete. */
#ifndef P2P_ENGINE_PENDING_ABANDONED_H
#define P2P_ENGINE_PENDING_ABANDONED_H

#include <stdbool.h>

struct bitfield;
struct index_row;
struct pending_item;

/* Whether `o` may overrule `row`, which may be NULL. */
bool pending_is_abandoned(const struct pending_item *o,
                          const struct index_row *row);

/* If `o` has --only and `row` is abandoned, narrow its selection to `files`. */
void pending_replace_selection(const struct pending_item *o,
                               const struct index_row *row,
                               const struct bitfield *files);

/* A named destination takes the role of an abandoned main copy. Returns false
 * until that copy is open, since only then can it be judged. */
bool pending_replace_destination(struct pending_item *o);

#endif /* P2P_ENGINE_PENDING_ABANDONED_H */
