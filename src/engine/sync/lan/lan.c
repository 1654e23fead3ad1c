/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/lan/lan.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/group/history/headcheck.h"
#include "engine/group/history/route.h"
#include "engine/group/list/groupfiles.h"
#include "engine/group/reach/reach.h"
#include "engine/local/index/index.h"
#include "engine/peers/member/membership.h"
#include "engine/sync/lan/addressbook.h"
#include "engine/sync/lan/discovery.h"
#include "engine/sync/lan/trackerless_dht.h"
#include "engine/sync/lan/trackerless_dial.h"
#include "engine/sync/lan/trackerless_hub.h"
#include "engine/sync/lan/trackerless_conn.h"
#include "engine/sync/lan/trackerless_poll.h"
#include "engine/sync/lan/lanmsg.h"
#include "engine/sync/lan/membernames.h"
#include "engine/sync/transfer/filelist.h"
#include "net/loop.h"
#include "util/contact.h"
#include "util/hex.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

/* ---- Beacons ------------------------------------------------------------ */

static void on_call(void *arg)
{
    struct lan *l = arg;

    if ((l->away > 0 || loop_now_ms(l->core->loop) < l->silent_until_ms) &&
        l->discovery != NULL) {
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

static void on_found(void *arg, const char *key, const char *host,
                     uint16_t port)
{
    struct lan *l = arg;
    struct trackerless_conn *k;

    TAILQ_FOREACH(k, &l->lines, link)
    {
        if (k->port == port && strcmp(k->host, host) == 0 &&
            strcmp(k->key, key) == 0) {
            return;
        }
    }
    (void)trackerless_conn_dial(l, key, host, port, NULL);
}

static void on_guest(void *arg, int fd, const char *host)
{
    trackerless_conn_accept(arg, fd, host, true);
}

/* ---- The port for pieces ------------------------------------------------ */

void lan_opened(struct lan *l, int fd, const struct opening *o)
{
    struct sockaddr_storage other = {0};
    socklen_t size = sizeof other;
    char host[ADDRESS_TEXT_MAX];

    if (l == NULL || !talk_is_proven(&l->ring, o) ||
        getpeername(fd, (struct sockaddr *)&other, &size) != 0) {
        close(fd);
        return;
    }
    address_host((struct sockaddr *)&other, host);
    trackerless_conn_accept(l, fd, host, false);
}

void lan_set_router(struct lan *l, const struct portmap_state *router)
{
    struct trackerless_conn *k;

    if (l == NULL || memcmp(&l->router, router, sizeof *router) == 0) {
        return;
    }
    l->router = *router;
    TAILQ_FOREACH(k, &l->lines, link)
    {
        k->signed_at = 0;
        trackerless_hub_tell_address(k);
    }
    trackerless_dial_hurry(l); /* with a new address the old talks are dead */
}

uint16_t lan_outside_port(const struct lan *l)
{
    return l != NULL ? l->router.port : 0;
}

/* ---- Where members are -------------------------------------------------- */

void lan_hear_peers(struct core *c, const char *pin, json_t *params)
{
    struct group *g = group_find_id(c, lanmsg_text(params, "group_id"));

    if (g != NULL && strcmp(group_pin(g), pin) == 0) {
        addressbook_put_peers(c, g, params);
    }
}

void lan_hear_names(struct core *c, const char *pin, json_t *params)
{
    const struct group *g = group_find_id(c, lanmsg_text(params, "group_id"));

    if (g != NULL && strcmp(group_pin(g), pin) == 0) {
        membernames_exchange(c, g);
    }
}

/* A call to the tracker about a group. */
struct peers_call {
    struct core *core;
    char *group;
};

static void on_peers(void *arg, int code, const char *text, json_t *result)
{
    struct peers_call *r = arg;
    struct group *g = code == 0 ? group_find(r->core, r->group) : NULL;

    (void)text;
    if (g != NULL) {
        addressbook_put_peers(r->core, g, result);
    }
    free(r->group);
    free(r);
}

void lan_synced(struct lan *l, const struct group *g)
{
    struct peers_call *r;

    if (l == NULL) {
        return;
    }
    r = mem_calloc(1, sizeof *r);
    r->core = l->core;
    r->group = mem_strdup(group_name(g));
    route_call(l->core, r->group, "group.peers",
               json_pack("{s:s}", "group", r->group), on_peers, r);
    membernames_exchange(l->core, g);
    trackerless_dial_synced(l, g);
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

/* False when no group has a use for beacons. */
static bool count_away(struct lan *l)
{
    const struct group *g;
    size_t cursor = 0;
    bool has_use = false;

    l->away = 0;
    while ((g = map_next(l->core->groups, &cursor, NULL, NULL)) != NULL) {
        has_use |= !is_trial(l->core, g);
        l->away += !route_is_writable(l->core, group_name(g));
    }
    return has_use && l->uses_beacons;
}

static void hang_up(struct lan *l)
{
    while (!TAILQ_EMPTY(&l->lines)) {
        trackerless_conn_free(TAILQ_FIRST(&l->lines));
    }
    discovery_free(l->discovery);
    l->discovery = NULL;
}

/* Returns how many people are new. */
static unsigned follow_members(struct lan *l)
{
    struct keyring before = l->ring;
    unsigned added = keyring_update(&l->ring, l->core);
    struct trackerless_conn *next;

    for (struct trackerless_conn *k = TAILQ_FIRST(&l->lines); k != NULL;
         k = next) {
        next = TAILQ_NEXT(k, link);
        if (strcmp(before.own, l->ring.own) != 0 ||
            (k->key[0] != '\0' &&
             map_get_text(l->ring.people, k->key) == NULL)) {
            trackerless_conn_free(k);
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
    const struct session *s = l->core->session;
    unsigned was_away = l->away, added;
    bool had_discovery = l->discovery != NULL;

    if (!count_away(l)) {
        discovery_free(l->discovery);
        l->discovery = NULL;
    } else if (l->discovery == NULL) {
        l->discovery = discovery_new(l->core->loop, l->host, &l->ring, &ops, l);
    }
    added = follow_members(l);
    if (l->discovery != NULL &&
        (added > 0 || l->away > was_away || !had_discovery)) {
        call_anew(l, LAN_FIRST_MS);
    }
    trackerless_dial_look(l, added > 0 || l->away > was_away);
    for (size_t i = 0; l->away > was_away && s && i < session_count(s); i++) {
        if (uplink_is_unheard(session_uplink(s, i))) {
            trackerless_dial_hurry(l); /* the tracker has had its time */
        }
    }
}

void lan_look(struct lan *l)
{
    if (l != NULL) {
        timer_start(l->look, 0);
    }
}

static void on_synced(void *arg, int code, const char *text, struct group *g)
{
    const struct core *c = arg;

    (void)text;
    if (code == 0 && c->lan != NULL) {
        trackerless_dial_synced(c->lan, g);
    }
}

bool lan_stands_in(const struct lan *l)
{
    return l != NULL && l->away > 0;
}

bool lan_is_online(const struct lan *l, const struct group *g,
                   const char *user_id)
{
    const struct membership *m = group_membership(g);

    for (const struct trackerless_conn *k = l != NULL ? TAILQ_FIRST(&l->lines)
                                                      : NULL;
         k != NULL && m != NULL; k = TAILQ_NEXT(k, link)) {
        const struct membership_user *u =
            k->neighbour != NULL ? membership_find(m, k->key) : NULL;

        if (u != NULL && (text_equal(user_id, u->id) ||
                          neighbour_names(k->neighbour, user_id) ||
                          text_equal(user_id, membership_own_user_id(m)))) {
            return true;
        }
    }
    return false;
}

void lan_tell_relay(const struct lan *l)
{
    for (const struct trackerless_conn *k = l != NULL ? TAILQ_FIRST(&l->lines)
                                                      : NULL;
         k != NULL; k = TAILQ_NEXT(k, link)) {
        if (k->neighbour != NULL) {
            talk_notify(k->other.talk, "lan.relay", NULL);
        }
    }
}

/* A session that outlasts the change would not end the hold by itself. */
void lan_moved(struct lan *l)
{
    struct group *g;
    size_t cursor = 0;

    if (l == NULL) {
        return;
    }
    hang_up(l);
    trackerless_dht_free(l->dht);
    l->dht = trackerless_dht_new(l, trackerless_conn_take_stream);
    trackerless_dial_hold(l);
    trackerless_poll_restart(l);
    l->away = 0;
    lan_look(l);
    while ((g = map_next(l->core->groups, &cursor, NULL, NULL)) != NULL) {
        headcheck_reset(g);
        if (route_is_open(l->core, group_name(g))) {
            group_sync(g, on_synced, l->core);
        }
    }
}

void lan_set_tracker_published(struct lan *l, bool is_published)
{
    if (l != NULL && is_published != l->is_tracker_published) {
        l->is_tracker_published = is_published;
        timer_start(l->review, 0);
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
    bool has_beacons;

    /* Not while there are talks: a look can end the one that led here. */
    if (TAILQ_EMPTY(&l->lines) && timer_is_running(l->look)) {
        timer_stop(l->look);
        on_look(l);
    }
    has_beacons = lan_is_on(l) && !is_trial(l->core, g);
    if (has_beacons) {
        call_anew(l, 0);
    }
    trackerless_dial_hurry(l);
    if (trackerless_hub_has_talk(l, g)) {
        return true;
    }
    trackerless_dht_hurry(l->dht, NULL);
    return has_beacons || addressbook_has_any(g) ||
           membernames_count(l->core, g) > 0;
}

static bool expects_any(void *arg, const struct group *g, bool has_stored)
{
    const struct lan *l = arg;

    return has_stored ? trackerless_dht_is_starting(l->dht, g)
                      : trackerless_dht_expects_members(l->dht, g);
}

static bool seek_early(void *arg, const struct group *g)
{
    struct lan *l = arg;
    const int64_t now = loop_now_ms(l->core->loop);

    if (is_trial(l->core, g)) {
        return false;
    }
    if (now >= l->silent_until_ms) {
        call_anew(l, 0);
        timer_start(l->next_round, 0);
    }
    snprintf(l->silent_pin, sizeof l->silent_pin, "%s", group_pin(g));
    l->silent_until_ms = now + LAN_FIRST_MS;
    trackerless_dht_call_early(l->dht, g);
    return true;
}

/* A tracker that is only slow at the start knows more than neighbours. */
static bool has_failed(const struct session *s, const char *pin)
{
    for (size_t i = 0; i < session_count(s); i++) {
        const struct uplink *u = session_uplink(s, i);

        if (text_equal(uplink_known_pin(u), pin) && uplink_problem(u) == NULL &&
            uplink_is_open(u)) {
            return false;
        }
    }
    return true;
}

static bool has_any(void *arg, const struct group *g)
{
    const struct lan *l = arg;
    const struct session *s = l->core->session; /* NULL: no tracker is known */

    return s != NULL && trackerless_hub_has_talk(arg, g) &&
           has_failed(s, group_pin(g));
}

static bool offers(void *lan, const struct group *g, const char *hash)
{
    const struct lan *l = lan;
    const struct trackerless_conn *k;

    TAILQ_FOREACH(k, &l->lines, link)
    {
        if (k->neighbour != NULL && neighbour_is_in(k->neighbour, g) &&
            neighbour_has(k->neighbour, hash)) {
            return true;
        }
    }
    return false;
}

/* Hubs count holders that we count too, but never us. */
static void list(void *arg, const struct group *g, struct catalog *files)
{
    const struct lan *l = arg;
    const struct trackerless_conn *k;
    const struct index_row *row;
    struct catalog_offer own;
    size_t cursor = 0;

    for (int is_forwarded = 0; is_forwarded < 2; is_forwarded++) {
        TAILQ_FOREACH(k, &l->lines, link)
        {
            if (k->neighbour != NULL) {
                neighbour_list(k->neighbour, g, is_forwarded, files);
            }
        }
    }
    while ((row = index_next_copy(l->core->index, group_name(g), &cursor)) !=
           NULL) {
        if (neighbour_describe(l->core, row, &own)) {
            const struct catalog_file *f = catalog_get(files, own.listing.hash);
            const bool lacks_path =
                f == NULL || (f->is_nearby && f->path == NULL);
            char *path =
                lacks_path ? neighbour_served_path(l->core, row) : NULL;

            own.path = path;
            catalog_put_offer(files, &own);
            free(path);
        }
    }
}

void lan_item_changed(struct lan *l, const uint8_t hash[32])
{
    const struct index_row *row;
    const struct trackerless_conn *k;

    if (l == NULL) {
        return;
    }
    TAILQ_FOREACH(k, &l->lines, link)
    {
        if (k->neighbour != NULL) {
            neighbour_item_changed(k->neighbour, hash);
        }
    }
    row = l->away > 0 && (lan_is_on(l) || !TAILQ_EMPTY(&l->lines))
              ? index_with_hash(l->core->index, hash, NULL)
              : NULL;
    if (row != NULL) {
        filelist_hear(l->core->files, row->group, NULL);
    }
}

size_t lan_locate(const struct lan *l, const uint8_t hash[32],
                  struct endpoint *out, size_t max)
{
    const struct trackerless_conn *k;
    char hex[2 * 32 + 1];
    size_t count = 0;

    if (l == NULL) {
        return 0;
    }
    hex_encode(hash, 32, hex);
    TAILQ_FOREACH(k, &l->lines, link)
    {
        if (k->neighbour != NULL) {
            count +=
                neighbour_locate(k->neighbour, hex, &out[count], max - count);
        }
    }
    return count;
}

size_t lan_members(const struct lan *l, const struct group *g,
                   struct endpoint *out, size_t max)
{
    const struct trackerless_conn *k =
        l != NULL ? TAILQ_FIRST(&l->lines) : NULL;
    size_t count = 0;

    for (; k != NULL && count < max; k = TAILQ_NEXT(k, link)) {
        const struct membership_user *u =
            membership_find(group_membership(g), k->key);
        struct endpoint *p = &out[count];

        if (k->neighbour != NULL && u != NULL) {
            *p = (struct endpoint){.count = 1};
            memcpy(p->id, k->other.id, sizeof p->id);
            memcpy(p->addresses[0], k->other.address, ENDPOINT_ADDRESS);
            count += endpoint_key(u->id, p->id, p->key);
        }
    }
    return count;
}

uint64_t lan_next_holder(const struct lan *l, const char *hash, uint64_t after)
{
    const struct trackerless_conn *k;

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
    json_object_set_new(params, "forward", json_true());
    json_object_set_new(params, "inline", json_true());
    talk_call(trackerless_hub_find(l, holder)->other.talk, method, params, cb,
              arg);
}

/* ---- Life --------------------------------------------------------------- */

struct lan *lan_new(struct core *c, const char *host, uint16_t port,
                    bool uses_beacons)
{
    static const struct groupfiles_neighbours ops = {
        .seek = seek,
        .seek_early = seek_early,
        .offers = offers,
        .knows_any = addressbook_has_any,
        .expects_any = expects_any,
        .has_any = has_any,
        .list = list,
    };
    struct lan *l = mem_calloc(1, sizeof *l);

    l->core = c;
    l->host = mem_strdup(host);
    l->port = port;
    endpoint_id(c->peer_id, l->id);
    keyring_init(&l->ring);
    TAILQ_INIT(&l->lines);
    l->look = timer_new(c->loop, on_look, l);
    l->call = timer_new(c->loop, on_call, l);
    l->uses_beacons = uses_beacons;
    l->dht = trackerless_dht_new(l, trackerless_conn_take_stream);
    trackerless_poll_open(l);
    trackerless_dial_open(l);
    reach_set_hubs(c->reach, trackerless_hub_for_reach(), l);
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
    reach_set_hubs(l->core->reach, NULL, NULL);
    trackerless_poll_close(l);
    trackerless_dial_close(l);
    trackerless_dht_free(l->dht);
    keyring_close(&l->ring);
    timer_free(l->look);
    timer_free(l->call);
    free(l->host);
    free(l);
}
