/* SPDX-License-Identifier: MIT */
/* pending_abandoned: lets an interactive `get` override the file selection or
 * the destination of an abandoned download. That is a main copy which was
 * interrupted, was never complete, and has no follow rule. */
#ifndef P2P_ENGINE_PENDING_ABANDONED_H
#define P2P_ENGINE_PENDING_ABANDONED_H

#include <stdbool.h>

struct bitfield;
struct index_row;
struct pending_item;

/* Whether `row` is an abandoned download that `o` may override. `row` may be
 * NULL. */
bool pending_is_abandoned(const struct pending_item *o,
                          const struct index_row *row);

/* If `o` has --only and `row` is abandoned, narrows the selection of `row` to
 * its finished files and `files`, and tells the user. `files` is NULL if an
 * update follows. */
void pending_replace_selection(const struct pending_item *o,
                               const struct index_row *row,
                               const struct bitfield *files);

/* If `o` names another destination than an abandoned main copy, lets the new
 * copy take the main role. Returns false while `o` must wait for the unfinished
 * copy to open, since only an open copy can be judged. */
bool pending_replace_destination(struct pending_item *o);

#endif /* P2P_ENGINE_PENDING_ABANDONED_H */
