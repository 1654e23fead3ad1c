/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "nat/caller.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "crypto/random.h"
#include "util/mem.h"
#include "util/log.h"

enum {
    TICK_MS = 500,
    /* Without an answer by then, the other's clock may show another day. */
    OTHER_DAYS_MS = 8000,
    WATCH_MS = 1500,   /* between two polls for a later address record */
    RECHECK_MS = 3000, /* is our call still in a mailbox? Others write there */
    REFUSED_MS = 10000,
    LAST_CHANCE_MS = 15000, /* for a record that is found late */
    SLOW_DHT_MS = 15000,    /* for two rounds of look-ups */
    LOCATES_MAX = 3,
    DAYS = 3, /* today, yesterday, tomorrow */
};

struct caller_day {
    struct caller *caller;
    struct record_keys keys;
    struct dht_job *lookup;
    struct dht_result nodes;
    bool has_record;
    struct address_record record; /* with the highest seq */
};

struct caller_mailbox {
    struct caller *caller;
    struct dht_job *job;
    int64_t due;
};

struct caller {
    struct dht *dht;
    uint8_t secret[TUNNEL_SECRET_SIZE];
    int64_t newer_than;
    const struct caller_hooks *hooks;
    void *arg;

    struct meet_now now; /* of the last run */
    bool has_run, has_news;
    int64_t started_at, deadline;
    enum tunnel_step step;

    struct dht_job *locate;
    unsigned locates;
    struct caller_day days[DAYS];
    bool tried_other_days;
    bool is_heard; /* some node has answered */
    struct dht_job *watch;
    int64_t watch_at;
    size_t watched;

    /* The call that is out. */
    struct caller_day *day; /* NULL: none yet */
    struct address_record record;
    struct record_call call;
    struct caller_mailbox mailboxes[RECORD_MAILBOXES];
    enum tunnel_failure path_failure;
};

/* ---- Finding the record ---- */

static void on_record(void *user, const struct dht_item *item)
{
    struct caller_day *d = user;
    struct address_record record;

    if (record_read_address(&d->keys, item, &record) &&
        record.time > d->caller->newer_than &&
        (!d->has_record || record.time > d->record.time)) {
        log_trace("meet", "found the peer's address record, written %lld s ago",
                  (long long)(d->caller->now.wall - record.time));
        d->record = record;
        d->has_record = true;
        d->caller->has_news = true;
    }
}

static void on_nodes(void *user, const struct dht_result *result)
{
    struct caller_day *d = user;

    d->lookup = NULL;
    d->nodes = *result;
    d->caller->is_heard |= result->answered > 0;
    d->caller->has_news = true;
}

static void on_own_address(void *user, const struct dht_result *result)
{
    struct caller *c = user;

    c->locate = NULL;
    c->has_news = true;
    if (result->answered == 0) {
        c->locates = LOCATES_MAX;
    }
}

static void look_up(struct caller *c, struct caller_day *d)
{
    if (d->lookup == NULL) {
        d->lookup = dht_lookup(c->dht, d->keys.address.public_key, on_record,
                               on_nodes, d);
    }
}

static bool is_fresh(const struct caller *c, const struct address_record *r)
{
    return llabs(c->now.wall - r->time) <= TUNNEL_FRESH_S;
}

/* A record from a clock that was ahead must not hide a fresh one. Around
 * midnight two days have the same record, and the later day lasts. */
static bool is_better(const struct caller *c, const struct caller_day *a,
                      const struct caller_day *b)
{
    if (is_fresh(c, &a->record) != is_fresh(c, &b->record)) {
        return is_fresh(c, &a->record);
    }
    if (a->record.time != b->record.time) {
        return a->record.time > b->record.time;
    }
    return a->keys.day > b->keys.day;
}

static struct caller_day *best_day(struct caller *c)
{
    struct caller_day *best = NULL;

    for (struct caller_day *d = c->days; d < c->days + DAYS; d++) {
        if (d->has_record && (best == NULL || is_better(c, d, best))) {
            best = d;
        }
    }
    return best;
}

/* Finding no record proves nothing, so today gets a second try too. */
static void try_other_days(struct caller *c)
{
    const struct caller_day *today = &c->days[0];
    const bool is_hopeful = today->has_record && is_fresh(c, &today->record);

    if (c->tried_other_days || c->newer_than > 0 || !c->is_heard ||
        (is_hopeful && c->now.ms < c->started_at + OTHER_DAYS_MS)) {
        return;
    }
    log_trace("meet", "also looking under yesterday's and tomorrow's keys");
    c->tried_other_days = true;
    for (size_t i = is_hopeful ? 1 : 0; i < DAYS; i++) {
        look_up(c, &c->days[i]);
    }
}

