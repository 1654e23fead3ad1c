/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/trunk/dialer.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>
#include <unistd.h>

#include "crypto/cert.h"
#include "engine/peers/member/endpoint.h"
#include "engine/peers/member/introduce.h"
#include "engine/peers/member/membership.h"
#include "engine/peers/trunk/trunk.h"
#include "net/conn.h"
#include "net/dial.h"
#include "net/loop.h"
#include "net/ration.h"
#include "util/hex.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

/* Whatever happens is noted, and settle() draws the conclusions from the loop.
 * So swarms may want and cancel inside any callback. */

struct dialer_wish {
    TAILQ_ENTRY(dialer_wish) link;
    struct dialer_remote *remote;
    uint8_t item[MANIFEST_ID];
    const struct dialer_wish_ops *ops;
    void *arg;
};

/* One rung: it has a dial or an ask, then a conn, then a trunk. */
struct dialer_attempt {
    struct dialer_remote *remote;
    enum rung rung;
    struct dial *dial;
    void *ask;
    struct conn *conn;
    struct trunk *trunk;
    uint8_t item[MANIFEST_ID];   /* that it named, for TLS to find the group */
    struct membership_user user; /* who answered */
    unsigned missed;             /* set of addresses that led elsewhere */
};

enum { DOUBT_DOUBLINGS = 2 };

/* Complaints about a trunk. */
struct dialer_doubt {
    int64_t since_ms;
    uint64_t bytes;  /* that it had brought by then */
    int64_t calm_ms; /* none counts before */
    unsigned false_alarms;
    bool is_silent; /* the verdict; else it crawls */
};

/* Another computer, in one group. */
struct dialer_remote {
    LIST_ENTRY(dialer_remote) link;
    struct dialer *dialer;
    struct membership *membership;
    struct endpoint to;
    TAILQ_HEAD(, dialer_wish) wishes;
    size_t wish_count;
    uint8_t last_item[MANIFEST_ID];
    struct ladder ladder;
    struct dialer_attempt attempts[RUNGS]; /* that of ladder.best is used */
    struct timer *timer;
    struct dialer_doubt doubt;
    /* A rival climbs to the same computer, without wishes, to take the place of
     * the doubted one. They point at each other. */
    struct dialer_remote *rival, *doubted;
    unsigned handshakes;
    bool is_wanted;    /* the ladder has yet to hear of that */
    bool was_answered; /* in this climb */
    bool is_single;    /* it knows no trunks; this is for one wish */
};

struct dialer {
    struct loop *loop;
    char *from;
    uint8_t peer_id[TRUNK_ID];
    const struct dialer_help *help;
    void *arg;
    LIST_HEAD(, dialer_remote) remotes;
    struct ration *ration;
    struct dialer_counts counts;
};

static void settle(void *arg);

/* ---- Computers --------------------------------------------------------- */

static int64_t now_of(const struct dialer_remote *r)
{
    return loop_now_ms(r->dialer->loop);
}

static void settle_soon(struct dialer_remote *r)
{
    timer_start(r->timer, 0);
}

static struct trunk *trunk_of(const struct dialer_remote *r)
{
    return r->attempts[r->ladder.best].trunk;
}

static size_t find_address(const struct endpoint *p, const char *address)
{
    size_t i = 0;

    while (i < p->count && strcmp(p->addresses[i], address) != 0) {
        i++;
    }
    return i;
}

static size_t count_common(const struct endpoint *a, const struct endpoint *b)
{
    size_t count = 0;

    for (size_t i = 0; i < a->count; i++) {
        count += find_address(b, a->addresses[i]) < b->count;
    }
    return count;
}

/* By its key; by an address when one of the two keys is not known. */
static struct dialer_remote *find_remote(const struct dialer *d,
                                         const struct membership *m,
                                         const struct endpoint *p)
{
    struct dialer_remote *r, *found = NULL;

    LIST_FOREACH(r, &d->remotes, link)
    {
        bool fits = p->key[0] != '\0' && r->to.key[0] != '\0'
                        ? strcmp(p->key, r->to.key) == 0
                        : count_common(p, &r->to) > 0;

        if (fits && !r->is_single && r->doubted == NULL &&
            membership_is_same(r->membership, m) &&
            (found == NULL || r->ladder.best > found->ladder.best)) {
            found = r;
        }
    }
    return found;
}

/* The trunk to somebody else who answered at this address: a neighbour behind
 * the same router, or a later run of the same program. */
