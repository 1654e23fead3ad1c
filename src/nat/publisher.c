/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "nat/publisher.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "crypto/random.h"
#include "nat/replicas.h"
#include "util/mem.h"
#include "util/ratelimit.h"
#include "util/log.h"

enum {
    QUICK_POLL_MS = 1000,   /* also the least gap between routine jobs */
    AFTER_CALL_MS = 30000,  /* of quick polls: callers come in crowds */
    EARLY_ROUND_MS = 60000, /* when the record is outdated */
    PUT_GAP_MS = 5000,      /* within a routine round */
    LOOKUP_MS = 3600000,
    FIRST_PUT_MS = 14000, /* into an urgent look-up, at the latest */
    EPOCH_MS = 3600000,
    MIDNIGHT_S = 1800, /* so long before and after it, both days' keys serve */
    SLEEP_S = 20,      /* a longer gap between two runs */
    RETRY_MS = 2000,   /* after a failure; doubled each time */
    RETRY_MAX_MS = 300000,
    RETRY_DNS_MS = 30000, /* the most while no node is known */
    DISSENTS = 3, /* replies in a row; then we ask for our address anew */
    POLLS_WITHOUT_IP = RECORD_MAILBOXES + 1, /* then we ask by find_node */
    /* Nodes must not be able to keep us busy: so many urgent rounds at once,
     * then one in so many seconds. */
    URGENT_BURST = 10,
    URGENT_EVERY_S = 300,
    /* The same for callers, whose failed calls make us change the port. */
    NEW_PORT_BURST = 4,
    NEW_PORT_EVERY_S = 3 * 3600,
    CHECK_POLLS = 20,       /* between two checks for a duplicate publisher */
    DUPLICATE_MS = 1500000, /* for which one is reported: over two rounds */
    DAYS = 2,
};

struct publisher_pace {
    int64_t poll_ms;
    int64_t round_ms;  /* of puts; below TUNNEL_FRESH_S */
    int64_t expect_ms; /* of quick polls, at a new address */
    unsigned patience; /* silent polls before the next one comes quickly */
};

/* A call should be read within the 12 s in which its probes have a low TTL. */
static const struct publisher_pace usual_pace = {5000, 600000,
                                                 PUBLISHER_EXPECT_MS, 1};
static const struct publisher_pace slow_pace = {8000, 1200000, 120000, 0};

struct epoch {
    bool is_valid;
    uint32_t number;
    size_t count;
    uint8_t answered[PUBLISHER_CALLS_MAX][PATH_NONCE_SIZE];
};

struct publisher_day {
    struct replicas *replicas; /* NULL: the slot is free */
    int64_t number;
    int64_t lookup_at;
};

struct publisher {
    struct dht *dht;
    uint8_t secret[TUNNEL_SECRET_SIZE];
    const struct publisher_pace *pace;
    const struct publisher_hooks *hooks;
    void *arg;

    struct meet_now now; /* of the last run */
    bool has_run, has_news, has_failed_answer;
    struct publisher_day days[DAYS]; /* by the day's lowest bit */
    struct dht_job *locate, *ping;
    struct tunnel_state state, told;

    bool has_published;
    struct path_addresses published;
    struct epoch epochs[2]; /* the present one, and the one before */

    bool is_urgent;
    struct ratelimit urgency, new_ports;
    int64_t renewed_at;
    int64_t round_at, put_at, epoch_at;
    int64_t polled_at, quiet_until, quick_until;
    size_t polled_day;
    unsigned silent_polls, dissents, polls_without_ip; /* in a row */
    unsigned unchecked_polls;
    int64_t duplicate_until;

    bool is_resting; /* after a failure, until retry_at */
    int64_t retry_at, retry_ms;
};

/* ---- What the DHT's callbacks leave for the next run ---- */

static void fail(struct publisher *p, enum tunnel_failure failure)
{
    if (p->is_resting) {
        return;
    }
    p->state.failure = failure;
    p->state.cause =
        failure == TUNNEL_DHT_SILENT ? p->now.silence : TUNNEL_CAUSE_NONE;
    log_trace("meet", "publishing failed; next try in %lld s",
              (long long)p->retry_ms / 1000);
    p->state.stored = 0;
    p->is_resting = true;
    p->retry_at = p->now.ms + p->retry_ms;
    p->retry_ms = MIN(2 * p->retry_ms, RETRY_MAX_MS);
}

