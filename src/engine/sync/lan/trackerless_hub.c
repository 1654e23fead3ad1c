/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/lan/trackerless_hub.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/session/session_dht.h"
#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/group/reach/reach.h"
#include "engine/group/reach/reach_consent.h"
#include "engine/group/reach/reach_hub.h"
#include "engine/group/reach/reach_udp.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/peers/member/introduce.h"
#include "engine/peers/member/membership.h"
#include "engine/sync/lan/addressbook.h"
#include "engine/sync/lan/trackerless_dht.h"
#include "engine/sync/lan/lanmsg.h"
#include "engine/sync/lan/talk.h"
#include "engine/sync/transfer/transfer_row.h"
#include "net/loop.h"
#include "net/timeout.h"
#include "util/clock.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

struct trackerless_conn *trackerless_hub_find(const struct lan *l,
                                              uint64_t ticket)
{
    struct trackerless_conn *k = l != NULL ? TAILQ_FIRST(&l->lines) : NULL;

    while (k != NULL && k->other.way.ticket != ticket) {
        k = TAILQ_NEXT(k, link);
    }
    return k;
}

bool trackerless_hub_has_talk(void *lan, const struct group *g)
{
    const struct lan *l = lan;
    const struct trackerless_conn *k;

    TAILQ_FOREACH(k, &l->lines, link)
    {
        if (k->neighbour != NULL && neighbour_is_in(k->neighbour, g)) {
            return true;
        }
    }
    return false;
}

/* The peer's user id, or NULL unless it is a member of `g`. `g` may be NULL. */
static const char *user_in(const struct trackerless_conn *k,
                           const struct group *g)
{
    return neighbour_user_in(k->neighbour, g);
}

/* Whether we forward between `a` and `b`. Two peers that were both found by LAN
 * discovery connect to each other directly. */
static bool are_joined(const struct trackerless_conn *a,
                       const struct trackerless_conn *b)
{
    return a != b && a->neighbour != NULL && b->neighbour != NULL &&
           !(a->is_by_beacon && b->is_by_beacon);
}

/* ---- Files -------------------------------------------------------------- */

/* The offer of `from` for this item, if it is to be forwarded to `to`; else
 * NULL. Only a peer that has lost the group's tracker gets offers. */
static const struct catalog_offer *
offer_for(const struct trackerless_conn *to,
          const struct trackerless_conn *from, const char *hash)
{
    const struct catalog_offer *o =
        are_joined(to, from) ? neighbour_offer(from->neighbour, hash) : NULL;
    const struct group *g =
        o != NULL ? group_find_id(to->lan->core, o->listing.group) : NULL;

    return g != NULL && neighbour_is_away(to->neighbour, g) &&
                   listing_state(&o->listing, group_roster(g)) !=
                       LISTING_UNKNOWN
               ? o
               : NULL;
}

/* Add the peer `k` to the holders in `f`. If the list is full, only a seeder
 * replaces an entry, so that one complete copy is always named. */
static void add_holder(struct lanmsg_forwarded *f,
                       const struct trackerless_conn *k,
                       const struct catalog_offer *o)
{
    const struct group *g = group_find_id(k->lan->core, o->listing.group);
    struct lanmsg_holder h = {.has_all = o->has_all};

    memcpy(h.user_id, user_in(k, g), sizeof h.user_id);
    memcpy(h.id, k->other.id, sizeof h.id);
    if (f->count < LANMSG_HOLDERS) {
        f->holders[f->count++] = h;
    } else if (o->has_all) {
        f->holders[f->seeders % LANMSG_HOLDERS] = h;
    }
    f->seeders += o->has_all;
    f->leechers += !o->has_all;
}

static bool counts(struct core *c, const struct listing *l)
{
    return listing_state(l, group_roster(group_find_id(c, l->group))) ==
           LISTING_COUNTS;
}

/* Collect the other peers who have the item, for `to`. A verified listing is
 * preferred, because anybody can sign one that claims a later membership log
 * than ours. */
static bool forward(struct trackerless_conn *to, const char *hash,
                    struct lanmsg_forwarded *out)
{
    struct core *c = to->lan->core;
    const struct trackerless_conn *k;

