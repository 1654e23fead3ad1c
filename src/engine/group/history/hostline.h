/* SPDX-License-Identifier: MIT */
/* hostline: a member's offer to host a group, which is the address ("line") of
 * that member's own tracker. The offer is signed, so that the tracker that
 * forwards it cannot redirect the group. */
#ifndef P2P_ENGINE_HOSTLINE_H
#define P2P_ENGINE_HOSTLINE_H

#include <jansson.h>

#include "trust/invitation.h"

struct core;
struct group;
struct roster_member;

/* Returns our offer of the tracker `own` as "LINE SIGNATURE", the form that
 * group.hosts forwards. The caller frees it. */
char *hostline_sign(const struct core *c, const struct invitation *own);

/* Search an answer of group.hosts for a correctly signed offer of a tracker
 * that is at least as widely reachable as the group's current one. `name`,
 * unless NULL, selects the member. Returns the first such member and copies the
 * address to `line`, or returns NULL. */
const struct roster_member *hostline_find(const struct group *g, json_t *answer,
                                          const char *name,
                                          char line[INVITATION_MAX]);

#endif /* P2P_ENGINE_HOSTLINE_H */
