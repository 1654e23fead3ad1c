/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/announce.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/session/session.h"
#include "engine/core/session/trackertext.h"
#include "engine/core/session/uplink.h"
#include "engine/core/state/core.h"
#include "engine/group/history/route.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/peers/member/endpoint.h"
#include "engine/peers/member/introduce.h"
#include "engine/peers/server/server.h"
#include "net/loop.h"
#include "net/ownaddress.h"
#include "net/portmap.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/ipscope.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/peermsg.h"

enum {
    ANNOUNCE_HASH = 32,
    ANNOUNCE_ITEM = 192, /* bytes of an item in a line, without its bitmap */
    ANNOUNCE_LOCAL = 8,  /* own addresses; the tracker takes no more */
    ANNOUNCE_LOGIN_MS = 2000, /* ANNOUNCE_LAST_MS, if a login may come first */
};

/* An item that waits to be told, or that is being downloaded. Where an item was
 * told is in its row, and so is the mark of the many that wait for a pass. */
struct told {
    uint8_t hash[ANNOUNCE_HASH];
    const char *event; /* static word or NULL */
    bool is_dirty;
    bool is_hungry;
    bool is_answered; /* since its last event */
    int64_t asked_ms; /* for more peers */
};

struct announce_tracker {
    struct announce *announce;
    char pin[SESSION_PIN_SIZE];
    size_t items;    /* that it was told */
    json_t *leaving; /* items that go with its next call */
    unsigned leaves; /* calls of swarm.leave without an answer */
    char *refusal;   /* or NULL */
};

static const size_t to_all = SIZE_MAX;

/* A walk through the index: of the rows that are due, or of all for one address
 * that knows nothing of us. */
struct announce_pass {
    struct announce_pass *next;
    /* Not its position, since the session's list may change between steps. */
    struct contact address;
    char pin[SESSION_PIN_SIZE]; /* "": the rows that are due go to all */
    size_t cursor;
};

struct announce {
    struct core *core;
    const struct announce_ops *ops;
    void *arg;
    struct map *items;                  /* hash -> struct told */
    struct announce_tracker **trackers; /* by row->tracker - 1 */
    size_t tracker_count;
    struct announce_pass *passes;
    long calls;           /* without an answer */
    char id[ENDPOINT_ID]; /* of this run */
    char local[ANNOUNCE_LOCAL][ADDRESS_TEXT_MAX];
    size_t local_count;
    struct portmap *portmap; /* NULL until there is something to announce */
    bool has_items;
    bool has_news; /* a new or lost copy that no tracker has confirmed yet */
    /* Copies that went while they were not announced, and which a tracker may
     * remember until copy.settle: hash -> group. */
    struct map *unreported;
    struct timer *finishing; /* NULL before announce_finish() */
    uint16_t outside;        /* the port that the router passes on, or 0 */
    struct timer *soon;
    struct timer *hungry;
    struct timer *again;
    struct timer *settling;
    unsigned settle_tries; /* 0: the trackers know that they have heard all */
};

static struct told *get_told(struct announce *a, const uint8_t *hash)
{
    struct told *t = map_get(a->items, hash, ANNOUNCE_HASH);

    if (t == NULL) {
        t = mem_calloc(1, sizeof *t);
        memcpy(t->hash, hash, ANNOUNCE_HASH);
        t->asked_ms = INT64_MIN / 2;
        map_put(a->items, hash, ANNOUNCE_HASH, t);
    }
    a->has_items = true;
    return t;
}

/* Its number for rows. */
static uint16_t meet_tracker(struct announce *a, const char *pin)
{
    struct announce_tracker *k;

    for (size_t i = 0; i < a->tracker_count; i++) {
        if (strcmp(a->trackers[i]->pin, pin) == 0) {
            return (uint16_t)(i + 1);
        }
    }
    k = mem_calloc(1, sizeof *k);
    k->announce = a;
    k->leaving = json_array();
    snprintf(k->pin, sizeof k->pin, "%s", pin);
    a->trackers = mem_resize(a->trackers, a->tracker_count + 1,
                             sizeof(struct announce_tracker *));
    a->trackers[a->tracker_count++] = k;
    return (uint16_t)a->tracker_count;
}

