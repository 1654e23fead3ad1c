/* SPDX-License-Identifier: MIT */
/* session_internal: a session laid open to its own files: session.c acts, and
 * session_facts.c answers questions. */
#ifndef P2P_ENGINE_SESSION_INTERNAL_H
#define P2P_ENGINE_SESSION_INTERNAL_H

#include "engine/core/session/session.h"
#include "engine/core/session/uplinks.h"

struct session {
    struct loop *loop;
    struct profile *profile;
    const struct session_ops *ops;
    void *arg;
    int64_t call_ms;
    const char *from;
    struct uplinks list;
    struct dht_dialer *dht;
    bool is_chosen; /* the primary was, by the user */
    bool is_started;
    bool is_stopped;
    struct uplink *gate; /* never dialled: has who waits in session_gather() */
    struct timer *patience; /* runs while they wait for all */
    struct uplink *nowhere; /* never dialled: has calls to unknown pins */
    struct uplink *lobby; /* never dialled: has calls until the trackers file is
                             known to be good */
    struct uplink *guest; /* of session_call_as(), or NULL */
    session_answer_cb guest_cb; /* NULL when that is answered */
    void *guest_arg;
    struct timer *probe; /* runs until session_probe() has its outcome */
    unsigned probes;     /* its pings that are under way */
    bool is_line_up;     /* one of them was answered */
    struct timer *tidy;  /* removes in the next turn what has served */
    struct timer *ping;  /* runs while there is a connection */
    struct timer *home;  /* runs while the tracker of the last login has time */
};

static inline struct uplink *primary(const struct session *s)
{
    return s->list.places[s->list.primary].uplink;
}

/* Of session_dht.c. The second learns the name if `c` is one with a pin, and
 * returns true if `c` then needs no place in the list. */
void session_dht_look(struct session *s);
bool session_dht_take(struct session *s, const struct contact *c);

#endif /* P2P_ENGINE_SESSION_INTERNAL_H */