static struct trunk *find_tenant(const struct dialer_remote *r,
                                 const char *address)
{
    const struct dialer_remote *o;

    LIST_FOREACH(o, &r->dialer->remotes, link)
    {
        if (o->ladder.best == RUNG_DIAL && trunk_id(trunk_of(o)) != NULL &&
            strcmp(trunk_far(trunk_of(o))->address, address) == 0 &&
            strcmp(o->to.key, r->to.key) != 0 &&
            membership_is_same(o->membership, r->membership)) {
            return trunk_of(o);
        }
    }
    return NULL;
}

static struct dialer_remote *remote_new(struct dialer *d, struct membership *m,
                                        const struct endpoint *to)
{
    struct dialer_remote *r = mem_calloc(1, sizeof *r);

    r->dialer = d;
    r->membership = membership_ref(m);
    r->to = *to;
    TAILQ_INIT(&r->wishes);
    for (enum rung i = RUNG_NONE; i < RUNGS; i++) {
        r->attempts[i] = (struct dialer_attempt){.remote = r, .rung = i};
    }
    r->timer = timer_new(d->loop, settle, r);
    LIST_INSERT_HEAD(&d->remotes, r, link);
    return r;
}

static void end_attempt(struct dialer_attempt *a)
{
    dial_cancel(a->dial);
    if (a->ask != NULL) {
        a->remote->dialer->help->cancel(a->ask);
    }
    conn_free(a->conn);
    trunk_free(a->trunk);
    *a = (struct dialer_attempt){.remote = a->remote, .rung = a->rung};
}

/* After the ladder has dropped some. */
static void end_needless(struct dialer_remote *r)
{
    for (enum rung i = RUNG_RELAY; i < RUNGS; i++) {
        if (i != r->ladder.best && !ladder_runs(&r->ladder, i)) {
            end_attempt(&r->attempts[i]);
        }
    }
}

static void stop_climb(struct dialer_remote *r)
{
    ladder_stop(&r->ladder);
    end_needless(r);
}

static void remote_free(struct dialer_remote *r)
{
    if (r->rival != NULL) {
        r->rival->doubted = NULL;
    }
    if (r->doubted != NULL) {
        r->doubted->rival = NULL;
    }
    ladder_lost(&r->ladder);
    stop_climb(r);
    LIST_REMOVE(r, link);
    timer_free(r->timer);
    membership_unref(r->membership);
    free(r);
}

/* The trunk that it was about is gone. */
static void end_doubt(struct dialer_remote *r)
{
    if (r->rival != NULL) {
        remote_free(r->rival);
    }
    r->doubt = (struct dialer_doubt){0};
}

/* Trunks to keys that are gone are cut. */
static void take_membership(struct dialer_remote *r, struct membership *m)
{
    if (!membership_renew(&r->membership, m)) {
        return;
    }
    for (enum rung i = RUNG_RELAY; i < RUNGS; i++) {
        const struct dialer_attempt *a = &r->attempts[i];

        if (a->trunk != NULL && membership_find(m, a->user.key) == NULL) {
            trunk_cut(a->trunk);
        }
    }
}

/* ---- Wishes ------------------------------------------------------------ */

static void add_wish(struct dialer_remote *r, struct dialer_wish *w)
{
    w->remote = r;
    TAILQ_INSERT_TAIL(&r->wishes, w, link);
    r->wish_count++;
    r->is_wanted = true;
    memcpy(r->last_item, w->item, sizeof w->item);
    settle_soon(r);
}

static void remove_wish(struct dialer_remote *r, struct dialer_wish *w)
{
    TAILQ_REMOVE(&r->wishes, w, link);
    r->wish_count--;
}

/* The first one gets `c`, or fails when that is NULL. */
static void answer_wish(struct dialer_remote *r, struct conn *c)
{
    struct dialer_wish *w = TAILQ_FIRST(&r->wishes);

    remove_wish(r, w);
    if (c != NULL) {
        w->ops->on_conn(w->arg, c);
    } else {
        w->ops->on_failed(w->arg, r->was_answered);
    }
    free(w);
}

/* Those for which there is no room go on waiting. */
static void open_channels(struct dialer_remote *r, struct trunk *t)
{
    struct conn *c;

    while (r->wish_count > 0 && (c = trunk_open(t)) != NULL) {
        answer_wish(r, c);
    }
}

