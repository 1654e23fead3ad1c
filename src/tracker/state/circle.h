/* SPDX-License-Identifier: MIT */
/* circle: the users and groups that a chain of memberships connects with one
 * user: his groups, their members, the other groups of those, and so on.
 * Nobody becomes a member without his consent and an admin's, so a stranger
 * cannot enter a circle by creating accounts or groups. */
#ifndef P2P_TRACKER_CIRCLE_H
#define P2P_TRACKER_CIRCLE_H

#include <stdbool.h>

struct circle;
struct registry;

/* Never NULL. It describes `r` as it is now. */
struct circle *circle_new(const struct registry *r, const char *user_id);
void circle_free(struct circle *k);

bool circle_has_user(const struct circle *k, const char *user_id);
bool circle_has_group(const struct circle *k, const char *group_id);

#endif /* P2P_TRACKER_CIRCLE_H */
