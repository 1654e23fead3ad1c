/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/throttle.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "engine/peers/member/membership.h"
#include "engine/peers/swarm/loadmeter.h"
#include "engine/peers/swarm/swarm_parts.h"
#include "net/interfaces.h"
#include "net/loop.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum {
    THROTTLE_AHEAD_MS = 400,    /* of a limit are under way, and a round trip */
    THROTTLE_LEAD_MS = 2000,    /* without a block: it leads no more */
    THROTTLE_SAVED = 4 << 20,   /* bytes that a follower may catch up */
    THROTTLE_REFUSED_MS = 1000, /* a refusal counts so long, unless repeated */
};

/* The download of the highest priority from one person. */
struct throttle_lead {
    const struct swarm *swarm; /* or NULL */
    uint64_t progress;         /* bytes that came, by the priority */
    int64_t until_ms;
    bool is_awaited;
};

struct throttle {
    struct wake *wake;
    _Atomic(struct budget *) next; /* from another thread; or NULL */
    struct budget *budget;
    LIST_HEAD(, throttle_swarm) swarms;
    struct map *leads; /* by the name of the giver */
    struct urgency_trial trials[URGENCY_LINKS];
};

static const char *user_of(const struct member *m)
{
    return m->swarm->parties[m->party].user;
}

/* NULL: nothing limits it. */
static struct valve *valve_of(const struct member *m, enum speed_direction d)
{
    struct valve *v = &m->swarm->throttle.valves[d];

    return v->count == 0 || m->throttle.is_exempt ? NULL : v;
}

const struct valve_account *throttle_tightest(const struct member *m,
                                              enum speed_direction d)
{
    const struct valve *v = valve_of(m, d);

    return v != NULL ? valve_tightest(v, user_of(m)) : NULL;
}

/* ---- Waiting ----------------------------------------------------------- */

static void await_portion(struct swarm *s)
{
    int64_t down = valve_due_ms(&s->throttle.valves[SPEED_DOWN]);
    int64_t up = valve_due_ms(&s->throttle.valves[SPEED_UP]);
    int64_t due = down < up ? down : up, now = loop_now_ms(s->loop);

    if (s->throttle.paced_ms != 0 && s->throttle.paced_ms < due) {
        due = s->throttle.paced_ms;
    }
    if (due != VALVE_NEVER) {
        timer_start(s->throttle.timer, due > now ? due - now : 0);
    }
}

/* People come before connections: a new one costs nothing and has spent none.
 */
struct throttle_turn {
    uint64_t by_user, spent;
    uint32_t slot;
};

static int compare_turns(const void *left, const void *right)
{
    const struct throttle_turn *a = left, *b = right;

    if (a->by_user != b->by_user) {
        return a->by_user > b->by_user ? 1 : -1;
    }
    return (a->spent > b->spent) - (a->spent < b->spent);
}

static void go_on(struct swarm *s, enum speed_direction d)
{
    struct throttle_turn turns[MEMBERS_MAX];
    size_t count = 0;

    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];

        if (m != NULL && m->was_active) {
            turns[count++] = (struct throttle_turn){
                s->parties[m->party].spent[d], m->throttle.spent[d], i};
        }
    }
    qsort(turns, count, sizeof turns[0], compare_turns);
    for (size_t i = 0; i < count; i++) {
        struct member *m = s->members[turns[i].slot];

        if (m != NULL && d == SPEED_DOWN) {
            s->above->fill(s, m);
        } else if (m != NULL && peer_is_active(m->peer)) {
            if (m->meter.counts.in_flight > 0 &&
                m->up.total < BANDWIDTH_SLOW_START) {
                loadmeter_count(m); /* slow start waits for acknowledgements */
            }
            upload_pump(peer_upload(m->peer));
        }
    }
}

