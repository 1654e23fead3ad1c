/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "nat/caller.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "crypto/random.h"
#include "nat/neighbours.h"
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
    AFTER_LOSS_MS = 5000,   /* in which a new attempt counts as a redial */
    REDIAL_SPREAD_MS = 3000,
    BUSY_CALLS = 3,        /* recent ones, which use up a mailbox's budget */
    BAN_WINDOW_MS = 10000, /* in which a node counts packets */
    CENSUS_MS = 4000,      /* in which a redial's neighbours show up */
    /* In a crowd, each wait has this much for each neighbour. */
    START_SHARE_MS = 600,
    POST_SHARE_MS = 150,
    HOP_SHARE_MS = 300,
    RECHECK_SHARE_MS = 250,
    DEADLINE_SHARE_MS = 400,
    WATCH_SHARE_MS = 250,
    NEIGHBOURS_MAX = 48, /* that count; the waits must fit into an attempt */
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
    bool has_written; /* this job has tried to */
    bool has_failed;
    bool is_postponed; /* the mailbox was busy */
};

struct caller {
    struct dht *dht;
    uint8_t secret[TUNNEL_SECRET_SIZE];
    int64_t newer_than;
    struct caller_history *history;
    const struct caller_hooks *hooks;
    void *arg;

    struct meet_now now; /* of the last run */
    bool has_run, has_news;
    int64_t started_at, deadline;
    int64_t delay_ms;    /* before the first look-up */
    bool has_begun;      /* the delay is over */
    bool is_redial;      /* a path was just lost */
    unsigned neighbours; /* an estimate; 0 unless they are a crowd */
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
    size_t own_mailbox; /* the first to be used, and in a crowd the only one */
    int64_t others_at;  /* when the other mailboxes may follow */
    enum tunnel_failure path_failure;
};

/* A random number below `limit`, or 0. */
static int64_t spread(int64_t limit)
{
    return limit > 0 ? random_below((uint32_t)limit) : 0;
}

/* A wait that grows with the crowd. */
static int64_t share(const struct caller *c, int64_t each_ms)
{
    return MIN(c->neighbours, NEIGHBOURS_MAX) * each_ms;
}

/* The time since the first look-up. */
static int64_t age_of(const struct caller *c)
{
    return c->now.ms - c->started_at - c->delay_ms;
}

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

    if (c->tried_other_days || c->newer_than > 0 || !c->is_heard) {
        return;
    }
    if (is_hopeful && (age_of(c) < OTHER_DAYS_MS || c->neighbours > 0)) {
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
    const int64_t age = age_of(c);

    if (c->newer_than > 0 || best_day(c) != NULL || age < SLOW_DHT_MS ||
        !c->now.knows_own) {
        return;
    }
    c->deadline = MAX(c->deadline,
                      c->started_at + TUNNEL_CALL_SEARCH_MS - LAST_CHANCE_MS);
    if (age < TUNNEL_CALL_MS) {
        look_up(c, &c->days[0]);
    }
}

static void on_watched(void *user, const struct dht_address *node,
                       enum dht_status status, const struct dht_item *item)
{
    struct caller_day *d = user;
    struct caller *c = d->caller;

