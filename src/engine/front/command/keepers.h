/* SPDX-License-Identifier: MIT */
/* keepers: the names of who has all of a file that a screen shows. */
#ifndef P2P_ENGINE_KEEPERS_H
#define P2P_ENGINE_KEEPERS_H

#include <stdbool.h>

struct core;
struct group;

enum { KEEPERS_MAX = 50 };

/* Ask the tracker for those that are not known; the rows of files tell them. */
void keepers_ask(struct core *c);

/* A name that a tracker says, or NULL: is it a member's, and not mine? */
bool keepers_is_other_member(const struct group *g, const char *user);

#endif /* P2P_ENGINE_KEEPERS_H */
