/* SPDX-License-Identifier: MIT */
/* plan_history: what a signed entry changes in the tracker's state.
 *
 * The members decide who is in a group, by entries that follow each other
 * (trust/roster.h); the tracker only keeps them. The records of its members are
 * made from the roster, so that lists and notices need not know of it.
 */
#ifndef P2P_TRACKER_PLAN_HISTORY_H
#define P2P_TRACKER_PLAN_HISTORY_H

#include <stdbool.h>
#include <stdint.h>

struct mutation;
struct effects;
struct err;
struct record_group;
struct registry;

enum {
    PLAN_HISTORY_GROUPS = 1000, /* that one account may bring */
    PLAN_OLD_GROUPS = 64,
    PLAN_HISTORY_ENTRIES = 60, /* of one member who is no admin, in */
    PLAN_HISTORY_TIME = 3600,  /* seconds */
};

/* List the effects of entries, all or none. 0; P2P_EAGAIN: the group has
 * changed since they were signed; P2P_EBUSY: too many at once; or what
 * roster_apply() says. */
int plan_history_write(const struct registry *r, const struct mutation *c,
                       struct effects *out, struct err *e);

/* Who asks to be let into a group consents with his member key:
 * admins need that for their entry. Is this his consent? */
bool plan_history_consents(const struct registry *r, const struct mutation *c,
                           const char *consent);

/* Drop the items, listings, requests, rejections and members of a group. */
void plan_history_drop_contents(const struct registry *r, const char *group_id,
                                struct effects *out);

/* An operator deletes a group: forget its entries, and take none of them
 * again. */
void plan_history_drop(const struct registry *r, const struct record_group *g,
                       int64_t now, struct effects *out);

#endif /* P2P_TRACKER_PLAN_HISTORY_H */
