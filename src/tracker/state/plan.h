/* SPDX-License-Identifier: MIT */
/* plan: what a mutation changes, decided from the state alone.
 *
 * plan_mutation() validates and lists the effects; it changes nothing. Whoever
 * performs them writes the same list to the store, so memory and disk cannot
 * differ. Deterministic: every tracker that holds the same records decides the
 * same way. No clock, no random, no I/O.
 */
#ifndef P2P_TRACKER_PLAN_H
#define P2P_TRACKER_PLAN_H

#include <stdbool.h>
#include <stdint.h>

struct mutation;
struct effects;
struct err;
struct registry;

/* Quotas: each bounds what one account can make others store. */
enum {
    PLAN_PENDING_PER_USER = 32, /* requests to join */
    PLAN_REQUESTS_PER_GROUP = 1024,
    PLAN_ITEMS_PER_GROUP = 200000, /* the default quota */
    PLAN_ITEMS_MAX = 1000000,      /* of a group, whatever its quota */
    PLAN_OLD_ITEMS_MAX = 10000,
    PLAN_PART_KEEP = 3600,  /* seconds that a part waits for its item */
    PLAN_MESSAGE_MAX = 512, /* bytes of a message or reason */
    PLAN_OPS = 65536,       /* operation ids remembered */
    PLAN_COOL_DOWN = 3600,  /* seconds between a rejection and the next
                               request */
};

enum { PLAN_REPEATED = 1 };

/* May a group hold so many? 0, or P2P_EFULL with a sentence. */
int plan_check_item_count(int64_t count, bool is_raised, struct err *e);

/* Would MUTATION_EXPIRE at `time` forget anything? */
bool plan_has_expired(const struct registry *r, int64_t time);

/* Decide about the mutation that has `index` in the log. Returns
 *   0              `out` holds the effects and the outcome
 *   PLAN_REPEATED  the operation was done before; out->outcome is its outcome
 *   P2P_E...       refused, with a sentence in `e`; `out` has no effects
 * `out` is initialised here; release it with effects_close() in any case. The
 * manifest of a new item is lent by the mutation until effects_shrink(). */
int plan_mutation(const struct registry *r, const struct mutation *c,
                  uint64_t index, struct effects *out, struct err *e);

#endif /* P2P_TRACKER_PLAN_H */