/* Who sits in its place is better than nobody; the swarms see who it is. */
static void give_up(struct dialer_remote *r)
{
    for (size_t i = 0; i < r->to.count; i++) {
        struct trunk *t = find_tenant(r, r->to.addresses[i]);

        if (t != NULL) {
            open_channels(r, t);
        }
    }
    for (size_t n = r->wish_count; n > 0 && r->wish_count > 0; n--) {
        answer_wish(r, NULL);
    }
    r->was_answered = false;
}

/* The connection is for the item that it named. The others need one each, and
 * do not wait for one another. */
static void use_single(struct dialer_attempt *a)
{
    struct dialer_remote *r = a->remote;
    struct dialer_wish *w, *named = NULL;
    struct conn *c = a->conn;

    while ((w = TAILQ_FIRST(&r->wishes)) != NULL) {
        remove_wish(r, w);
        if (named == NULL && memcmp(w->item, a->item, sizeof a->item) == 0) {
            named = w;
            a->conn = NULL;
        } else {
            add_wish(remote_new(r->dialer, r->membership, &r->to), w);
            w->remote->is_single = true;
        }
    }
    stop_climb(r);
    settle_soon(r);
    if (named != NULL) {
        named->ops->on_conn(named->arg, c);
        free(named);
    }
}

/* ---- Attempts ---------------------------------------------------------- */

static void fail_attempt(struct dialer_attempt *a, bool may_retry)
{
    struct dialer_remote *r = a->remote;

    end_attempt(a);
    ladder_failed(&r->ladder, a->rung, may_retry, now_of(r));
    settle_soon(r);
}

static void on_dialled(void *arg, int fd, const char *why);

/* What a tracker names. Who knows no trunks has just answered there, and the
 * books limit what members name. */
static bool is_rationed(const struct dialer_remote *r, const char *address)
{
    const struct dialer *d = r->dialer;
    struct peermsg_address to;
    bool is_free = introduce_from_text(address, &to) &&
                   introduce_scope(&to) == IPSCOPE_SELF &&
                   (d->help == NULL ||
                    d->help->is_local(d->arg, membership_group(r->membership)));

    return r->to.id[0] != '\0' && !r->is_single && !is_free;
}

/* False when no address is left. */
static bool call(struct dialer_attempt *a)
{
    const struct dialer_remote *r = a->remote;
    const char *addresses[ENDPOINT_ADDRESSES];
    size_t count = 0;

    for (size_t i = 0; i < r->to.count; i++) {
        if ((a->missed & 1U << i) == 0 &&
            find_tenant(r, r->to.addresses[i]) == NULL &&
            (!is_rationed(r, r->to.addresses[i]) ||
             ration_take(r->dialer->ration, r->to.addresses[i], NULL,
                         now_of(r)))) {
            addresses[count] = r->to.addresses[i];
            count++;
        }
    }
    if (count > 0) {
        a->dial = dial_start_any(r->dialer->loop, addresses, count,
                                 r->dialer->from, on_dialled, a);
    }
    return count > 0;
}

/* Who answered is not whom we want, or will not talk: on to the next address.
 */
static void miss(struct dialer_attempt *a, bool may_retry, const char *why)
{
    struct dialer_remote *r = a->remote;
    size_t i = find_address(&r->to, conn_address(a->conn));

    log_trace("swarm", "%s: %s", conn_address(a->conn), why);
    conn_free(a->conn);
    a->conn = NULL;
    a->missed |= 1U << i;
    if (a->rung != RUNG_DIAL || i == r->to.count || !call(a)) {
        fail_attempt(a, may_retry);
    }
}

static void use(struct dialer_attempt *a)
{
    struct dialer_remote *r = a->remote;

    if (trunk_of(r) != NULL) {
        trunk_end(trunk_of(r), TRUNK_SWITCHED, "there is a better way");
    }
    end_doubt(r);
    ladder_up(&r->ladder, a->rung, now_of(r));
    end_needless(r);
    r->was_answered = false;
}

static void on_trunk_change(void *arg)
{
    const struct dialer_attempt *a = arg;

    settle_soon(a->remote);
}

static void on_trunk_closed(void *arg)
{
    struct dialer_attempt *a = arg;
    struct dialer_remote *r = a->remote;

    if (a->rung != r->ladder.best) {
        fail_attempt(a, false);
        return;
    }
    end_attempt(a);
    end_doubt(r);
    ladder_lost(&r->ladder);
    r->is_wanted = r->doubted == NULL; /* a rival has one try */
    settle_soon(r);
}

