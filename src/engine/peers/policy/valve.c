/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/policy/valve.h"

#include <stdlib.h>
#include <string.h>

#include "util/mem.h"

static int64_t portion_of(uint64_t rate, unsigned priority, uint64_t size)
{
    uint64_t bytes = rate * VALVE_PORTION_MS / 1000;

    /* A small item would keep from the others what it cannot use. */
    bytes = bytes < size ? bytes : size;
    bytes = bytes > VALVE_PORTION_LEAST ? bytes : VALVE_PORTION_LEAST;
    return (int64_t)(bytes * priority);
}

void valve_init(struct valve *v, struct budget *b, enum speed_direction d,
                const char *group, const char *name, uint64_t size,
                unsigned priority)
{
    *v =
        (struct valve){.block = size > 0 && size < BUDGET_BLOCK ? (int64_t)size
                                                                : BUDGET_BLOCK};
    for (size_t i = 0; i < b->count; i++) {
        struct budget_bucket *k = &b->buckets[i];

        if (budget_rule_limits(&k->rule, d, group, name)) {
            v->accounts =
                mem_resize(v->accounts, v->count + 1, sizeof *v->accounts);
            v->accounts[v->count++] = (struct valve_account){
                .bucket = k,
                .portion = portion_of(k->rule.speed.rate, priority, size)};
        }
    }
}

void valve_close(struct valve *v)
{
    valve_rest(v);
    free(v->accounts);
    *v = (struct valve){0};
}

static bool applies(const struct valve_account *a, const char *user)
{
    const char *only = a->bucket->rule.user;

    return only == NULL || strcmp(only, user) == 0;
}

/* Even a portion that is due at once waits for valve_collect(): else the first
 * item to wake up late would take all that the others have missed. */
static void top_up(const struct valve *v, struct valve_account *a,
                   int64_t now_ms)
{
    if (a->credit < v->block && !a->wait.is_running) {
        a->due_ms = budget_book(a->bucket, a->portion, now_ms);
        stopwatch_set(&a->wait, true, now_ms);
        a->begun_ms = a->begun_ms != 0 ? a->begun_ms : now_ms;
        if (!a->has_lap && a->due_ms > now_ms) {
            struct stopwatch ahead = a->wait;

            stopwatch_lap(&ahead, a->begun_ms, a->due_ms);
            a->wait.percent = ahead.percent;
        }
    }
}

size_t valve_allow(struct valve *v, const char *user, size_t blocks,
                   int64_t now_ms)
{
    for (size_t i = 0; i < v->count; i++) {
        struct valve_account *a = &v->accounts[i];
        size_t paid = a->credit > 0 ? (size_t)(a->credit / v->block) : 0;

        if (applies(a, user)) {
            top_up(v, a, now_ms);
            blocks = paid < blocks ? paid : blocks;
        }
    }
    return blocks;
}

void valve_spend(struct valve *v, const char *user, uint64_t bytes,
                 int64_t now_ms)
{
    for (size_t i = 0; i < v->count; i++) {
        if (applies(&v->accounts[i], user)) {
            v->accounts[i].credit -= (int64_t)bytes;
            top_up(v, &v->accounts[i], now_ms);
        }
    }
}

void valve_credit(struct valve *v, const char *user, uint64_t bytes)
{
    for (size_t i = 0; i < v->count; i++) {
        if (applies(&v->accounts[i], user)) {
            v->accounts[i].credit += (int64_t)bytes;
        }
    }
}

bool valve_awaits_total(const struct valve *v, const char *user)
{
    bool awaits = false;

    for (size_t i = 0; i < v->count; i++) {
        const struct valve_account *a = &v->accounts[i];
        const struct budget_rule *r = &a->bucket->rule;

        if (!applies(a, user) || a->credit >= v->block) {
            continue;
        }
        if (r->group != NULL || r->name != NULL || r->user != NULL) {
            return false;
        }
        awaits = true;
    }
    return awaits;
}

int64_t valve_due_ms(const struct valve *v)
{
    int64_t due = VALVE_NEVER;

    for (size_t i = 0; i < v->count; i++) {
        if (v->accounts[i].wait.is_running && v->accounts[i].due_ms < due) {
            due = v->accounts[i].due_ms;
        }
    }
    return due;
}

void valve_collect(struct valve *v, int64_t now_ms)
{
    for (size_t i = 0; i < v->count; i++) {
        struct valve_account *a = &v->accounts[i];

        if (a->wait.is_running && a->due_ms <= now_ms) {
            stopwatch_set(&a->wait, false, now_ms);
            a->credit += a->portion;
        }
    }
}

void valve_refund(struct valve *v, const char *user, uint64_t bytes)
{
    for (size_t i = 0; i < v->count; i++) {
        if (applies(&v->accounts[i], user)) {
            budget_refund(v->accounts[i].bucket, (int64_t)bytes);
        }
    }
}

void valve_rest(struct valve *v)
{
    for (size_t i = 0; i < v->count; i++) {
        struct valve_account *a = &v->accounts[i];

        budget_refund(a->bucket,
                      a->credit + (a->wait.is_running ? a->portion : 0));
        a->credit = 0;
        a->wait = (struct stopwatch){0};
    }
}

uint64_t valve_lowest(const struct valve *v, const char *user)
{
    uint64_t lowest = 0;

    for (size_t i = 0; i < v->count; i++) {
        uint64_t rate = v->accounts[i].bucket->rule.speed.rate;

        if (applies(&v->accounts[i], user) && (lowest == 0 || rate < lowest)) {
            lowest = rate;
        }
    }
    return lowest;
}

void valve_lap(struct valve *v, int64_t begin_ms, int64_t now_ms)
{
    for (size_t i = 0; i < v->count; i++) {
        struct valve_account *a = &v->accounts[i];

        stopwatch_lap(&a->wait, a->begun_ms > begin_ms ? a->begun_ms : begin_ms,
                      now_ms);
        a->has_lap = a->begun_ms != 0;
    }
}

const struct valve_account *valve_tightest(const struct valve *v,
                                           const char *user)
{
    const struct valve_account *tightest = NULL;

    for (size_t i = 0; i < v->count; i++) {
        const struct valve_account *a = &v->accounts[i];

        if (applies(a, user) &&
            (tightest == NULL || a->wait.percent > tightest->wait.percent)) {
            tightest = a;
        }
    }
    return tightest;
}
