/* SPDX-License-Identifier: MIT */
/* limits: the speed limits and priorities that a person has set. They are kept
 * in profile.db; those that hold at this time of day make the
 * budget of both threads.
 *
 * The first limit for all is a setting, too. Of the setting and the command,
 * the one that was changed last counts.
 */
#ifndef P2P_ENGINE_LIMITS_H
#define P2P_ENGINE_LIMITS_H

#include "engine/peers/policy/budget.h"

struct core;
struct err;
struct event;
struct limits;
struct rows;

#define LIMITS_KEY "rules" /* of their row */

enum { LIMITS_MAX = 256 /* rules */ };

struct limits_settings {
    struct speed all[SPEED_DIRECTIONS];
    bool exempts_lan, yields;
    unsigned dscp;
    unsigned at_once;    /* downloads; 0: any number */
    bool is_at_once_set; /* by the user, and so never exceeded */
};

/* When the server is there. */
struct limits *limits_new(struct core *c, const struct limits_settings *s);
void limits_free(struct limits *l); /* NULL is allowed. */

/* What holds now. NULL is allowed: nothing is limited. */
struct budget *limits_budget(const struct limits *l);
unsigned limits_at_once(const struct limits *l);
bool limits_is_at_once_set(const struct limits *l);

/* A setting was changed, which may be one of ours. `is_set` is false if it
 * has returned to its default. */
void limits_setting(struct limits *l, const char *key, const char *value,
                    bool is_set);

/* All rules. The first two may have the rate 0. */
const struct budget_rule *limits_rules(const struct limits *l, size_t *count);

/* Put a copy of `r` in place of those that it replaces; rate 0 and priority 1
 * only take them away. With `is_first`, it edits the first limit for all, as a
 * setting does. Returns 0, or P2P_EFULL if there are LIMITS_MAX rules. */
int limits_put(struct limits *l, const struct budget_rule *r, bool is_first,
               struct err *e);

/* The stored switch of `pause --all`. */
void limits_set_paused(struct limits *l, bool is_paused);
bool limits_is_paused(const struct limits *l); /* NULL is allowed. */

/* `on_change` is called now, and after each new budget. */
void limits_watch(struct limits *l, void (*on_change)(struct core *c));

/* Send no block to anybody, or do so again. */
void limits_hold_uploads(struct limits *l, bool is_held);

/* With each tick: notes the rates, and whether the clock was set. */
void limits_tick(struct limits *l);

void limits_fill_rows(const struct limits *l, struct rows *rows);
void limits_fill_rates(const struct limits *l, struct event *e);

#endif /* P2P_ENGINE_LIMITS_H */
