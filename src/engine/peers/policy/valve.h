/* SPDX-License-Identifier: MIT */
/* valve: what one item may move in one direction, under all its limits.
 *
 * It has an account with each limit, and a block is paid from all of them. An
 * empty account books one portion and waits for it. Portions are as large as
 * the item's priority, so items take turns in that ratio, and what one does not
 * need goes to the others.
 *
 * Pure. `user` is the other side.
 */
#ifndef P2P_ENGINE_VALVE_H
#define P2P_ENGINE_VALVE_H

#include "engine/peers/policy/budget.h"
#include "engine/peers/policy/stopwatch.h"

enum {
    VALVE_PORTION_MS = 20, /* of the limit, for each step of priority */
    VALVE_PORTION_LEAST = 2048,
};
#define VALVE_NEVER INT64_MAX

struct valve_account {
    struct budget_bucket *bucket;
    int64_t credit, portion; /* bytes */
    struct stopwatch wait;   /* runs while a portion is booked */
    int64_t due_ms;
    int64_t begun_ms; /* its first booking; 0: none */
    bool has_lap;     /* else `wait.percent` is of the time since then */
};

/* All zeros is one without limits. */
struct valve {
    struct valve_account *accounts;
    size_t count;
    int64_t block; /* bytes; those of a small item are short */
};

/* The budget outlives it. */
void valve_init(struct valve *v, struct budget *b, enum speed_direction d,
                const char *group, const char *name, uint64_t size,
                unsigned priority);
void valve_close(struct valve *v);

/* How many of `blocks` may go now; then pay for what goes. */
size_t valve_allow(struct valve *v, const char *user, size_t blocks,
                   int64_t now_ms);
void valve_spend(struct valve *v, const char *user, uint64_t bytes,
                 int64_t now_ms);

/* Compression has saved `bytes` of what was paid. The item keeps them, so items
 * share a limit by what travels. */
void valve_credit(struct valve *v, const char *user, uint64_t bytes);

/* Whether the limit for all items and people is the only one that lacks credit.
 */
bool valve_awaits_total(const struct valve *v, const char *user);

/* When the next portion is due, and take those that are. */
int64_t valve_due_ms(const struct valve *v);
void valve_collect(struct valve *v, int64_t now_ms);

/* Others may have what was paid for but does not go, or all that is saved. */
void valve_refund(struct valve *v, const char *user, uint64_t bytes);
void valve_rest(struct valve *v);

uint64_t valve_lowest(const struct valve *v, const char *user); /* or 0 */

/* The account that waited longest in the last lap, or NULL. */
void valve_lap(struct valve *v, int64_t begin_ms, int64_t now_ms);
const struct valve_account *valve_tightest(const struct valve *v,
                                           const char *user);

#endif /* P2P_ENGINE_VALVE_H */