static void on_timer(void *arg)
{
    struct swarm *s = arg;

    s->throttle.paced_ms = 0;
    stopwatch_set(&s->throttle.yielding, false, loop_now_ms(s->loop));
    for (enum speed_direction d = 0; d < SPEED_DIRECTIONS; d++) {
        valve_collect(&s->throttle.valves[d], loop_now_ms(s->loop));
        go_on(s, d);
    }
    await_portion(s);
}

static size_t allow(struct member *m, enum speed_direction d, size_t blocks)
{
    struct valve *v = valve_of(m, d);

    if (v != NULL) {
        blocks =
            valve_allow(v, user_of(m), blocks, loop_now_ms(m->swarm->loop));
        await_portion(m->swarm);
    }
    return blocks;
}

static void spend(struct member *m, enum speed_direction d, uint64_t bytes)
{
    struct valve *v = valve_of(m, d);

    m->throttle.spent[d] += bytes;
    m->swarm->parties[m->party].spent[d] += bytes;
    if (v != NULL) {
        valve_spend(v, user_of(m), bytes, loop_now_ms(m->swarm->loop));
        await_portion(m->swarm);
    }
}

static void give_back_saved(struct member *m, enum speed_direction d,
                            uint64_t bytes)
{
    struct valve *v = valve_of(m, d);
    uint64_t *by_user = &m->swarm->parties[m->party].spent[d];

    m->throttle.spent[d] -= MIN(bytes, m->throttle.spent[d]);
    *by_user -= MIN(bytes, *by_user);
    if (v != NULL) {
        valve_credit(v, user_of(m), bytes);
    }
}

/* ---- Giving ------------------------------------------------------------ */

static struct urgency_ledger *ledger_of(const struct member *m)
{
    return &m->swarm->throttle.owner->budget->ledgers[m->throttle.link];
}

static void pump_at(struct swarm *s, int64_t due_ms)
{
    if (s->throttle.paced_ms == 0 || due_ms < s->throttle.paced_ms) {
        s->throttle.paced_ms = due_ms;
    }
    await_portion(s);
}

/* A turn that the pacer has booked is used, or the uplink would idle then. */
static bool yields_to_urgent(struct member *m, int64_t now_ms)
{
    int delay_ms;

    if (m->load.is_urgent || m->meter.flow.turn.bytes > 0) {
        return false;
    }
    delay_ms = urgency_delay_ms(ledger_of(m), &m->throttle.urgency, now_ms);
    if (delay_ms > 0) {
        pump_at(m->swarm, now_ms + delay_ms);
    }
    return delay_ms > 0;
}

static void note_refusal(struct member *m, bool is_refused)
{
    m->throttle.refused_ms = loop_now_ms(m->swarm->loop);
    urgency_set_refused(ledger_of(m), &m->throttle.urgency,
                        is_refused && m->load.is_urgent);
}

static unsigned may_send(void *arg, unsigned blocks)
{
    struct member *m = arg;
    const struct throttle *t = m->swarm->throttle.owner;
    int64_t now = loop_now_ms(m->swarm->loop), due = 0;

    if (t->budget->holds_uploads || m->throttle.is_paused[SPEED_UP]) {
        return 0;
    }
    if (yields_to_urgent(m, now)) {
        stopwatch_set(&m->throttle.held,
                      ledger_of(m)->refused > 0 && !loadmeter_yields(m), now);
        return 0;
    }
    blocks = (unsigned)allow(m, SPEED_UP, blocks);
    stopwatch_set(&m->throttle.held, blocks == 0, now);
    if (blocks == 0) {
        note_refusal(m, valve_awaits_total(&m->swarm->throttle.valves[SPEED_UP],
                                           user_of(m)));
        return 0;
    }
    blocks = loadmeter_allow(m, blocks, now, &due);
    note_refusal(m, blocks == 0);
    if (blocks == 0) {
        pump_at(m->swarm, due);
    }
    return blocks;
}