static void on_located(void *user, const struct dht_result *result)
{
    struct publisher *p = user;

    p->locate = NULL;
    p->has_news = true;
    if (!dht_outside(p->dht).known) {
        p->state.answered = (unsigned)result->answered;
        fail(p, TUNNEL_DHT_SILENT);
    }
}

static void on_lookup(void *arg, size_t answered)
{
    struct publisher *p = arg;

    p->has_news = true;
    p->state.answered = (unsigned)answered;
    p->round_at = 0;
    if (answered == 0) {
        fail(p, TUNNEL_DHT_SILENT);
    } else {
        p->silent_polls = 0;
    }
}

static void on_put(void *arg)
{
    struct publisher *p = arg;

    p->has_news = true;
}

static bool was_answered(const struct publisher *p,
                         const struct record_call *call)
{
    for (size_t i = 0; i < 2; i++) {
        const struct epoch *e = &p->epochs[i];

        for (size_t k = 0; k < e->count; k++) {
            if (memcmp(e->answered[k], call->nonce, PATH_NONCE_SIZE) == 0) {
                return true;
            }
        }
    }
    return false;
}

static void take_call(struct publisher *p, const struct record_call *call)
{
    struct epoch *e = &p->epochs[call->epoch == p->epochs[0].number ? 0 : 1];
    struct path_plan plan;

    if (!e->is_valid || e->number != call->epoch ||
        e->count == PUBLISHER_CALLS_MAX || was_answered(p, call)) {
        return;
    }
    memcpy(e->answered[e->count++], call->nonce, PATH_NONCE_SIZE);
    publisher_expect_calls(p, p->now.ms + AFTER_CALL_MS);
    record_plan(p->secret, PATH_CALLEE, call->nonce, &p->published,
                &call->addresses, &plan);
    p->hooks->on_call(p->arg, &plan);
    mem_wipe(&plan, sizeof plan);
}

/* A single bootstrap node that answers must not end every back-off. */
static bool is_offline(const struct publisher *p)
{
    return p->is_resting && p->state.failure == TUNNEL_DHT_SILENT &&
           p->state.answered == 0;
}

static void on_ping(void *user, const struct dht_address *node,
                    enum dht_status status, const struct dht_item *item)
{
    struct publisher *p = user;

    (void)item;
    p->ping = NULL;
    p->has_news = true;
    if (status == DHT_OK && is_offline(p)) {
        log_trace("meet", "the DHT answers again");
        p->retry_at = 0;
    }
    p->dissents =
        status == DHT_OK && dht_dissents(p->dht) ? p->dissents + 1 : 0;
    /* Else liars could make us doubt our address again and again. */
    for (size_t i = 0; i < DAYS && p->dissents > 0; i++) {
        if (p->days[i].replicas != NULL) {
            replicas_drop_mailbox(p->days[i].replicas, node);
        }
    }
}

/* uTorrent omits "ip" in its replies to get, but not to find_node. */
static void check_address(struct publisher *p, bool dissents)
{
    if (dht_reply_has_ip(p->dht)) {
        p->polls_without_ip = 0;
        p->dissents = dissents ? p->dissents + 1 : 0;
    } else if (p->ping == NULL &&
               (p->dissents > 0 || ++p->polls_without_ip >= POLLS_WITHOUT_IP)) {
        p->polls_without_ip = 0;
        p->ping = dht_ping(p->dht, DHT_PING_LATEST, on_ping, p);
    }
}

static void on_poll(void *arg, const struct call_record *calls, bool dissents)
{
    struct publisher *p = arg;

    p->has_news = true;
    if (calls == NULL) {
        p->silent_polls++;
        return;
    }
    if (p->silent_polls >= RECORD_MAILBOXES) {
        p->retry_at = 0; /* the line is back */
    }
    p->silent_polls = 0;
    check_address(p, dissents);
    for (size_t i = 0; i < calls->count; i++) {
        take_call(p, &calls->calls[i]);
    }
}

/* The first time we publish again at once, so that the other notices us too. */
static void on_overwritten(void *arg)
{
    struct publisher *p = arg;

    if (p->now.ms >= p->duplicate_until) {
        p->round_at = 0;
    }
    p->duplicate_until = p->now.ms + DUPLICATE_MS;
    p->has_news = true;
}

/* ---- Days ---- */

