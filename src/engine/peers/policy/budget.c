/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/policy/budget.h"

#include <stdlib.h>

#include "util/mem.h"
#include "util/text.h"

struct budget_rule budget_rule_copy(const struct budget_rule *r)
{
    struct budget_rule copy = *r;

    copy.group = mem_strdup(r->group);
    copy.name = mem_strdup(r->name);
    copy.user = mem_strdup(r->user);
    return copy;
}

void budget_rule_close(struct budget_rule *r)
{
    free(r->group);
    free(r->name);
    free(r->user);
}

static bool covers(const struct budget_rule *r, const char *group,
                   const char *name)
{
    return (r->group == NULL || text_equal(r->group, group)) &&
           (r->name == NULL || text_equal(r->name, name));
}

static bool covers_user(const struct budget_rule *r, const char *user)
{
    return r->user == NULL || text_equal(r->user, user);
}

static bool is_same(const char *a, const char *b)
{
    return a == b || text_equal(a, b);
}

bool budget_rule_has_same_scope(const struct budget_rule *a,
                                const struct budget_rule *b)
{
    return a->direction == b->direction &&
           (a->priority > 0) == (b->priority > 0) &&
           is_same(a->group, b->group) && is_same(a->name, b->name) &&
           is_same(a->user, b->user);
}

bool budget_rule_replaces(const struct budget_rule *r,
                          const struct budget_rule *old)
{
    return budget_rule_has_same_scope(r, old) &&
           (speed_has_hours(&r->speed)
                ? speed_has_hours(&old->speed) &&
                      speed_overlaps(&r->speed, &old->speed)
                : r->speed.rate == 0 || !speed_has_hours(&old->speed));
}

bool budget_rule_overrides(const struct budget_rule *r,
                           const struct budget_rule *other)
{
    return r->speed.rate > 0 &&
           (other->speed.rate == 0 || r->speed.rate < other->speed.rate) &&
           r->direction == other->direction &&
           covers(r, other->group, other->name) &&
           covers_user(r, other->user) &&
           speed_overlaps(&r->speed, &other->speed);
}

bool budget_rule_limits(const struct budget_rule *r, enum speed_direction d,
                        const char *group, const char *name)
{
    return r->speed.rate > SPEED_PAUSED && r->direction == d &&
           covers(r, group, name);
}

struct budget *budget_new(const struct budget_rule *rules, size_t count,
                          int64_t now_ms)
{
    struct budget *b = mem_calloc(1, sizeof *b + count * sizeof b->buckets[0]);

    atomic_init(&b->refs, 1);
    b->count = count;
    for (size_t i = 0; i < count; i++) {
        b->buckets[i].rule = budget_rule_copy(&rules[i]);
        atomic_init(&b->buckets[i].booked_us, now_ms * 1000);
    }
    return b;
}

struct budget *budget_ref(struct budget *b)
{
    atomic_fetch_add(&b->refs, 1);
    return b;
}

void budget_unref(struct budget *b)
{
    if (b == NULL || atomic_fetch_sub(&b->refs, 1) > 1) {
        return;
    }
    for (size_t i = 0; i < b->count; i++) {
        budget_rule_close(&b->buckets[i].rule);
    }
    free(b);
}

unsigned budget_priority(const struct budget *b, const char *group,
                         const char *name)
{
    for (size_t i = 0; b != NULL && i < b->count; i++) {
        const struct budget_rule *r = &b->buckets[i].rule;

        if (r->priority > 0 && covers(r, group, name)) {
            return r->priority;
        }
    }
    return 1;
}

unsigned budget_weight(unsigned priority, enum speed_direction d,
                       bool is_complete)
{
    return d == SPEED_DOWN || is_complete ? priority : 1;
}

uint64_t budget_lowest(const struct budget *b, enum speed_direction d,
                       const char *group, const char *name)
{
    uint64_t lowest = 0;

    for (size_t i = 0; b != NULL && i < b->count; i++) {
        const struct budget_rule *r = &b->buckets[i].rule;

        if (r->user == NULL && budget_rule_limits(r, d, group, name) &&
            (lowest == 0 || r->speed.rate < lowest)) {
            lowest = r->speed.rate;
        }
    }
    return lowest;
}

const struct budget_rule *budget_find_pause(const struct budget *b,
                                            enum speed_direction d,
                                            const char *group, const char *name,
                                            const char *user)
{
    const struct budget_rule *found = NULL;

    for (size_t i = 0; b != NULL && i < b->count; i++) {
        const struct budget_rule *r = &b->buckets[i].rule;

        if (r->speed.rate == SPEED_PAUSED && r->direction == d &&
            covers(r, group, name) && covers_user(r, user) &&
            (found == NULL ||
             (speed_has_hours(&found->speed) && !speed_has_hours(&r->speed)))) {
            found = r;
        }
    }
    return found;
}

static int64_t cost_us(const struct budget_bucket *k, int64_t bytes)
{
    return bytes * 1000000 / (int64_t)k->rule.speed.rate;
}

int64_t budget_book(struct budget_bucket *k, int64_t bytes, int64_t now_ms)
{
    int64_t slack = BUDGET_SLACK_MS * INT64_C(1000);
    int64_t block = cost_us(k, BUDGET_BLOCK);
    int64_t earliest = now_ms * 1000 - (block > slack ? block : slack);
    int64_t booked = atomic_load(&k->booked_us), begin;

    do {
        begin = booked > earliest ? booked : earliest;
        if (earliest - booked > BUDGET_REST_MS * INT64_C(1000)) {
            begin = now_ms * 1000 - block;
        }
    } while (!atomic_compare_exchange_weak(&k->booked_us, &booked,
                                           begin + cost_us(k, bytes)));
    return begin / 1000;
}

void budget_refund(struct budget_bucket *k, int64_t bytes)
{
    atomic_fetch_sub(&k->booked_us, cost_us(k, bytes));
}
