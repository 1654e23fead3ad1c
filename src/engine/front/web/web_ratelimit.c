/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/web_ratelimit.h"

#include <stdlib.h>
#include <string.h>

#include "engine/peers/policy/valve.h"
#include "engine/peers/peer/upload_control_conn.h"
#include "http/httpd.h"
#include "net/interfaces.h"
#include "net/loop.h"
#include "trust/listing.h"
#include "util/map.h"
#include "util/mem.h"

struct web_ratelimits {
    struct loop *loop;
    enum speed_direction direction;
    struct budget *budget;
    struct map *by_item;
};

struct web_ratelimit {
    struct web_ratelimits *all;
    const struct listing *item;
    char *group;
    struct valve valve;
    struct timer *timer;
    TAILQ_HEAD(, web_ratelimit_user) waiting;
    unsigned users;
    bool is_complete; /* the item is known not to be downloading */
};

bool web_ratelimits_is_paused(const struct web_ratelimits *all,
                              const char *group, const char *name)
{
    return budget_find_pause(all->budget, all->direction, group, name, NULL);
}

static bool is_held(const struct web_ratelimit *s)
{
    const struct web_ratelimits *all = s->all;

    return (all->direction == SPEED_UP && all->budget->holds_uploads) ||
           web_ratelimits_is_paused(all, s->group, s->item->name);
}

static unsigned priority_of(const struct web_ratelimit *s)
{
    return budget_priority(s->all->budget, s->group, s->item->name);
}

static void open_valve(struct web_ratelimit *s)
{
    if (s->all->budget != NULL) {
        valve_init(
            &s->valve, s->all->budget, s->all->direction, s->group,
            s->item->name, s->item->size,
            budget_weight(priority_of(s), s->all->direction, s->is_complete));
    }
}

static void reopen_valve(struct web_ratelimit *s)
{
    valve_close(&s->valve);
    open_valve(s);
    timer_start(s->timer, 0);
}

/* Bytes that may go now. If none, the timer or a new budget will bring some. */
static size_t allowance(struct web_ratelimit *s)
{
    int64_t now = loop_now_ms(s->all->loop);
    size_t blocks;

    if (s->all->budget == NULL || is_held(s)) {
        return s->all->budget == NULL ? WEB_RATELIMIT_PORTION : 0;
    }
    blocks =
        valve_allow(&s->valve, "", WEB_RATELIMIT_PORTION / BUDGET_BLOCK, now);
    if (blocks == 0) {
        int64_t wait = valve_due_ms(&s->valve) - now;

        timer_start(s->timer, wait > 0 ? wait : 1);
    }
    return blocks * (size_t)s->valve.block;
}

static void release(struct web_ratelimit *s)
{
    if (s != NULL && --s->users == 0) {
        map_remove(s->all->by_item, (const void *)&s->item, sizeof(void *));
        valve_close(&s->valve);
        timer_free(s->timer);
        free(s->group);
        free(s);
    }
}

static void dequeue(struct web_ratelimit_user *u)
{
    if (u->is_queued) {
        TAILQ_REMOVE(&u->valve->waiting, u, turn);
        u->is_queued = false;
    }
}

static void on_portion(void *arg)
{
    struct web_ratelimit *s = arg;
    struct web_ratelimit_user *u;

    s->users++;
    valve_collect(&s->valve, loop_now_ms(s->all->loop));
    while ((u = TAILQ_FIRST(&s->waiting)) != NULL && allowance(s) > 0) {
        dequeue(u);
        u->on_turn(u->arg);
    }
    release(s);
}

void web_ratelimit_join(struct web_ratelimits *all,
                        struct web_ratelimit_user *u, const char *group,
                        const struct listing *item)
{
    struct web_ratelimit *s =
        map_get(all->by_item, (const void *)&item, sizeof(void *));

    if (s == NULL) {
        s = mem_alloc(sizeof *s);
        *s = (struct web_ratelimit){.all = all,
                                    .item = item,
                                    .group = mem_strdup(group),
                                    .timer =
                                        timer_new(all->loop, on_portion, s)};
        TAILQ_INIT(&s->waiting);
        open_valve(s);
        map_put(all->by_item, (const void *)&s->item, sizeof(void *), s);
    }
    s->users++;
    u->valve = s;
}

