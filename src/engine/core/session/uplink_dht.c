/* SPDX-License-Identifier: MIT */
/* uplink_dht: when an uplink calls its tracker's name in the DHT.
 *
 * The name is no address of the list. One uplink of each tracker dials it
 * beside its own address, and takes the connection that comes first.
 */
#include "config.h"

#include "engine/core/session/uplink_internal.h"

#include <unistd.h>

#include "engine/core/session/dht_dialer.h"
#include "engine/core/session/uplinks.h"
#include "net/conn.h"
#include "net/dial.h"
#include "net/interfaces.h"
#include "net/loop.h"
#include "util/ipscope.h"
#include "util/log.h"

enum {
    HEAD_START_MS = 2000,  /* of an address that may well answer */
    FIRST_WAIT_MS = 10000, /* after the start, until the tracker is away */
    AGAIN_WAIT_MS = 2500,  /* the same after a stream has ended */
    EMPTY_LINES = 5,       /* between two pings */
};

/* A private address in another network is most likely the one in the tracker's
 * home. It gets only the moment that an answer through a VPN would take. */
static int64_t head_start(const struct uplink *u)
{
    const struct uplinks *l = u->dht.list;

    if (u->dht.is_used || u->dht.has_failed || u->key != NULL) {
        return 0;
    }
    for (size_t i = 0; i < l->count; i++) {
        const struct uplink *other = l->places[i].uplink;
        const char *host = other->tracker.host;

        if (uplink_dht_has_pin(other, uplink_dht_pin(u)) &&
            !dial_is_dht_name(host) &&
            (ipscope_text(host) == IPSCOPE_NONE ||
             interfaces_are_near(other->address) ||
             (ipscope_text(host) == IPSCOPE_FAR &&
              interfaces_lead_to(other->address)))) {
            return HEAD_START_MS;
        }
    }
    return DIAL_HEAD_START_MS;
}

static bool is_to_call(const struct uplink *u)
{
    const int state = u->state.now;

    return state != UPLINK_IDLE && state != UPLINK_ENDED &&
           state != UPLINK_GREETING && uplink_dht_caller(u) == u &&
           dht_dialer_is_on(u->dht.calls);
}

void uplink_dht_look(struct uplink *u)
{
    struct uplink_dht *d = &u->dht;
    int64_t rest;

    if (d->calls != NULL && uplink_dht_pin(u)[0] != '\0') {
        dht_dialer_add(d->calls, uplink_dht_pin(u), u->tracker.host, false);
    }
    /* After a stream the next one waits for the uplink's own pause. */
    if (d->dial != NULL || !is_to_call(u) ||
        (d->is_used && u->state.now != UPLINK_DIALING)) {
        return;
    }
    rest = dht_dialer_rest_ms(d->calls, uplink_dht_pin(u));
    if (d->has_failed) {
        timer_start(d->due, rest);
    } else if (!timer_is_running(d->due)) {
        timer_start(d->due, head_start(u));
    }
}

static void on_dialed(void *arg, int fd, const char *why)
{
    struct uplink *u = arg;

    (void)why; /* dht_dialer keeps it */
    u->dht.dial = NULL;
    if (fd < 0) {
        u->dht.has_failed = true;
        u->dht.is_used = u->dht.is_used && u->conn != NULL;
        uplink_dht_look(u);
        u->ops->on_state(u->arg, u);
    } else if (is_to_call(u)) {
        u->dht.take(u, fd);
    } else {
        close(fd);
    }
}

static void on_due(void *arg)
{
    struct uplink *u = arg;

    if (is_to_call(u)) {
        u->dht.dial = dial_start(u->loop, uplink_dht_name(u), u->tracker.port,
                                 NULL, on_dialed, u);
    }
}

static void on_wait_over(void *arg)
{
    struct uplink *u = arg;

    if (uplink_dht_caller(u) == u) {
        u->ops->on_state(u->arg, u);
    }
}

void uplink_dht_open(struct uplink *u, struct dht_dialer *calls,
                     const struct uplinks *list)
{
    u->dht.calls = calls;
    u->dht.list = list;
    u->dht.due = timer_new(u->loop, on_due, u);
    u->dht.wait = timer_new(u->loop, on_wait_over, u);
}

void uplink_dht_start(struct uplink *u)
{
    if (u->dht.calls != NULL) {
        timer_start(u->dht.wait, FIRST_WAIT_MS);
    }
}

/* The address may refuse sooner than the path gives a new stream. */
void uplink_dht_hang_up(struct uplink *u)
{
    if (u->dht.is_used && !u->silence.is_unheard &&
        !timer_is_running(u->dht.wait)) {
        timer_start(u->dht.wait, AGAIN_WAIT_MS);
    }
}

/* An empty line keeps both the session and the path alive, at a third of a
 * ping's bytes. Its acknowledgement stands for the answer, so the pings only
 * have to find a tracker that hangs while its helper process runs. */
bool uplink_dht_keep_alive(struct uplink *u)
{
    struct uplink_dht *d = &u->dht;

    if (!d->is_used || d->empty_lines == 0 || !TAILQ_EMPTY(&u->calls) ||
        conn_is_unheard(u->conn, 0)) {
        d->empty_lines = EMPTY_LINES;
        return false;
    }
    d->empty_lines--;
    u->heard_ms = loop_now_ms(u->loop);
    conn_write(u->conn, "\n", 1);
    return true;
}

void uplink_dht_want(struct uplink *u)
{
    if (u->dht.has_failed) {
        timer_stop(u->dht.due);
    }
    u->dht.has_failed = false;
    u->dht.is_wanted = true;
    uplink_dht_look(u);
}

void uplink_dht_stop(struct uplink *u)
{
    struct uplink_dht *d = &u->dht;

    if (d->calls != NULL) {
        dial_cancel(d->dial);
        d->dial = NULL;
        d->has_failed = d->is_wanted = false;
        timer_stop(d->due);
        timer_stop(d->wait);
    }
}

void uplink_dht_ready(struct uplink *u)
{
    const struct uplinks *l = u->dht.list;

    log_trace("uplink",
              "tracker %s is connected over %s, version %s; its clock is %+lld "
              "s from ours",
              u->address, u->dht.is_used ? "UDP" : "TCP", u->version,
              (long long)u->clock_ahead);
    uplink_dht_stop(u);
    if (uplink_dht_name(u) == NULL || u->key != NULL) {
        return;
    }
    for (size_t i = 0; i < l->count; i++) {
        if (uplink_dht_has_pin(l->places[i].uplink, u->known)) {
            uplink_dht_stop(l->places[i].uplink);
        }
    }
    dht_dialer_reached(u->dht.calls, u->known);
    if (u->logged_in) {
        dht_dialer_keep(u->dht.calls, u->known);
    }
}
