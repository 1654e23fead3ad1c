/* SPDX-License-Identifier: MIT */
/* follow_reason: the words for why a followed item is not up to date. */
#ifndef P2P_ENGINE_FOLLOW_REASON_H
#define P2P_ENGINE_FOLLOW_REASON_H

#include <stdbool.h>

struct follow_item;
struct follow_rule;

/* The item as an operand of a command; free(). */
char *follow_reason_operand(const struct follow_item *i);

/* NULL if it is simply on its way. free() the result of both. */
char *follow_reason_of_item(const struct follow_item *i);

/* "a: why; b: why; and 7 more" for what is not simply on its way; or NULL. */
char *follow_reason_of_rule(const struct follow_rule *r, bool with_removed);

/* A sentence that names the items which wait for --hidden; or NULL. */
char *follow_reason_of_hidden(const struct follow_rule *r);

#endif /* P2P_ENGINE_FOLLOW_REASON_H */