/* In a slow DHT, the record of a new tracker may arrive during our look-ups. */
static void try_again(struct caller *c)
{
    const int64_t age = c->now.ms - c->started_at;

    if (c->newer_than > 0 || best_day(c) != NULL || age < SLOW_DHT_MS ||
        !c->now.knows_own) {
        return;
    }
    c->deadline = c->started_at + TUNNEL_CALL_SEARCH_MS - LAST_CHANCE_MS;
    if (age < TUNNEL_CALL_MS) {
        look_up(c, &c->days[0]);
    }
}

static void on_watched(void *user, const struct dht_address *node,
                       enum dht_status status, const struct dht_item *item)
{
    struct caller_day *d = user;

    (void)node, (void)status;
    d->caller->watch = NULL;
    on_record(d, item);
}

/* Today's nodes take turns with those of the record, if its day is another:
 * a computer that wakes publishes under today's keys. */
static void watch(struct caller *c)
{
    struct caller_day *d = c->watched % 2 == 0 ? c->day : &c->days[0];

    if (c->now.ms < c->watch_at) {
        return;
    }
    c->watch_at = c->now.ms + WATCH_MS;
    c->watched++;
    if (d->lookup == NULL && d->nodes.count > 0) {
        const size_t node =
            c->watched / 2 % MIN(d->nodes.count, DHT_REPLICAS / 2);

        dht_cancel(c->watch);
        c->watch =
            dht_get(c->dht, &d->nodes.nearest[node], d->keys.address.public_key,
                    d->has_record ? d->record.time : DHT_NO_SEQ, on_watched, d);
    }
}

/* ---- The call ---- */

static bool merge_call(void *user, const struct dht_item *stored,
                       struct dht_item *next)
{
    const struct caller_mailbox *m = user;
    const struct caller *c = m->caller;
    struct call_record calls;

    record_read_calls(&c->day->keys, stored, &calls);
    if (!record_add_call(&calls, &c->call)) {
        return false;
    }
    record_write_calls(&c->day->keys, &calls, next);
    return true;
}

static void on_posted(void *user, const struct dht_address *node,
                      enum dht_status status, const struct dht_item *item)
{
    struct caller_mailbox *m = user;

    (void)node, (void)item;
    m->job = NULL;
    m->due =
        m->caller->now.ms + (status == DHT_REFUSED ? REFUSED_MS : RECHECK_MS);
}

static void stop_posting(struct caller *c)
{
    for (size_t i = 0; i < RECORD_MAILBOXES; i++) {
        dht_cancel(c->mailboxes[i].job);
        c->mailboxes[i] = (struct caller_mailbox){.caller = c};
    }
}

static void post(struct caller *c)
{
    for (size_t i = 0; i < c->record.mailbox_count; i++) {
        struct caller_mailbox *m = &c->mailboxes[i];

        if (m->job == NULL && c->now.ms >= m->due) {
            m->job = dht_update(c->dht, &c->record.mailboxes[i],
                                &c->day->keys.calls, merge_call, on_posted, m);
        }
    }
}

static void set_step(struct caller *c, enum tunnel_step step)
{
    if (step != c->step) {
        c->step = step;
        c->hooks->on_step(c->arg, step);
    }
}

static void punch(struct caller *c, const struct path_addresses *other)
{
    const bool searches = (c->now.own.port4 == 0) != (other->port4 == 0);
    const int64_t latest = c->started_at + TUNNEL_CALL_SEARCH_MS;
    struct path_plan plan;

    c->deadline =
        MAX(c->started_at + TUNNEL_CALL_MS, c->now.ms + LAST_CHANCE_MS);
    c->deadline = searches ? latest : MIN(c->deadline, latest);
    c->path_failure = TUNNEL_OK;
    c->call.addresses = c->now.own;
    random_fill(c->call.nonce, sizeof c->call.nonce);
    record_plan(c->secret, PATH_CALLER, c->call.nonce, &c->now.own, other,
                &plan);
    c->hooks->punch(c->arg, &plan);
    mem_wipe(&plan, sizeof plan);
    set_step(c, searches ? TUNNEL_STEP_SEARCH : TUNNEL_STEP_PUNCH);
}

/* A later record with the same addresses needs no new path. */
static void update_call(struct caller *c)
{
    struct caller_day *d = best_day(c);
    bool has_moved;

    if (d == NULL || !c->now.knows_own) {
        return;
    }
    has_moved =
        c->day == NULL ||
        !record_same_addresses(&c->record.addresses, &d->record.addresses) ||
        !record_same_addresses(&c->call.addresses, &c->now.own);
    if (has_moved) {
        punch(c, &d->record.addresses);
    }
    if (has_moved || d != c->day || d->record.time != c->record.time) {
        stop_posting(c);
        c->day = d;
        c->record = d->record;
        c->call.epoch = d->record.epoch;
    }
}

