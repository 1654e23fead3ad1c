/* SPDX-License-Identifier: MIT */
/* pending_hidden: decides which dotfiles need consent before a download.
 *
 * Nobody sees such files, and programs obey some of them. So they arrive only
 * with consent: a named destination, a yes, or a follow rule with --hidden.
 * Names that run nothing, such as .nomedia, need no consent and give none.
 */
#ifndef P2P_ENGINE_PENDING_HIDDEN_H
#define P2P_ENGINE_PENDING_HIDDEN_H

#include <stdbool.h>

struct file_selection;
struct index_row;
struct manifest;
struct pending_item;

/* Names that `filter` excludes need none. */
bool pending_hidden_needs_consent(const struct manifest *m,
                                  const struct file_selection *filter);

/* Will the download bring hidden names that nobody has agreed to, since they
 * need no consent? `older` is the copy that it updates, or NULL. */
bool pending_hidden_are_unasked(const struct pending_item *o,
                                const struct index_row *older);

/* End the download if its manifest lacks that consent. The refusal has the
 * first few names in the field "hidden". Returns false if the download goes on.
 * A follow rule checks its downloads itself. */
bool pending_hidden_refuse(struct pending_item *o, const struct manifest *m,
                           const struct index_row *older);

#endif /* P2P_ENGINE_PENDING_HIDDEN_H */
