/* SPDX-License-Identifier: MIT */
/* order_hidden: which names with a leading dot stop a download.
 *
 * Nobody sees such files, and programs obey some of them. So they arrive only
 * with consent: a named destination, a yes, or a follow rule with --hidden.
 * Names that run nothing, such as .nomedia, need no consent and give none.
 */
#ifndef P2P_ENGINE_ORDER_HIDDEN_H
#define P2P_ENGINE_ORDER_HIDDEN_H

#include <stdbool.h>

struct index_row;
struct manifest;
struct order;

bool order_hidden_needs_consent(const struct manifest *m);

/* Will the order bring hidden names that nobody has agreed to, since they need
 * no consent? `older` is the copy that it updates, or NULL. */
bool order_hidden_are_unasked(const struct order *o,
                              const struct index_row *older);

/* End the order if its manifest lacks that consent. The refusal has the first
 * few names in the field "hidden". Returns false if the order goes on. A follow
 * rule checks its orders itself. */
bool order_hidden_refuse(struct order *o, const struct index_row *older);

#endif /* P2P_ENGINE_ORDER_HIDDEN_H */
