/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/server/server.h"

#include <assert.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "crypto/cert.h"
#include "crypto/tlsctx.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/local/store/content.h"
#include "engine/peers/member/membership.h"
#include "engine/peers/server/doorway.h"
#include "engine/peers/server/waiting_conn.h"
#include "engine/peers/server/ferry.h"
#include "engine/peers/server/letter.h"
#include "engine/peers/server/mailbox.h"
#include "engine/peers/server/server_parts.h"
#include "engine/peers/swarm/swarm.h"
#include "engine/peers/swarm/throttle.h"
#include "engine/peers/trunk/lobby.h"
#include "msgq/rows.h"
#include "net/conn.h"
#include "net/loop.h"
#include "net/opening.h"
#include "net/timeout.h"
#include "util/child.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"
#include "wire/peermsg.h"

enum {
    SERVER_LINGER_MS = 2000, /* an item nobody asks for is put away */
    SERVER_WAITING = 16384,  /* connections whose items are being opened */
};

struct shop;

/* An item that connections may name. */
struct served {
    uint8_t hash[32];
    struct server *server;
    struct content *content; /* NULL: it is downloaded or opened on p2p-dl */
    struct waiting_conn *waiting; /* not NULL: it is being opened */
    size_t waiting_count;
    struct membership *membership;
    struct shop *shop; /* NULL: nobody is connected */
    uint64_t total_up; /* of shops that were closed */
    struct timer *linger;
    struct map *refused; /* user name -> second it may come back */
};

/* The swarm of a served item, while somebody is connected. */
struct shop {
    struct server *server;
    struct served *served; /* NULL: withdrawn or put away, stopping */
    struct swarm *swarm;
};

static void send_cargo(struct mailbox *to, void *cargo)
{
    struct letter *t = letter_new(LETTER_CARGO, NULL);

    t->cargo = cargo;
    mailbox_send(to, t);
}

/* ---- On p2p-serve: swarms ---------------------------------------------- */

static void stop_when_empty(struct server *s);
static void on_linger(void *arg);

static void on_shop_stopped(void *arg)
{
    struct shop *h = arg;
    struct server *s = h->server;

    swarm_free(h->swarm);
    free(h);
    s->shops--;
    stop_when_empty(s);
}

/* Let the swarm go; on_shop_stopped() follows. */
static void close_shop(struct served *v)
{
    struct shop *h = v->shop;
    struct swarm_stats stats;

    if (h == NULL) {
        return;
    }
    swarm_get_stats(h->swarm, &stats);
    v->total_up += stats.total_up;
    v->shop = NULL;
    h->served = NULL;
    timer_stop(v->linger);
    swarm_stop(h->swarm);
}

static void end_waiting(struct served *v, waiting_conn_take_cb take)
{
    struct waiting_conn *list = v->waiting;

    v->server->waiting -= v->waiting_count;
    v->waiting = NULL;
    v->waiting_count = 0;
    waiting_conn_release(list, take, v->server);
}

static struct served *add_served(struct server *s, const uint8_t hash[32])
{
    struct served *v = mem_calloc(1, sizeof *v);

    v->server = s;
    memcpy(v->hash, hash, sizeof v->hash);
    v->linger = timer_new(s->serve_loop, on_linger, v);
    v->refused = map_new();
    (void)map_put(s->served, v->hash, MANIFEST_ID, v);
    return v;
}

static void forget_served(struct server *s, struct served *v)
{
    end_waiting(v, NULL);
    close_shop(v);
    (void)map_remove(s->served, v->hash, MANIFEST_ID);
    timer_free(v->linger);
    map_free(v->refused, NULL);
    content_unref(v->content);
    membership_unref(v->membership);
    free(v);
}

static void on_shop_unreadable(void *arg, int code, const char *why)
{
    struct shop *h = arg;
    struct served *v = h->served;
    struct letter *t;

    if (v == NULL) {
        return;
    }
    t = letter_new(LETTER_CHANGED, v->hash);
    t->why = mem_strdup(why);
    mailbox_send(h->server->to_dl, t);
    if (code != P2P_EVERIFY) {
        forget_served(h->server, v);
    }
}

static void on_shop_empty(void *arg)
{
    struct shop *h = arg;

    if (h->served != NULL) {
        timer_start(h->served->linger, SERVER_LINGER_MS);
    }
}

