/* SPDX-License-Identifier: MIT */
/* reach_hub: who introduces two members while their tracker is away. */
#ifndef P2P_ENGINE_REACH_HUB_H
#define P2P_ENGINE_REACH_HUB_H

#include "engine/core/session/session.h"
#include "engine/peers/member/endpoint.h"
#include "trust/card.h"

struct group;

/* A member who can be called, and stands in for the tracker. */
struct reach_hub {
    char user_id[CARD_ID_SIZE];
    char address[ENDPOINT_ADDRESS];
};

/* `wish` is borrowed: the parameters of reach.meet or reach.relay. */
struct reach_hubs {
    /* Be the hub of a meeting. P2P_ENOENT: the other has not called us. */
    int (*ask_self)(void *arg, const struct group *g, json_t *wish,
                    struct reach_hub *out);
    /* Ask hub number `n`; false when there is none. */
    bool (*ask)(void *arg, const struct group *g, size_t n, const char *method,
                json_t *wish, struct reach_hub *out, session_answer_cb cb,
                void *cb_arg);
    void (*forget)(void *arg, const void *cb_arg);
    bool (*has_talk)(void *arg, const struct group *g);
    /* Pass on a wish with "udp"; false when no talk is open. */
    bool (*pass_udp)(void *arg, const struct group *g, json_t *wish);
    /* False while members are still being called who may know that the user
     * `asker` was removed. */
    bool (*is_informed)(void *arg, const struct group *g, const char *asker);
};

#endif /* P2P_ENGINE_REACH_HUB_H */
