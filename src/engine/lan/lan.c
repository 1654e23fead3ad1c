/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/lan/lan.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/core.h"
#include "engine/group/group.h"
#include "engine/group/route.h"
#include "engine/index/index.h"
#include "engine/lan/discovery.h"
#include "engine/lan/keyring.h"
#include "engine/lan/lanmsg.h"
#include "engine/lan/neighbour.h"
#include "engine/list/groupfiles.h"
#include "engine/tracker/catalog.h"
#include "engine/transfer/filelist.h"
#include "net/address.h"
#include "net/loop.h"
#include "trust/lines.h"
#include "util/contact.h"
#include "util/hex.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"

/* One talk. It gets a key by the proof or the beacon, an id by "lan.hello", and
 * a neighbour when it is clear that it is the only one with that computer. */
struct lan_line {
    TAILQ_ENTRY(lan_line) link;
    struct lan *lan;
    char key[PUBKEY_SIZE];
    char host[ADDRESS_TEXT_MAX];
    uint16_t port; /* that we called, or 0 */
    struct neighbour_setup other;
    struct neighbour *neighbour;
};

struct lan {
    struct core *core;
    char *host;
    uint16_t port;
    char id[ENDPOINT_ID];
    struct keyring ring;
    struct discovery *discovery;  /* NULL: in no LAN, or no use for it */
    TAILQ_HEAD(, lan_line) lines; /* the oldest first */
    uint64_t tickets;
    size_t files;
    unsigned away;      /* groups whose tracker is */
    int64_t pause_ms;   /* after the next call */
    int64_t allowed_ms; /* no call before */
    struct timer *look, *call, *ping;
};

/* ---- Calling ------------------------------------------------------------ */

static void on_call(void *arg)
{
    struct lan *l = arg;

    if (l->away > 0 && l->discovery != NULL) {
        discovery_call(l->discovery);
        l->allowed_ms = loop_now_ms(l->core->loop) + LAN_FIRST_MS;
        l->pause_ms =
            l->pause_ms < LAN_SELDOM_MS / 2 ? 2 * l->pause_ms : LAN_SELDOM_MS;
        timer_start(l->call, l->pause_ms);
    }
}

static void call_anew(struct lan *l, int64_t delay_ms)
{
    int64_t wait = l->allowed_ms - loop_now_ms(l->core->loop);

    l->pause_ms = LAN_FIRST_MS;
    timer_start(l->call, wait > delay_ms ? wait : delay_ms);
}

/* ---- Talks -------------------------------------------------------------- */

static void line_free(struct lan_line *k)
{
    TAILQ_REMOVE(&k->lan->lines, k, link);
    neighbour_free(k->neighbour);
    talk_free(k->other.talk);
    free(k);
}

static struct lan_line *find_line(const struct lan *l, uint64_t ticket)
{
    struct lan_line *k = l != NULL ? TAILQ_FIRST(&l->lines) : NULL;

    while (k != NULL && k->other.way.ticket != ticket) {
        k = TAILQ_NEXT(k, link);
    }
    return k;
}

/* Those with this key; "" counts the guests, NULL all others. */
static unsigned count_lines(const struct lan *l, const char *key)
{
    const struct lan_line *k;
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
    const struct lan_line *k = find_line(c->lan, way->ticket);
    char id[ENTRY_HASH_SIZE];

    hex_encode(way->item, sizeof way->item, id);
    if (k != NULL) {
        neighbour_tell_history(k->neighbour, group_find_id(c, id), h);
    }
}

static void on_open(void *arg, const char *key)
{
    struct lan_line *k = arg;

    if (k->port != 0 || has_room(k->lan, key)) {
        memcpy(k->key, key, sizeof k->key);
        talk_notify(
            k->other.talk, "lan.hello",
            json_pack("{s:s,s:i}", "id", k->lan->id, "port", k->lan->port));
    }
}

static struct lan_line *find_twin(const struct lan_line *of)
{
    struct lan_line *k;