static struct announce_tracker *tracker_of(struct announce *a, const char *pin)
{
    uint16_t number = meet_tracker(a, pin);

    return a->trackers[number - 1];
}

static void soon(struct announce *a)
{
    if (!timer_is_running(a->soon)) {
        timer_start(a->soon, ANNOUNCE_SOON_MS);
    }
}

/* ---- Whom the trackers name -------------------------------------------- */

/* What leads back to us means another computer where it was said. */
static bool is_own(const struct announce *a, const char *address)
{
    for (size_t i = 0; i < a->local_count; i++) {
        if (strcmp(address, a->local[i]) == 0) {
            return true;
        }
    }
    return false;
}

/* No member's word makes others call what is not meant for them: that it has a
 * private address is all that anybody knows of it. */
static bool is_service_at_home(const struct peermsg_address *a)
{
    return a->port < INTRODUCE_PORT_MIN && introduce_scope(a) != IPSCOPE_FAR;
}

static void read_address(const struct announce *a, const char *text,
                         struct endpoint *p)
{
    struct peermsg_address address;
    char *to = p->addresses[p->count];

    if (text != NULL && introduce_from_text(text, &address) &&
        !is_service_at_home(&address)) {
        introduce_to_text(&address, to);
        p->count += !is_own(a, to);
    }
}

bool announce_read_peer(const struct announce *a, json_t *o, struct endpoint *p)
{
    const char *user_id = json_string_value(json_object_get(o, "user_id"));
    const char *id = json_string_value(json_object_get(o, "id"));
    json_t *addresses = json_object_get(o, "addresses");
    size_t i;

    memset(p, 0, sizeof *p);
    /* Without an id it would pass for one that no tracker has named. */
    if (user_id == NULL || id == NULL || id[0] == '\0' ||
        strcmp(id, a->id) == 0 || strlen(id) >= sizeof p->id ||
        !endpoint_key(user_id, id, p->key)) {
        return false;
    }
    (void)snprintf(p->id, sizeof p->id, "%s", id);
    p->has_all = json_is_true(json_object_get(o, "seed"));
    p->callable = callable_read(json_string_value(json_object_get(o, "reach")));
    for (i = 0; i < json_array_size(addresses) && p->count < ENDPOINT_ADDRESSES;
         i++) {
        read_address(a, json_string_value(json_array_get(addresses, i)), p);
    }
    return true;
}

static void add_peers(struct announce *a, const uint8_t *hash, json_t *peers)
{
    struct endpoint p;
    json_t *peer;
    size_t i;

    if (json_array_size(peers) > 0) {
        log_trace("announce", "%zu peers named", json_array_size(peers));
    } else if (json_is_array(peers)) {
        log_trace("announce", "the tracker knows no online peer for an item");
    }
    json_array_foreach(peers, i, peer)
    {
        if (announce_read_peer(a, peer, &p)) {
            a->ops->add_peer(a->arg, hash, &p);
        }
    }
}

/* ---- Announcing -------------------------------------------------------- */

/* The user hears it once for each login. */
static void note_refusal(struct announce_tracker *k, const char *reason)
{
    char text[ERR_TEXT_MAX];

    if (k->refusal == NULL) {
        k->refusal =
            mem_printf(_("some of this computer's %zu items can be neither "
                         "uploaded nor downloaded: %.300s"),
                       k->items, trackertext(reason, text, sizeof text));
        log_warn("announce", "%s", k->refusal);
        core_warn(k->announce->core, 0, "too_many_items", NULL, "%s",
                  k->refusal);
    }
}

static void check_refusal(struct announce_tracker *k, json_t *result)
{
    const char *message = json_string_value(
        json_object_get(json_object_get(result, "refused"), "message"));

    if (message != NULL) {
        note_refusal(k, message);
    }
}

