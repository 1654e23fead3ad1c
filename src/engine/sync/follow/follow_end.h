/* SPDX-License-Identifier: MIT */
/* follow_end: ends a rule, and tells of items that it cannot download. */
#ifndef P2P_ENGINE_FOLLOW_END_H
#define P2P_ENGINE_FOLLOW_END_H

struct core;
struct follow_rule;

/* End and free the rule; its stored record stays. A --once request is answered
 * with `code` and `text`. */
void follow_end_rule(struct follow_rule *r, int code, const char *text);

/* Send one notice for all items that newly cannot be downloaded. */
void follow_end_tell_left(struct follow_rule *r);

/* The user is no longer in `group`. Its rules are deleted if the user left or
 * deleted the group, and otherwise stay, inactive. */
void follow_end_group(struct core *c, const char *group);

#endif /* P2P_ENGINE_FOLLOW_END_H */