static void on_send(void *arg, size_t bytes)
{
    struct member *m = arg;

    loadmeter_spend(m, bytes, loop_now_ms(m->swarm->loop));
    urgency_sent(ledger_of(m), &m->throttle.urgency, m->load.is_urgent, bytes);
    spend(m, SPEED_UP, bytes);
}

static void on_saved(void *arg, size_t bytes)
{
    give_back_saved(arg, SPEED_UP, bytes);
}

/* Whether answers to `m` would take time from other computers' blocks, or from
 * a download of ours. Fills `line`. */
static bool competes_with_blocks(const struct member *m,
                                 struct upload_bandwidth *line)
{
    const uint64_t queue = loadmeter_read(line, loop_now_ms(m->swarm->loop));

    return queue > m->meter.computer->queue || line->down > 0;
}

static bool may_answer(void *arg)
{
    struct member *m = arg;
    struct swarm *s = m->swarm;
    const int64_t now = loop_now_ms(s->loop);
    const int64_t due = hash_share_due_ms(&s->parties[m->party].hash_share);
    struct upload_bandwidth line;

    if (due <= now || !competes_with_blocks(m, &line)) {
        return true;
    }
    pump_at(s, MIN(due, now + SWARM_POLL_MS)); /* the blocks may end sooner */
    return false;
}

static void on_answer(void *arg, size_t bytes, int64_t work_us)
{
    struct member *m = arg;
    const struct valve *v = valve_of(m, SPEED_UP);
    struct upload_bandwidth line;

    if (competes_with_blocks(m, &line)) {
        const struct hash_share_answer a = {
            .work_us = work_us,
            .bytes = bytes,
            .rtt_us = peer_rtt_us(m->peer),
            .upload_rate = line.best,
            .limit = v != NULL ? valve_lowest(v, user_of(m)) : 0};

        hash_share_charge(&m->swarm->parties[m->party].hash_share, &a,
                          loop_now_ms(m->swarm->loop));
    }
}

void throttle_poll(struct member *m, int64_t now_ms)
{
    struct throttle *t = m->swarm->throttle.owner;
    struct throttle_member *own = &m->throttle;

    if (t == NULL) {
        return;
    }
    if (m->meter.counts.acked > own->acked) {
        urgency_acked(ledger_of(m), m->load.is_urgent,
                      m->meter.counts.acked - own->acked);
        own->acked = m->meter.counts.acked;
    }
    if (upload_waiting(peer_upload(m->peer)) == 0 ||
        now_ms - own->refused_ms >= THROTTLE_REFUSED_MS) {
        urgency_set_refused(ledger_of(m), &own->urgency, false);
    }
    if (m->load.is_urgent && m->meter.counts.queue > BUDGET_BLOCK) {
        urgency_poll(&t->trials[own->link], ledger_of(m), now_ms);
    }
}

uint64_t throttle_upload_limit(const struct member *m)
{
    const struct valve *v = valve_of(m, SPEED_UP);

    return v != NULL ? budget_lowest(m->swarm->throttle.owner->budget, SPEED_UP,
                                     "", "")
                     : 0;
}

/* While we super-seed, a taker waits for the item's limit also between its own
 * requests, since all new pieces pass it. */
unsigned throttle_held_percent(const struct member *m)
{
    const struct valve_account *a = throttle_tightest(m, SPEED_UP);

    if (a != NULL && m->swarm->is_spreading) {
        return MAX(m->throttle.held.percent, a->wait.percent);
    }
    return m->throttle.held.percent;
}

const struct budget_rule *throttle_holds_taker(const struct member *m)
{
    const struct valve_account *a = throttle_tightest(m, SPEED_UP);

    return a != NULL && throttle_held_percent(m) >= STOPWATCH_MOSTLY
               ? &a->bucket->rule
               : NULL;
}

/* ---- Priorities -------------------------------------------------------- */

static bool leads(const struct throttle_lead *l)
{
    return l != NULL && l->swarm != NULL &&
           loop_now_ms(l->swarm->loop) < l->until_ms;
}