static void on_linger(void *arg)
{
    struct served *v = arg;

    if (v->waiting != NULL) { /* a disk hangs; who calls again asks anew */
        forget_served(v->server, v);
    } else if (v->shop != NULL && swarm_is_empty(v->shop->swarm)) {
        close_shop(v);
    }
}

/* NULL is allowed: the item was withdrawn meanwhile. */
static void tell_stranger(const struct server *s, struct membership *m)
{
    if (m != NULL) {
        struct letter *t = letter_new(LETTER_STRANGER, NULL);

        t->membership = membership_ref(m);
        mailbox_send(s->to_dl, t);
    }
}

static void on_shop_stranger(void *arg)
{
    const struct shop *h = arg;

    tell_stranger(h->server, h->served != NULL ? h->served->membership : NULL);
}

static void on_shop_history(void *arg, uint64_t ticket, const char *user,
                            const struct peermsg_history *history)
{
    const struct shop *h = arg;

    if (h->served != NULL) {
        struct letter *t = letter_of_history(h->served->hash, ticket, history);

        t->membership = membership_ref(h->served->membership);
        t->user = mem_strdup(user);
        mailbox_send(h->server->to_dl, t);
    }
}

static void on_shop_tally(void *arg, const struct swarm_tally *y)
{
    const struct shop *h = arg;
    struct letter *t =
        letter_new(LETTER_TALLY, h->served != NULL ? h->served->hash : NULL);

    t->tally = *y;
    mailbox_send(h->server->to_dl, t);
}

static const struct swarm_ops shop_calls = {
    .on_tally = on_shop_tally,
    .on_history = on_shop_history,
    .on_stranger = on_shop_stranger,
    .on_stopped = on_shop_stopped,
    .on_unreadable = on_shop_unreadable,
    .on_empty = on_shop_empty,
};

/* They outlive the shop in which somebody was dropped. */
static void pass_on_refusals(struct served *v)
{
    size_t cursor = 0, length;
    const void *key;
    void *second = map_next(v->refused, &cursor, &key, &length);

    while (second != NULL) {
        char *user = mem_strndup(key, length);

        (void)swarm_refuse_user(v->shop->swarm, user,
                                (int64_t)(uintptr_t)second * 1000 - 1000);
        free(user);
        second = map_next(v->refused, &cursor, &key, &length);
    }
}

static void open_shop(struct served *v)
{
    struct server *s = v->server;
    struct shop *h = mem_calloc(1, sizeof *h);
    struct swarm_setup setup = {.loop = s->serve_loop,
                                .port = s->disk,
                                .throttle = s->throttle,
                                .content = v->content,
                                .membership = v->membership,
                                .listen_port = s->port,
                                .from = s->host,
                                .peer_id = s->peer_id,
                                .ops = &shop_calls,
                                .arg = h};

    h->server = s;
    h->served = v;
    h->swarm = swarm_new(&setup);
    v->shop = h;
    s->shops++;
    pass_on_refusals(v);
}

/* ---- On p2p-serve: who comes in ---------------------------------------- */

/* The group of an item that is served, expected or offered; else NULL. */
static struct membership *group_of(const struct server *s,
                                   const uint8_t id[MANIFEST_ID],
                                   uint8_t hash[MANIFEST_HASH])
{
    const struct served *v = map_get(s->served, id, MANIFEST_ID);
    struct membership *m;
    char *group;

    if (v != NULL) {
        memcpy(hash, v->hash, sizeof v->hash);
        return v->membership;
    }
    group = s->index != NULL ? index_find_offered(s->index, id, hash) : NULL;
    m = group != NULL ? map_get_text(s->groups, group) : NULL;
    free(group);
    return m;
}

static struct membership *group_named(const struct server *s,
                                      const char sni_hex[41])
{
    uint8_t id[MANIFEST_ID], hash[MANIFEST_HASH];

    return hex_decode(sni_hex, id, sizeof id) == 0 ? group_of(s, id, hash)
                                                   : NULL;
}

static struct membership *
group_greeted(const struct server *s,
              const uint8_t handshake[PEERMSG_HANDSHAKE],
              uint8_t hash[MANIFEST_HASH])
{
    struct peermsg_handshake h;

    return peermsg_read_handshake(handshake, &h) == 0
               ? group_of(s, h.info_hash, hash)
               : NULL;
}

static struct tlsctx *on_sni(void *arg, const char sni_hex[41])
{
    const struct membership *m = group_named(arg, sni_hex);

    return m != NULL ? membership_tls(m) : NULL;
}

