/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/rpc/rpc_peers.h"

#include <string.h>

#include "tracker/online/peercard.h"
#include "tracker/online/swarmdb.h"
#include "tracker/rpc/call.h"
#include "util/buf.h"
#include "util/clock.h"
#include "wire/jsonrpc.h"

struct client_session *rpc_peers_next(struct peers_walk *w)
{
    w->session = w->session != NULL ? sessions_next_of_user(w->session) : NULL;
    while (w->session == NULL && (w->member = registry_group_next(
                                      w->rpc->registry, w->group_id,
                                      RECORD_MEMBER, &w->cursor)) != NULL) {
        w->session = sessions_of_user(w->rpc->sessions, w->member->user_id);
    }
    return w->session;
}

/* Nobody in our own network is tested. */
static bool is_open(const struct peercard *card)
{
    return card->place.callable == CALLABLE_OPEN ||
           card->place.scope != IPSCOPE_FAR;
}

static bool is_before(const struct peercard *a, const struct peercard *b)
{
    return is_open(a) != is_open(b) ? is_open(a)
                                    : strcmp(a->user_id, b->user_id) < 0;
}

/* Of `cards`, which stay sorted; returns how many there are now. */
static size_t insert(const struct peercard **cards, size_t count,
                     const struct peercard *card)
{
    size_t at = count;

    for (; at > 0 && is_before(card, cards[at - 1]); at--) {
        cards[at] = cards[at - 1];
    }
    cards[at] = card;
    return count + (count < RPC_PEERS_MAX);
}

int rpc_peers_list(struct call *c, json_t **result)
{
    struct peers_walk w = {.rpc = c->rpc, .group_id = c->group->id};
    const struct peercard *cards[RPC_PEERS_MAX + 1];
    const struct client_session *s;
    size_t count = 0;

    (void)result; /* written as text */
    c->session->wants_peers = true;
    while ((s = rpc_peers_next(&w)) != NULL) {
        const struct peercard *card = swarmdb_card(c->rpc->swarmdb, s->id);

        if (card != NULL && s != c->session) {
            count = insert(cards, count, card);
        }
    }
    buf_append_text(c->text, "{\"peers\":[");
    for (size_t i = 0; i < count; i++) {
        buf_append_text(c->text, i > 0 ? "," : "");
        peercard_write(cards[i], &c->session->reader, 0, false, c->text);
    }
    buf_append_text(c->text, "]}");
    return 0;
}

static bool is_named(const struct call *c, const char *group_id,
                     const struct peercard *card)
{
    struct peers_walk w = {.rpc = c->rpc, .group_id = group_id};
    const struct client_session *s;
    unsigned before = 0;

    while (before < RPC_PEERS_MAX && (s = rpc_peers_next(&w)) != NULL) {
        const struct peercard *other = swarmdb_card(c->rpc->swarmdb, s->id);

        before += other != NULL && is_before(other, card);
    }
    return before < RPC_PEERS_MAX;
}

static void tell_group(const struct call *c, const char *group_id,
                       const struct peercard *card)
{
    struct peers_walk w = {.rpc = c->rpc, .group_id = group_id};
    struct client_session *s;
    size_t length;

    while ((s = rpc_peers_next(&w)) != NULL) {
        char *line;

        if (!s->wants_peers || s == c->session) {
            continue;
        }
        buf_printf(c->text, "{\"group_id\":\"%s\",\"peers\":[", group_id);
        peercard_write(card, &s->reader, 0, false, c->text);
        buf_append_text(c->text, "]}");
        line = jsonrpc_write_notification_text("group.peers", c->text, &length);
        sessions_send_take(c->rpc->sessions, s, line, length);
        buf_clear(c->text);
    }
}

void rpc_peers_tell(const struct call *c)
{
    const struct peercard *card = swarmdb_card(c->rpc->swarmdb, c->session->id);
    const struct record_member *m;
    size_t cursor = 0;

    if (card == NULL ||
        !ratelimit_take(&c->session->meets, RPC_PEERS_COST, clock_now_ms())) {
        return;
    }
    while ((m = registry_user_next(c->rpc->registry, c->session->user_id,
                                   RECORD_MEMBER, &cursor)) != NULL) {
        if (is_named(c, m->group_id, card)) {
            tell_group(c, m->group_id, card);
        }
    }
}
