/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/lan/trackerless_conn.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/lan/addressbook.h"
#include "engine/sync/lan/trackerless_copy.h"
#include "engine/sync/lan/trackerless_hub.h"
#include "engine/sync/lan/lanmsg.h"
#include "engine/sync/lan/talk.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "trust/lines.h"
#include "trust/roster.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/jsonrpc.h"

enum {
    /* Two connections that begin within this time may be the result of both
     * sides dialling at once. */
    CROSSING_MS = 3000,
    WISHES_PER_SECOND = 10,
    WISHES_BURST = 64,
};

void trackerless_conn_free(struct trackerless_conn *k)
{
    TAILQ_REMOVE(&k->lan->lines, k, link);
    neighbour_free(k->neighbour);
    talk_free(k->other.talk);
    timer_free(k->ping);
    json_decref(k->address);
    json_decref(k->computer);
    free(k);
}

/* Count the connections with this member key. "" counts the unauthenticated
 * incoming ones, NULL all others. */
static unsigned count_lines(const struct lan *l, const char *key)
{
    const struct trackerless_conn *k;
    unsigned count = 0;

    TAILQ_FOREACH(k, &l->lines, link)
    {
        count += key != NULL ? strcmp(k->key, key) == 0 : k->key[0] != '\0';
    }
    return count;
}

static bool has_room(const struct lan *l, const char *key)
{
    return count_lines(l, NULL) < LAN_TALKS &&
           count_lines(l, key) < LAN_TALKS_EACH;
}

static void send_history(struct core *c, const struct gossip_way *way,
                         const struct peermsg_history *h)
{
    const struct trackerless_conn *k =
        trackerless_hub_find(c->lan, way->ticket);
    char id[ENTRY_HASH_SIZE];

    hex_encode(way->item, sizeof way->item, id);
    if (k != NULL) {
        neighbour_tell_history(k->neighbour, group_find_id(c, id), h);
    }
}

/* ---- Signs of life ------------------------------------------------------ */

void trackerless_conn_probe(struct trackerless_conn *k)
{
    if (k->neighbour != NULL) {
        talk_notify(k->other.talk, "lan.alive", NULL);
    }
}

/* Keepalive timer. Only the side that dialled sends keepalives. */
static void on_ping(void *arg)
{
    struct trackerless_conn *k = arg;

    if (k->port != 0) {
        trackerless_conn_probe(k);
    }
    neighbour_look(k->neighbour);
    trackerless_hub_tell_address(k);
    timer_start(k->ping, k->ping_ms);
}

static int64_t clamp_ping(int64_t ms)
{
    return ms < TRACKERLESS_PING_MIN_MS   ? TRACKERLESS_PING_MIN_MS
           : ms > TRACKERLESS_PING_MAX_MS ? TRACKERLESS_PING_MAX_MS
                                          : ms;
}

/* ---- Greeting ----------------------------------------------------------- */

static void on_open(void *arg, const char *key)
{
    struct trackerless_conn *k = arg;
    const struct lan *l = k->lan;

    if (k->port != 0 || has_room(l, key)) {
        memcpy(k->key, key, sizeof k->key);
        k->ping_ms = clamp_ping((int64_t)map_count(l->ring.people) *
                                TRACKERLESS_PING_EACH_MS);
        talk_notify(k->other.talk, "lan.hello",
                    json_pack("{s:s,s:i,s:I,s:s,s:s,s:s*}", "id", l->id, "port",
                              l->port, "ping_ms", (json_int_t)k->ping_ms,
                              "seen", k->host, "computer",
                              profile_computer(l->core->profile),
                              "computer_name",
                              profile_computer_name(l->core->profile)));
    }
}

static struct trackerless_conn *find_twin(const struct trackerless_conn *of)
{
    struct trackerless_conn *k;

    TAILQ_FOREACH(k, &of->lan->lines, link)
    {
        if (k->neighbour != NULL && strcmp(k->key, of->key) == 0 &&
            strcmp(k->other.id, of->other.id) == 0) {
            break;
        }
    }
    return k;
}

/* Refresh the file lists, which show a member's files only while that member is
 * connected. */
static void show_change(struct core *c)
{
    if (c->on_files != NULL) {
        c->on_files(c);
    }
}

