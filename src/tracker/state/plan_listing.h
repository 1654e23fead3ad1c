/* SPDX-License-Identifier: MIT */
/* plan_listing: the signatures that make items part of a group.
 *
 * Members decide by them what they show and load; the tracker refuses what
 * nobody would show. There is one for each person and name. It stays when its
 * item is withdrawn, so that a holder who was away does not bring that back.
 */
#ifndef P2P_TRACKER_PLAN_LISTING_H
#define P2P_TRACKER_PLAN_LISTING_H

#include <stdbool.h>

struct mutation;
struct effects;
struct err;
struct record_item;
struct record_listing;
struct registry;

enum {
    PLAN_WITHDRAWN_PER_GROUP = 200000, /* remembered; then the oldest go */
    PLAN_WITHDRAWN = 300000,           /* the same of all groups */
    PLAN_WITHDRAWN_STEP = 16, /* this part goes at once, to pay for the walk */
    PLAN_OLD_WITHDRAWN_PER_GROUP = 10000,
    PLAN_OLD_WITHDRAWN = 200000,
};

/* P2P_EVERIFY if `known`, which may be NULL, is withdrawn. */
int plan_listing_check_restore(const struct record_listing *known,
                               struct err *e);

/* The item whose place a publication takes: *out is NULL when it names none, or
 * its author has none of the name. P2P_EEXIST: he has another. */
int plan_listing_base(const struct registry *r, const struct mutation *c,
                      const struct record_item **out, struct err *e);

/* Keep the signature that comes with a new item, set the item's `by_id`, and
 * drop the items that it replaces. P2P_EAGAIN: its signer knows entries that
 * are not here. P2P_EEXIST: another item is in the way. P2P_EVERIFY: it is
 * brought back, but was withdrawn or replaced. */
int plan_listing_put(const struct registry *r, struct record_item *i,
                     const struct mutation *c, struct effects *out,
                     struct err *e);

/* A new signature keeps who shared the item first, and the serial. */
int plan_listing_renew(const struct registry *r, const struct record_item *i,
                       const struct mutation *c, struct effects *out,
                       struct err *e);

/* Drop an item, and remember that. */
void plan_listing_withdraw(const struct registry *r,
                           const struct record_item *i,
                           const struct mutation *c, struct effects *out);

/* Did this user share it first, or sign it last? */
bool plan_listing_is_by(const struct registry *r, const struct record_item *i,
                        const char *user_id);

#endif /* P2P_TRACKER_PLAN_LISTING_H */