void web_ratelimit_note_complete(const struct web_ratelimit_user *u)
{
    struct web_ratelimit *s = u->valve;
    const bool was_complete = s->is_complete;

    s->is_complete = true;
    if (!was_complete && priority_of(s) > 1) {
        reopen_valve(s);
    }
}

void web_ratelimit_leave(struct web_ratelimit_user *u)
{
    dequeue(u);
    release(u->valve);
    u->valve = NULL;
}

static bool is_exempt(const struct web_ratelimit_user *u)
{
    const struct budget *budget = u->valve->all->budget;

    return u->is_near && budget != NULL && budget->exempts_lan &&
           !is_held(u->valve);
}

static struct gate_facts measure(void *arg)
{
    const struct web_ratelimit_user *u = arg;

    return httpd_measure(u->paced);
}

static void on_paced_turn(void *arg)
{
    const struct web_ratelimit_user *u = arg;

    u->on_turn(u->arg);
}

static size_t pace(struct web_ratelimit_user *u, size_t size)
{
    size_t allowed;

    if (u->paced != NULL && !u->has_begun) {
        u->has_begun = true;
        u->pacing = upload_control_conn_gate.open(
            &(struct gate_setup){u->valve->all->loop, httpd_next_hop(u->paced),
                                 measure, on_paced_turn, u});
    }
    allowed =
        u->pacing != NULL ? upload_control_conn_gate.allow(u->pacing) : size;
    return allowed < size ? allowed : size;
}

void web_ratelimit_end(struct web_ratelimit_user *u)
{
    if (u->pacing != NULL) {
        upload_control_conn_gate.close(u->pacing);
    }
}

size_t web_ratelimit_allow(struct web_ratelimit_user *u)
{
    size_t size = is_exempt(u) ? WEB_RATELIMIT_PORTION : allowance(u->valve);

    if (size == 0) {
        TAILQ_INSERT_TAIL(&u->valve->waiting, u, turn);
        u->is_queued = true;
        return 0;
    }
    return pace(u, size);
}

void web_ratelimit_spend(const struct web_ratelimit_user *u, size_t bytes)
{
    if (u->pacing != NULL) {
        upload_control_conn_gate.spend(u->pacing, bytes);
    }
    if (!is_exempt(u)) {
        valve_spend(&u->valve->valve, "", bytes,
                    loop_now_ms(u->valve->all->loop));
    }
}

bool web_ratelimits_is_near(const struct web_ratelimits *all, const char *host)
{
    char *address =
        mem_printf(strchr(host, ':') != NULL ? "[%s]:1" : "%s:1", host);
    bool is_it = all->budget != NULL && all->budget->exempts_lan &&
                 interfaces_are_near(address);

    free(address);
    return is_it;
}

void web_ratelimits_set_budget(struct web_ratelimits *all,
                               struct budget *budget)
{
    struct budget *before = all->budget;
    size_t cursor = 0;
    struct web_ratelimit *s;

    all->budget = budget;
    while (budget != before &&
           (s = map_next(all->by_item, &cursor, NULL, NULL)) != NULL) {
        reopen_valve(s);
    }
    budget_unref(before);
}

struct web_ratelimits *web_ratelimits_new(struct loop *loop,
                                          enum speed_direction d)
{
    struct web_ratelimits *all = mem_alloc(sizeof *all);

    *all = (struct web_ratelimits){
        .loop = loop, .direction = d, .by_item = map_new()};
    return all;
}

void web_ratelimits_free(struct web_ratelimits *all)
{
    budget_unref(all->budget);
    map_free(all->by_item, NULL);
    free(all);
}