static bool awaits_answers(const struct announce *a)
{
    for (size_t i = 0; i < a->tracker_count; i++) {
        if (a->trackers[i]->leaves > 0) {
            return true;
        }
    }
    return a->calls > 0;
}

static void note_answer(struct announce *a)
{
    if (awaits_answers(a)) {
        return;
    }
    a->has_news &= timer_is_running(a->soon);
    if (a->finishing != NULL && timer_is_running(a->finishing)) {
        timer_start(a->finishing, 0);
    }
}

static void on_announced(void *arg, int code, const char *text, json_t *result)
{
    struct announce_tracker *k = arg;
    struct announce *a = k->announce;
    json_t *swarms = json_object_get(result, "swarms");
    uint8_t hash[ANNOUNCE_HASH];
    const char *key;
    json_t *swarm;

    a->calls--;
    if (a->passes != NULL) {
        soon(a);
    }
    note_answer(a);
    if (code != 0) {
        log_info("announce", "not accepted: %s", text);
        if (code == P2P_EFULL) {
            note_refusal(k, text != NULL ? text : err_text(code));
        } else if (code == P2P_EBUSY || code == P2P_ETIMEDOUT) {
            announce_all(a); /* nobody knows which items it held */
            timer_start(a->soon, ANNOUNCE_HUNGRY_MS);
        }
        return;
    }
    check_refusal(k, result);
    core_refresh_files_soon(a->core); /* we count as a holder now */
    json_object_foreach(swarms, key, swarm)
    {
        if (hex_decode(key, hash, sizeof hash) == 0) {
            struct told *t = map_get(a->items, hash, ANNOUNCE_HASH);

            if (t != NULL) {
                t->is_answered = true;
            }
            add_peers(a, hash, json_object_get(swarm, "peers"));
        }
    }
}

/* Adds to `size` about how many bytes it takes in the line. */
static json_t *pack_item(const uint8_t *hash, const struct announce_item *item,
                         const char *event, size_t *size)
{
    char hex[2 * ANNOUNCE_HASH + 1];
    char *bitmap;
    json_t *one;

    hex_encode(hash, ANNOUNCE_HASH, hex);
    /* A hash alone says "completed" too, and is not answered. */
    if (item->left == 0 && (event == NULL || strcmp(event, "completed") == 0)) {
        *size += sizeof hex + 2;
        return json_string(hex);
    }
    *size += ANNOUNCE_ITEM;
    one = json_pack("{s:s,s:I,s:I}", "hash", hex, "have",
                    (json_int_t)item->have, "left", (json_int_t)item->left);
    if (event != NULL) {
        json_object_set_new(one, "event", json_string(event));
    }
    /* A bitmap of more than 200,000 pieces does not fit into a line; others
     * learn what is here from ourselves when they connect. */
    if (item->bitmap != NULL && item->bitmap_size < ANNOUNCE_BYTES / 2) {
        bitmap = base64_encode(item->bitmap, item->bitmap_size);
        json_object_set_new(one, "bitmap", json_string(bitmap));
        *size += strlen(bitmap);
        free(bitmap);
    }
    return one;
}

/* Items on their way into calls, to one address of a tracker or to all. */
struct announce_batch {
    struct announce *announce;
    struct announce_tracker *tracker; /* of the items in `list` */
    size_t to; /* place in the session's list, or to_all */
    json_t *list;
    size_t size; /* bytes in the line, about */
};

static void on_router(void *arg)
{
    struct announce *a = arg;
    uint16_t outside = portmap_state(a->portmap)->port;

    core_set_session_flag(a->core, &a->core->is_double_nat,
                          portmap_state(a->portmap)->result == PORTMAP_HIDDEN);
    if (a->ops->on_router != NULL) {
        a->ops->on_router(a->arg, portmap_state(a->portmap));
    }
    if (outside != a->outside) {
        a->outside = outside;
        announce_moved(a);
    }
}

