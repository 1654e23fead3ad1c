/* SPDX-License-Identifier: MIT */
/* quota: may an account store one more item? What it may have, and all
 * together, comes with the mutation, because settings are no part of the state.
 *
 * Many accounts could take all the room there is, also if each may have only a
 * little. So an account may have a part of what is still free: whoever has much
 * finds none sooner, and N accounts leave to the next one nearly as much as
 * each of them has.
 */
#ifndef P2P_TRACKER_QUOTA_H
#define P2P_TRACKER_QUOTA_H

#include <stdint.h>

struct mutation;
struct err;
struct record_item;
struct registry;

enum {
    QUOTA_SHARE = 4, /* an account has at most this part of the rest */
    QUOTA_LITTLE = 1024 * 1024,   /* bytes of manifests that should have room */
    QUOTA_PARTS_PER_USER = 1024,  /* of long manifests; 1 GiB */
    QUOTA_ITEM_MEMORY = 3 * 1024, /* bytes that an item takes, at most */
    QUOTA_ITEMS_TOTAL = 2000000,  /* the default, where the memory suffices */
};

/* 0 or P2P_EFULL with a sentence. `base`, which the item replaces, or NULL. */
int quota_for_item(const struct registry *r, const struct mutation *c,
                   const struct record_item *base, struct err *e);
int quota_for_part(const struct registry *r, const struct mutation *c,
                   struct err *e);

/* Of a room for all: from here on large accounts may find none. */
int64_t quota_for_many(int64_t total);

#endif /* P2P_TRACKER_QUOTA_H */