    *out = (struct lanmsg_forwarded){.count = 0};
    TAILQ_FOREACH(k, &to->lan->lines, link)
    {
        const struct catalog_offer *o = offer_for(to, k, hash);

        if (o != NULL && (out->count == 0 || (!counts(c, &out->offer.listing) &&
                                              counts(c, &o->listing)))) {
            *out = (struct lanmsg_forwarded){.offer = *o};
        }
        if (o != NULL &&
            strcmp(o->listing.group, out->offer.listing.group) == 0) {
            add_holder(out, k, o);
        }
    }
    return out->count > 0;
}

/* Forward a changed offer. Only members of its group are told, so that others
 * learn nothing of the group's activity. */
static void on_offer(struct trackerless_conn *from, const struct listing *l)
{
    const struct group *g = group_find_id(from->lan->core, l->group);
    const struct trackerless_conn *k;

    TAILQ_FOREACH(k, &from->lan->lines, link)
    {
        if (are_joined(from, k) && neighbour_is_away(k->neighbour, g)) {
            neighbour_retell(k->neighbour, l->hash);
        }
    }
}

static bool is_checked(struct trackerless_conn *of, const struct listing *l)
{
    const struct trackerless_conn *k;

    TAILQ_FOREACH(k, &of->lan->lines, link)
    {
        const struct listing *known =
            k->neighbour != NULL ? neighbour_listing(k->neighbour, l->hash)
                                 : NULL;

        if (known != NULL && listing_equal(known, l)) {
            return true;
        }
    }
    return false;
}

struct trackerless_proxy {
    struct core *core;
    uint64_t asker; /* ticket of the asking connection; 0 once answered */
    struct timer *patience;
};

static void answer_asker(struct trackerless_proxy *p, int code, json_t *result)
{
    const struct trackerless_conn *k =
        trackerless_hub_find(p->core->lan, p->asker);

    if (k != NULL && p->asker != 0) {
        talk_reply(k->other.talk, code, json_incref(result));
    }
    p->asker = 0;
}

/* Report a timeout before the asker's own expires, which would close its
 * connection with us. */
static void on_silent_holder(void *arg)
{
    answer_asker(arg, P2P_ETIMEDOUT, NULL);
}

static void on_proxied(void *arg, int code, const char *text, json_t *result)
{
    struct trackerless_proxy *p = arg;

    (void)text;
    answer_asker(p, code, result);
    timer_free(p->patience);
    free(p);
}

/* The request as the holder of `l` gets it. A patch names the files of earlier
 * versions, so the holder must know since when the asker is a member. The base
 * has another name here, since a holder that ignores `joined` must ignore it
 * too. */
static json_t *forwarded_request(const struct trackerless_conn *asker,
                                 const struct listing *l, json_t *params)
{
    const struct group *g = group_find_id(asker->lan->core, l->group);
    const struct roster_member *m =
        roster_find_key(group_roster(g), asker->key);
    const char *base = lanmsg_text(params, "base");
    json_t *request = json_pack("{s:s,s:I,s:b}", "hash", l->hash, "part",
                                (json_int_t)core_json_integer(params, "part"),
                                "inline", true);

    if (json_is_true(json_object_get(params, "zstd"))) {
        json_object_set_new(request, "zstd", json_true());
    }
    if (m != NULL && strlen(base) == strlen(l->hash)) {
        json_object_set_new(request, "asker",
                            json_pack("{s:s,s:I}", "base", base, "joined",
                                      (json_int_t)m->joined));
    }
    return request;
}

/* Forward a manifest request to a peer who has the item. Returns false if we
 * serve the item ourselves, or no peer has it. Each item.get goes to the next
 * peer in turn, because the previous one may have sent false data. */
