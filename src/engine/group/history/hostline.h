/* SPDX-License-Identifier: MIT */
/* hostline: the line of a member's own tracker, offered to a group. It is
 * signed, so the tracker that passes it on cannot redirect the group.
 */
#ifndef P2P_ENGINE_HOSTLINE_H
#define P2P_ENGINE_HOSTLINE_H

#include <jansson.h>

#include "trust/invitation.h"

struct core;
struct group;
struct roster_member;

/* "LINE SIGNATURE": our tracker, as group.hosts passes it on; free() it. */
char *hostline_sign(const struct core *c, const struct invitation *own);

/* In an answer of group.hosts, the first member (of this name, unless NULL) who
 * has signed a line that reaches as far as the group's address; or NULL. */
const struct roster_member *hostline_find(const struct group *g, json_t *answer,
                                          const char *name,
                                          char line[INVITATION_MAX]);

#endif /* P2P_ENGINE_HOSTLINE_H */