static bool admits(void *arg, const char sni_hex[41], const struct cert *leaf)
{
    struct membership *m = group_named(arg, sni_hex);

    if (m == NULL || membership_check(m, leaf) == NULL) {
        tell_stranger(arg, m);
        return false;
    }
    return true;
}

/* For an item that is open. */
static void pass_on(void *arg, struct conn *conn, bool is_channel,
                    const uint8_t handshake[PEERMSG_HANDSHAKE])
{
    struct server *s = arg;
    uint8_t hash[MANIFEST_HASH];
    struct served *v = group_greeted(s, handshake, hash) != NULL
                           ? map_get(s->served, hash, MANIFEST_ID)
                           : NULL;
    struct letter *t;

    if (v == NULL) {
        conn_free(conn);
    } else if (v->content != NULL) {
        if (v->shop == NULL) {
            open_shop(v);
        }
        timer_stop(v->linger);
        swarm_add_incoming(v->shop->swarm, conn, handshake);
        mailbox_send(s->to_dl, letter_new(LETTER_BUSY, hash));
    } else if (is_channel) {
        ferry_take(s->ferry, hash, conn, handshake);
    } else {
        t = letter_new(LETTER_INCOMING, hash);
        t->parcel = conn;
        memcpy(t->handshake, handshake, sizeof t->handshake);
        mailbox_send(s->to_dl, t);
    }
}

/* A guest may have been removed since it was admitted; a trunk is cut then. */
static bool is_member(const struct membership *m, struct conn *guest)
{
    struct cert *leaf = conn_peer_cert(guest);
    bool is_in = leaf != NULL && membership_check(m, leaf) != NULL;

    cert_free(leaf);
    return is_in;
}

/* `trunk` is the group that a channel's trunk was admitted to; NULL: a guest.
 */
static void receive(struct server *s, const struct membership *trunk,
                    struct conn *conn,
                    const uint8_t handshake[PEERMSG_HANDSHAKE])
{
    uint8_t hash[MANIFEST_HASH];
    struct membership *m = group_greeted(s, handshake, hash);
    struct served *v = m != NULL ? map_get(s->served, hash, MANIFEST_ID) : NULL;
    bool is_open = v != NULL && v->waiting == NULL;

    if (m == NULL || (trunk != NULL && !membership_is_same(m, trunk)) ||
        (!is_open && (s->waiting == SERVER_WAITING ||
                      (v != NULL && v->waiting_count == SERVER_WAITING_EACH) ||
                      (trunk == NULL && !is_member(m, conn))))) {
        conn_free(conn);
        return;
    }
    if (is_open) {
        pass_on(s, conn, trunk != NULL, handshake);
        return;
    }
    if (v == NULL) {
        v = add_served(s, hash);
        v->membership = membership_ref(m);
        timer_start(v->linger, timeout_ms(TIMEOUT_REQUEST));
        mailbox_send(s->to_dl, letter_new(LETTER_WANTED, hash));
    }
    v->waiting = waiting_conn_hold(v->waiting, s->serve_loop, conn,
                                   trunk != NULL, handshake);
    v->waiting_count++;
    s->waiting++;
}

static void on_guest(void *arg, struct conn *parcel,
                     const uint8_t handshake[PEERMSG_HANDSHAKE])
{
    receive(arg, NULL, parcel, handshake);
}

static void on_opening(void *arg, int fd, const struct opening *o)
{
    struct server *s = arg;
    struct letter *t;

    if (s->ops->on_opening == NULL || s->openings >= DOORWAY_GUESTS) {
        close(fd);
        return;
    }
    s->openings++;
    t = letter_new(LETTER_OPENING, NULL);
    t->fd = fd;
    t->opening = *o;
    mailbox_send(s->to_dl, t);
}

static void on_trunk(void *arg, struct conn *parcel, const char sni_hex[41])
{
    struct server *s = arg;
    struct membership *m = group_named(s, sni_hex);

    if (m != NULL && is_member(m, parcel)) { /* the index may have changed */
        lobby_take(s->lobby, parcel, m);
    } else {
        conn_free(parcel);
    }
}

static void on_channel(void *arg, struct membership *m, struct conn *channel,
                       const uint8_t greeting[TRUNK_GREETING])
{
    receive(arg, m, channel, greeting);
}

static void ship_to_dl(void *arg, void *cargo)
{
    const struct server *s = arg;

    send_cargo(s->to_dl, cargo);
}