static bool proxy(struct trackerless_conn *asker, const char *method,
                  json_t *params)
{
    struct core *c = asker->lan->core;
    const char *hash = lanmsg_text(params, "hash");
    const struct index_row *own = index_active_hex(c->index, hash);
    const struct trackerless_conn *k, *holders[LAN_TALKS];
    const struct catalog_offer *offers[LAN_TALKS];
    struct trackerless_proxy *p;
    size_t count = 0, turn;

    if (own != NULL && transfer_row_is_announced(own) && !own->is_withdrawn) {
        return false;
    }
    TAILQ_FOREACH(k, &asker->lan->lines, link)
    {
        const struct catalog_offer *o = offer_for(asker, k, hash);

        if (count < LAN_TALKS && o != NULL) {
            offers[count] = o;
            holders[count++] = k;
        }
    }
    if (count == 0) {
        return false;
    }
    p = mem_alloc(sizeof *p);
    *p = (struct trackerless_proxy){c, asker->other.way.ticket,
                                    timer_new(c->loop, on_silent_holder, p)};
    timer_start(p->patience, timeout_ms(TIMEOUT_REQUEST) / 2);
    asker->turn += strcmp(method, "item.get") == 0;
    turn = asker->turn % count;
    talk_call(holders[turn]->other.talk, method,
              forwarded_request(asker, &offers[turn]->listing, params),
              on_proxied, p);
    return true;
}

/* ---- Addresses ---------------------------------------------------------- */

/* The peer reports our host, but we sign it only if we know it to be ours.
 * Otherwise the peer could make members dial any address in our name. */
void trackerless_hub_tell_address(struct trackerless_conn *k)
{
    const struct lan *l = k->lan;
    struct contact at = {.port = l->port};
    char outside[INET_ADDRSTRLEN] = "", address[ENDPOINT_ADDRESS];
    bool is_ours = talk_is_from(k->other.talk, k->seen);
    int64_t now = clock_wall();

    (void)inet_ntop(AF_INET, l->router.outside, outside, sizeof outside);
    if (!is_ours && l->router.port != 0 && strcmp(outside, k->seen) == 0) {
        at.port = l->router.port;
        is_ours = true;
    }
    if (k->neighbour == NULL || k->is_by_beacon ||
        now - k->signed_at < TRACKERLESS_SIGN_S ||
        (!is_ours && l->core->callable != CALLABLE_OPEN) ||
        l->core->callable >= CALLABLE_CLOSED) {
        return;
    }
    k->signed_at = now;
    memcpy(at.host, k->seen, sizeof k->seen);
    contact_format(&at, address, sizeof address);
    talk_notify(
        k->other.talk, "lan.address",
        lanmsg_write_address(address, now,
                             is_ours ? profile_key(l->core->profile) : NULL));
}

static bool may_pass(const char *address, const struct trackerless_conn *k)
{
    struct peermsg_address a, there;

    return introduce_from_text(address, &a) &&
           introduce_from_text(k->other.address, &there) &&
           introduce_may_pass(&a, &there);
}

static void pass_address(const struct trackerless_conn *of,
                         const struct trackerless_conn *to,
                         const struct group *g)
{
    if (of->address != NULL && are_joined(of, to) && user_in(of, g) != NULL &&
        neighbour_is_away(to->neighbour, g) &&
        may_pass(lanmsg_text(of->address, "address"), to)) {
        talk_notify(to->other.talk, "lan.address", json_incref(of->address));
    }
}

static bool is_at(const char *address, const char *host)
{
    struct contact c;

    return contact_parse(address, &c, NULL) == 0 && strcmp(c.host, host) == 0;
}

/* Store and forward the address from a "lan.address". A peer's own address must
 * have the host that it connects from. Another member's address needs that
 * member's recent signature, and is not forwarded. */
static void take_address(struct trackerless_conn *k,
                         const struct lanmsg_address *a, json_t *params)
{
    struct core *c = k->lan->core;
    bool is_own = a->signer[0] == '\0' || strcmp(a->signer, k->key) == 0;
    const struct trackerless_conn *to;
    struct group *g;
    size_t cursor = 0;

    if (!may_pass(a->address, k) ||
        (is_own ? !is_at(a->address, k->host)
                : llabs(clock_wall() - a->time) > TRACKERLESS_SIGNED_S)) {
        return;
    }
    if (is_own && a->signer[0] != '\0') {
        json_decref(k->address);
        k->address = json_pack("{s:s,s:I,s:s,s:s}", "address", a->address,
                               "time", (json_int_t)a->time, "signer", a->signer,
                               "signature", lanmsg_text(params, "signature"));
    }
    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        const struct membership_user *u =
            membership_find(group_membership(g), is_own ? k->key : a->signer);

        if (u == NULL || user_in(k, g) == NULL) {
            continue;
        }
        addressbook_put_address(g, u->id, a->address,
                                is_own ? INT64_MAX : a->time);
        for (to = TAILQ_FIRST(&k->lan->lines); is_own && to != NULL;
             to = TAILQ_NEXT(to, link)) {
            pass_address(k, to, g);
        }
    }
    timer_start(k->lan->review, 0);
}