static const struct trunk_ops trunk_calls = {
    .on_change = on_trunk_change,
    .on_closed = on_trunk_closed,
};

/* The first one is used before it has said who it is, which saves a round trip.
 */
static void begin_trunk(struct dialer_attempt *a)
{
    struct dialer_remote *r = a->remote;
    struct trunk_setup setup = {.loop = r->dialer->loop,
                                .carrier = a->conn,
                                .is_caller = true,
                                .own_id = r->dialer->peer_id,
                                .ops = &trunk_calls,
                                .arg = a};

    a->conn = NULL;
    a->trunk = trunk_new(&setup);
    if (trunk_of(r) == NULL) {
        use(a);
        open_channels(r, a->trunk);
    }
    settle_soon(r);
}

static void on_open(void *arg)
{
    struct dialer_attempt *a = arg;
    const struct dialer_remote *r = a->remote;
    const struct dialer_wish *w = TAILQ_FIRST(&r->wishes);
    struct cert *leaf = conn_peer_cert(a->conn);
    const struct membership_user *u =
        leaf != NULL ? membership_check(r->membership, leaf) : NULL;

    cert_free(leaf);
    if (u != NULL && a->rung == RUNG_DIAL &&
        is_rationed(r, conn_address(a->conn))) {
        ration_give_back(r->dialer->ration, conn_address(a->conn));
    }
    if (u == NULL) {
        miss(a, a->rung == RUNG_RELAY, "no member has this key");
        if (w != NULL) {
            w->ops->on_stranger(w->arg);
        }
    } else if (!conn_is_trunk(a->conn) && a->rung == RUNG_DIAL &&
               trunk_of(r) == NULL) {
        use_single(a);
    } else if (!conn_is_trunk(a->conn) ||
               (r->to.id[0] != '\0' &&
                strncmp(r->to.key, u->id, strlen(u->id)) != 0)) {
        miss(a, a->rung == RUNG_RELAY, "somebody else answers");
    } else {
        a->user = *u;
        begin_trunk(a);
    }
}

/* It may lack just the item that was named; and there may be other relays. */
static void on_close(void *arg, int code, const char *why)
{
    struct dialer_attempt *a = arg;

    miss(a,
         a->rung == RUNG_RELAY ||
             (code == P2P_ETLS && a->remote->wish_count != 1),
         why);
}

static const struct conn_ops conn_calls = {
    .on_open = on_open,
    .on_close = on_close,
};

/* Another one each time, since the other side may not have them all. */
static const uint8_t *choose_item(const struct dialer_remote *r)
{
    const struct dialer_wish *w = TAILQ_FIRST(&r->wishes);

    if (w == NULL) {
        return trunk_of(r) != NULL && r->handshakes % 2 == 0
                   ? r->attempts[r->ladder.best].item
                   : r->last_item;
    }
    if (r->handshakes % 2 != 0) {
        return r->last_item;
    }
    for (size_t i = r->handshakes / 2 % r->wish_count; i > 0; i--) {
        w = TAILQ_NEXT(w, link);
    }
    return w->item;
}

static void shake_hands(struct dialer_attempt *a, int fd)
{
    struct dialer_remote *r = a->remote;
    char sni[2 * MANIFEST_ID + 1];
    struct conn_setup setup = {.loop = r->dialer->loop,
                               .fd = fd,
                               .tls = membership_tls(r->membership),
                               .offers_trunk = true,
                               .sni = sni,
                               .ops = &conn_calls,
                               .arg = a};

    memcpy(a->item, choose_item(r), sizeof a->item);
    hex_encode(a->item, sizeof a->item, sni);
    a->conn = conn_new(&setup);
    r->was_answered = true;
    r->handshakes++;
    r->dialer->counts.handshakes++;
    ladder_answered(&r->ladder, now_of(r));
}

static bool is_near(const char *address)
{
    struct peermsg_address a;

    return introduce_from_text(address, &a) &&
           introduce_scope(&a) != IPSCOPE_FAR;
}

static void on_dialled(void *arg, int fd, const char *why)
{
    struct dialer_attempt *a = arg;

    a->dial = NULL;
    if (fd < 0) {
        log_trace("swarm", "%s: %s", a->remote->to.addresses[0], why);
        fail_attempt(a, false);
        return;
    }
    shake_hands(a, fd);
    if (is_near(conn_address(a->conn))) {
        conn_set_way(a->conn, &(struct way){.kind = WAY_LAN});
    }
}

