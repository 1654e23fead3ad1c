/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/reach/reach.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/reach/reach_give.h"
#include "engine/group/reach/reach_parts.h"
#include "engine/group/reach/reach_self.h"
#include "engine/group/reach/reach_udp.h"
#include "engine/peers/peer/upload_control_conn.h"
#include "net/ration.h"
#include "net/relay.h"
#include "net/rendezvous.h"
#include "trust/card.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"

static void on_links(void *arg)
{
    struct reach *r = arg;

    r->on_change(r->core);
}

struct reach *reach_new(struct core *c, void (*on_change)(struct core *c))
{
    struct reach *r = mem_calloc(1, sizeof *r);

    r->core = c;
    r->on_change = on_change;
    r->rendezvous = rendezvous_new(c->loop, REACH_LINKS, on_links, r);
    r->relay = rendezvous_relay(r->rendezvous);
    relay_set_gate(r->relay, &upload_control_conn_gate);
    r->ration = ration_new();
    r->asks = map_new();
    r->tickets = map_new();
    r->pairs = map_new();
    r->outcomes = map_new();
    r->tests = map_new();
    return r;
}

void reach_free(struct reach *r)
{
    if (r == NULL) {
        return;
    }
    reach_end_visits(r);
    rendezvous_free(r->rendezvous);
    ration_free(r->ration);
    map_free(r->asks, NULL);
    map_free(r->tickets, NULL);
    map_free(r->pairs, reach_pair_free);
    map_free(r->outcomes, reach_outcome_free);
    map_free(r->tests, reach_test_free);
    free(r);
}

void reach_set_relay(struct reach *r, uint64_t rate)
{
    relay_set_rate(r->relay, rate);
}

bool reach_pause_relay(struct reach *r, bool is_paused)
{
    const uint64_t share = relay_stats(r->relay).share;

    relay_set_paused(r->relay, is_paused);
    return relay_stats(r->relay).share != share;
}

bool reach_is_relay(const struct reach *r)
{
    return relay_stats(r->relay).rate > 0;
}

void reach_renew(struct reach *r)
{
    map_free(r->pairs, reach_pair_free);
    r->pairs = map_new();
    reach_doubt(r);
}

void reach_push(struct reach *r, const char *pin, const char *method,
                json_t *params)
{
    struct group *g =
        group_find_id(r->core, reach_json_text(params, "group_id"));

    if (g == NULL || strcmp(group_pin(g), pin) != 0) {
        return;
    }
    if (strcmp(method, "reach.meet") == 0) {
        reach_give(r, REACH_MEET, g, params);
    } else if (strcmp(method, "reach.relay") == 0) {
        reach_give(r, REACH_RELAY, g, params);
    } else if (strcmp(method, "reach.udp") == 0) {
        reach_udp_push(r, g, params);
    } else if (strcmp(method, "reach.expect") == 0) {
        reach_expect(r, g, params);
    }
}

void reach_set_hubs(struct reach *r, const struct reach_hubs *ops, void *arg)
{
    r->hubs = ops;
    r->hubs_arg = arg;
}

void reach_set_outside(struct reach *r, uint16_t port)
{
    r->outside = port;
}

int reach_help(struct reach *r, const struct group *g, const char *method,
               json_t *notice)
{
    const char *asker = reach_json_text(notice, "user_id");
    char ticket[OPENING_TOKEN], proof[OPENING_TOKEN];

    if (!opening_token(reach_json_text(notice, "ticket"), ticket) ||
        !opening_token(reach_json_text(notice, "proof"), proof)) {
        return P2P_EINVAL;
    }
    if (strcmp(method, "reach.meet") == 0) {
        return rendezvous_expect(r->rendezvous, ticket, asker) ? 0 : P2P_EEXIST;
    }
    if (relay_stats(r->relay).share == 0) {
        return P2P_ENOTSUP;
    }
    reach_expect(r, g, notice);
    return 0;
}

void reach_hub_push(struct reach *r, struct group *g,
                    const struct reach_hub *hub, const char *method,
                    json_t *params)
{
    static const char *const kept[] = {"user_id", "ticket", "proof"};
    json_t *told = reach_told_by(hub);

    for (size_t i = 0; i < sizeof kept / sizeof kept[0]; i++) {
        json_object_set(told, kept[i], json_object_get(params, kept[i]));
    }
    reach_give(r, strcmp(method, "reach.meet") == 0 ? REACH_MEET : REACH_RELAY,
               g, told);
    json_decref(told);
}

void reach_opened(struct reach *r, int fd, const struct opening *o)
{
    switch (o->kind) {
    case OPENING_ASK:
    case OPENING_GIVE:
    case OPENING_RELAY:
        rendezvous_take(r->rendezvous, fd, o);
        return;
    case OPENING_BACK:
        reach_called_back(r, fd, o->ticket);
        return;
    case OPENING_TEST:
        reach_tested(r, o->ticket);
        break;
    default:
        break;
    }
    close(fd);
}