    TAILQ_FOREACH(k, &of->lan->lines, link)
    {
        if (k->neighbour != NULL && strcmp(k->key, of->key) == 0 &&
            strcmp(k->other.id, of->other.id) == 0) {
            break;
        }
    }
    return k;
}

static void welcome(struct lan_line *k)
{
    struct lan_line *twin = find_twin(k);

    if (twin != NULL) {
        line_free(twin);
    }
    log_info("lan", "a member is at %s", k->other.address);
    k->neighbour = neighbour_new(&k->other);
    if (!timer_is_running(k->lan->ping)) {
        timer_start(k->lan->ping, LAN_PING_MS);
    }
}

/* Both call, and in both families. Who has the lower id chooses one talk by
 * going on there. */
static bool hear_hello(struct lan_line *k, json_t *params)
{
    const char *id = lanmsg_text(params, "id");
    int64_t port = core_json_integer(params, "port");
    struct contact where = {.port = (uint16_t)port};

    if (k->key[0] == '\0' || !lines_is_hex(id, ENDPOINT_ID - 1) || port < 1 ||
        port > UINT16_MAX) {
        return false;
    }
    memcpy(k->other.id, id, sizeof k->other.id);
    memcpy(where.host, k->host, sizeof k->host);
    contact_format(&where, k->other.address, sizeof k->other.address);
    if (strcmp(k->lan->id, id) < 0) {
        if (find_twin(k) != NULL) {
            return false;
        }
        welcome(k);
    }
    return true;
}

static bool on_notice(void *arg, const char *method, json_t *params)
{
    struct lan_line *k = arg;

    if (k->other.id[0] == '\0') {
        return strcmp(method, "lan.hello") == 0 && hear_hello(k, params);
    }
    if (k->neighbour == NULL) {
        welcome(k);
    }
    return neighbour_hear(k->neighbour, method, params);
}

static json_t *on_request(void *arg, const char *method, json_t *params)
{
    struct lan_line *k = arg;

    return k->neighbour != NULL ? neighbour_answer(k->neighbour, method, params)
                                : NULL;
}

static void on_room(void *arg)
{
    struct lan_line *k = arg;

    if (k->neighbour != NULL) {
        neighbour_go_on(k->neighbour);
    }
}

static void on_close(void *arg)
{
    struct lan_line *k = arg;

    if (k->neighbour != NULL) {
        call_anew(k->lan, 0);
    }
    line_free(k);
}

static struct lan_line *line_new(struct lan *l, const char *host)
{
    static const struct talk_ops ops = {.on_open = on_open,
                                        .on_notice = on_notice,
                                        .on_request = on_request,
                                        .on_room = on_room,
                                        .on_close = on_close};
    struct lan_line *k = mem_calloc(1, sizeof *k);

    k->lan = l;
    snprintf(k->host, sizeof k->host, "%s", host);
    k->other = (struct neighbour_setup){
        .core = l->core,
        .talk = talk_new(l->core->loop, &l->ring, &ops, k),
        .key = k->key,
        .total = &l->files,
        .way = {.ticket = ++l->tickets, .send = send_history},
    };
    TAILQ_INSERT_TAIL(&l->lines, k, link);
    return k;
}

static void on_found(void *arg, const char *key, const char *host,
                     uint16_t port)
{
    struct lan *l = arg;
    struct lan_line *k;

    TAILQ_FOREACH(k, &l->lines, link)
    {
        if (k->port == port && strcmp(k->host, host) == 0 &&
            strcmp(k->key, key) == 0) {
            return;
        }
    }
    if (has_room(l, key)) {
        k = line_new(l, host);
        k->port = port;
        memcpy(k->key, key, sizeof k->key);
        talk_dial(k->other.talk, key, host, port, l->host);
    }
}

static void on_guest(void *arg, int fd, const char *host)
{
    struct lan *l = arg;
    struct lan_line *oldest = TAILQ_FIRST(&l->lines);

    while (oldest != NULL && oldest->key[0] != '\0') {
        oldest = TAILQ_NEXT(oldest, link);
    }
    if (oldest != NULL && count_lines(l, "") >= LAN_GUESTS) {
        line_free(oldest);
    }
    talk_accept(line_new(l, host)->other.talk, fd);
}