static void wake_followers(struct throttle *t, struct throttle_lead *l)
{
    struct throttle_swarm *o;

    if (!l->is_awaited) {
        return;
    }
    l->is_awaited = false;
    LIST_FOREACH(o, &t->swarms, link)
    {
        if (o->yielding.is_running) {
            timer_start(o->timer, 0);
        }
    }
}

/* It gets all of a limit of the giver's, so nobody takes any of that from it.
 * The highest priority gets nine tenths of one that is shared. */
static bool fills_their_limit(const struct member *m)
{
    const uint64_t most =
        compression_file_bytes(&m->throttle.received, m->load.limit);

    return most > 0 && m->down.per_second > 0.93 * (double)most;
}

bool throttle_holds_download(const struct member *m)
{
    const struct valve_account *a = throttle_tightest(m, SPEED_DOWN);

    return a != NULL && a->wait.percent >= STOPWATCH_MOSTLY;
}

/* Else what it gets says nothing of what the others may have. */
static bool waits_for_line(const struct member *m)
{
    return peer_requests(m->peer) > 0 && !fills_their_limit(m) &&
           !throttle_holds_download(m);
}

static void advance_lead(struct member *m, uint64_t bytes)
{
    const struct swarm *s = m->swarm;
    struct throttle *t = s->throttle.owner;
    struct throttle_lead *l;

    if (s->throttle.priority <= 1) {
        return;
    }
    l = map_get_text(t->leads, user_of(m));
    if (l == NULL) {
        l = mem_calloc(1, sizeof *l);
        (void)map_put_text(t->leads, user_of(m), l);
    }
    if (!leads(l) || l->swarm == s ||
        (l->swarm->throttle.priority < s->throttle.priority &&
         waits_for_line(m))) {
        l->swarm = waits_for_line(m) ? s : NULL;
        l->progress += bytes / s->throttle.priority;
        l->until_ms = loop_now_ms(s->loop) + THROTTLE_LEAD_MS;
        wake_followers(t, l);
    }
}

static size_t follow(struct member *m, size_t blocks)
{
    struct throttle_swarm *own = &m->swarm->throttle;
    struct throttle_member *f = &m->throttle;
    struct throttle_lead *l = NULL;
    size_t earned;

    if (own->owner != NULL && map_count(own->owner->leads) > 0) {
        l = map_get_text(own->owner->leads, user_of(m));
    }
    if (!leads(l) || l->swarm->throttle.priority <= own->priority) {
        f->is_following = false;
        return blocks;
    }
    if (!f->is_following) {
        f->followed = l->progress;
    } else if (l->progress - f->followed > THROTTLE_SAVED) {
        f->followed = l->progress - THROTTLE_SAVED;
    }
    f->is_following = true;
    earned = (size_t)(l->progress - f->followed) * own->priority / BUDGET_BLOCK;
    if (earned >= blocks) {
        return blocks;
    }
    l->is_awaited = true;
    stopwatch_set(&own->yielding, true, loop_now_ms(m->swarm->loop));
    return earned;
}

/* ---- Loading ----------------------------------------------------------- */

/* All that is under way may come at once, after a giver has hesitated. */
uint32_t throttle_window(const struct member *m, uint32_t blocks)
{
    const struct valve *v = valve_of(m, SPEED_DOWN);
    uint64_t rate = v != NULL ? valve_lowest(v, user_of(m)) : 0;
    uint64_t most =
        (rate * (THROTTLE_AHEAD_MS + m->rtt_ms) / 1000 + PACE_LEAST) /
        BUDGET_BLOCK;

    if (m->throttle.is_paused[SPEED_DOWN]) {
        return 0;
    }
    return rate > 0 && most < blocks ? (uint32_t)most : blocks;
}

