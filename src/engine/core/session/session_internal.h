/* SPDX-License-Identifier: MIT */
/* session_internal: struct session, for the files that implement session.h and
 * session_dht.h. session.c changes the state; session_facts.c has the
 * queries. */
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
    bool is_chosen; /* the user chose the primary tracker */
    bool is_started;
    bool is_stopped;
    /* Never connected. Its call queue holds the callers of session_gather(). */
    struct uplink *gate;
    /* Limits the wait for all trackers to answer, after a start or
     * session_renew(). */
    struct timer *patience;
    /* Never connected. Queues calls to a pin that no listed tracker has yet. */
    struct uplink *nowhere;
    /* Never connected. Queues calls until uplinks_check_file() accepts the
     * trackers file. */
    struct uplink *lobby;
    struct uplink *guest;       /* connection of session_call_as(), or NULL */
    session_answer_cb guest_cb; /* NULL once that call is answered */
    void *guest_arg;
    struct timer *probe; /* runs until session_probe() has its outcome */
    unsigned probes;     /* unanswered pings of session_probe() */
    bool is_line_up;     /* one was answered, so our network works */
    struct timer *tidy;  /* deferred removal of finished uplinks */
    struct timer *ping;  /* runs while there is a connection */
    /* While this runs, the tracker of the last login stays the primary so that
     * it has time to connect. */
    struct timer *home;
};

static inline struct uplink *primary(const struct session *s)
{
    return s->list.places[s->list.primary].uplink;
}

/* Let each uplink decide again whether to dial its tracker's DHT name. */
void session_dht_look(struct session *s);
/* If `c` is a DHT name with a pin, add that name. Returns true if the list
 * already has an address of that tracker, so that `c` needs no entry. */
bool session_dht_take(struct session *s, const struct contact *c);

#endif /* P2P_ENGINE_SESSION_INTERNAL_H */