static bool has_tracker_elsewhere(const struct session *s)
{
    for (size_t i = 0; s != NULL && i < session_count(s); i++) {
        const char *host = uplink_contact(session_uplink(s, i))->host;

        if (ipscope_text(host) != IPSCOPE_SELF &&
            strcmp(host, "localhost") != 0) {
            return true;
        }
    }
    return false;
}

static bool helps_others(const struct announce *a)
{
    return a->ops->helps_others != NULL && a->ops->helps_others(a->arg);
}

/* Who tries p2ptui out on one computer wants no port opened to the world. */
static void ask_router(struct announce *a)
{
    const struct core *c = a->core;

    if (a->portmap == NULL && c->asks_router &&
        (a->has_items || helps_others(a)) &&
        (has_tracker_elsewhere(c->session) || a->ops->is_hosting(a->arg))) {
        a->portmap =
            portmap_new(c->loop, server_host(c->server), server_port(c->server),
                        c->state_dir, on_router, a);
    }
}

/* Where this computer can be called: addresses come and go while it runs. */
static json_t *pack_place(struct announce *a, const char *pin)
{
    const struct server *s = a->core->server;
    json_t *local = json_array(), *params;

    a->local_count = ownaddress_list(server_host(s), server_port(s), a->local,
                                     ANNOUNCE_LOCAL);
    for (size_t i = 0; i < a->local_count; i++) {
        json_array_append_new(local, json_string(a->local[i]));
    }
    params = json_pack("{s:s,s:i,s:o,s:o*}", "id", a->id, "port",
                       (int)server_port(s), "local", local, "outside",
                       a->outside != 0 ? json_integer(a->outside) : NULL);
    json_object_set_new(params, "computer",
                        json_string(profile_computer(a->core->profile)));
    if (a->ops->describe_place != NULL) {
        a->ops->describe_place(a->arg, pin, params);
    }
    return params;
}

static bool is_in(const struct announce *a)
{
    return a->core->session != NULL && session_logins(a->core->session) > 0;
}

/* `items` is taken. */
static void call(struct announce_tracker *k, size_t to, json_t *items)
{
    struct announce *a = k->announce;
    json_t *params = pack_place(a, k->pin);
    size_t calls = 1;

    json_object_set_new(params, "items", items);
    if (to == to_all) {
        calls = session_call_all(a->core->session, k->pin, "swarm.announce",
                                 params, on_announced, k);
    } else {
        session_call_at(a->core->session, to, "swarm.announce", params,
                        on_announced, k);
    }
    a->calls += (long)calls;
}

static void send_leaving(struct announce_tracker *k)
{
    json_t *items = k->leaving;

    if (json_array_size(items) > 0) {
        k->leaving = json_array();
        call(k, to_all, items);
    }
}

static void send_batch(struct announce_batch *b)
{
    if (b->list != NULL) {
        send_leaving(b->tracker); /* one of them may be back */
        call(b->tracker, b->to, b->list);
    }
    b->list = NULL;
    b->size = 0;
}

static void on_left(void *arg, int code, const char *text, json_t *result)
{
    struct announce_tracker *k = arg;

    (void)code;
    (void)text;
    (void)result;
    k->leaves--;
    send_leaving(k);
    note_answer(k->announce);
    core_refresh_files_soon(k->announce->core); /* we count no longer */
}

static json_t *pack_stopped(const uint8_t *hash)
{
    char hex[2 * ANNOUNCE_HASH + 1];

    hex_encode(hash, ANNOUNCE_HASH, hex);
    return json_pack("{s:s,s:s}", "hash", hex, "event", "stopped");
}

