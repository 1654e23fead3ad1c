/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/reach/reach_udp.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/random.h"
#include "engine/core/session/session.h"
#include "engine/core/session/session_dht.h"
#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/group/reach/reach_hub.h"
#include "engine/group/reach/reach_parts.h"
#include "engine/peers/member/endpoint.h"
#include "engine/peers/server/server.h"
#include "net/loop.h"
#include "tunnel/tunnel.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/package.h"

enum { PLACE_TEXT = 2 * TUNNEL_PLACE_SIZE + 1 };

_Static_assert(OPENING_TOKEN - 1 == TUNNEL_SECRET_SIZE,
               "the digits of a proof are the secret");

/* Whom a message is for, or from. */
struct udp_party {
    char group_id[CARD_ID_SIZE];
    char user_id[CARD_ID_SIZE];
    char id[ENDPOINT_ID];
    char ticket[OPENING_TOKEN];
};

struct reach_udp {
    LIST_ENTRY(reach_udp) next;
    struct reach *reach;
    struct udp_party other;
    struct tunnel_call *call; /* NULL once it has ended */
    bool has_sent;            /* our place */
    struct timer *wait;       /* runs while an answer is due */
    reach_udp_cb *cb;         /* NULL at the side that gives */
    void *arg;
};

/* ---- Messages ---- */

/* `kind` is "offer" or "answer"; `id` is the receiver's. */
static bool prove(struct reach *r, const struct udp_party *other,
                  const char *kind, const char *id, const char *place,
                  char out[OPENING_TOKEN])
{
    const struct group *g = group_find_id(r->core, other->group_id);
    char what[ENDPOINT_KEY];

    (void)snprintf(what, sizeof what, "%s %.16s %.48s", kind, id, place);
    return reach_prove(r, reach_member(g, other->user_id), other->ticket, what,
                       out);
}

static bool is_proven(struct reach *r, const struct udp_party *from,
                      const char *kind, json_t *params)
{
    char id[ENDPOINT_ID], shown[OPENING_TOKEN], right[OPENING_TOKEN];

    endpoint_id(r->core->peer_id, id);
    return opening_token(reach_json_text(params, "proof"), shown) &&
           prove(r, from, kind, id, reach_json_text(params, "udp"), right) &&
           opening_is_same(shown, right);
}

/* False when no tracker can pass offers on; else the one in the session's list.
 */
static bool find_tracker(const struct reach *r, const struct group *g,
                         size_t *out)
{
    size_t trackers[CONTACT_LIST_MAX];

    if (reach_trackers(r, group_pin(g), trackers) == 0) {
        return false;
    }
    *out = trackers[0];
    return true;
}

/* Both ways, since the other may have the tracker or miss it. False when nobody
 * can pass it on. */
static bool send_place(struct reach *r, const struct udp_party *to,
                       const char *kind, const char *place,
                       session_answer_cb cb, void *arg)
{
    const struct group *g = group_find_id(r->core, to->group_id);
    char proof[OPENING_TOKEN];
    struct route route;
    size_t tracker;
    json_t *wish;
    bool is_passed;

    if (!prove(r, to, kind, to->id, place, proof)) {
        return false;
    }
    route = route_of(r->core, group_name(g));
    wish = json_pack("{s:s,s:s,s:s,s:s,s:s,s:s}", "group", route.name,
                     "user_id", to->user_id, "id", to->id, "ticket", to->ticket,
                     "proof", proof, "udp", place);
    is_passed = r->hubs != NULL && r->hubs->pass_udp(r->hubs_arg, g, wish);
    if (!find_tracker(r, g, &tracker)) {
        json_decref(wish);
        return is_passed;
    }
    session_call_at(r->core->session, tracker, "reach.meet", wish,
                    is_passed ? NULL : cb, arg);
    return true;
}

static void decline(struct reach *r, const struct udp_party *asker)
{
    (void)send_place(r, asker, "answer", "", NULL, NULL);
}

/* False when `who` is NULL, or `id` is none. The ticket is left. */
static bool set_party(struct udp_party *p, const struct group *g,
                      const struct card *who, const char *id)
{
    uint8_t bytes[ENDPOINT_ID / 2];

    if (who == NULL || hex_decode(id, bytes, sizeof bytes) < 0) {
        return false;
    }
    (void)snprintf(p->group_id, sizeof p->group_id, "%s", group_id(g));
    memcpy(p->user_id, who->id, sizeof p->user_id);
    hex_encode(bytes, sizeof bytes, p->id);
    return true;
}

/* ---- Both sides ---- */

void reach_udp_cancel(struct reach_udp *m)
{
    if (m == NULL) {
        return;
    }
    session_forget(m->reach->core->session, m);
    tunnel_cancel(m->call);
    timer_free(m->wait);
    LIST_REMOVE(m, next);
    free(m);
}

void reach_udp_end_all(struct reach *r)
{
    struct reach_udp *m = r != NULL ? LIST_FIRST(&r->udp_meetings) : NULL;

    for (struct reach_udp *next; m != NULL; m = next) {
        next = LIST_NEXT(m, next);
        reach_udp_cancel(m);
    }
}

static void finish(struct reach_udp *m, int fd)
{
    if (m->cb != NULL) {
        m->cb(m->arg, fd);
        return;
    }
    if (fd >= 0) {
        server_take(m->reach->core->server, fd, false);
    } else if (!m->has_sent) {
        decline(m->reach, &m->other);
    }
    reach_udp_cancel(m);
}