/* Tell a peer that came through the DHT that `of` is online. Members rarely
 * retry a DHT name that has failed, but `of` may be a better hub. */
static void pass_arrival(const struct trackerless_conn *of,
                         const struct trackerless_conn *to,
                         const struct group *g)
{
    if (to->is_over_udp && neighbour_is_away(to->neighbour, g)) {
        talk_notify(to->other.talk, "lan.online",
                    json_pack("{s:s}", "key", of->key));
    }
}

static void on_state(struct trackerless_conn *to, const struct group *g)
{
    struct lan *l = to->lan;
    int64_t now = loop_now_ms(l->core->loop);
    const struct trackerless_conn *k;

    if (neighbour_is_away(to->neighbour, g)) {
        TAILQ_FOREACH(k, &l->lines, link)
        {
            if (are_joined(to, k)) {
                neighbour_retell_all(to->neighbour, k->neighbour, g);
                pass_address(k, to, g);
                pass_arrival(to, k, g);
            }
        }
    } else if (l->core->session != NULL &&
               now - l->retried_ms >= TRACKERLESS_RETRY_MIN_MS) {
        l->retried_ms = now;
        session_retry(l->core->session); /* the peer can reach the tracker */
    }
    if (!neighbour_is_away(to->neighbour, g) && l->core->session != NULL &&
        !route_is_open(l->core, group_name(g))) {
        session_dht_restart(l->core->session, group_pin(g));
    }
}

const struct neighbour_ops *trackerless_hub_ops(void)
{
    static const struct neighbour_ops ops = {.on_offer = on_offer,
                                             .on_state = on_state,
                                             .forward = forward,
                                             .is_checked = is_checked};

    return &ops;
}

/* ---- Signalling for UDP hole punching (reach_udp.h) ---------------------- */

/* The longest notification that a hub forwards, in bytes. */
enum { NOTICE_MAX = 1024 };

static bool leads_to(const struct trackerless_conn *k, const struct group *g,
                     const char *user_id, const char *id)
{
    return text_equal(neighbour_user_in(k->neighbour, g), user_id) &&
           strcmp(k->other.id, id) == 0;
}

static const struct trackerless_conn *
find_receiver(const struct lan *l, const struct group *g, json_t *notice)
{
    const struct trackerless_conn *k = TAILQ_FIRST(&l->lines);

    while (k != NULL && !leads_to(k, g, lanmsg_text(notice, "to_user_id"),
                                  lanmsg_text(notice, "to_id"))) {
        k = TAILQ_NEXT(k, link);
    }
    return k;
}

/* Without a connection to the receiver, send to all connected members, since
 * any of them may be the common hub. Duplicates do no harm: the receiver acts
 * on each ticket only once. */
static bool pass_udp(void *lan, const struct group *g, json_t *wish)
{
    const struct lan *l = lan;
    json_t *notice = json_pack(
        "{s:s,s:s?,s:s,s:s,s:s,s:s,s:s,s:s}", "group_id", group_id(g),
        "user_id", membership_own_user_id(group_membership(g)), "id", l->id,
        "to_user_id", lanmsg_text(wish, "user_id"), "to_id",
        lanmsg_text(wish, "id"), "ticket", lanmsg_text(wish, "ticket"), "proof",
        lanmsg_text(wish, "proof"), "udp", lanmsg_text(wish, "udp"));
    const struct trackerless_conn *k, *receiver = find_receiver(l, g, notice);
    bool is_sent = false;

    TAILQ_FOREACH(k, &l->lines, link)
    {
        if (k == receiver ||
            (receiver == NULL && neighbour_user_in(k->neighbour, g) != NULL)) {
            talk_notify(k->other.talk, "reach.udp", json_incref(notice));
            is_sent = true;
        }
    }
    json_decref(notice);
    return is_sent;
}