static bool is_known_to_crawl(const struct dialer_remote *r,
                              const struct way *way)
{
    const struct dialer_remote *old = r->doubted;

    return old != NULL && !old->doubt.is_silent && way->kind == WAY_RELAY &&
           strcmp(way->via, trunk_far(trunk_of(old))->way.via) == 0;
}

static void on_helped(void *arg, int fd, const char *via)
{
    struct dialer_attempt *a = arg;
    struct way way = {.kind = a->rung == RUNG_RELAY ? WAY_RELAY : WAY_MET};

    a->ask = NULL;
    if (fd < 0) {
        fail_attempt(a, false);
        return;
    }
    if (a->rung == RUNG_RELAY && via != NULL && text_is_name(via)) {
        (void)snprintf(way.via, sizeof way.via, "%s", via);
    }
    if (is_known_to_crawl(a->remote, &way)) {
        close(fd);
        fail_attempt(a, true); /* who asks again may get another */
        return;
    }
    shake_hands(a, fd);
    conn_set_way(a->conn, &way);
}

static void start_attempt(struct dialer_attempt *a)
{
    const struct dialer_remote *r = a->remote;
    struct dialer *d = r->dialer;

    if (a->rung != RUNG_DIAL) {
        log_trace("trunk", "peer %.8s: trying %s", r->to.key,
                  a->rung == RUNG_RELAY ? "a relay" : "hole punching");
        d->counts.meetings += a->rung != RUNG_RELAY;
        d->counts.relays += a->rung == RUNG_RELAY;
        a->ask = d->help->ask(d->arg, a->rung, membership_group(r->membership),
                              r->to.key, on_helped, a);
    } else if (!call(a)) {
        fail_attempt(a, false);
    }
}

/* ---- Conclusions ------------------------------------------------------- */

/* A trunk has said which of its user's computers it leads to. */
static void recognise(struct dialer_attempt *a)
{
    struct dialer_remote *r = a->remote;
    struct endpoint p = {.count = a->rung == RUNG_DIAL};
    bool is_meant;

    endpoint_id(trunk_id(a->trunk), p.id);
    (void)endpoint_key(a->user.id, p.id, p.key);
    is_meant = strcmp(p.key, r->to.key) == 0;
    if (a->rung == r->ladder.best && !is_meant) {
        memcpy(p.addresses[0], trunk_far(a->trunk)->address, ENDPOINT_ADDRESS);
        p.id[0] = '\0'; /* no tracker has named it */
        r->to = p;
        stop_climb(r);
    } else if (a->rung != r->ladder.best && is_meant) {
        use(a);
    } else if (a->rung != r->ladder.best) {
        fail_attempt(a, false);
    }
}

/* A tracker cannot call into a LAN, but we may be in it. */
static void want(struct dialer_remote *r)
{
    const struct dialer *d = r->dialer;
    const struct endpoint *p = &r->to;
    struct ladder_hints h = {
        .has_help = d->help != NULL && p->id[0] != '\0' && !r->is_single,
        .is_open = p->callable == CALLABLE_OPEN,
        .is_closed = p->callable >= CALLABLE_CLOSED &&
                     !(p->count > 0 && is_near(p->addresses[0]))};

    h.is_hard = h.has_help &&
                d->help->is_hard(d->arg, membership_group(r->membership), p);
    h.has_udp =
        h.has_help && d->help->has_udp(d->arg, membership_group(r->membership));
    ladder_want(&r->ladder, &h, now_of(r));
}

static void climb(struct dialer_remote *r)
{
    enum rung next;

    if (trunk_of(r) == NULL && r->wish_count == 0 && r->doubted == NULL) {
        stop_climb(r);
    } else if (trunk_of(r) == NULL && r->is_wanted) {
        want(r);
    }
    r->is_wanted = false;
    while ((next = ladder_next(&r->ladder, now_of(r))) != RUNG_NONE) {
        start_attempt(&r->attempts[next]);
    }
}