/* The first goes at once; those that follow it closely go together. */
static void leave(struct announce *a, struct index_row *row)
{
    struct announce_tracker *k = a->trackers[row->tracker - 1];
    char hex[2 * ANNOUNCE_HASH + 1];

    row->tracker = 0;
    k->items--;
    if (!is_in(a)) {
        return;
    }
    a->has_news = true;
    if (k->leaves == 0) {
        hex_encode(row->hash, ANNOUNCE_HASH, hex);
        k->leaves += (unsigned)session_call_all(
            a->core->session, k->pin, "swarm.leave",
            json_pack("{s:s}", "hash", hex), on_left, k);
        return;
    }
    json_array_append_new(k->leaving, pack_stopped(row->hash));
    if (json_array_size(k->leaving) * ANNOUNCE_ITEM >= ANNOUNCE_BYTES) {
        send_leaving(k);
    }
}

static struct announce_batch *batch_for(struct map *batches,
                                        const struct announce_batch *like,
                                        struct announce_tracker *k)
{
    struct announce_batch *b = map_get_text(batches, k->pin);

    if (b == NULL) {
        b = mem_dup(like, sizeof *like);
        b->tracker = k;
        map_put_text(batches, k->pin, b);
    }
    b->list = b->list != NULL ? b->list : json_array();
    return b;
}

/* `batches` has one for each tracker; if `like` names one, only its items go.
 * Returns the bytes that are left to download; -1 when it is not announced. */
static int64_t add_item(struct map *batches, const struct announce_batch *like,
                        struct index_row *row, const char *event)
{
    struct announce *a = like->announce;
    struct announce_item item = {0};
    struct announce_tracker *k;
    struct announce_batch *b;
    uint16_t number;

    if (row == NULL || !a->ops->describe(a->arg, row, &item)) {
        return -1;
    }
    number = meet_tracker(a, item.pin);
    k = a->trackers[number - 1];
    if (row->tracker != number) {
        if (row->tracker != 0) {
            leave(a, row);
        }
        row->tracker = number;
        k->items++;
    }
    if (like->tracker == NULL || like->tracker == k) {
        b = batch_for(batches, like, k);
        json_array_append_new(b->list,
                              pack_item(row->hash, &item, event, &b->size));
        if (json_array_size(b->list) == ANNOUNCE_BATCH ||
            b->size >= ANNOUNCE_BYTES / 2) {
            send_batch(b);
        }
    }
    free(item.bitmap);
    return (int64_t)item.left;
}

static void end_batch(void *value)
{
    send_batch(value);
    free(value);
}

static void tell_changed(struct announce *a)
{
    struct announce_batch like = {.announce = a, .to = to_all};
    struct map *batches = map_new();
    struct told *t;
    size_t cursor = 0;

    while ((t = map_next(a->items, &cursor, NULL, NULL)) != NULL) {
        struct index_row *row = index_active(a->core->index, t->hash);
        int64_t left =
            t->is_dirty ? add_item(batches, &like, row, t->event) : 1;

        if (t->is_dirty && row != NULL) {
            row->is_due = false;
        }
        t->is_dirty = false;
        t->event = NULL;
        if (left <= 0) {
            free(map_remove(a->items, t->hash, ANNOUNCE_HASH));
        }
    }
    map_free(batches, end_batch);
}

/* False when it has to wait for answers. */
static bool walk(struct announce *a, struct announce_pass *p)
{
    struct announce_batch like = {.announce = a, .to = to_all};
    struct map *batches;
    struct index_row *row;

    if (p->pin[0] != '\0') {
        like.tracker = tracker_of(a, p->pin);
        like.to = session_find(a->core->session, &p->address);
        if (like.to == session_count(a->core->session)) {
            return true; /* the address was removed */
        }
    }
    batches = map_new();
    do {
        row = index_next_copy(a->core->index, NULL, &p->cursor);
        if (row != NULL && (like.to != to_all || row->is_due)) {
            row->is_due = row->is_due && like.to != to_all;
            (void)add_item(batches, &like, row, NULL);
        }
    } while (row != NULL && a->calls < ANNOUNCE_WINDOW);
    map_free(batches, end_batch);
    return row == NULL;
}