static void welcome(struct trackerless_conn *k)
{
    struct trackerless_conn *twin = find_twin(k);

    if (twin != NULL) {
        trackerless_conn_free(twin);
    }
    log_info("lan", "a member is at %s", k->other.address);
    k->neighbour = neighbour_new(&k->other);
    show_change(k->lan->core);
    talk_allow_silence(k->other.talk,
                       k->port != 0 ? 0
                                    : k->ping_ms + TRACKERLESS_PING_LATE_MS);
    trackerless_hub_tell_address(k);
    timer_start(k->ping, k->ping_ms);
}

/* Whether `k` is a duplicate to be closed. Beacons keep triggering new
 * connections, so normally the existing one stays. But a peer that dials our
 * peer port again later has lost the old connection, and `k` replaces it. */
static bool is_needless(const struct trackerless_conn *k)
{
    const struct trackerless_conn *twin = find_twin(k);

    return twin != NULL && (k->is_by_beacon || k->port != 0 ||
                            k->begun_ms - twin->begun_ms < CROSSING_MS);
}

static json_t *read_computer(json_t *hello)
{
    const char *id = NULL, *name = NULL;

    (void)jsonrpc_get_text(hello, "computer", false, TEXT_NAME_MAX, &id, NULL);
    (void)jsonrpc_get_text(hello, "computer_name", false, TEXT_NAME_MAX, &name,
                           NULL);
    return json_pack("{s:s*,s:s*}", "computer", id, "computer_name", name);
}

/* Handle "lan.hello"; returns false to close the connection. Duplicates are
 * common, since both sides dial, over IPv4 and IPv6. The side with the lower id
 * chooses the connection to keep, by sending the next message on it. */
static bool hear_hello(struct trackerless_conn *k, json_t *params)
{
    const char *id = lanmsg_text(params, "id");
    int64_t port = core_json_integer(params, "port");
    int64_t ping_ms = core_json_integer(params, "ping_ms");
    struct contact where = {.port =
                                k->target != NULL ? k->port : (uint16_t)port};
    int order = strcmp(k->lan->id, id);

    if (k->key[0] == '\0' || !lines_is_hex(id, ENDPOINT_ID - 1) || port < 1 ||
        port > UINT16_MAX) {
        return false;
    }
    memcpy(k->other.id, id, sizeof k->other.id);
    k->computer = read_computer(params);
    if (k->target != NULL) {
        memcpy(k->target->id, id, sizeof k->target->id);
    }
    memcpy(where.host, k->host, sizeof k->host);
    contact_format(&where, k->other.address, sizeof k->other.address);
    snprintf(k->seen, sizeof k->seen, "%s", lanmsg_text(params, "seen"));
    if (k->port == 0) {
        k->ping_ms = clamp_ping(ping_ms);
    }
    if (order == 0 || (order < 0 && is_needless(k))) {
        return false;
    }
    if (order < 0) {
        welcome(k);
    }
    return true;
}

/* ---- Messages ----------------------------------------------------------- */

/* The peer has begun to relay, so let downloads dial their peers again. This is
 * done once per connection, because it costs a request for each download. */
static void hear_relay(struct trackerless_conn *k)
{
    size_t cursor = 0;
    struct transfer *t;

    while (!k->has_said_relay &&
           (t = index_next_transfer(k->lan->core->index, &cursor)) != NULL) {
        (void)transfer_call_peers(t);
    }
    k->has_said_relay = true;
}

static bool on_notice(void *arg, const char *method, json_t *params)
{
    struct trackerless_conn *k = arg;

    if (k->other.id[0] == '\0') {
        return strcmp(method, "lan.hello") == 0 && hear_hello(k, params);
    }
    if (k->neighbour == NULL) {
        welcome(k);
    }
    if (strcmp(method, "lan.history") == 0) {
        timer_start(k->lan->review, 0);
    } else if (strcmp(method, "lan.relay") == 0) {
        hear_relay(k);
    } else if (strncmp(method, "copy.", 5) == 0) {
        trackerless_copy_hear(k, method, params);
    }
    return trackerless_hub_hear(k, method, params) &&
           neighbour_hear(k->neighbour, method, params);
}

static bool on_request(void *arg, const char *method, json_t *params)
{
    struct trackerless_conn *k = arg;

    if (k->neighbour == NULL) {
        talk_reply(k->other.talk, P2P_ENOENT, NULL);
        return true;
    }
    return trackerless_hub_answer(k, method, params) ||
           neighbour_answer(k->neighbour, method, params);
}

