/* SPDX-License-Identifier: MIT */
/* transfer_names: what a download has not as the sharer has it: names that were
 * replaced, links that were left out, dates that were not set.
 */
#ifndef P2P_ENGINE_TRANSFER_NAMES_H
#define P2P_ENGINE_TRANSFER_NAMES_H

#include <stdbool.h>

struct item_record;
struct row_transfer;
struct rows;
struct transfer;

/* Did the item's own name have to be replaced? */
bool transfer_names_is_renamed(const struct transfer *t);

/* Put it into a row. Returns the same in a few sentences (free()); NULL when
 * nothing differs. */
char *transfer_names_fill_row(const struct transfer *t,

                              struct row_transfer *row);

/* The same for files that have no transfer; any thread. */
char *transfer_names_fill_record(const struct item_record *r,
                                 struct row_transfer *row);

/* The same as a notice at the end of a download, unless a command gets it in
 * its answer. A screen shows no such answer. */
void transfer_names_tell(struct transfer *t);

/* The same for 'info'. */
void transfer_names_add_fields(const struct transfer *t, struct rows *fields);

#endif /* P2P_ENGINE_TRANSFER_NAMES_H */