/* When neither of two misses a tracker, their talk ends by silence. */
static void on_ping(void *arg)
{
    struct lan *l = arg;
    struct lan_line *k;

    TAILQ_FOREACH(k, &l->lines, link)
    {
        if (k->neighbour != NULL && l->away > 0) {
            talk_notify(k->other.talk, "lan.ping", NULL);
            neighbour_look(k->neighbour);
        }
        timer_start(l->ping, LAN_PING_MS);
    }
}

/* ---- Following groups and trackers -------------------------------------- */

/* Somebody tries the programs out: its tracker is on the loopback, and no entry
 * tells others where to find it. */
static bool is_trial(const struct core *c, const struct group *g)
{
    struct contact at;

    return c->session == NULL ||
           (group_roster(g)->place.pin[0] == '\0' &&
            (contact_parse(session_address_at(c->session, group_pin(g)), &at,
                           NULL) < 0 ||
             ipscope_text(at.host) == IPSCOPE_SELF ||
             strcmp(at.host, "localhost") == 0));
}

/* False when no group has a use for a LAN. */
static bool count_away(struct lan *l)
{
    const struct group *g;
    size_t cursor = 0;
    bool has_use = false;

    l->away = 0;
    while ((g = map_next(l->core->groups, &cursor, NULL, NULL)) != NULL) {
        if (!is_trial(l->core, g)) {
            has_use = true;
            l->away += !route_is_open(l->core, group_name(g));
        }
    }
    return has_use;
}

static void hang_up(struct lan *l)
{
    while (!TAILQ_EMPTY(&l->lines)) {
        line_free(TAILQ_FIRST(&l->lines));
    }
    discovery_free(l->discovery);
    l->discovery = NULL;
}

/* Returns how many people are new. */
static unsigned follow_members(struct lan *l)
{
    struct keyring before = l->ring;
    unsigned added = keyring_update(&l->ring, l->core);
    struct lan_line *next;

    for (struct lan_line *k = TAILQ_FIRST(&l->lines); k != NULL; k = next) {
        next = TAILQ_NEXT(k, link);
        if (strcmp(before.own, l->ring.own) != 0 ||
            (k->key[0] != '\0' &&
             map_get_text(l->ring.people, k->key) == NULL)) {
            line_free(k);
        } else if (k->neighbour != NULL) {
            neighbour_look(k->neighbour);
        }
    }
    if (added == KEYRING_STEP) {
        timer_start(l->look, 1);
    }
    return added;
}

static void on_look(void *arg)
{
    static const struct discovery_ops ops = {.on_found = on_found,
                                             .on_guest = on_guest};
    struct lan *l = arg;
    unsigned was_away = l->discovery != NULL ? l->away : 0;

    if (!count_away(l)) {
        hang_up(l);
        keyring_close(&l->ring);
        keyring_init(&l->ring);
        return;
    }
    if (l->discovery == NULL) {
        l->discovery = discovery_new(l->core->loop, l->host, &l->ring, &ops, l);
    }
    if (l->discovery != NULL && (follow_members(l) > 0 || l->away > was_away)) {
        call_anew(l, LAN_FIRST_MS);
    }
}

void lan_look(struct lan *l)
{
    if (l != NULL) {
        timer_start(l->look, 0);
    }
}

void lan_moved(struct lan *l)
{
    if (l != NULL) {
        hang_up(l);
        lan_look(l);
    }
}

bool lan_is_on(const struct lan *l)
{
    return l != NULL && l->discovery != NULL;
}

/* ---- Files -------------------------------------------------------------- */

static bool seek(void *arg, const struct group *g)
{
    struct lan *l = arg;

    /* Not while there may be talks: a look can end the one that led here. */
    if (!lan_is_on(l) && timer_is_running(l->look)) {
        timer_stop(l->look);
        on_look(l);
    }
    if (!lan_is_on(l) || is_trial(l->core, g)) {
        return false;
    }
    call_anew(l, 0);
    return true;
}