static void on_room(void *arg)
{
    struct trackerless_conn *k = arg;

    if (k->neighbour != NULL) {
        neighbour_go_on(k->neighbour);
    }
}

/* ---- Life --------------------------------------------------------------- */

/* Redial soon after losing a hub. A hub that has no use for us closes each
 * connection early, so only a lasting connection resets the backoff. */
static void call_again(const struct trackerless_conn *k)
{
    struct lan *l = k->lan;

    if (loop_now_ms(l->core->loop) - k->begun_ms >= LAN_LASTING_MS) {
        l->round_pause_ms = LAN_FIRST_MS;
        timer_start(l->next_round, LAN_FIRST_MS);
    }
}

static void on_close(void *arg)
{
    struct trackerless_conn *k = arg;
    struct lan *l = k->lan;

    if (k->neighbour != NULL && k->is_by_beacon) {
        l->pause_ms = LAN_FIRST_MS;
        timer_start(l->call, LAN_FIRST_MS);
    } else if (k->neighbour != NULL && k->is_wanted) {
        call_again(k);
    }
    if (k->neighbour != NULL) {
        show_change(l->core);
    }
    trackerless_conn_free(k);
    timer_start(l->review, 0);
}

static struct trackerless_conn *line_new(struct lan *l, const char *host,
                                         bool is_by_beacon)
{
    static const struct talk_ops ops = {.on_open = on_open,
                                        .on_notice = on_notice,
                                        .on_request = on_request,
                                        .on_room = on_room,
                                        .on_close = on_close};
    struct trackerless_conn *k = mem_calloc(1, sizeof *k);

    k->lan = l;
    k->is_by_beacon = is_by_beacon;
    k->begun_ms = loop_now_ms(l->core->loop);
    k->ping = timer_new(l->core->loop, on_ping, k);
    ratelimit_init(&k->wishes, WISHES_PER_SECOND, WISHES_BURST, k->begun_ms);
    k->copy_notices = k->wishes;
    snprintf(k->host, sizeof k->host, "%s", host);
    k->other = (struct neighbour_setup){
        .core = l->core,
        .talk = talk_new(l->core->loop, &l->ring, &ops, k),
        .key = k->key,
        .total = &l->files,
        .way = {.ticket = ++l->tickets, .send = send_history},
        .ops = trackerless_hub_ops(),
        .line = k,
    };
    TAILQ_INSERT_TAIL(&l->lines, k, link);
    return k;
}

struct trackerless_conn *trackerless_conn_dial(struct lan *l, const char *key,
                                               const char *host, uint16_t port,
                                               struct lan_target *target)
{
    struct trackerless_conn *k;

    if (!has_room(l, key)) {
        return NULL;
    }
    k = line_new(l, host, target == NULL);
    k->port = port;
    k->target = target;
    memcpy(k->key, key, sizeof k->key);
    talk_dial(k->other.talk, key, host, port, l->host, target != NULL);
    return k;
}

static void make_room_for_guest(struct lan *l)
{
    struct trackerless_conn *oldest = TAILQ_FIRST(&l->lines);

    while (oldest != NULL && oldest->key[0] != '\0') {
        oldest = TAILQ_NEXT(oldest, link);
    }
    if (oldest != NULL && count_lines(l, "") >= LAN_GUESTS) {
        trackerless_conn_free(oldest);
    }
}

void trackerless_conn_accept(struct lan *l, int fd, const char *host,
                             bool is_by_beacon)
{
    make_room_for_guest(l);
    talk_accept(line_new(l, host, is_by_beacon)->other.talk, fd);
}

void trackerless_conn_take_stream(struct lan *l, int fd, const char *address,
                                  const char *called)
{
    struct trackerless_conn *k;
    struct contact at;

    if (contact_parse(address, &at, NULL) < 0 ||
        (called != NULL && !has_room(l, called))) {
        close(fd);
        return;
    }
    make_room_for_guest(l);
    k = line_new(l, at.host, false);
    k->is_over_udp = true;
    if (called != NULL) {
        k->port = at.port;
        memcpy(k->key, called, sizeof k->key);
        talk_begin(k->other.talk, called, fd);
    } else {
        talk_accept(k->other.talk, fd);
    }
}
