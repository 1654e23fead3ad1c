/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/rpc/rpc_reach.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/random.h"
#include "net/relay.h"
#include "net/rendezvous.h"
#include "tracker/online/peercard.h"
#include "tracker/online/swarmdb.h"
#include "tracker/rpc/call.h"
#include "tracker/rpc/rpc_peers.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/hex.h"
#include "wire/jsonrpc.h"

enum { UDP_DIGITS_MAX = 128 };

/* The caller wants a connection with `giver`. The proof is for that one: a
 * tracker can neither check nor make it. */
struct wish {
    struct call *call;
    struct client_session *giver;
    char ticket[OPENING_TOKEN], proof[OPENING_TOKEN];
};

static int read_token(struct call *c, const char *key, char out[OPENING_TOKEN])
{
    uint8_t bytes[OPENING_RANDOM] = {0};
    int rv = jsonrpc_get_hex(c->params, key, bytes, sizeof(bytes), &c->error);

    hex_encode(bytes, sizeof(bytes), out);
    return rv;
}

static int pay(struct call *c, double cost)
{
    struct ratelimit *meets = &c->session->meets;
    int64_t now = clock_now_ms();

    if (ratelimit_take(meets, cost, now)) {
        return 0;
    }
    return call_refuse_for_now(c,
                               ratelimit_wait_ms(meets, cost, now) / 1000 + 1);
}

/* Only the caller's own address is called, and none in the tracker's network.
 */
int rpc_reach_test(struct call *c, json_t **result)
{
    const struct client_session *s = c->session;
    bool is_far = s->reader.scope == IPSCOPE_FAR;
    char ticket[OPENING_TOKEN];
    int64_t port = 0;

    if (read_token(c, "ticket", ticket) < 0 ||
        jsonrpc_get_integer(c->params, "port", true, 1, UINT16_MAX, &port,
                            &c->error) < 0 ||
        pay(c, RPC_REACH_TEST_COST) < 0) {
        return c->error.code;
    }
    if (is_far &&
        !rendezvous_test(c->rpc->rendezvous, s->host, (uint16_t)port, ticket)) {
        return call_refuse_for_now(c, RENDEZVOUS_TICKET_MS / 1000);
    }
    *result = json_pack("{s:s*}", "address", is_far ? s->address : NULL);
    return 0;
}

/* ---- Meeting ------------------------------------------------------------ */

static const struct peercard *card_of(const struct call *c,
                                      const struct client_session *s)
{
    return swarmdb_card(c->rpc->swarmdb, s->id);
}

static bool has_id(const struct peercard *card, const char *id)
{
    return card != NULL && card->id == strtoull(id, NULL, 16);
}

/* The newest: an older session of this run was cut off, and has not ended yet.
 */
static struct client_session *find_giver(const struct call *c,
                                         const char *user_id, const char *id)
{
    struct client_session *s = sessions_of_user(c->rpc->sessions, user_id);
    struct client_session *found = NULL;

    if (registry_role(c->rpc->registry, c->group->id, user_id) < ROLE_READER) {
        return NULL;
    }
    for (; s != NULL; s = sessions_next_of_user(s)) {
        if (s != c->session && has_id(card_of(c, s), id) &&
            (found == NULL || s->id > found->id)) {
            found = s;
        }
    }
    return found;
}

static bool read_wish(struct call *c, struct wish *w)
{
    const char *user_id = NULL, *id = NULL;

    w->call = c;
    if (jsonrpc_get_text(c->params, "user_id", true, RECORD_ID - 1, &user_id,
                         &c->error) < 0 ||
        jsonrpc_get_text(c->params, "id", true, 2 * sizeof(uint64_t), &id,
                         &c->error) < 0 ||
        read_token(c, "ticket", w->ticket) < 0 ||
        read_token(c, "proof", w->proof) < 0 || pay(c, 1) < 0) {
        return false;
    }
    w->giver = find_giver(c, user_id, id);
    if (w->giver == NULL) {
        call_refuse(c, P2P_ENOENT, "no such member");
    }
    return w->giver != NULL;
}