/* One that could not be reached is remembered for a while, with its rest. */
static void wait_or_go(struct dialer_remote *r)
{
    int64_t due = ladder_due_ms(&r->ladder), now = now_of(r);

    if (trunk_of(r) == NULL && r->wish_count == 0 && r->doubted == NULL) {
        due = r->ladder.rest_ms + LADDER_REST_MAX_MS;
        if (r->ladder.vain == 0 || due <= now) {
            remote_free(r);
            return;
        }
    }
    if (due != INT64_MAX) {
        timer_start(r->timer, due > now ? due - now : 0);
    }
}

static bool has_recovered(const struct dialer_remote *r)
{
    return r->doubt.is_silent &&
           trunk_heard_ms(trunk_of(r)) > r->doubt.since_ms;
}

/* A direct line that recovers is kept; a relay that stalled may do so again. */
static bool is_in_vain(const struct dialer_remote *rival)
{
    const struct dialer_remote *old = rival->doubted;

    return (trunk_of(rival) == NULL && !ladder_is_climbing(&rival->ladder)) ||
           strcmp(rival->to.key, old->to.key) != 0 ||
           (old->ladder.best != RUNG_RELAY && has_recovered(old));
}

static void take_over(struct dialer_remote *rival)
{
    struct dialer_remote *old = rival->doubted;
    struct dialer_wish *w;

    while ((w = TAILQ_FIRST(&old->wishes)) != NULL) {
        remove_wish(old, w);
        add_wish(rival, w);
    }
    trunk_end(trunk_of(old), TRUNK_SWITCHED, "another takes its place");
    remote_free(old);
    rival->doubt.calm_ms = now_of(rival) + DIALER_CALM_MS;
}

static void settle(void *arg)
{
    struct dialer_remote *r = arg;

    for (enum rung i = RUNG_RELAY; i < RUNGS; i++) {
        struct dialer_attempt *a = &r->attempts[i];

        if (a->trunk != NULL && trunk_id(a->trunk) != NULL) {
            recognise(a);
        }
    }
    climb(r);
    if (r->doubted != NULL && is_in_vain(r)) {
        r->doubted->doubt.false_alarms += has_recovered(r->doubted);
        remote_free(r);
        return;
    }
    if (r->doubted != NULL && trunk_of(r) != NULL &&
        trunk_id(trunk_of(r)) != NULL) {
        take_over(r);
    }
    if (trunk_of(r) != NULL) {
        open_channels(r, trunk_of(r));
    } else if (!ladder_is_climbing(&r->ladder)) {
        give_up(r);
    }
    if (!timer_is_running(r->timer)) {
        wait_or_go(r);
    }
}

/* ---- From above -------------------------------------------------------- */

/* A call that nobody has answered yet begins anew, with what is known now. */
static void renew(struct dialer_remote *r)
{
    struct dialer_attempt *a = &r->attempts[RUNG_DIAL];

    a->missed = 0;
    if (a->dial != NULL) {
        end_attempt(a);
        start_attempt(a);
    }
    ladder_renew(&r->ladder);
    r->is_wanted = true;
    settle_soon(r);
}

/* Swarms may know different addresses of it: the older ones stay behind. */
static void learn(struct dialer_remote *r, const struct endpoint *p)
{
    struct endpoint old = r->to;
    struct trunk *t = trunk_of(r);

    r->to = *p;
    for (size_t i = 0; i < old.count && r->to.count < ENDPOINT_ADDRESSES; i++) {
        if (find_address(p, old.addresses[i]) == p->count) {
            memcpy(r->to.addresses[r->to.count], old.addresses[i],
                   ENDPOINT_ADDRESS);
            r->to.count++;
        }
    }
    if (count_common(p, &old) == p->count) {
        return;
    }
    if (t != NULL && now_of(r) - trunk_heard_ms(t) >= DIALER_MOVED_MS &&
        find_address(p, trunk_far(t)->address) == p->count) {
        trunk_end(t, TRUNK_SWITCHED, "it is elsewhere now");
    }
    renew(r);
}

struct dialer_wish *dialer_want(struct dialer *d, struct membership *m,
                                const uint8_t hash[32],
                                const struct endpoint *to,
                                const struct dialer_wish_ops *ops, void *arg)
{
    struct dialer_wish *w = mem_calloc(1, sizeof *w);
    struct dialer_remote *r = find_remote(d, m, to);

    if (r == NULL) {
        r = remote_new(d, m, to);
    } else if (to->id[0] != '\0' ||
               (to->key[0] != '\0' && r->to.id[0] == '\0')) {
        learn(r, to);
    }
    if (membership_entries(m) >= membership_entries(r->membership)) {
        take_membership(r, m);
    }
    memcpy(w->item, hash, sizeof w->item);
    w->ops = ops;
    w->arg = arg;
    add_wish(r, w);
    return w;
}