static void update_days(struct publisher *p)
{
    static const struct replicas_hooks hooks = {on_lookup, on_put, on_poll,
                                                on_overwritten};
    const int64_t first = MAX(p->now.wall - MIDNIGHT_S, 0) / RECORD_DAY_S;
    const int64_t last = MAX(p->now.wall + MIDNIGHT_S, 0) / RECORD_DAY_S;

    for (size_t i = 0; i < DAYS; i++) {
        struct publisher_day *d = &p->days[i];

        if (d->number < first || d->number > last) {
            replicas_free(d->replicas);
            d->replicas = NULL;
        }
    }
    for (int64_t number = first; number <= last; number++) {
        if (p->days[number % DAYS].replicas == NULL) {
            p->days[number % DAYS] = (struct publisher_day){
                replicas_new(p->dht, p->secret, number, &hooks, p), number, 0};
        }
    }
}

/* Of all days: what is true of any, and the most copies. */
static struct replicas_facts sum_facts(const struct publisher *p)
{
    struct replicas_facts sum = {0};

    for (size_t i = 0; i < DAYS; i++) {
        if (p->days[i].replicas != NULL) {
            const struct replicas_facts f = replicas_facts(p->days[i].replicas);

            sum.is_looking |= f.is_looking;
            sum.has_mailboxes |= f.has_mailboxes;
            sum.is_putting |= f.is_putting;
            sum.lacks_mailboxes |= f.lacks_mailboxes;
            sum.stored = MAX(sum.stored, f.stored);
        }
    }
    return sum;
}

/* ---- Reasons to begin anew ---- */

/* Put at the nodes that are known, and look for others meanwhile. */
static void hurry(struct publisher *p)
{
    p->is_urgent = true;
    p->is_resting = false;
    p->round_at = 0;
    for (size_t i = 0; i < DAYS; i++) {
        p->days[i].lookup_at = 0;
    }
}

/* Our polls can keep a router's dead entries alive, hence new sockets. */
static void start_over(struct publisher *p)
{
    dht_cancel(p->locate);
    p->locate = NULL;
    p->hooks->renew(p->arg);
    p->renewed_at = p->now.ms;
    p->now.knows_own = false;
    hurry(p);
}

/* Those who called before are punching towards a socket that is gone. */
static void move(struct publisher *p, int64_t expect_ms)
{
    p->has_published = false;
    p->epochs[0].is_valid = p->epochs[1].is_valid = false;
    publisher_expect_calls(p, p->now.ms + expect_ms);
}

static bool may_hurry(struct publisher *p)
{
    return ratelimit_take(&p->urgency, 1, p->now.ms);
}

/* A publisher may read a call after the caller's probes have arrived. A
 * router that remembers them gives our answer another port, and Linux then uses
 * that port for every new destination. Answers from older sockets do not count.
 */
static bool needs_new_port(struct publisher *p)
{
    return p->has_failed_answer && p->now.ms - p->renewed_at > PATH_PUNCH_MS &&
           ratelimit_take(&p->new_ports, 1, p->now.ms);
}

static void check_health(struct publisher *p)
{
    if (p->is_resting) {
        if (p->now.ms >= p->retry_at) {
            start_over(p);
        }
    } else if (p->has_published && p->now.knows_own &&
               !record_same_addresses(&p->published, &p->now.own)) {
        if (may_hurry(p)) {
            const bool was_urgent = p->is_urgent;
            /* Callers can cause a new port, so it must be cheap. */
            const bool is_same_ip = memcmp(p->published.ip4, p->now.own.ip4,
                                           sizeof p->published.ip4) == 0;

            move(p, is_same_ip ? slow_pace.expect_ms : p->pace->expect_ms);
            p->round_at = 0;
            if (!was_urgent) {
                hurry(p);
            }
        }
    } else if (p->is_urgent) {
        return;
    } else if ((p->silent_polls >= RECORD_MAILBOXES && may_hurry(p)) ||
               needs_new_port(p)) {
        start_over(p);
    } else if (p->dissents >= DISSENTS) {
        p->dissents = 0;
        dht_forget_outside(p->dht);
        p->now.knows_own = false;
    }
}

/* ---- Work ---- */

static void look_up(struct publisher *p)
{
    if (!p->now.knows_own && p->locate == NULL) {
        p->locate = dht_locate(p->dht, on_located, p);
    }
    for (size_t i = 0; i < DAYS; i++) {
        struct publisher_day *d = &p->days[i];

        if (d->replicas != NULL && p->now.ms >= d->lookup_at &&
            (p->is_urgent || !sum_facts(p).is_looking)) {
            d->lookup_at = p->now.ms + LOOKUP_MS;
            replicas_look_up(d->replicas, p->is_urgent);
        } else if (d->replicas != NULL && p->is_urgent &&
                   p->now.ms >= d->lookup_at - LOOKUP_MS + FIRST_PUT_MS) {
            replicas_adopt_early(d->replicas);
        }
    }
}