    (void)node;
    c->watch = NULL;
    /* A crowd polls rarely, so a node without the record does not count. */
    if (c->neighbours > 0 && (status != DHT_OK || item != NULL)) {
        c->watch_at = MIN(c->watch_at, c->now.ms + WATCH_MS);
    }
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
    /* A crowd's look-ups and first calls use up the budget of one window. */
    if (c->neighbours > 0 && age_of(c) < BAN_WINDOW_MS) {
        return;
    }
    c->watch_at = c->now.ms + WATCH_MS;
    c->watched++;
    if (c->neighbours > 0) {
        c->watch_at += spread(share(c, WATCH_SHARE_MS));
        c->watched += 2 * (size_t)random_below(DHT_REPLICAS);
    }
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

/* Each caller of a crowd uses one mailbox, so this one shows a share of them.
 */
static void note_neighbours(struct caller *c, unsigned count)
{
    if (count >= (c->is_redial ? 1 : NEIGHBOURS_CROWD)) {
        c->neighbours = MAX(c->neighbours, count * RECORD_MAILBOXES);
        c->history->neighbours = c->neighbours;
    }
    if (!c->is_redial) {
        c->others_at = 0;
    }
    c->has_news = true;
}

static bool is_used(const struct caller *c, const struct caller_mailbox *m)
{
    return m == &c->mailboxes[c->own_mailbox] ||
           (c->neighbours == 0 && c->now.ms >= c->others_at);
}

static bool merge_call(void *user, const struct dht_item *stored,
                       struct dht_item *next)
{
    struct caller_mailbox *m = user;
    struct caller *c = m->caller;
    struct call_record calls;
    unsigned count;

    record_read_calls(&c->day->keys, stored, &calls);
    count = neighbours_count(&calls, &c->call, c->now.wall);
    note_neighbours(c, count);
    if (!is_used(c, m) || !record_add_call(&calls, &c->call)) {
        return false;
    }
    /* Neighbours who repeat a lost write at once would collide again. */
    m->is_postponed = (count > 0 && m->has_written) ||
                      (count >= BUSY_CALLS && !m->is_postponed);
    if (m->is_postponed) {
        return false;
    }
    m->has_written = true;
    record_write_calls(&c->day->keys, &calls, next);
    return true;
}

/* The time until the next visit to a mailbox that has worked. */
static int64_t recheck_delay(const struct caller_mailbox *m)
{
    const struct caller *c = m->caller;

    if (c->neighbours == 0) {
        return m->is_postponed ? TICK_MS : RECHECK_MS;
    }
    if (m->is_postponed && !c->is_redial) {
        return TICK_MS + spread(share(c, POST_SHARE_MS));
    }
    return BAN_WINDOW_MS + spread(share(c, RECHECK_SHARE_MS));
}

/* Pick another mailbox at random, if possible one that has not failed. */
static struct caller_mailbox *change_mailbox(struct caller *c)
{
    const size_t count = MAX(c->record.mailbox_count, 1);
    size_t next = c->own_mailbox + 1 + (size_t)spread((int64_t)count - 1);

    for (size_t i = 0; i < count && c->mailboxes[next % count].has_failed;
         i++) {
        next++;
    }
    c->own_mailbox = next % count;
    return &c->mailboxes[c->own_mailbox];
}

static void on_posted(void *user, const struct dht_address *node,
                      enum dht_status status, const struct dht_item *item)
{
    struct caller_mailbox *m = user, *next;
    struct caller *c = m->caller;
    const bool is_own = m == &c->mailboxes[c->own_mailbox];

    (void)node, (void)item;
    c->has_news = true;
    m->job = NULL;
    m->has_written = false;
    m->has_failed = status == DHT_SILENT || status == DHT_REFUSED;
    m->due =
        c->now.ms + (status == DHT_REFUSED ? REFUSED_MS : recheck_delay(m));
    if (is_own && m->has_failed) {
        /* The other mailboxes have to take this one's share of a crowd. */
        next = change_mailbox(c);
        next->due = MAX(next->due, c->now.ms + spread(share(c, HOP_SHARE_MS)));
    } else if (is_own && c->neighbours > 0 && !m->is_postponed) {
        /* The peer may not be reading this one. */
        change_mailbox(c)->due = m->due;
    }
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