static bool has_untold(const struct announce *a)
{
    const struct index_row *row;
    size_t cursor = 0;

    while ((row = index_next_copy(a->core->index, NULL, &cursor)) != NULL) {
        if (row->tracker == 0 && !row->is_standby &&
            row->state == INDEX_COMPLETE && !row->is_paused && !row->is_away &&
            !row->is_withdrawn && route_is_open(a->core, row->group)) {
            return true;
        }
    }
    return false;
}

static void on_settled(void *arg, int code, const char *text, json_t *result)
{
    (void)arg;
    (void)result;
    if (code != 0) {
        log_info("announce", "not settled: %s", text);
    }
}

/* A tracker remembers the copies of an earlier run until it hears this. */
static void settle(void *arg)
{
    struct announce *a = arg;
    struct session *s = a->core->session;

    if (a->passes != NULL || a->settle_tries == 0 || !is_in(a)) {
        return;
    }
    if (--a->settle_tries > 0 && has_untold(a)) {
        timer_start(a->settling, ANNOUNCE_SETTLE_MS);
        return;
    }
    a->settle_tries = 0;
    map_free(a->unreported, free);
    a->unreported = map_new();
    for (size_t i = 0; i < session_count(s); i++) {
        const struct uplink *u = session_uplink(s, i);

        if (u != NULL && uplink_is_logged_in(u)) {
            session_call_at(s, i, "copy.settle",
                            json_pack("{s:s}", "computer",
                                      profile_computer(a->core->profile)),
                            on_settled, NULL);
        }
    }
}

static void go_on(struct announce *a)
{
    while (a->passes != NULL && a->calls < ANNOUNCE_WINDOW &&
           walk(a, a->passes)) {
        struct announce_pass *done = a->passes;

        a->passes = done->next;
        free(done);
    }
    if (!timer_is_running(a->settling)) {
        settle(a);
    }
}

static void on_soon(void *arg)
{
    struct announce *a = arg;

    ask_router(a);
    if (is_in(a)) { /* else announce_all() comes with the login */
        tell_changed(a);
        go_on(a);
    }
}

static void start_pass(struct announce *a, const char *pin,
                       const struct contact *address)
{
    struct announce_pass **at = &a->passes;

    while (*at != NULL && !contact_same_place(&(*at)->address, address)) {
        at = &(*at)->next;
    }
    if (*at == NULL) {
        *at = mem_calloc(1, sizeof **at);
    }
    (*at)->address = *address;
    (*at)->cursor = 0;
    snprintf((*at)->pin, sizeof(*at)->pin, "%s", pin);
}

void announce_row(struct announce *a, struct index_row *row)
{
    row->is_due = true;
    a->has_items = true;
    if (a->passes == NULL || a->passes->pin[0] != '\0' ||
        a->passes->cursor > 0) {
        start_pass(a, "", &(struct contact){0});
    }
    soon(a);
}

void announce_all(struct announce *a)
{
    struct index_row *row;
    size_t cursor = 0;

    while ((row = index_next_copy(a->core->index, NULL, &cursor)) != NULL) {
        row->is_due = true;
    }
    for (size_t i = 0; i < a->tracker_count; i++) {
        mem_set_string(&a->trackers[i]->refusal, NULL);
    }
    a->settle_tries = ANNOUNCE_SETTLE_TRIES;
    start_pass(a, "", &(struct contact){0});
    soon(a);
}

void announce_all_to(struct announce *a, const char *pin,
                     const struct contact *address)
{
    ask_router(a);
    a->settle_tries = ANNOUNCE_SETTLE_TRIES;
    start_pass(a, pin, address);
    go_on(a);
}

const char *announce_refusal(const struct announce *a,
                             const struct index_row *row)
{
    return row->tracker != 0 ? a->trackers[row->tracker - 1]->refusal : NULL;
}

bool announce_is_unanswered(const struct announce *a, const uint8_t hash[32])
{
    const struct told *t = map_get(a->items, hash, ANNOUNCE_HASH);

    return t != NULL && !t->is_answered && (t->is_dirty || a->calls > 0);
}

