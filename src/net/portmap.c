/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "net/portmap.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/socket.h>

#include "net/loop.h"
#include "net/netwatch.h"
#include "net/readable.h"
#include "util/child.h"
#include "util/ipscope.h"
#include "util/log.h"
#include "util/mem.h"

enum {
    PORTMAP_END_MS = 2000,
    /* After a router brought the process down; doubled each time. */
    PORTMAP_AGAIN_MS = 15000,
    PORTMAP_AGAIN_MAX_MS = 600000,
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
    int64_t again_ms;
    struct netwatch *netwatch;
    struct portmap_state state;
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
    if (s->result != m->state.result) {
        log_info("router", "port %s: %s", m->port, portmap_word(s->result));
    }
    if (s->result == PORTMAP_OPEN) {
        m->again_ms = PORTMAP_AGAIN_MS;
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
    timer_start(m->again, m->again_ms);
    m->again_ms = MIN(2 * m->again_ms, PORTMAP_AGAIN_MAX_MS);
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
    m->again_ms = PORTMAP_AGAIN_MS;
    m->netwatch = netwatch_new(l, ask, m);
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
