/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "net/portmap.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#include "net/loop.h"
#include "net/netwatch.h"
#include "net/readable.h"
#include "util/child.h"
#include "util/ipscope.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/ratelimit.h"

enum {
    /* A new address becomes an entry in the histories of groups, which a router
     * must not be able to fill: so many at once, then one in so many seconds.
     */
    PORTMAP_CHANGES = 6,
    PORTMAP_CHANGE_S = 1800,
    PORTMAP_END_MS = 2000,
    PORTMAP_AGAIN_MS = 600000, /* after a router brought the process down */
};

struct portmap {
    struct loop *loop;
    char *host;
    char *state_dir;
    char port[sizeof "65535"];
    uint16_t wanted;
    struct child child;
    struct readable *reports; /* while there is a child */
    struct timer *again;
    struct netwatch *netwatch;
    struct portmap_state state;
    struct ratelimit changes;
    void (*cb)(void *arg);
    void *arg;
};

const char *portmap_word(enum portmap_result result)
{
    static const char *const words[PORTMAP_RESULTS] = {
        "asking",   "off",     "needless", "silent",
        "nonsense", "refused", "hidden",   "open"};

    return words[result];
}

static void tell(struct portmap *m, const struct portmap_state *s)
{
    if (memcmp(s, &m->state, sizeof *s) != 0) {
        if (!ratelimit_take(&m->changes, 1, loop_now_ms(m->loop))) {
            return; /* the next try says it again */
        }
        log_info("router", "port %s: %s", m->port, portmap_word(s->result));
    }
    m->state = *s;
    m->cb(m->arg);
}

static void end_child(struct portmap *m, int signal_number)
{
    readable_free(m->reports);
    m->reports = NULL;
    if (m->child.pid != 0) {
        kill(m->child.pid, signal_number);
        child_end(&m->child, PORTMAP_END_MS);
    }
}

static void fail(struct portmap *m, enum portmap_result result)
{
    end_child(m, SIGKILL);
    timer_start(m->again, PORTMAP_AGAIN_MS);
    tell(m, &(struct portmap_state){.result = (uint16_t)result});
}

static bool is_sound(const struct portmap_state *s)
{
    if (s->result == PORTMAP_OPEN) {
        return s->port != 0 && ipscope_v4(s->outside) == IPSCOPE_FAR;
    }
    return s->result > PORTMAP_ASKING && s->result < PORTMAP_RESULTS &&
           s->port == 0;
}

static void on_report(void *arg)
{
    struct portmap *m = arg;
    struct portmap_state s;
    char packet[CHILD_SAID_MAX] = "";
    ssize_t got = recv(m->child.fd, packet, sizeof packet, MSG_DONTWAIT);

    memcpy(&s, packet, sizeof s);
    if (got > (ssize_t)sizeof s && log_is_traced("router")) {
        child_trace("router", packet, (size_t)got);
    } else if (got == (ssize_t)sizeof s && is_sound(&s)) {
        tell(m, &s);
    } else if (got >= 0 || errno != EAGAIN) {
        fail(m, PORTMAP_NONSENSE);
    }
}

static void ask(void *arg)
{
    struct portmap *m = arg;
    char wanted[sizeof m->port];
    const char *argv[] = {PORTMAP_PROGRAM, m->host, m->port,
                          m->state_dir,    wanted,  NULL};

    snprintf(wanted, sizeof wanted, "%u", (unsigned)m->wanted);
    if (m->child.pid != 0) {
        send(m->child.fd, &m->wanted, sizeof m->wanted,
             MSG_DONTWAIT | MSG_NOSIGNAL);
    } else if (child_start(&m->child, CHILD_SELF, argv) < 0 ||
               readable_new(m->loop, m->child.fd, on_report, m, &m->reports) <
                   0) {
        log_warn("router", "cannot start the process that asks it");
        fail(m, PORTMAP_OFF);
    }
}

static void forgive(struct portmap *m)
{
    ratelimit_init(&m->changes, 1.0 / PORTMAP_CHANGE_S, PORTMAP_CHANGES,
                   loop_now_ms(m->loop));
}

/* It may be another router now. */
static void on_moved(void *arg)
{
    forgive(arg);
    ask(arg);
}

struct portmap *portmap_new(struct loop *l, const char *host, uint16_t port,
                            const char *state_dir, void (*cb)(void *arg),
                            void *arg)
{
    struct portmap *m;

    if (ipscope_text(host) == IPSCOPE_SELF) {
        return NULL;
    }
    m = mem_calloc(1, sizeof *m);
    m->loop = l;
    m->host = mem_strdup(host);
    m->state_dir = mem_strdup(state_dir);
    snprintf(m->port, sizeof m->port, "%u", (unsigned)port);
    m->cb = cb;
    m->arg = arg;
    forgive(m);
    m->netwatch = netwatch_new(l, on_moved, m);
    m->again = timer_new(l, ask, m);
    timer_start(m->again, 0);
    return m;
}

void portmap_want(struct portmap *m, uint16_t outside)
{
    if (m == NULL || outside == m->wanted) {
        return;
    }
    m->wanted = outside;
    if (m->child.pid != 0) {
        ask(m);
    }
}

void portmap_free(struct portmap *m)
{
    if (m == NULL) {
        return;
    }
    end_child(m, SIGTERM); /* which it takes only while it holds no port */
    netwatch_free(m->netwatch);
    timer_free(m->again);
    free(m->host);
    free(m->state_dir);
    free(m);
}

const struct portmap_state *portmap_state(const struct portmap *m)
{
    static const struct portmap_state off = {.result = PORTMAP_OFF};

    return m != NULL ? &m->state : &off;
}