bool announce_is_busy(const struct announce *a)
{
    return a->calls > 0 || timer_is_running(a->soon);
}

static void on_reported(void *arg, int code, const char *text, json_t *result)
{
    struct announce *a = arg;

    (void)code;
    (void)text;
    (void)result;
    a->calls--;
    note_answer(a);
}

/* The call waits for the login. `items` is taken. */
static void report_lost(struct announce *a, const char *group, json_t *items)
{
    json_t *params = pack_place(a, route_of(a->core, group).pin);

    json_object_set_new(params, "items", items);
    a->calls++;
    route_call(a->core, group, "swarm.announce", params, on_reported, a);
}

static bool must_report(const struct announce *a, const uint8_t *hash,
                        const char *group)
{
    return index_active(a->core->index, hash) == NULL &&
           (route_is_open(a->core, group) ||
            route_is_connecting(a->core, group));
}

/* Report the copies that were removed before copy.settle. Returns false if
 * there are none. */
static bool report_all_lost(struct announce *a)
{
    const char *group, *batch_group = NULL;
    json_t *batch = NULL;
    const void *hash;

    for (size_t at = 0;
         (group = map_next(a->unreported, &at, &hash, NULL)) != NULL;) {
        if (!must_report(a, hash, group)) {
            continue;
        }
        if (batch != NULL &&
            (strcmp(group, batch_group) != 0 ||
             json_array_size(batch) * ANNOUNCE_ITEM >= ANNOUNCE_BYTES)) {
            report_lost(a, batch_group, batch);
            batch = NULL;
        }
        batch = batch != NULL ? batch : json_array();
        batch_group = group;
        json_array_append_new(batch, pack_stopped(hash));
    }
    if (batch != NULL) {
        report_lost(a, batch_group, batch);
    }
    return batch != NULL;
}

void announce_finish(struct announce *a, void (*done)(void *arg))
{
    const bool has_news = a->has_news && is_in(a);
    const bool has_lost = report_all_lost(a);

    if (has_news) {
        tell_changed(a);
    }
    if ((has_news || has_lost) && awaits_answers(a)) {
        a->finishing = timer_new(a->core->loop, done, a->arg);
        timer_start(a->finishing,
                    has_lost ? ANNOUNCE_LOGIN_MS : ANNOUNCE_LAST_MS);
    } else {
        done(a->arg);
    }
}

static void ask_peers(struct announce *a, struct told *t)
{
    const struct index_row *row = index_active(a->core->index, t->hash);
    char hex[2 * ANNOUNCE_HASH + 1];

    if (row != NULL && a->ops->on_hungry != NULL) {
        a->ops->on_hungry(a->arg, row);
    }
    t->asked_ms = loop_now_ms(a->core->loop);
    t->is_hungry = false;
    /* An announce is the question: its answer names the peers. */
    hex_encode(t->hash, ANNOUNCE_HASH, hex);
    log_trace("announce", "asking for more peers of item %.8s", hex);
    announce_item(a, t->hash, NULL);
}

static void on_hungry(void *arg)
{
    struct announce *a = arg;
    int64_t now = loop_now_ms(a->core->loop);
    struct told *t;
    size_t cursor = 0;
    bool others = false;

    while ((t = map_next(a->items, &cursor, NULL, NULL)) != NULL) {
        if (!t->is_hungry) {
            continue;
        }
        if (now - t->asked_ms >= ANNOUNCE_HUNGRY_MS) {
            ask_peers(a, t);
        } else {
            others = true;
        }
    }
    if (others) {
        timer_start(a->hungry, ANNOUNCE_HUNGRY_MS);
    }
}

static void tell_place(struct announce *a)
{
    const struct session *s = a->core->session;

    ask_router(a);
    if (!is_in(a)) {
        return;
    }
    for (size_t i = 0; helps_others(a) && i < session_count(s); i++) {
        const char *pin = uplink_known_pin(session_uplink(s, i));

        if (pin != NULL && pin[0] != '\0') {
            (void)meet_tracker(a, pin);
        }
    }
    for (size_t i = 0; i < a->tracker_count; i++) {
        if (a->trackers[i]->items > 0 || helps_others(a)) {
            call(a->trackers[i], to_all, json_array());
        }
    }
}