/* ---- On p2p-serve: letters --------------------------------------------- */

static void note_group(struct server *s, struct membership *m)
{
    membership_unref(
        map_put_text(s->groups, membership_group(m), membership_ref(m)));
}

static void take_item(struct server *s, struct letter *t)
{
    struct served *v = map_get(s->served, t->hash, MANIFEST_ID);

    if (v == NULL) {
        v = add_served(s, t->hash);
    } else if (v->content != t->content) {
        close_shop(v);
    }
    content_unref(v->content);
    membership_unref(v->membership);
    v->content = t->content;
    v->membership = t->membership;
    t->content = NULL;
    t->membership = NULL;
    note_group(s, v->membership);
    end_waiting(v, pass_on);
}

static bool refuses_somebody(const struct served *v)
{
    uintptr_t now = (uintptr_t)(loop_now_ms(v->server->serve_loop) / 1000);
    size_t cursor = 0;
    const void *second;

    do {
        second = map_next(v->refused, &cursor, NULL, NULL);
    } while (second != NULL && (uintptr_t)second < now);
    return second != NULL;
}

static void rest(struct server *s, const uint8_t hash[32])
{
    struct served *v = map_get(s->served, hash, MANIFEST_ID);
    struct letter *t = letter_new(LETTER_RESTED, hash);

    t->is_busy =
        v != NULL && (v->content == NULL || refuses_somebody(v) ||
                      (v->shop != NULL && !swarm_is_empty(v->shop->swarm)));
    if (v != NULL && !t->is_busy) {
        close_shop(v);
        t->total_up = v->total_up;
        forget_served(s, v);
    }
    mailbox_send(s->to_dl, t);
}

static bool is_of(const struct membership *m, const char *group)
{
    return group == NULL || strcmp(membership_group(m), group) == 0;
}

static void close_group(struct server *s, const char *group)
{
    size_t cursor = 0;
    struct membership *m;
    struct served *v;

    while ((v = map_next(s->served, &cursor, NULL, NULL)) != NULL) {
        if (is_of(v->membership, group)) {
            forget_served(s, v);
        }
    }
    for (cursor = 0; (m = map_next(s->groups, &cursor, NULL, NULL)) != NULL;) {
        if (is_of(m, group)) {
            membership_unref(map_remove_text(s->groups, membership_group(m)));
        }
    }
}

static void take_membership(struct server *s, struct letter *t)
{
    const char *group = membership_group(t->membership);
    size_t cursor = 0;
    struct served *v = map_next(s->served, &cursor, NULL, NULL);

    note_group(s, t->membership);
    while (v != NULL) {
        if (is_of(v->membership, group)) {
            membership_unref(v->membership);
            v->membership = membership_ref(t->membership);
            if (v->shop != NULL) {
                swarm_set_membership(v->shop->swarm, v->membership);
            }
        }
        v = map_next(s->served, &cursor, NULL, NULL);
    }
}

static void answer_stats(struct server *s, const struct letter *ask)
{
    struct letter *t = letter_new(LETTER_STATS, ask->hash);
    size_t cursor = 0;
    struct served *v;

    t->cb = ask->cb;
    t->arg = ask->arg;
    t->items = mem_calloc(map_count(s->served) + 1, sizeof *t->items);
    t->stats = mem_calloc(map_count(s->served) + 1, sizeof *t->stats);
    for (v = map_next(s->served, &cursor, NULL, NULL); v != NULL;
         v = map_next(s->served, &cursor, NULL, NULL)) {
        struct swarm_stats *stats = &t->stats[t->count];

        if (v->content == NULL) {
            continue;
        }
        if (v->shop != NULL) {
            swarm_get_stats(v->shop->swarm, stats);
            if (ask->has_detail && memcmp(v->hash, ask->hash, 32) == 0) {
                swarm_get_peers(v->shop->swarm, &t->peers);
            }
        }
        stats->total_up += v->total_up;
        memcpy(t->items[t->count].hash, v->hash, 32);
        t->items[t->count].stats = stats;
        t->count++;
    }
    mailbox_send(s->to_dl, t);
}

static void answer_takers(struct server *s, const struct letter *ask)
{
    struct letter *t = letter_new(LETTER_TAKERS, NULL);
    size_t cursor = 0;
    struct served *v;

    t->takers_cb = ask->takers_cb;
    t->arg = ask->arg;
    rows_init(&t->peers, ROWS_TAKERS);
    for (v = map_next(s->served, &cursor, NULL, NULL); v != NULL;
         v = map_next(s->served, &cursor, NULL, NULL)) {
        if (v->shop != NULL) {
            swarm_get_takers(v->shop->swarm, &t->peers);
        }
    }
    mailbox_send(s->to_dl, t);
}