/* What each notice of a wish begins with; one more member has to follow. */
static void begin_notice(const struct wish *w)
{
    const struct call *c = w->call;

    buf_printf(c->text,
               "{\"group_id\":\"%s\",\"user_id\":\"%s\",\"ticket\":\"%s\","
               "\"proof\":\"%s\",",
               c->group->id, c->session->user_id, w->ticket, w->proof);
}

static void send_notice(const struct call *c, const char *method,
                        struct client_session *to)
{
    size_t length;
    char *line = jsonrpc_write_notification_text(method, c->text, &length);

    sessions_send_take(c->rpc->sessions, to, line, length);
    buf_clear(c->text);
}

/* End the text with where `other` reaches us, if that is in IPv4 and `reader`
 * comes in IPv6. */
static void end_with_ipv4(const struct call *c,
                          const struct client_session *other,
                          const struct client_session *reader)
{
    const char *at = other->reader.tracker;

    buf_printf(c->text, "\"ipv4\":\"%s\"}",
               reader->reader.tracker[0] == '[' && at[0] != '[' ? at : "");
}

/* An offer or an answer, which only the two can check. */
static int pass_udp(const struct wish *w)
{
    struct call *c = w->call;
    const struct peercard *sender = card_of(c, c->session);
    const char *place = "";

    if (jsonrpc_get_text(c->params, "udp", true, UDP_DIGITS_MAX, &place,
                         &c->error) < 0) {
        return c->error.code;
    }
    if (sender == NULL || place[strspn(place, "0123456789abcdef")] != '\0') {
        return call_refuse(c, P2P_EINVAL, "%s", err_text(P2P_EINVAL));
    }
    begin_notice(w);
    buf_printf(c->text, "\"id\":\"%016" PRIx64 "\",\"udp\":\"%s\"}", sender->id,
               place);
    send_notice(c, "reach.udp", w->giver);
    buf_append_text(c->text, "{}");
    return 0;
}

int rpc_reach_meet(struct call *c, json_t **result)
{
    struct wish w;

    (void)result; /* written as text */
    if (!read_wish(c, &w)) {
        return c->error.code;
    }
    if (json_object_get(c->params, "udp") != NULL) {
        return pass_udp(&w);
    }
    if (!rendezvous_expect(c->rpc->rendezvous, w.ticket, c->session->user_id)) {
        return call_refuse(c, P2P_EEXIST, "%s", err_text(P2P_EEXIST));
    }
    begin_notice(&w);
    end_with_ipv4(c, c->session, w.giver);
    send_notice(c, "reach.meet", w.giver);
    buf_append_text(c->text, "{");
    end_with_ipv4(c, w.giver, c->session);
    return 0;
}

/* ---- Relaying ----------------------------------------------------------- */

/* Between the first two stand those that the caller has had, the latest lowest.
 */
enum {
    RANK_NONE,
    RANK_UNTESTED = RPC_REACH_AVOID + 1,
    RANK_TRACKER,
    RANK_MEMBER,
};

/* `card` is NULL for the tracker. */
static int unless_avoided(const struct call *c, const struct peercard *card,
                          int rank)
{
    json_t *avoid = json_object_get(c->params, "avoid");

    for (int i = 0; i < RPC_REACH_AVOID; i++) {
        const char *who = json_string_value(json_array_get(avoid, (size_t)i));

        if (who != NULL &&
            strcmp(who, card != NULL ? card->user_id : "") == 0) {
            return i + 1;
        }
    }
    return rank;
}

static bool is_same_run(const struct peercard *a, const struct peercard *b)
{
    return b != NULL && a->id == b->id && strcmp(a->user_id, b->user_id) == 0;
}

