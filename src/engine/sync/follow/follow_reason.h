/* SPDX-License-Identifier: MIT */
/* follow_reason: texts that tell the user why a followed item is not up to
 * date. The caller frees every result. */
#ifndef P2P_ENGINE_FOLLOW_REASON_H
#define P2P_ENGINE_FOLLOW_REASON_H

#include <stdbool.h>

struct follow_item;
struct follow_rule;

/* The item's name as an operand for a suggested command line. */
char *follow_reason_operand(const struct follow_item *i);

/* Why the item is not up to date, or NULL if nothing is holding it up. */
char *follow_reason_of_item(const struct follow_item *i);

/* The reasons of all the rule's items, as "a: why; b: why; and 7 more", or NULL
 * if there are none. Items that the user has removed are included only
 * `with_removed`. */
char *follow_reason_of_rule(const struct follow_rule *r, bool with_removed);

/* A sentence that names the items which wait for --hidden; or NULL. */
char *follow_reason_of_hidden(const struct follow_rule *r);

/* The error for a `get` of a served directory whose --only has selected no
 * file; otherwise NULL. */
char *follow_reason_of_void_get(const struct follow_rule *r);

#endif /* P2P_ENGINE_FOLLOW_REASON_H */