static void drop_user(struct server *s, const struct letter *t)
{
    struct served *v = map_get(s->served, t->hash, MANIFEST_ID);
    int64_t until_ms = loop_now_ms(s->serve_loop) + SWARM_REFUSED_MS;

    if (v == NULL) {
        return;
    }
    (void)map_put_text(v->refused, t->user,
                       (void *)(uintptr_t)(until_ms / 1000 + 1));
    if (v->shop != NULL) {
        (void)swarm_refuse_user(v->shop->swarm, t->user, until_ms);
    }
}

static void begin_stop(struct server *s)
{
    s->stopping = true;
    doorway_free(s->doorway);
    s->doorway = NULL;
    close_group(s, NULL);
    lobby_free(s->lobby);
    ferry_free(s->ferry);
    stop_when_empty(s);
}

static void stop_when_empty(struct server *s)
{
    if (s->stopping && s->shops == 0) {
        s->stopping = false;
        disk_port_free(s->disk);
        loop_stop(s->serve_loop);
    }
}

static void on_serve_mail(void *arg, void *message)
{
    struct server *s = arg;
    struct letter *t = message;
    struct served *v;

    switch (t->kind) {
    case LETTER_SERVE:
    case LETTER_EXPECT:
        take_item(s, t);
        break;
    case LETTER_WITHDRAW:
        v = map_get(s->served, t->hash, MANIFEST_ID);
        if (v != NULL) {
            forget_served(s, v);
        }
        break;
    case LETTER_REST:
        rest(s, t->hash);
        break;
    case LETTER_CLOSE_GROUP:
        close_group(s, t->why);
        break;
    case LETTER_MEMBERSHIP:
        take_membership(s, t);
        lobby_set_membership(s->lobby, t->membership);
        break;
    case LETTER_CARGO:
        ferry_receive(s->ferry, t->cargo);
        t->cargo = NULL;
        break;
    case LETTER_HISTORY:
        v = map_get(s->served, t->hash, MANIFEST_ID);
        if (v != NULL && v->shop != NULL) {
            swarm_answer_history(v->shop->swarm, t->ticket, t->history);
        }
        break;
    case LETTER_TAKE:
        if (s->doorway != NULL) {
            doorway_take(s->doorway, t->fd, t->is_relayed);
            t->fd = -1;
        }
        break;
    case LETTER_ASK:
        answer_stats(s, t);
        break;
    case LETTER_ASK_TAKERS:
        answer_takers(s, t);
        break;
    case LETTER_DROP:
        drop_user(s, t);
        break;
    case LETTER_MOVED:
        lobby_moved(s->lobby);
        break;
    case LETTER_STOP:
        begin_stop(s);
        break;
    default:
        assert(false && "a letter for the other thread");
    }
    letter_free(t);
}

static void *serve_thread(void *arg)
{
    struct server *s = arg;

    s->lobby = lobby_new(s->serve_loop, s->peer_id, on_channel, s);
    s->ferry = ferry_new(s->serve_loop, ship_to_dl, NULL, s);
    loop_run(s->serve_loop, "p2p-serve");
    return NULL;
}

/* ---- On p2p-dl --------------------------------------------------------- */

static void on_ferried(void *arg, const uint8_t hash[32], struct conn *channel,
                       const uint8_t greeting[TRUNK_GREETING])
{
    const struct server *s = arg;

    s->ops->on_incoming(s->arg, hash, channel, greeting);
}

static void ship_to_serve(void *arg, void *cargo)
{
    const struct server *s = arg;

    send_cargo(s->to_serve, cargo);
}

