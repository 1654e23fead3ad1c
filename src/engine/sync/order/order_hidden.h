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

struct manifest;
struct order;

bool order_hidden_needs_consent(const struct manifest *m);

/* End the order if its manifest lacks that consent. The refusal has the first
 * few names in the field "hidden". Returns false if the order goes on. */
bool order_hidden_refuse(struct order *o);

#endif /* P2P_ENGINE_ORDER_HIDDEN_H */
