/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/reach/ways.h"

#include <string.h>

#include "engine/core/session/session_dht.h"
#include "engine/core/session/uplink.h"
#include "engine/core/state/core.h"
#include "engine/group/history/route.h"
#include "engine/group/reach/reach_ask.h"
#include "engine/peers/trunk/dialer.h"
#include "util/ipscope.h"

static void *ask(void *arg, enum rung r, const char *group, const char *key,
                 dialer_helped_cb cb, void *cb_arg)
{
    static const enum reach_way ways[RUNGS] = {[RUNG_RELAY] = REACH_RELAY,
                                               [RUNG_UDP] = REACH_UDP,
                                               [RUNG_MEET] = REACH_MEET};
    const struct core *c = arg;

    return reach_ask(c->reach, ways[r], group, key, cb, cb_arg);
}

static void cancel(void *asked)
{
    reach_cancel(asked);
}

static bool is_hard(void *arg, const char *group, const struct endpoint *p)
{
    const struct core *c = arg;

    return reach_is_hard(c->reach, group, p);
}

/* At all of its addresses: a tracker elsewhere can add one to the list. */
static bool is_local(void *arg, const char *group)
{
    const struct core *c = arg;
    struct route route = route_of(c, group);
    size_t count = c->session != NULL ? session_count(c->session) : 0;
    bool is_known = false;

    for (size_t i = 0; i < count; i++) {
        const struct uplink *u = session_uplink(c->session, i);
        const char *pin = uplink_known_pin(u), *host = uplink_contact(u)->host;

        if (pin == NULL || strcmp(pin, route.pin) != 0) {
            continue;
        }
        if (ipscope_text(host) != IPSCOPE_SELF &&
            strcmp(host, "localhost") != 0) {
            return false;
        }
        is_known = true;
    }
    return is_known;
}

static bool has_udp(void *arg, const char *group)
{
    const struct core *c = arg;
    struct route route = route_of(c, group);

    return session_dht_is_allowed(c->session, route.pin);
}

struct dialer *ways_new_dialer(struct core *c, const char *from)
{
    static const struct dialer_help help = {ask, cancel, is_hard, is_local,
                                            has_udp};
    struct dialer_setup setup = {.loop = c->loop,
                                 .from = from,
                                 .peer_id = c->peer_id,
                                 .help = &help,
                                 .arg = c};

    return dialer_new(&setup);
}
