/* SPDX-License-Identifier: MIT */
/* reach_hub: the interface to hubs. A hub is a reachable member that arranges
 * hole punching or a relay between two others while their tracker is offline.
 * trackerless_hub.c implements it. */
#ifndef P2P_ENGINE_REACH_HUB_H
#define P2P_ENGINE_REACH_HUB_H

#include "engine/core/session/session.h"
#include "engine/peers/member/endpoint.h"
#include "trust/card.h"

struct group;

/* A hub's identity and address. */
struct reach_hub {
    char user_id[CARD_ID_SIZE];
    char address[ENDPOINT_ADDRESS];
};

/* `wish` is borrowed, and holds the parameters of reach.meet or reach.relay. */
struct reach_hubs {
    /* Act as the hub of our own hole punching. Returns 0 or an error:
     * P2P_ENOENT if the other member has no suitable incoming connection to
     * us. */
    int (*ask_self)(void *arg, const struct group *g, json_t *wish,
                    struct reach_hub *out);
    /* Send the request `method` to hub number `n`, and describe that hub in
     * `out`. Returns false if there is no such hub. */
    bool (*ask)(void *arg, const struct group *g, size_t n, const char *method,
                json_t *wish, struct reach_hub *out, session_answer_cb cb,
                void *cb_arg);
    /* Cancel the callbacks of all requests made with `cb_arg`. */
    void (*forget)(void *arg, const void *cb_arg);
    /* Whether an RPC connection ("talk") to a member of `g` is open. */
    bool (*has_talk)(void *arg, const struct group *g);
    /* Forward a wish that has the field "udp" (see reach_udp.h). Returns false
     * if no RPC connection to a member is open. */
    bool (*pass_udp)(void *arg, const struct group *g, json_t *wish);
    /* Returns false while we are still connecting to members who may know that
     * the user `asker` was removed from the group. */
    bool (*is_informed)(void *arg, const struct group *g, const char *asker);
};

#endif /* P2P_ENGINE_REACH_HUB_H */