static int rank_of(const struct wish *w, const struct client_session *s)
{
    const struct call *c = w->call;
    const struct peercard *card = s->relay > 0 ? card_of(c, s) : NULL;
    bool is_sure;

    if (card == NULL || card->place.callable >= CALLABLE_CLOSED ||
        is_same_run(card, card_of(c, c->session)) ||
        is_same_run(card, card_of(c, w->giver))) {
        return RANK_NONE;
    }
    is_sure = card->place.callable == CALLABLE_OPEN;
    return unless_avoided(c, card, is_sure ? RANK_MEMBER : RANK_UNTESTED);
}

/* A member above `rank`, of equals the one with most to spare; or NULL. */
static struct client_session *find_relay(const struct wish *w, int rank)
{
    struct peers_walk all = {.rpc = w->call->rpc,
                             .group_id = w->call->group->id};
    struct client_session *best = NULL, *s;

    while ((s = rpc_peers_next(&all)) != NULL) {
        int own = (enum role)all.member->role >= ROLE_READER ? rank_of(w, s)
                                                             : RANK_NONE;

        if (own > rank ||
            (own == rank && best != NULL && s->relay > best->relay)) {
            best = s;
            rank = own;
        }
    }
    return best;
}

static void end_with_peer(const struct call *c, const struct client_session *of,
                          const struct client_session *reader)
{
    buf_append_text(c->text, "\"peer\":");
    peercard_write(card_of(c, of), &reader->reader, 0, false, c->text);
    buf_append_text(c->text, "}");
}

static void relay_by_member(const struct wish *w, struct client_session *member)
{
    const struct call *c = w->call;

    begin_notice(w);
    buf_printf(c->text, "\"giver\":\"%s\"}", w->giver->user_id);
    send_notice(c, "reach.expect", member);
    begin_notice(w);
    end_with_peer(c, member, w->giver);
    send_notice(c, "reach.relay", w->giver);
    buf_append_text(c->text, "{");
    end_with_peer(c, member, c->session);
}

static void relay_here(const struct wish *w, struct relay *own)
{
    const struct call *c = w->call;
    struct relay_ticket t;

    memcpy(t.ticket, w->ticket, sizeof(t.ticket));
    random_hex(OPENING_RANDOM, t.proofs[0]);
    random_hex(OPENING_RANDOM, t.proofs[1]);
    memcpy(t.group, c->group->id, sizeof(t.group));
    memcpy(t.asker, c->session->user_id, sizeof(t.asker));
    memcpy(t.giver, w->giver->user_id, sizeof(t.giver));
    relay_expect(own, &t);
    begin_notice(w);
    buf_printf(c->text, "\"pass\":\"%s\"}", t.proofs[1]);
    send_notice(c, "reach.relay", w->giver);
    buf_printf(c->text, "{\"pass\":\"%s\"}", t.proofs[0]);
}

/* ---- Asking a member to relay ------------------------------------------- */

static bool may_ask(const struct wish *w, const struct client_session *s)
{
    const struct peercard *card = s->may_ask ? card_of(w->call, s) : NULL;

    return card != NULL && card->place.callable == CALLABLE_OPEN &&
           strcmp(s->user_id, w->call->session->user_id) != 0 &&
           strcmp(s->user_id, w->giver->user_id) != 0;
}

static bool is_deciding(const struct client_session *s)
{
    return s->asked_ms != 0 && clock_now_ms() - s->asked_ms < RPC_REACH_ASK_MS;
}

/* One who was asked lately, else the one asked longest ago; or NULL. */
static struct client_session *find_candidate(const struct wish *w)
{
    struct peers_walk all = {.rpc = w->call->rpc,
                             .group_id = w->call->group->id};
    struct client_session *best = NULL, *s;

    while ((s = rpc_peers_next(&all)) != NULL) {
        if (may_ask(w, s) &&
            (best == NULL || is_deciding(s) ||
             (!is_deciding(best) && s->asked_ms < best->asked_ms))) {
            best = s;
        }
    }
    return best;
}