static void on_no_answer(void *arg)
{
    finish(arg, P2P_ETIMEDOUT);
}

static void on_sent(void *arg, int code, const char *text, json_t *result)
{
    (void)text;
    (void)result;
    if (code != 0) {
        finish(arg, code);
    }
}

static void on_place(void *arg, const uint8_t place[TUNNEL_PLACE_SIZE])
{
    struct reach_udp *m = arg;
    char text[PLACE_TEXT];

    hex_encode(place, TUNNEL_PLACE_SIZE, text);
    m->has_sent = true;
    if (m->cb != NULL) {
        timer_start(m->wait, REACH_UDP_ANSWER_MS);
    }
    if (!send_place(m->reach, &m->other, m->cb != NULL ? "offer" : "answer",
                    text, on_sent, m)) {
        finish(m, P2P_EAGAIN);
    }
}

static void on_done(void *arg, const struct tunnel_result *result)
{
    struct reach_udp *m = arg;

    m->call = NULL;
    finish(m, result->failure == TUNNEL_OK ? result->fd : P2P_ECONNECT);
}

/* NULL when this group may not use the DHT. `offer` is as in tunnel_meet(). */
static struct reach_udp *begin(struct reach *r, const struct group *g,
                               const struct udp_party *other,
                               const uint8_t *offer)
{
    static const struct tunnel_caller caller = {.on_done = on_done};
    struct tunnel *tunnel =
        session_dht_use_tunnel(r->core->session, group_pin(g));
    char secret[OPENING_TOKEN];
    struct reach_udp *m;

    if (tunnel == NULL || !reach_prove(r, reach_member(g, other->user_id),
                                       other->ticket, "udp", secret)) {
        return NULL;
    }
    m = mem_calloc(1, sizeof *m);
    m->reach = r;
    m->other = *other;
    m->wait = timer_new(r->core->loop, on_no_answer, m);
    m->call = tunnel_meet(tunnel, (const uint8_t *)secret, offer, on_place,
                          &caller, m);
    mem_wipe(secret, sizeof secret);
    LIST_INSERT_HEAD(&r->udp_meetings, m, next);
    return m;
}

/* ---- The side that loads ---- */

struct reach_udp *reach_udp_ask(struct reach *r, const struct group *g,
                                const char *key, reach_udp_cb *cb, void *arg)
{
    const char *slash = strchr(key, '/');
    size_t tracker;
    struct udp_party giver;
    struct reach_udp *m;

    if (slash == NULL ||
        !set_party(&giver, g, reach_member(g, key), slash + 1) ||
        !(find_tracker(r, g, &tracker) ||
          (r->hubs != NULL && r->hubs->has_talk(r->hubs_arg, g)))) {
        return NULL;
    }
    random_hex(OPENING_RANDOM, giver.ticket);
    m = begin(r, g, &giver, NULL);
    if (m != NULL) {
        m->cb = cb;
        m->arg = arg;
    }
    return m;
}

/* `place` is NULL if the giver declines. */
static void take_answer(struct reach *r, const struct udp_party *giver,
                        const uint8_t *place)
{
    struct reach_udp *m = LIST_FIRST(&r->udp_meetings);

    while (m != NULL && (!timer_is_running(m->wait) ||
                         strcmp(m->other.ticket, giver->ticket) != 0 ||
                         strcmp(m->other.user_id, giver->user_id) != 0)) {
        m = LIST_NEXT(m, next);
    }
    if (m != NULL && place != NULL) {
        timer_stop(m->wait);
        tunnel_punch(m->call, place);
    } else if (m != NULL) {
        finish(m, P2P_ENOTSUP);
    }
}

/* ---- The side that gives ---- */

static bool has_room(const struct reach *r, const char *user_id)
{
    const struct reach_udp *m;
    unsigned all = 0, own = 0;

    LIST_FOREACH(m, &r->udp_meetings, next)
    {
        all += m->cb == NULL;
        own += m->cb == NULL && strcmp(m->other.user_id, user_id) == 0;
    }
    return all < REACH_UDP_OFFERS && own < REACH_UDP_OFFERS_OF_USER;
}

static void take_offer(struct reach *r, const struct group *g,
                       const struct udp_party *asker, const uint8_t *place)
{
    const bool is_informed =
        r->hubs == NULL || r->hubs->is_informed(r->hubs_arg, g, asker->user_id);

    if (reach_use_ticket(r, asker->ticket) &&
        (!is_informed || !has_room(r, asker->user_id) ||
         begin(r, g, asker, place) == NULL)) {
        log_trace("reach", "a meeting over UDP is declined");
        decline(r, asker);
    }
}

void reach_udp_push(struct reach *r, struct group *g, json_t *params)
{
    const struct card *who =
        reach_member(g, reach_json_text(params, "user_id"));
    const char *text = reach_json_text(params, "udp");
    uint8_t place[TUNNEL_PLACE_SIZE];
    const bool has_place = hex_decode(text, place, sizeof place) == 0;
    struct udp_party from;
    const bool is_sound =
        set_party(&from, g, who, reach_json_text(params, "id")) &&
        opening_token(reach_json_text(params, "ticket"), from.ticket);

    if (is_sound && is_proven(r, &from, "answer", params)) {
        take_answer(r, &from, has_place ? place : NULL);
    } else if (is_sound && has_place && is_proven(r, &from, "offer", params)) {
        take_offer(r, g, &from, place);
    } else {
        group_doubt(g);
    }
}
