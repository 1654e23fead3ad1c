/* SPDX-License-Identifier: MIT */
/* pending_selection: how --exclude, and --only of a follow rule, change the
 * filter of the copy that a download is about (store/selection.h). `row` is
 * that copy, or NULL. Results are for selection_clear(). */
#ifndef P2P_ENGINE_PENDING_SELECTION_H
#define P2P_ENGINE_PENDING_SELECTION_H

#include <stdbool.h>

struct file_selection;
struct index_row;
struct manifest;
struct pending_item;

/* The changes, with the exceptions that --only makes; or NULL. */
struct file_selection *pending_selection_changes(const struct pending_item *o,
                                                 const struct manifest *m,
                                                 const struct index_row *row);

/* The filter after those changes; or NULL. */
struct file_selection *pending_selection_filter(const struct pending_item *o,
                                                const struct manifest *m,
                                                const struct index_row *row);

/* Keep the filter of `row` for the download that replaces it. */
void pending_selection_inherit(struct pending_item *o,
                               const struct index_row *row);

/* Warn the command of doubtful words (word_check.h), once. `m` may be NULL. */
void pending_selection_warn(struct pending_item *o, const struct manifest *m);

/* Likewise. False, with the error in the attempt, if the exclusions match an
 * item that is a single file. */
bool pending_selection_check(struct pending_item *o, const struct manifest *m);

#endif /* P2P_ENGINE_PENDING_SELECTION_H */