/* This computer may have moved. A new session tells that anyway. */
static void on_again(void *arg)
{
    struct announce *a = arg;

    timer_start(a->again, ANNOUNCE_AGAIN_MS);
    tell_place(a);
}

void announce_moved(struct announce *a)
{
    timer_start(a->again, 0);
}

struct announce *announce_new(struct core *c, const struct announce_ops *ops,
                              void *arg)
{
    struct announce *a = mem_calloc(1, sizeof *a);

    a->core = c;
    a->ops = ops;
    a->arg = arg;
    a->items = map_new();
    a->unreported = map_new();
    endpoint_id(c->peer_id, a->id);
    a->soon = timer_new(c->loop, on_soon, a);
    a->hungry = timer_new(c->loop, on_hungry, a);
    a->again = timer_new(c->loop, on_again, a);
    a->settling = timer_new(c->loop, settle, a);
    timer_start(a->again, 0);
    return a;
}

void announce_free(struct announce *a)
{
    if (a == NULL) {
        return;
    }
    for (size_t i = 0; i < a->tracker_count; i++) {
        if (a->core->session != NULL) {
            session_forget(a->core->session, a->trackers[i]);
        }
        json_decref(a->trackers[i]->leaving);
        free(a->trackers[i]->refusal);
        free(a->trackers[i]);
    }
    if (a->core->session != NULL) {
        session_forget(a->core->session, a);
    }
    while (a->passes != NULL) {
        struct announce_pass *p = a->passes;

        a->passes = p->next;
        free(p);
    }
    free(a->trackers);
    portmap_free(a->portmap);
    timer_free(a->soon);
    timer_free(a->hungry);
    timer_free(a->again);
    timer_free(a->settling);
    timer_free(a->finishing);
    map_free(a->items, free);
    map_free(a->unreported, free);
    free(a);
}

void announce_item(struct announce *a, const uint8_t hash[32],
                   const char *event)
{
    struct told *t = get_told(a, hash);

    t->is_dirty = true;
    if (event != NULL) {
        a->has_news |= strcmp(event, "completed") == 0;
        t->event = event;
        t->is_answered = false;
    }
    soon(a);
}

void announce_leave(struct announce *a, const uint8_t hash[32])
{
    struct index_row *row = index_active(a->core->index, hash);

    free(map_remove(a->items, hash, ANNOUNCE_HASH));
    if (row == NULL) {
        return;
    }
    if (!is_in(a) || (row->tracker == 0 && a->settle_tries > 0)) {
        free(map_put(a->unreported, hash, ANNOUNCE_HASH,
                     mem_strdup(row->group)));
    }
    if (row->tracker != 0) {
        leave(a, row);
    }
}

void announce_hungry(struct announce *a, const uint8_t hash[32])
{
    struct told *t = get_told(a, hash);

    t->is_hungry = true;
    if (!timer_is_running(a->hungry)) {
        timer_start(a->hungry, ANNOUNCE_SOON_MS);
    }
}

void announce_push(struct announce *a, json_t *params)
{
    const char *text = json_string_value(json_object_get(params, "hash"));
    json_t *left = json_object_get(params, "left");
    uint8_t hash[ANNOUNCE_HASH];
    struct endpoint p;
    json_t *peer;
    size_t i;

    if (text == NULL || hex_decode(text, hash, sizeof hash) < 0) {
        return;
    }
    /* Who is in both lists went and came back. */
    json_array_foreach(left, i, peer)
    {
        if (announce_read_peer(a, peer, &p)) {
            a->ops->drop_peer(a->arg, hash, p.key);
        }
    }
    add_peers(a, hash, json_object_get(params, "joined"));
}
