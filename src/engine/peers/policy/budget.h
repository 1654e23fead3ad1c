/* SPDX-License-Identifier: MIT */
/* budget: the speed limits and priorities that hold now, for both threads.
 *
 * It is counted and, once handed out, immutable but for one atomic word of each
 * limit: until when it is booked. Who wants bytes books the time that they
 * take, behind all others. So the threads need no lock and no message to share
 * a limit, and who comes first is served first.
 *
 * Pure: times are milliseconds of a steady clock that the threads share.
 */
#ifndef P2P_ENGINE_BUDGET_H
#define P2P_ENGINE_BUDGET_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/peers/policy/urgency.h"
#include "util/speed.h"

enum {
    BUDGET_BLOCK = 16384,
    /* So much unused time, or that of a block, can be booked afterwards: it
     * makes up for late timers, and is the largest burst. */
    BUDGET_SLACK_MS = 200,
    BUDGET_REST_MS = 500, /* unused beyond that: nobody was late, it rested */
};

/* A limit, or else a priority. NULL stands for any. */
struct budget_rule {
    char *group, *name, *user;
    enum speed_direction direction;
    struct speed speed;
    unsigned priority; /* 0: it is a limit */
};

struct budget_bucket {
    struct budget_rule rule;
    _Atomic int64_t booked_us;
};

struct budget {
    atomic_uint refs;
    bool exempts_lan, holds_uploads;
    struct urgency_ledger ledgers[URGENCY_LINKS]; /* atomic too */
    size_t count;
    struct budget_bucket buckets[];
};

struct budget_rule budget_rule_copy(const struct budget_rule *r);
void budget_rule_close(struct budget_rule *r);

/* Whether both are priorities, or limits of one direction, for the same. */
bool budget_rule_has_same_scope(const struct budget_rule *a,
                                const struct budget_rule *b);

/* A scope has one limit without hours, and others whose hours do not overlap.
 * The rate 0 without hours replaces them all. */
bool budget_rule_replaces(const struct budget_rule *r,
                          const struct budget_rule *old);

/* Whether `r` is a stricter limit than `other` on all of the other's scope, at
 * some time of the other's hours. */
bool budget_rule_overrides(const struct budget_rule *r,
                           const struct budget_rule *other);

/* Is it a limit for this item, at least with some people? A pause is none. */
bool budget_rule_limits(const struct budget_rule *r, enum speed_direction d,
                        const char *group, const char *name);

/* The rules are copied. */
struct budget *budget_new(const struct budget_rule *rules, size_t count,
                          int64_t now_ms);
struct budget *budget_ref(struct budget *b);
void budget_unref(
    struct budget *b); /* NULL is allowed, as in the next three. */

/* Of an item: its priority, and the lowest limit with everybody (0: none). */
unsigned budget_priority(const struct budget *b, const char *group,
                         const char *name);
uint64_t budget_lowest(const struct budget *b, enum speed_direction d,
                       const char *group, const char *name);

/* An item's share of a limit, relative to others. A download's priority is a
 * wish to receive it. As the weight of its uploads, it would take the uplink
 * from items that only we have. */
unsigned budget_weight(unsigned priority, enum speed_direction d,
                       bool is_complete);

/* The rule that pauses this item with this person; or NULL. A NULL argument
 * stands for all: the rule must then cover them all. A rule without hours is
 * preferred, since it lasts longer. */
const struct budget_rule *budget_find_pause(const struct budget *b,
                                            enum speed_direction d,
                                            const char *group, const char *name,
                                            const char *user);

/* When these bytes may be used; that may be in the past. */
int64_t budget_book(struct budget_bucket *k, int64_t bytes, int64_t now_ms);
void budget_refund(struct budget_bucket *k, int64_t bytes);

#endif /* P2P_ENGINE_BUDGET_H */