size_t throttle_may_ask(struct member *m, size_t blocks)
{
    size_t allowed = follow(m, allow(m, SPEED_DOWN, blocks));

    if (allowed < blocks) {
        pace_held(&m->pace);
    }
    return allowed;
}

void throttle_asked(struct member *m, uint64_t bytes)
{
    if (m->throttle.is_following) {
        m->throttle.followed += bytes / m->swarm->throttle.priority;
    }
    spend(m, SPEED_DOWN, bytes);
}

void throttle_came(struct member *m, uint64_t bytes, uint64_t saved)
{
    give_back_saved(m, SPEED_DOWN, saved);
    compression_note_sent(&m->throttle.received, bytes, bytes - saved);
    advance_lead(m, bytes);
}

void throttle_refused(struct member *m, uint64_t bytes)
{
    struct valve *v = valve_of(m, SPEED_DOWN);

    if (v != NULL) {
        valve_refund(v, user_of(m), bytes);
    }
}

/* ---- Swarms ------------------------------------------------------------ */

bool throttle_is_paused(const struct swarm *s, enum speed_direction d,
                        const char *user)
{
    return s->throttle.owner != NULL &&
           budget_find_pause(s->throttle.owner->budget, d,
                             membership_group(s->membership), s->m->name,
                             user) != NULL;
}

/* Those who share a ledger must be under the same limit for all. */
static enum urgency_link link_of(const struct member *m, const struct budget *b)
{
    if (b->exempts_lan && b->count > 0) {
        return m->throttle.is_exempt ? URGENCY_LAN : URGENCY_INTERNET;
    }
    return m->meter.is_remote ? URGENCY_INTERNET : URGENCY_LAN;
}

void throttle_joined(struct swarm *s, struct member *m)
{
    static const struct upload_gate gate = {may_send, on_send, on_saved,
                                            may_answer, on_answer};
    struct upload *u = peer_upload(m->peer);
    const struct throttle_member old = m->throttle;
    const struct budget *b;

    if (s->throttle.owner == NULL) {
        return;
    }
    b = s->throttle.owner->budget;
    m->throttle = (struct throttle_member){
        .held = old.held, /* for `why`, until it is measured anew */
        .acked = old.acked,
        .is_exempt = b->exempts_lan && b->count > 0 &&
                     m->way.kind != WAY_RELAY &&
                     interfaces_are_near(peer_address(m->peer))};
    for (enum speed_direction d = 0; d < SPEED_DIRECTIONS; d++) {
        m->throttle.is_paused[d] = throttle_is_paused(s, d, user_of(m));
        if (m->throttle.is_paused[d] != old.is_paused[d]) {
            timer_start(s->tick, 0); /* it chokes, and withdraws requests */
        }
    }
    m->throttle.link = link_of(m, b);
    upload_set_gate(u, &gate, m);
}

void throttle_left(struct member *m)
{
    if (m->swarm->throttle.owner != NULL) {
        urgency_leave(ledger_of(m), &m->throttle.urgency);
    }
}

static void open_valve(struct swarm *s, enum speed_direction d)
{
    valve_close(&s->throttle.valves[d]);
    valve_init(
        &s->throttle.valves[d], s->throttle.owner->budget, d,
        membership_group(s->membership), s->m->name, s->m->size,
        budget_weight(s->throttle.priority, d, s->state.now == SWARM_SERVING));
}

void throttle_completed(struct swarm *s)
{
    if (s->throttle.priority > 1) {
        open_valve(s, SPEED_UP);
        timer_start(s->throttle.timer, 0);
    }
}

static void apply_budget(struct swarm *s)
{
    struct budget *b = s->throttle.owner->budget;
    const char *group = membership_group(s->membership);

    s->throttle.priority = budget_priority(b, group, s->m->name);
    for (enum speed_direction d = 0; d < SPEED_DIRECTIONS; d++) {
        open_valve(s, d);
    }
    for (uint32_t i = 0; i < s->slots; i++) {
        if (s->members[i] != NULL && s->members[i]->was_active) {
            throttle_joined(s, s->members[i]);
            timer_start(s->throttle.timer, 0);
        }
    }
}