static void renew_epoch(struct publisher *p)
{
    struct epoch *e = &p->epochs[0];

    if (e->is_valid && p->now.ms < p->epoch_at &&
        e->count < PUBLISHER_CALLS_MAX) {
        return;
    }
    p->epochs[1] = *e;
    e->is_valid = true;
    e->count = 0;
    random_fill(&e->number, sizeof e->number);
    p->epoch_at = p->now.ms + EPOCH_MS;
}

static bool needs_round(const struct publisher *p)
{
    const bool is_outdated =
        p->epochs[0].count == PUBLISHER_CALLS_MAX ||
        (sum_facts(p).lacks_mailboxes && p->silent_polls == 0);

    return p->now.knows_own &&
           p->now.ms >=
               p->round_at -
                   (is_outdated ? p->pace->round_ms - EARLY_ROUND_MS : 0);
}

static void begin_round(struct publisher *p)
{
    if (p->has_published &&
        !record_same_addresses(&p->published, &p->now.own)) {
        move(p, p->pace->expect_ms); /* more often than urgency allows */
    }
    renew_epoch(p);
    p->published = p->now.own;
    p->has_published = true;
    p->round_at = p->now.ms + p->pace->round_ms;
    for (size_t i = 0; i < DAYS; i++) {
        struct publisher_day *d = &p->days[i];

        if (d->replicas == NULL) {
            continue;
        }
        if (!p->is_urgent && replicas_facts(d->replicas).lacks_nodes) {
            d->lookup_at = MIN(d->lookup_at, p->round_at);
        }
        replicas_publish(d->replicas, &p->now, p->epochs[0].number);
    }
}

/* A routine put takes the turn of a poll, and waits for a look-up's end. */
static void put(struct publisher *p)
{
    for (size_t i = 0; i < DAYS; i++) {
        struct replicas *r = p->days[i].replicas;

        while (r != NULL &&
               (p->is_urgent || (p->now.ms >= MAX(p->put_at, p->quiet_until) &&
                                 !sum_facts(p).is_looking)) &&
               replicas_put_next(r)) {
            if (!p->is_urgent) {
                p->put_at = p->now.ms + PUT_GAP_MS;
                p->quiet_until = p->now.ms + QUICK_POLL_MS;
            }
        }
    }
}

static bool has_two_days(const struct publisher *p)
{
    return p->days[0].replicas != NULL && p->days[1].replicas != NULL;
}

static int64_t poll_due(const struct publisher *p)
{
    const bool is_quick =
        (p->polled_at < p->quick_until || p->silent_polls > p->pace->patience ||
         p->dissents > 0) &&
        p->silent_polls < RECORD_MAILBOXES;
    const int64_t gap = p->pace->poll_ms / (has_two_days(p) ? 2 : 1);

    return MAX(p->polled_at + (is_quick ? QUICK_POLL_MS : gap), p->quiet_until);
}

/* A tracker also checks just before each round, which erases the evidence. */
static bool needs_check(const struct publisher *p)
{
    const bool is_last = p->round_at - p->now.ms < 2 * p->pace->poll_ms;

    return p->pace == &usual_pace && p->silent_polls == 0 && !p->is_urgent &&
           p->days[p->polled_day].replicas != NULL &&
           p->unchecked_polls >= (is_last ? 2 : CHECK_POLLS);
}

/* A start or a midnight during an outage leaves no mailbox whose reply would
 * show its end. */
static void probe_network(struct publisher *p)
{
    if (is_offline(p) && p->ping == NULL && !sum_facts(p).has_mailboxes) {
        p->ping = dht_ping(p->dht, DHT_PING_BOOTSTRAP, on_ping, p);
        if (p->ping == NULL) {
            p->retry_at = MIN(p->retry_at, p->now.ms + RETRY_DNS_MS);
        }
    }
}

static void poll_mailboxes(struct publisher *p)
{
    if (p->now.ms < poll_due(p)) {
        return;
    }
    p->quiet_until = p->now.ms + QUICK_POLL_MS;
    if (needs_check(p)) {
        p->unchecked_polls = 0;
        replicas_check(p->days[p->polled_day].replicas);
        return;
    }
    p->unchecked_polls++;
    p->polled_at = p->now.ms;
    probe_network(p);
    do {
        p->polled_day = (p->polled_day + 1) % DAYS;
    } while (p->days[p->polled_day].replicas == NULL);
    replicas_poll(p->days[p->polled_day].replicas);
}