static void on_dl_mail(void *arg, void *message)
{
    struct server *s = arg;
    struct letter *t = message;
    struct conn *parcel = t->parcel;

    switch (t->kind) {
    case LETTER_INCOMING:
        t->parcel = NULL;
        s->ops->on_incoming(s->arg, t->hash, parcel, t->handshake);
        break;
    case LETTER_CARGO:
        ferry_receive(s->dl_ferry, t->cargo);
        t->cargo = NULL;
        break;
    case LETTER_WANTED:
        s->ops->on_wanted(s->arg, t->hash);
        break;
    case LETTER_RESTED:
        s->ops->on_rested(s->arg, t->hash, t->is_busy, t->total_up);
        break;
    case LETTER_CHANGED:
        s->ops->on_changed(s->arg, t->hash, t->why);
        break;
    case LETTER_STRANGER:
        if (s->ops->on_stranger != NULL) {
            s->ops->on_stranger(s->arg, membership_group(t->membership));
        }
        break;
    case LETTER_HISTORY:
        if (s->ops->on_history != NULL) {
            s->ops->on_history(s->arg, membership_group(t->membership), t->hash,
                               t->ticket, t->user, t->history);
        }
        break;
    case LETTER_TALLY:
        if (s->ops->on_tally != NULL) {
            s->ops->on_tally(s->arg, t->hash, &t->tally);
        }
        break;
    case LETTER_OPENING:
        s->openings--;
        s->ops->on_opening(s->arg, t->fd, &t->opening);
        t->fd = -1;
        break;
    case LETTER_BUSY:
        if (s->ops->on_busy != NULL) {
            s->ops->on_busy(s->arg);
        }
        break;
    case LETTER_STATS:
        t->cb(t->arg, t->items, t->count, &t->peers);
        break;
    case LETTER_TAKERS:
        t->takers_cb(t->arg, &t->peers);
        break;
    default:
        assert(false && "a letter for the other thread");
    }
    letter_free(t);
}

int server_new(const struct server_setup *setup, struct server **out,
               struct err *e)
{
    struct server *s = mem_calloc(1, sizeof *s);
    struct doorway_setup door = {.host = setup->host,
                                 .port = setup->port,
                                 .find = on_sni,
                                 .admits = admits,
                                 .on_opening = on_opening,
                                 .on_trunk = on_trunk,
                                 .on_guest = on_guest,
                                 .arg = s};
    int rv;

    s->loop = setup->loop;
    s->ops = setup->ops;
    s->arg = setup->arg;
    memcpy(s->peer_id, setup->peer_id, sizeof s->peer_id);
    s->host = mem_strdup(setup->host);
    s->serve_loop = loop_new();
    door.loop = s->serve_loop;
    s->served = map_new();
    s->groups = map_new();
    s->index = setup->index;
    rv = doorway_new(&door, &s->doorway, e);
    if (rv < 0) {
        goto err_after_loop;
    }
    s->port = doorway_port(s->doorway);
    s->disk = disk_port_new(setup->disk, s->serve_loop);
    s->to_serve = mailbox_new(s->loop, s->serve_loop, on_serve_mail, s);
    s->to_dl = mailbox_new(s->serve_loop, s->loop, on_dl_mail, s);
    s->throttle = throttle_new(s->serve_loop);
    rv = child_thread(&s->thread, serve_thread, s);
    if (rv != 0) {
        rv = err_set_errno(e, rv, "cannot start a thread");
        goto err_after_boxes;
    }
    s->dl_ferry = ferry_new(s->loop, ship_to_serve, on_ferried, s);
    *out = s;
    return 0;

err_after_boxes:
    throttle_free(s->throttle);
    mailbox_free(s->to_serve, letter_free);
    mailbox_free(s->to_dl, letter_free);
    disk_port_free(s->disk);
    doorway_free(s->doorway);
err_after_loop:
    loop_free(s->serve_loop);
    map_free(s->served, NULL);
    map_free(s->groups, NULL);
    free(s->host);
    free(s);
    return rv;
}

uint16_t server_port(const struct server *s)
{
    return s->port;
}

const char *server_host(const struct server *s)
{
    return s->host;
}

void server_set_budget(struct server *s, struct budget *b)
{
    throttle_set_budget(s->throttle, b);
}

void server_free(struct server *s)
{
    if (s == NULL) {
        return;
    }
    loop_assert_owner(s->loop);
    ferry_free(s->dl_ferry);
    mailbox_send_last(s->to_serve, letter_new(LETTER_STOP, NULL));
    (void)pthread_join(s->thread, NULL);
    /* Not on p2p-serve: it may read the last letter, and end, while we are
     * still about to wake it for that letter. */
    mailbox_free(s->to_serve, letter_free);
    mailbox_free(s->to_dl, letter_free);
    throttle_free(s->throttle);
    loop_free(s->serve_loop);
    map_free(s->served, NULL);
    map_free(s->groups, NULL);
    free(s->host);
    free(s);
}