static bool is_informed(void *lan, const struct group *g, const char *asker)
{
    const struct lan *l = lan;
    const struct trackerless_conn *k;

    TAILQ_FOREACH(k, &l->lines, link)
    {
        const char *user_id = neighbour_user_in(k->neighbour, g);

        if (user_id != NULL && strcmp(user_id, asker) != 0 &&
            neighbour_is_synced(k->neighbour, g)) {
            return true;
        }
    }
    return !trackerless_dht_is_calling(l->dht, g);
}

/* Handle a reach.udp notification from a member of `g`: deliver it if it is for
 * this computer, or else forward it one hop, unaltered, to its receiver. */
static void hear_udp(const struct trackerless_conn *k, struct group *g,
                     json_t *params)
{
    const struct lan *l = k->lan;
    const struct trackerless_conn *receiver = find_receiver(l, g, params);

    if (strcmp(lanmsg_text(params, "to_id"), l->id) == 0) {
        reach_udp_push(l->core->reach, g, params);
    } else if (receiver != NULL &&
               leads_to(k, g, lanmsg_text(params, "user_id"),
                        lanmsg_text(params, "id")) &&
               json_dumpb(params, NULL, 0, JSON_COMPACT) <= NOTICE_MAX) {
        talk_notify(receiver->other.talk, "reach.udp", json_incref(params));
    }
}

/* ---- Introductions ------------------------------------------------------ */

static struct trackerless_conn *find_giver(const struct lan *l,
                                           const struct group *g, json_t *wish)
{
    struct trackerless_conn *k;

    TAILQ_FOREACH(k, &l->lines, link)
    {
        if (text_equal(user_in(k, g), lanmsg_text(wish, "user_id")) &&
            strcmp(k->other.id, lanmsg_text(wish, "id")) == 0) {
            break;
        }
    }
    return k;
}

/* Handle reach.meet or reach.relay as the tracker would: notify the uploader
 * (giver) that `wish` names. Returns 0 or an error code. */
static int introduce(struct lan *l, const struct group *g, const char *asker,
                     const char *method, json_t *wish)
{
    const struct trackerless_conn *giver =
        asker != NULL ? find_giver(l, g, wish) : NULL;
    json_t *notice;
    int rv;

    if (giver == NULL) {
        return P2P_ENOENT;
    }
    notice = json_pack("{s:s,s:s,s:s,s:s,s:s}", "group_id", group_id(g),
                       "user_id", asker, "giver", user_in(giver, g), "ticket",
                       lanmsg_text(wish, "ticket"), "proof",
                       lanmsg_text(wish, "proof"));
    rv = reach_help(l->core->reach, g, method, notice);
    if (rv == 0) {
        talk_notify(giver->other.talk, method, json_incref(notice));
    } else if (rv == P2P_ENOTSUP &&
               json_is_true(json_object_get(wish, "failed"))) {
        reach_consent_ask(l->core, g, asker, user_in(giver, g));
    }
    json_decref(notice);
    return rv;
}

static bool is_wish(const char *method)
{
    return strcmp(method, "reach.meet") == 0 ||
           strcmp(method, "reach.relay") == 0;
}

static bool may_wish(struct trackerless_conn *k)
{
    return ratelimit_take(&k->wishes, 1, loop_now_ms(k->lan->core->loop));
}

bool trackerless_hub_answer(struct trackerless_conn *k, const char *method,
                            json_t *params)
{
    const struct group *g =
        group_find_id(k->lan->core, lanmsg_text(params, "group_id"));
    int rv;

    if (!is_wish(method)) {
        return json_is_true(json_object_get(params, "forward")) &&
               (strcmp(method, "item.get") == 0 ||
                strcmp(method, "item.get_part") == 0) &&
               proxy(k, method, params);
    }
    rv = may_wish(k) ? introduce(k->lan, g, user_in(k, g), method, params)
                     : P2P_EBUSY;
    if (rv == P2P_ENOTSUP && json_is_true(json_object_get(params, "failed")) &&
        reach_consent_may_ask(k->lan->core)) {
        talk_notify(k->other.talk, "reach.asked",
                    json_pack("{s:s,s:s++,s:s}", "group_id", group_id(g), "key",
                              lanmsg_text(params, "user_id"), "/",
                              lanmsg_text(params, "id"), "user_id",
                              membership_own_user_id(group_membership(g))));
    }
    talk_reply(k->other.talk, rv, rv == 0 ? json_object() : NULL);
    return true;
}

