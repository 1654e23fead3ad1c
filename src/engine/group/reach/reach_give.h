/* SPDX-License-Identifier: MIT */
/* reach_give: follow the wish of a member who cannot call us, or relay between
 * two. A tracker only passes wishes on: without the member's proof nobody is
 * called, and no proof counts twice.
 */
#ifndef P2P_ENGINE_REACH_GIVE_H
#define P2P_ENGINE_REACH_GIVE_H

#include <jansson.h>

#include "engine/group/reach/reach_ask.h"

struct group;

enum {
    REACH_VISIT_MS = 20000, /* within this time so many wishes are followed: */
    REACH_VISITS = 256,
    REACH_VISITS_OF_USER = 32,
};

/* The pushes reach.meet and reach.relay; and reach.expect. */
void reach_give(struct reach *r, enum reach_way way, struct group *g,
                json_t *params);
void reach_expect(struct reach *r, const struct group *g, json_t *params);

/* A group has changed: nothing is relayed for who is gone. NULL is allowed. */
void reach_follow_members(struct reach *r);

void reach_end_visits(struct reach *r);

#endif /* P2P_ENGINE_REACH_GIVE_H */