/* A tracker that is only slow at the start knows more than neighbours. */
static bool has_failed(const struct session *s, const char *pin)
{
    for (size_t i = 0; i < session_count(s); i++) {
        const struct uplink *u = session_uplink(s, i);

        if (text_equal(uplink_known_pin(u), pin) && uplink_problem(u) == NULL) {
            return false;
        }
    }
    return true;
}

static bool has_any(void *arg, const struct group *g)
{
    const struct lan *l = arg;
    const struct lan_line *k;

    TAILQ_FOREACH(k, &l->lines, link)
    {
        if (k->neighbour != NULL && neighbour_is_in(k->neighbour, g)) {
            return has_failed(l->core->session, group_pin(g));
        }
    }
    return false;
}

static void list(void *arg, const struct group *g, struct catalog *files)
{
    const struct lan *l = arg;
    const struct lan_line *k;
    const struct index_row *row;
    struct catalog_offer own;
    size_t cursor = 0;

    while ((row = index_next(l->core->index, group_name(g), &cursor)) != NULL) {
        if (neighbour_describe(l->core, row, &own)) {
            catalog_put_offer(files, &own);
        }
    }
    TAILQ_FOREACH(k, &l->lines, link)
    {
        if (k->neighbour != NULL) {
            neighbour_list(k->neighbour, g, files);
        }
    }
}

void lan_item_changed(struct lan *l, const uint8_t hash[32])
{
    const struct index_row *row;
    const struct lan_line *k;

    if (l == NULL) {
        return;
    }
    TAILQ_FOREACH(k, &l->lines, link)
    {
        if (k->neighbour != NULL) {
            neighbour_item_changed(k->neighbour, hash);
        }
    }
    row = lan_is_on(l) && l->away > 0 ? index_get(l->core->index, hash) : NULL;
    if (row != NULL) {
        filelist_hear(l->core->files, row->group, NULL);
    }
}

size_t lan_locate(const struct lan *l, const uint8_t hash[32],
                  struct endpoint *out, size_t max)
{
    const struct lan_line *k;
    char hex[2 * 32 + 1];
    size_t count = 0;

    if (l == NULL) {
        return 0;
    }
    hex_encode(hash, 32, hex);
    TAILQ_FOREACH(k, &l->lines, link)
    {
        if (count < max && k->neighbour != NULL &&
            neighbour_locate(k->neighbour, hex, &out[count])) {
            count++;
        }
    }
    return count;
}

uint64_t lan_next_holder(const struct lan *l, const char *hash, uint64_t after)
{
    const struct lan_line *k;

    if (l == NULL) {
        return 0;
    }
    TAILQ_FOREACH(k, &l->lines, link)
    {
        if (k->other.way.ticket > after && k->neighbour != NULL &&
            neighbour_has(k->neighbour, hash)) {
            return k->other.way.ticket;
        }
    }
    return 0;
}

void lan_call(struct lan *l, uint64_t holder, const char *method,
              json_t *params, talk_answer_cb cb, void *arg)
{
    talk_call(find_line(l, holder)->other.talk, method, params, cb, arg);
}

/* ---- Life --------------------------------------------------------------- */

struct lan *lan_new(struct core *c, const char *host, uint16_t port)
{
    static const struct groupfiles_neighbours ops = {
        .seek = seek, .has_any = has_any, .list = list};
    struct lan *l = mem_calloc(1, sizeof *l);

    l->core = c;
    l->host = mem_strdup(host);
    l->port = port;
    endpoint_id(c->peer_id, l->id);
    keyring_init(&l->ring);
    TAILQ_INIT(&l->lines);
    l->look = timer_new(c->loop, on_look, l);
    l->call = timer_new(c->loop, on_call, l);
    l->ping = timer_new(c->loop, on_ping, l);
    filelist_set_neighbours(c->files, &ops, l);
    return l;
}

void lan_free(struct lan *l)
{
    if (l == NULL) {
        return;
    }
    filelist_set_neighbours(l->core->files, NULL, NULL);
    hang_up(l);
    keyring_close(&l->ring);
    timer_free(l->look);
    timer_free(l->call);
    timer_free(l->ping);
    free(l->host);
    free(l);
}