static void ask_member(const struct wish *w)
{
    const struct call *c = w->call;
    struct client_session *s = find_candidate(w);

    if (s != NULL && !is_deciding(s)) {
        s->asked_ms = clock_now_ms();
        buf_printf(c->text,
                   "{\"group_id\":\"%s\",\"user_id\":\"%s\",\"giver\":\"%s\"}",
                   c->group->id, c->session->user_id, w->giver->user_id);
        send_notice(c, "reach.wanted", s);
    }
    c->session->lacks_relay = true;
    buf_printf(c->text,
               "{\"group_id\":\"%s\",\"key\":\"%s/%016" PRIx64
               "\",\"user_id\":\"%s\"}",
               c->group->id, w->giver->user_id, card_of(c, w->giver)->id,
               s != NULL ? s->user_id : "");
    send_notice(c, "reach.asked", c->session);
}

static void wake_waiting(const struct call *c, const char *group_id)
{
    struct peers_walk all = {.rpc = c->rpc, .group_id = group_id};
    struct client_session *s;

    while ((s = rpc_peers_next(&all)) != NULL) {
        if (s->lacks_relay) {
            s->lacks_relay = false;
            buf_printf(c->text, "{\"group_id\":\"%s\"}", group_id);
            send_notice(c, "reach.retry", s);
        }
    }
}

void rpc_reach_take_offer(struct call *c)
{
    struct client_session *s = c->session;
    int64_t relay = json_integer_value(json_object_get(c->params, "relay"));
    bool is_askable = json_is_true(json_object_get(c->params, "may_ask"));
    bool has_answered =
        (relay > 0 && s->relay <= 0) || (s->may_ask && !is_askable);
    const struct record_member *m;
    size_t cursor = 0;

    s->relay = relay;
    s->may_ask = is_askable;
    while (has_answered &&
           (m = registry_user_next(c->rpc->registry, s->user_id, RECORD_MEMBER,
                                   &cursor)) != NULL &&
           ratelimit_take(&s->meets, 1, clock_now_ms())) {
        wake_waiting(c, m->group_id);
    }
}

/* Whoever finds a tracker at home can make a group there. */
static bool relays_for(const struct rpc *r, const char *group_id)
{
    return !r->relays_for_owner_only ||
           registry_role(r->registry, group_id, r->owner) >= ROLE_READER;
}

int rpc_reach_relay(struct call *c, json_t **result)
{
    struct relay *own = rendezvous_relay(c->rpc->rendezvous);
    bool is_on = relay_stats(own).share > 0 && relays_for(c->rpc, c->group->id);
    struct client_session *member;
    struct wish w;

    (void)result; /* written as text */
    if (!read_wish(c, &w)) {
        return c->error.code;
    }
    member = find_relay(&w, is_on ? unless_avoided(c, NULL, RANK_TRACKER)
                                  : RANK_NONE);
    if (member != NULL) {
        relay_by_member(&w, member);
    } else if (is_on) {
        relay_here(&w, own);
    } else {
        /* A meeting that runs beside this request may still succeed. */
        if (json_is_true(json_object_get(c->params, "failed"))) {
            ask_member(&w);
        }
        return call_refuse(c, P2P_ENOTSUP, "%s", err_text(P2P_ENOTSUP));
    }
    return 0;
}

static bool are_members(void *rpc, const struct relay_ticket *t)
{
    const struct rpc *r = rpc;

    return relays_for(r, t->group) &&
           registry_role(r->registry, t->group, t->asker) >= ROLE_READER &&
           registry_role(r->registry, t->group, t->giver) >= ROLE_READER;
}

void rpc_reach_sweep(struct rpc *r)
{
    relay_keep_only(rendezvous_relay(r->rendezvous), are_members, r);
}
