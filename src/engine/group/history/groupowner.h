/* SPDX-License-Identifier: MIT */
/* groupowner: the notation NAME@OWNER, which tells groups of the same name
 * apart. Unlike a label (route.h), it is the same on every member's
 * computer. */
#ifndef P2P_ENGINE_GROUPOWNER_H
#define P2P_ENGINE_GROUPOWNER_H

#include <stdbool.h>

struct core;
struct group;

/* Returns the user's group that `typed` names as NAME@OWNER. If no current
 * owner matches, the founder may, so that a printed command still works after a
 * change of ownership. Returns NULL if no group matches, if several do (which
 * sets `*is_ambiguous`), or if `typed` is already a label, a name at the
 * primary tracker or NAME@HOST. */
struct group *groupowner_find(struct core *c, const char *typed,
                              bool *is_ambiguous);

/* Returns NAME@OWNER if that identifies `g`, otherwise the group's label. The
 * caller frees it. */
char *groupowner_title(struct core *c, const struct group *g);

#endif /* P2P_ENGINE_GROUPOWNER_H */
