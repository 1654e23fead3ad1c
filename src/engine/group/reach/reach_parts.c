/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/reach/reach_parts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#include "engine/core/session/session.h"
#include "engine/core/session/session_dht.h"
#include "engine/core/session/uplinks.h"
#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/reach/reach_hub.h"
#include "engine/local/profile/profile.h"
#include "engine/peers/member/endpoint.h"
#include "engine/peers/server/server.h"
#include "net/address.h"
#include "net/knock.h"
#include "net/loop.h"
#include "net/punch.h"
#include "net/ration.h"
#include "trust/pair.h"
#include "trust/roster.h"
#include "util/hex.h"
#include "util/map.h"
#include "util/mem.h"

static void remember(struct map **m, const char *key, void *value,
                     void (*release)(void *value))
{
    if (map_count(*m) >= REACH_REMEMBERED) {
        map_free(*m, release);
        *m = map_new();
    }
    (void)map_put_text(*m, key, value);
}

void reach_outcome_free(void *outcome)
{
    json_decref(((struct reach_outcome *)outcome)->relays);
    free(outcome);
}

struct reach_outcome *reach_outcome(struct reach *r, const char *key)
{
    struct reach_outcome *o = map_get_text(r->outcomes, key);

    if (o == NULL) {
        o = mem_calloc(1, sizeof *o);
        o->relays = json_array();
        remember(&r->outcomes, key, o, reach_outcome_free);
    }
    return o;
}

const char *reach_json_text(json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));

    return text != NULL ? text : "";
}

const struct card *reach_member(const struct group *g, const char *id)
{
    char user_id[CARD_ID_SIZE];
    const struct roster_member *m;

    if (g == NULL || group_is_damaged(g) ||
        strcspn(id, "/") != sizeof user_id - 1) {
        return NULL;
    }
    (void)snprintf(user_id, sizeof user_id, "%s", id);
    m = roster_find(group_roster(g), user_id);
    return m != NULL ? &m->card : NULL;
}

void reach_pair_free(void *pair)
{
    mem_wipe(pair, sizeof(struct pair));
    free(pair);
}

/* Kept, so that a flood of wrong proofs costs a hash each. */
static const struct pair *pair_with(struct reach *r, const struct card *other)
{
    const struct key *own = profile_key(r->core->profile);
    struct pair *p = map_get_text(r->pairs, other->key);

    if (p == NULL && own != NULL) {
        p = mem_alloc(sizeof *p);
        if (!pair_derive(own, other->key, p)) {
            reach_pair_free(p);
            return NULL;
        }
        remember(&r->pairs, other->key, p, reach_pair_free);
    }
    return p;
}

bool reach_prove(struct reach *r, const struct card *other, const char *ticket,
                 const char *what, char out[OPENING_TOKEN])
{
    const struct pair *p = other != NULL ? pair_with(r, other) : NULL;
    char text[OPENING_TOKEN + ENDPOINT_KEY];
    uint8_t proof[PAIR_PROOF];

    if (p == NULL) {
        return false;
    }
    (void)snprintf(text, sizeof text, "%s %s", ticket, what);
    pair_prove(p, "p2p reach 1", text, strlen(text), proof);
    hex_encode(proof, sizeof proof, out);
    return true;
}

bool reach_use_ticket(struct reach *r, const char *ticket)
{
    if (map_get_text(r->tickets, ticket) != NULL) {
        return false;
    }
    remember(&r->tickets, ticket, r, NULL);
    return true;
}

json_t *reach_told_by(const struct reach_hub *hub)
{
    return json_pack("{s:s,s:{s:s,s:[s]}}", "said_by", hub->address, "peer",
                     "user_id", hub->user_id, "addresses", hub->address);
}

struct punch *reach_punch(struct reach *r, const struct card *other,
                          json_t *told, struct punch_setup *s)
{
    if (!reach_prove(r, other, s->knock.ticket, "key", s->key)) {
        return NULL;
    }
    s->loop = r->core->loop;
    s->ration = r->ration;
    s->ipv4 = reach_json_text(told, "ipv4");
    s->from = server_host(r->core->server);
    s->member = other->id;
    return punch_new(s);
}

/* Never a service, and nothing nearer than the tracker: neighbours need none of
 * this. */
static bool may_call(struct reach *r, const char *tracker, const char *address)
{
    struct sockaddr_storage said_by, to;
    const struct sockaddr *a = (const struct sockaddr *)&to;

    return address != NULL && address_from_text(address, &to) &&
           address_from_text(tracker, &said_by) &&
           address_port(a) >= KNOCK_PORT_MIN &&
           address_scope(a) >=
               address_scope((const struct sockaddr *)&said_by) &&
           (address_scope(a) ==
                IPSCOPE_SELF || /* so the tracker is there too */
            ration_take(r->ration, address, NULL, loop_now_ms(r->core->loop)));
}

/* The best address comes once more: TCP would repeat a lost SYN only after a
 * second. */
static struct dial *dial_member(struct reach *r, const char *tracker,
                                json_t *peer, dial_done_cb cb, void *arg)
{
    json_t *named = json_object_get(peer, "addresses");
    const char *addresses[ENDPOINT_ADDRESSES + 1];
    size_t count = 0;

    for (size_t i = 0; i < ENDPOINT_ADDRESSES; i++) {
        addresses[count] = json_string_value(json_array_get(named, i));
        count += may_call(r, tracker, addresses[count]);
    }
    if (count == 0) {
        return NULL;
    }
    addresses[count] = addresses[0];
    count += may_call(r, tracker, addresses[0]);
    return dial_start_any(r->core->loop, addresses, count,
                          server_host(r->core->server), cb, arg);
}

const char *reach_name_at(const struct reach *r, const char *tracker)
{
    return r->core->session != NULL
               ? session_dht_name_at(r->core->session, tracker)
               : NULL;
}

struct dial *reach_dial_relay(struct reach *r, const struct group *g,
                              const char *tracker, json_t *told,
                              struct opening *o, dial_done_cb cb, void *arg)
{
    const char *side = o->kind == OPENING_ASK ? "ask" : "give";
    json_t *peer = json_object_get(told, "peer");

    o->kind = OPENING_RELAY;
    if (peer == NULL &&
        opening_token(reach_json_text(told, "pass"), o->proof)) {
        const char *name = reach_name_at(r, tracker);

        if (name != NULL) {
            return dial_start(r->core->loop, name, 0, NULL, cb, arg);
        }
        return dial_start_any(r->core->loop, (const char *[]){tracker, tracker},
                              2, server_host(r->core->server), cb, arg);
    }
    return reach_prove(r, reach_member(g, reach_json_text(peer, "user_id")),
                       o->ticket, side, o->proof)
               ? dial_member(r, tracker, peer, cb, arg)
               : NULL;
}

size_t reach_trackers(const struct reach *r, const char *pin, size_t *out)
{
    const struct session *s = r->core->session;
    size_t count = 0;

    for (size_t i = 0; s != NULL && i < session_count(s); i++) {
        const struct uplink *u = session_uplink(s, i);

        if (!uplinks_is_in(u) || !uplinks_answers(u) ||
            !uplinks_has_pin(u, pin)) {
            continue;
        }
        out[count++] = i;
        if (strcmp(uplink_address(u), session_address_at(s, pin)) == 0) {
            out[count - 1] = out[0];
            out[0] = i;
        }
    }
    return count;
}