/* What the rounds have come to. An earlier round says nothing of a failure's
 * end, so that waits until the work is no longer urgent. */
static void judge(struct publisher *p)
{
    const struct replicas_facts facts = sum_facts(p);
    const bool is_done =
        !facts.is_looking && !facts.is_putting && p->round_at > p->now.ms;

    if (is_done && facts.stored == 0) {
        fail(p, TUNNEL_NOT_STORED);
        return;
    }
    if (is_done) {
        p->is_urgent = false;
        p->retry_ms = RETRY_MS;
    }
    if (facts.stored > 0 && (is_done || p->state.failure == TUNNEL_OK)) {
        p->state.failure = TUNNEL_OK;
        p->state.stored = facts.stored;
    }
}

static void tell_state(struct publisher *p)
{
    if (p->now.knows_own) {
        p->state.router =
            p->now.own.port4 == 0 ? TUNNEL_ROUTER_STRICT : TUNNEL_ROUTER_STEADY;
    }
    if (p->state.failure == TUNNEL_OK) {
        p->state.cause = p->now.ms < p->duplicate_until ? TUNNEL_CAUSE_DUPLICATE
                                                        : TUNNEL_CAUSE_NONE;
    }
    if (memcmp(&p->state, &p->told, sizeof p->state) != 0) {
        p->told = p->state;
        p->hooks->on_state(p->arg, &p->state);
    }
}

void publisher_run(struct publisher *p, const struct meet_now *now)
{
    /* The monotonic clock stands still during sleep; the other does not. */
    const bool has_slept = llabs(now->wall - p->now.wall) > SLEEP_S;

    p->now = *now;
    p->has_news = false;
    if (!p->has_run) {
        p->has_run = true;
        ratelimit_init(&p->urgency, 1.0 / URGENT_EVERY_S, URGENT_BURST,
                       now->ms);
        ratelimit_init(&p->new_ports, 1.0 / NEW_PORT_EVERY_S, NEW_PORT_BURST,
                       now->ms);
        move(p, p->pace->expect_ms);
        hurry(p);
    } else if (has_slept) {
        log_trace("meet", "woke from sleep; publishing again");
        p->retry_ms = RETRY_MS;
        move(p, p->pace->expect_ms);
        start_over(p);
    }
    update_days(p);
    check_health(p);
    p->has_failed_answer = false;
    if (!p->is_resting) {
        look_up(p);
        if (needs_round(p)) {
            begin_round(p);
        }
        put(p);
        judge(p);
    }
    poll_mailboxes(p);
    tell_state(p);
}

/* All else that has a time can wait for the next poll. */
int64_t publisher_due(const struct publisher *p)
{
    if (p->has_news || !p->has_run) {
        return 0;
    }
    if (p->is_resting) {
        return MIN(poll_due(p), p->retry_at);
    }
    if (p->quiet_until > p->now.ms && sum_facts(p).is_putting) {
        return p->quiet_until;
    }
    return poll_due(p);
}

void publisher_expect_calls(struct publisher *p, int64_t until_ms)
{
    p->quick_until = MAX(p->quick_until, until_ms);
}

void publisher_note_failed_answer(struct publisher *p)
{
    p->has_failed_answer = p->has_news = true;
}

void publisher_retry(struct publisher *p)
{
    p->retry_at = 0;
    p->retry_ms = RETRY_MS;
}

struct publisher *publisher_new(struct dht *d,
                                const uint8_t secret[TUNNEL_SECRET_SIZE],
                                bool is_slow,
                                const struct publisher_hooks *hooks, void *arg)
{
    struct publisher *p = mem_calloc(1, sizeof *p);

    p->dht = d;
    memcpy(p->secret, secret, sizeof p->secret);
    p->pace = is_slow ? &slow_pace : &usual_pace;
    p->hooks = hooks;
    p->arg = arg;
    p->retry_ms = RETRY_MS;
    return p;
}

void publisher_free(struct publisher *p)
{
    if (p == NULL) {
        return;
    }
    dht_cancel(p->ping);
    dht_cancel(p->locate);
    for (size_t i = 0; i < DAYS; i++) {
        replicas_free(p->days[i].replicas);
    }
    mem_wipe(p, sizeof *p);
    free(p);
}