static void describe(const struct trackerless_conn *k, const struct group *g,
                     struct reach_hub *out)
{
    memcpy(out->user_id, user_in(k, g), sizeof out->user_id);
    snprintf(out->address, sizeof out->address, "%s",
             k->address != NULL && k->target == NULL
                 ? lanmsg_text(k->address, "address")
                 : k->other.address);
}

bool trackerless_hub_hear(struct trackerless_conn *k, const char *method,
                          json_t *params)
{
    struct group *g =
        group_find_id(k->lan->core, lanmsg_text(params, "group_id"));
    struct lanmsg_address a;
    struct reach_hub hub;

    if (strcmp(method, "lan.address") == 0) {
        if (!lanmsg_read_address(params, &a)) {
            return false;
        }
        if (may_wish(k)) { /* rate-limited: each may cost a disk write */
            take_address(k, &a, params);
        }
    } else if (strcmp(method, "reach.asked") == 0 &&
               text_equal(user_in(k, g), lanmsg_text(params, "user_id"))) {
        reach_consent_push(k->lan->core, g, method, params);
    } else if (strcmp(method, "lan.online") == 0 && may_wish(k)) {
        trackerless_dht_hurry(k->lan->dht, lanmsg_text(params, "key"));
    } else if (strcmp(method, "reach.udp") == 0 && user_in(k, g) != NULL &&
               may_wish(k)) {
        hear_udp(k, g, params);
    } else if (is_wish(method) && user_in(k, g) != NULL &&
               (!k->is_over_udp ||
                is_informed(k->lan, g, lanmsg_text(params, "user_id")))) {
        describe(k, g, &hub);
        reach_hub_push(k->lan->core->reach, g, &hub, method, params);
    }
    return true;
}

/* Act as the rendezvous server for our own request. That works only if the
 * uploader has dialled our peer port, and so can reach it. */
static int ask_self(void *arg, const struct group *g, json_t *wish,
                    struct reach_hub *out)
{
    struct lan *l = arg;
    const struct trackerless_conn *giver = find_giver(l, g, wish);
    struct contact self = {.port = l->port};
    bool is_everywhere = ipscope_text(l->host) == IPSCOPE_NONE;

    if (giver == NULL || giver->target != NULL || giver->is_by_beacon ||
        giver->is_over_udp) {
        return P2P_ENOENT;
    }
    snprintf(self.host, sizeof self.host, "%s",
             is_everywhere ? "127.0.0.1" : l->host);
    contact_format(&self, out->address, sizeof out->address);
    return introduce(l, g, membership_own_user_id(group_membership(g)),
                     "reach.meet", wish);
}

static bool ask(void *arg, const struct group *g, size_t n, const char *method,
                json_t *wish, struct reach_hub *out, talk_answer_cb cb,
                void *cb_arg)
{
    const struct lan *l = arg;
    const struct trackerless_conn *k, *giver = find_giver(l, g, wish);

    TAILQ_FOREACH(k, &l->lines, link)
    {
        if (k != giver && user_in(k, g) != NULL &&
            (k->target != NULL || k->address != NULL) && n-- == 0) {
            describe(k, g, out);
            talk_call(k->other.talk, method, json_incref(wish), cb, cb_arg);
            return true;
        }
    }
    return false;
}

static void forget(void *arg, const void *cb_arg)
{
    const struct lan *l = arg;
    const struct trackerless_conn *k;

    TAILQ_FOREACH(k, &l->lines, link)
    {
        talk_forget(k->other.talk, cb_arg);
    }
}

const struct reach_hubs *trackerless_hub_for_reach(void)
{
    static const struct reach_hubs ops = {.ask_self = ask_self,
                                          .ask = ask,
                                          .forget = forget,
                                          .has_talk = trackerless_hub_has_talk,
                                          .pass_udp = pass_udp,
                                          .is_informed = is_informed};

    return &ops;
}
