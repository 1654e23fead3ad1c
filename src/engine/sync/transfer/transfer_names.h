/* SPDX-License-Identifier: MIT */
/* transfer_names: reports where a download differs from what was shared because
 * of the local disk or unsafe names: renamed files, symbolic links that were
 * left out, and modification times that could not be set. */
#ifndef P2P_ENGINE_TRANSFER_NAMES_H
#define P2P_ENGINE_TRANSFER_NAMES_H

#include <stdbool.h>

struct item_record;
struct row_transfer;
struct rows;
struct transfer;

/* Whether the item's top-level name had to be replaced. */
bool transfer_names_is_renamed(const struct transfer *t);

/* Store the differences in `row`. Returns them as a message (free() it), or
 * NULL if nothing differs or the files are not open. */
char *transfer_names_fill_row(const struct transfer *t,

                              struct row_transfer *row);

/* The same for a record without a transfer. The caller sets row->undated. Any
 * thread. */
char *transfer_names_fill_record(const struct item_record *r,
                                 struct row_transfer *row);

/* Post the differences as a notice at the end of a download, unless a command
 * that waits for the main copy gets them in its reply. Commands from the TUI do
 * not count, since it does not show such replies. A followed or queued download
 * gets no notice, which would repeat for each item and version; `info` lists
 * its differences. */
void transfer_names_tell(struct transfer *t);

/* Append the differences to the fields of `info`. */
void transfer_names_add_fields(const struct transfer *t, struct rows *fields);

#endif /* P2P_ENGINE_TRANSFER_NAMES_H */