void dialer_cancel(struct dialer_wish *w)
{
    remove_wish(w->remote, w);
    settle_soon(w->remote);
    free(w);
}

static void start_rival(struct dialer_remote *r, const uint8_t *item)
{
    log_trace("trunk", "peer %.8s %s; trying another route", r->to.key,
              r->doubt.is_silent ? "is silent" : "is slow");
    r->rival = remote_new(r->dialer, r->membership, &r->to);
    r->rival->doubted = r;
    r->rival->is_wanted = true;
    memcpy(r->rival->last_item, item, MANIFEST_ID);
    settle_soon(r->rival);
}

/* TLS shows nothing of a block before its end, so a very slow line seems silent
 * again and again, and each rival would take of the little that it has. */
static int64_t patience_ms(const struct dialer_doubt *u)
{
    return (int64_t)DIALER_DOUBT_MS
           << (u->false_alarms < DOUBT_DOUBLINGS ? u->false_alarms
                                                 : DOUBT_DOUBLINGS);
}

static void weigh_complaint(struct dialer_remote *r, const uint8_t *item)
{
    struct dialer_doubt *u = &r->doubt;
    uint64_t bytes = trunk_bytes_in(trunk_of(r));
    int64_t now = now_of(r), span = now - u->since_ms;

    if (span < patience_ms(u)) {
        return;
    }
    if (span < 2 * patience_ms(u)) { /* else it is the first of new ones */
        u->is_silent = trunk_heard_ms(trunk_of(r)) <= u->since_ms;
        if (u->is_silent) {
            start_rival(r, item);
        } else if (r->ladder.best == RUNG_RELAY &&
                   bytes - u->bytes < (uint64_t)span * DIALER_CRAWL / 1000) {
            u->calm_ms = now + DIALER_CALM_MS;
            start_rival(r, item);
        }
    }
    u->since_ms = now;
    u->bytes = bytes;
}

void dialer_complain(struct dialer *d, const struct membership *m,
                     const uint8_t hash[32], const char *key)
{
    struct endpoint p = {.count = 0};
    struct dialer_remote *r;

    (void)snprintf(p.key, sizeof p.key, "%s", key);
    r = find_remote(d, m, &p);
    if (r != NULL && trunk_of(r) != NULL && r->rival == NULL &&
        now_of(r) >= r->doubt.calm_ms) {
        weigh_complaint(r, hash);
    }
}

void dialer_set_membership(struct dialer *d, struct membership *m)
{
    struct dialer_remote *r;

    LIST_FOREACH(r, &d->remotes, link)
    {
        take_membership(r, m);
    }
}

void dialer_hurry(struct dialer *d)
{
    struct dialer_remote *r;

    LIST_FOREACH(r, &d->remotes, link)
    {
        ladder_renew(&r->ladder);
        r->is_wanted |= r->doubted != NULL || r->wish_count > 0;
        settle_soon(r);
    }
}

void dialer_moved(struct dialer *d)
{
    struct dialer_remote *r;

    LIST_FOREACH(r, &d->remotes, link)
    {
        if (trunk_of(r) != NULL && trunk_is_stranded(trunk_of(r))) {
            trunk_end(trunk_of(r), TRUNK_SWITCHED, "our address is gone");
        }
        stop_climb(r);
        renew(r);
    }
}

struct dialer_counts dialer_counts(const struct dialer *d)
{
    return d != NULL ? d->counts : (struct dialer_counts){0};
}

struct dialer *dialer_new(const struct dialer_setup *setup)
{
    struct dialer *d = mem_calloc(1, sizeof *d);

    d->loop = setup->loop;
    d->from = mem_strdup(setup->from);
    memcpy(d->peer_id, setup->peer_id, sizeof d->peer_id);
    d->ration = ration_new();
    d->help = setup->help;
    d->arg = setup->arg;
    return d;
}

void dialer_free(struct dialer *d)
{
    struct dialer_remote *r, *next;

    if (d == NULL) {
        return;
    }
    for (r = LIST_FIRST(&d->remotes); r != NULL; r = next) {
        next = LIST_NEXT(r, link);
        remote_free(r);
    }
    ration_free(d->ration);
    free(d->from);
    free(d);
}