        if (is_used(c, m) && m->job == NULL && c->now.ms >= m->due) {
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

    c->deadline = MAX(c->started_at + c->delay_ms + TUNNEL_CALL_MS,
                      c->now.ms + LAST_CHANCE_MS + share(c, DEADLINE_SHARE_MS));
    c->deadline = searches ? latest : MIN(c->deadline, latest);
    c->path_failure = TUNNEL_OK;
    c->call.addresses = c->now.own;
    neighbours_make_nonce(c->now.wall, c->call.nonce);
    record_plan(c->secret, PATH_CALLER, c->call.nonce, &c->now.own, other,
                &plan);
    c->hooks->punch(c->arg, &plan);
    mem_wipe(&plan, sizeof plan);
    set_step(c, searches ? TUNNEL_STEP_SEARCH : TUNNEL_STEP_PUNCH);
}

/* The other mailboxes wait for the first one's reply, which tells whether there
 * is a crowd. A redial waits longer, since its neighbours start with it. It
 * loses nothing: the first record is most likely from before the peer's stop.
 */
static void choose_mailbox(struct caller *c, const struct address_record *r)
{
    const bool is_first = c->day == NULL;
    uint8_t *last_ip4 = c->history->ip4;
    /* If our own address has changed, the peer and its record are fine. */
    const bool has_same_ip = memcmp(last_ip4, c->now.own.ip4, 4) == 0;

    memcpy(last_ip4, c->now.own.ip4, 4);
    c->is_redial = c->is_redial && is_first && has_same_ip;
    c->own_mailbox = (size_t)spread((int64_t)r->mailbox_count);
    c->others_at = c->now.ms + (c->is_redial ? CENSUS_MS : TICK_MS);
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
        choose_mailbox(c, &d->record);
        c->day = d;
        c->record = d->record;
        c->call.epoch = d->record.epoch;
    }
}

/* ---- The attempt ---- */

static int64_t choose_delay(const struct caller *c)
{
    if (c->neighbours > 0) {
        return spread(share(c, START_SHARE_MS));
    }
    return c->is_redial && c->history->was_closed ? spread(REDIAL_SPREAD_MS)
                                                  : 0;
}

static void start(struct caller *c)
{
    static const int offsets[DAYS] = {0, -1, 1};

    c->has_run = true;
    c->started_at = c->now.ms;
    c->neighbours = c->history->neighbours;
    c->is_redial = c->now.ms < c->history->redial_until_ms;
    c->delay_ms = choose_delay(c);
    c->deadline = c->now.ms + c->delay_ms + TUNNEL_CALL_MS;
    for (size_t i = 0; i < DAYS; i++) {
        c->days[i].caller = c;
        record_keys(c->secret, c->now.wall / RECORD_DAY_S + offsets[i],
                    &c->days[i].keys);
    }
    c->hooks->on_step(c->arg, TUNNEL_STEP_DHT);
}

static bool is_looking(const struct caller *c)
{
    for (size_t i = 0; i < DAYS; i++) {
        if (c->days[i].lookup != NULL) {
            return true;
        }
    }
    return c->locate != NULL || !c->has_begun;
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
    if (age_of(c) < 0) {
        return TUNNEL_OK;
    }
    if (!c->has_begun) {
        c->has_begun = true;
        look_up(c, &c->days[0]);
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
    if (c->day != NULL && c->neighbours > 0) {
        dht_lookup_narrow(c->day->lookup); /* watch() finds a later record */
    }
    return outcome(c);
}

int64_t caller_due(const struct caller *c)
{
    if (c->has_news || !c->has_run) {
        return 0;
    }
    return c->now.ms + (c->has_begun ? TICK_MS : -age_of(c));
}

void caller_note_loss(struct caller_history *h, bool was_closed, int64_t now_ms)
{
    h->was_closed = was_closed;
    h->redial_until_ms = now_ms + AFTER_LOSS_MS;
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
                          int64_t newer_than, struct caller_history *history,
                          const struct caller_hooks *hooks, void *arg)
{
    struct caller *c = mem_calloc(1, sizeof *c);

    c->dht = d;
    memcpy(c->secret, secret, sizeof c->secret);
    c->newer_than = newer_than;
    c->history = history;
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
