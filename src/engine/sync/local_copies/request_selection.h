/* SPDX-License-Identifier: MIT */
/* request_selection: computes how a download's --only and --exclude change the
 * selection of its copy (selection.h). `row` is that copy, or NULL for a new
 * one. Free the results with selection_clear(). */
#ifndef P2P_ENGINE_REQUEST_SELECTION_H
#define P2P_ENGINE_REQUEST_SELECTION_H

#include <stdbool.h>

struct bitfield;
struct err;
struct file_selection;
struct index_row;
struct manifest;
struct open_request;

/* Like selection_choose() for the download's --only. A word that has stray
 * files in the copy is no error here, so that the rest is updated first. */
int request_selection_choose(const struct open_request *o,
                             const struct manifest *m,
                             const struct index_row *row, struct bitfield **out,
                             struct err *e);

/* Whether the download must leave out hidden files. */
bool request_selection_withholds(const struct open_request *o,
                                 const struct index_row *row);

/* Returns the changes to the filter, including the exceptions that let files
 * named by --only pass an exclusion; or NULL. */
struct file_selection *request_selection_changes(const struct open_request *o,
                                                 const struct manifest *m,
                                                 const struct index_row *row);

/* Returns the filter with those changes applied, or NULL if it selects
 * everything. */
struct file_selection *request_selection_filter(const struct open_request *o,
                                                const struct manifest *m,
                                                const struct index_row *row);

/* Saves the filter of `row` in `o`, whose download replaces that copy. */
void request_selection_inherit(struct open_request *o,
                               const struct index_row *row);

/* Gives the download all words of `row`, a missing copy that it replaces. Its
 * own --only then only adds files, as if that copy were still there. */
void request_selection_refill(struct open_request *o,
                              const struct index_row *row);

/* Warns the download's command of --only and --exclude arguments that are
 * probably mistakes (word_check.h), at most once. Does nothing if `m` is
 * NULL. */
void request_selection_warn(struct open_request *o, const struct manifest *m);

/* Calls request_selection_warn(). Returns false, and sets the attempt's error,
 * if the item is a single file that --exclude matches. */
bool request_selection_check(struct open_request *o, const struct manifest *m);

#endif /* P2P_ENGINE_REQUEST_SELECTION_H */
