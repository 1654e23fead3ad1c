/* SPDX-License-Identifier: MIT */
/* groupowner: NAME@OWNER, by which people tell groups of one name apart. Unlike
 * a label (route.h) it is the same on every member's computer. */
#ifndef P2P_ENGINE_GROUPOWNER_H
#define P2P_ENGINE_GROUPOWNER_H

#include <stdbool.h>

struct core;
struct group;

/* My group that `typed` names as NAME@OWNER, unless it is a label, a name at
 * the primary tracker or NAME@HOST. If no owner fits, the founder does, so that
 * a printed line outlasts a handover. NULL if there is none, or several. */
struct group *groupowner_find(struct core *c, const char *typed,
                              bool *is_ambiguous);

/* NAME@OWNER if that names only `g`, else its label; free(). */
char *groupowner_title(struct core *c, const struct group *g);

#endif /* P2P_ENGINE_GROUPOWNER_H */
