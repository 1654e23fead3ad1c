/* SPDX-License-Identifier: MIT */
/* follow_end: ends a rule, and gives a command that waits for it its answer. */
#ifndef P2P_ENGINE_FOLLOW_END_H
#define P2P_ENGINE_FOLLOW_END_H

struct core;
struct follow_rule;

/* End and free the rule; its stored record stays. A --once request is answered
 * with `code` and `text`. */
void follow_end_rule(struct follow_rule *r, int code, const char *text);

/* Cancel a --once rule. Downloads that have begun continue without it, and so
 * do all accepted ones (follow_accepted.h). */
void follow_end_cancel(void *rule);

/* End the rule of a command, if nothing more will happen to its items. */
void follow_end_if_settled(struct follow_rule *r);

/* Send one notice for all items that newly cannot be downloaded. */
void follow_end_tell_left(struct follow_rule *r);

/* The user is no longer in `group`. Its rules are deleted if the user left or
 * deleted the group, and otherwise stay, inactive. */
void follow_end_group(struct core *c, const char *group);

#endif /* P2P_ENGINE_FOLLOW_END_H */