/* ---- The attempt ---- */

static void start(struct caller *c)
{
    static const int offsets[DAYS] = {0, -1, 1};

    c->has_run = true;
    c->started_at = c->now.ms;
    c->deadline = c->now.ms + TUNNEL_CALL_MS;
    for (size_t i = 0; i < DAYS; i++) {
        c->days[i].caller = c;
        record_keys(c->secret, c->now.wall / RECORD_DAY_S + offsets[i],
                    &c->days[i].keys);
    }
    look_up(c, &c->days[0]);
    c->hooks->on_step(c->arg, TUNNEL_STEP_DHT);
}

static bool is_looking(const struct caller *c)
{
    for (size_t i = 0; i < DAYS; i++) {
        if (c->days[i].lookup != NULL) {
            return true;
        }
    }
    return c->locate != NULL;
}

/* While a look-up runs, a later record may still change the outcome. */
static enum tunnel_failure outcome(const struct caller *c)
{
    if (c->now.ms < c->deadline &&
        (is_looking(c) || (c->day != NULL && c->path_failure == TUNNEL_OK))) {
        return TUNNEL_OK;
    }
    if (c->day == NULL) {
        return c->is_heard && c->now.knows_own ? TUNNEL_NO_RECORD
                                               : TUNNEL_DHT_SILENT;
    }
    if (c->path_failure == TUNNEL_BOTH_STRICT) {
        return TUNNEL_BOTH_STRICT;
    }
    return c->now.wall - c->record.time > TUNNEL_FRESH_S ? TUNNEL_LAST_SEEN
                                                         : TUNNEL_NO_ANSWER;
}

enum tunnel_failure caller_run(struct caller *c, const struct meet_now *now)
{
    c->now = *now;
    c->has_news = false;
    if (!c->has_run) {
        start(c);
    }
    if (!now->knows_own && c->locate == NULL && c->locates < LOCATES_MAX) {
        c->locates++;
        c->locate = dht_locate(c->dht, on_own_address, c);
    }
    if (now->knows_own && c->step == TUNNEL_STEP_DHT) {
        set_step(c, TUNNEL_STEP_LOOKUP);
    }
    if (c->day != NULL && c->hooks->is_answered(c->arg)) {
        stop_posting(c);
        return outcome(c);
    }
    update_call(c);
    try_other_days(c);
    try_again(c);
    if (c->day != NULL && c->path_failure == TUNNEL_OK) {
        post(c);
        watch(c);
    }
    return outcome(c);
}

int64_t caller_due(const struct caller *c)
{
    return c->has_news || !c->has_run ? 0 : c->now.ms + TICK_MS;
}

void caller_path_ended(struct caller *c, enum path_end why)
{
    c->path_failure =
        why == PATH_BOTH_STRICT ? TUNNEL_BOTH_STRICT : TUNNEL_NO_ANSWER;
    c->has_news = true;
    stop_posting(c);
}

enum tunnel_cause caller_cause(const struct caller *c)
{
    if (outcome(c) == TUNNEL_DHT_SILENT) {
        return c->now.silence;
    }
    if (c->day != NULL && is_fresh(c, &c->record) &&
        memcmp(c->record.addresses.ip4, c->call.addresses.ip4,
               sizeof c->call.addresses.ip4) == 0) {
        return TUNNEL_CAUSE_SAME_NAT;
    }
    return TUNNEL_CAUSE_NONE;
}

int64_t caller_last_seen(const struct caller *c)
{
    return c->record.time;
}

struct caller *caller_new(struct dht *d,
                          const uint8_t secret[TUNNEL_SECRET_SIZE],
                          int64_t newer_than, const struct caller_hooks *hooks,
                          void *arg)
{
    struct caller *c = mem_calloc(1, sizeof *c);

    c->dht = d;
    memcpy(c->secret, secret, sizeof c->secret);
    c->newer_than = newer_than;
    c->hooks = hooks;
    c->arg = arg;
    return c;
}

void caller_free(struct caller *c)
{
    if (c == NULL) {
        return;
    }
    stop_posting(c);
    dht_cancel(c->locate);
    dht_cancel(c->watch);
    for (size_t i = 0; i < DAYS; i++) {
        dht_cancel(c->days[i].lookup);
    }
    mem_wipe(c, sizeof *c);
    free(c);
}
