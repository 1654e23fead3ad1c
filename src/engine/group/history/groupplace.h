/* SPDX-License-Identifier: MIT */
/* groupplace: the tracker where a group meets: the one where it was found,
 * until an admin names another, or other addresses, in its history.
 */
#ifndef P2P_ENGINE_GROUPPLACE_H
#define P2P_ENGINE_GROUPPLACE_H

#include <stdbool.h>

#include "tunnel/tunnel.h"

struct core;
struct group;
struct roster;

/* Have the account and an address of the tracker that the history names; when
 * that is away, try all of its addresses. */
void groupplace_follow(struct core *c, const struct roster *r,
                       const char *label);

/* A label that none of my groups has, in new memory. */
char *groupplace_label(const struct core *c, const struct roster *r,
                       const char *pin);

/* The name in the DHT at which the group meets; false if it has none. */
bool groupplace_name(const struct roster *r, char out[TUNNEL_NAME_SIZE]);

/* A roster that has the addresses of the tracker of `g`, or NULL. The host
 * writes them only into her own groups, so it may be another group's. */
const struct roster *groupplace_source(const struct core *c,
                                       const struct group *g);

#endif /* P2P_ENGINE_GROUPPLACE_H */