void throttle_enter(struct swarm *s, struct throttle *t)
{
    if (t != NULL) {
        s->throttle.owner = t;
        s->throttle.swarm = s;
        s->throttle.timer = timer_new(s->loop, on_timer, s);
        LIST_INSERT_HEAD(&t->swarms, &s->throttle, link);
        apply_budget(s);
    }
}

void throttle_leave(struct swarm *s)
{
    struct throttle *t = s->throttle.owner;
    struct throttle_lead *l;
    size_t cursor = 0;

    if (t == NULL) {
        return;
    }
    LIST_REMOVE(&s->throttle, link);
    while ((l = map_next(t->leads, &cursor, NULL, NULL)) != NULL) {
        if (l->swarm == s) {
            l->swarm = NULL;
            wake_followers(t, l);
        }
    }
    valve_close(&s->throttle.valves[SPEED_DOWN]);
    valve_close(&s->throttle.valves[SPEED_UP]);
    timer_free(s->throttle.timer);
}

void throttle_lap(struct swarm *s, int64_t begin_ms, int64_t now_ms)
{
    valve_lap(&s->throttle.valves[SPEED_DOWN], begin_ms, now_ms);
    valve_lap(&s->throttle.valves[SPEED_UP], begin_ms, now_ms);
    stopwatch_lap(&s->throttle.yielding, begin_ms, now_ms);
    stopwatch_set(&s->throttle.yielding, false, now_ms); /* it asks anew */
    for (uint32_t i = 0; i < s->party_count; i++) {
        s->parties[i].spent[SPEED_DOWN] /= 2;
        s->parties[i].spent[SPEED_UP] /= 2;
    }
    for (uint32_t i = 0; i < s->slots; i++) {
        struct member *m = s->members[i];

        if (m == NULL || !m->was_active) {
            continue;
        }
        m->throttle.spent[SPEED_DOWN] -= m->throttle.spent[SPEED_DOWN] / 2;
        m->throttle.spent[SPEED_UP] -= m->throttle.spent[SPEED_UP] / 2;
        stopwatch_lap(&m->throttle.held, begin_ms, now_ms);
        if (upload_waiting(peer_upload(m->peer)) == 0) {
            stopwatch_set(&m->throttle.held, false, now_ms);
        }
    }
}

void throttle_rest(struct swarm *s)
{
    valve_rest(&s->throttle.valves[SPEED_DOWN]);
    valve_rest(&s->throttle.valves[SPEED_UP]);
}

/* ---- Life -------------------------------------------------------------- */

static void on_budget(void *arg)
{
    struct throttle *t = arg;
    struct budget *old = t->budget, *next = atomic_exchange(&t->next, NULL);
    struct throttle_swarm *o;

    if (next == NULL) {
        return;
    }
    t->budget = next;
    memset(t->trials, 0, sizeof t->trials); /* the ledgers begin anew */
    LIST_FOREACH(o, &t->swarms, link)
    {
        apply_budget(o->swarm);
    }
    budget_unref(old);
}

struct throttle *throttle_new(struct loop *l)
{
    struct throttle *t = mem_calloc(1, sizeof *t);

    t->wake = wake_new(l, on_budget, t);
    t->budget = budget_new(NULL, 0, 0);
    t->leads = map_new();
    return t;
}

void throttle_free(struct throttle *t)
{
    if (t == NULL) {
        return;
    }
    wake_free(t->wake);
    budget_unref(t->budget);
    budget_unref(atomic_load(&t->next));
    map_free(t->leads, free);
    free(t);
}

void throttle_set_budget(struct throttle *t, struct budget *b)
{
    budget_unref(atomic_exchange(&t->next, budget_ref(b)));
    wake_send(t->wake);
}
