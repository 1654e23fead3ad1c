/* SPDX-License-Identifier: MIT */
/* The tunnel keeps all that it has asked for, so a new helper can be told it
 * again. Only the timer `start` starts one, and only on_readable() and the
 * timers call back. */
#include "config.h"

#include "tunnel/tunnel.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/queue.h>
#include <sys/socket.h>

#include "net/conn.h"
#include "net/loop.h"
#include "net/readable.h"
#include "tunnel/message.h"
#include "tunnel/nodefile.h"
#include "util/child.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/log.h"
#include "util/mem.h"

enum {
    END_MS = 500,           /* for the helper to close its paths */
    RESTART_MS = 200,       /* doubled for each helper that dies young, */
    RESTART_MAX_MS = 60000, /* which is before this age */
    RESTARTS_UNTOLD = 2,    /* after more, callers and listeners hear of it */
};

struct tunnel_publication {
    LIST_ENTRY(tunnel_publication) link;
    struct tunnel *tunnel;
    struct tunnel_message request;
    struct tunnel_state state;
    struct timer *news; /* tells `state` */
    const struct tunnel_listener *listener;
    void *arg;
};

struct tunnel_call {
    LIST_ENTRY(tunnel_call) link;
    struct tunnel *tunnel;
    struct tunnel_message request;
    struct timer *deadline;
    enum tunnel_failure failure; /* to be told at the deadline */
    const struct tunnel_caller *caller;
    tunnel_place_cb *on_place; /* of a meeting, until it has run */
    void *arg;
};

struct tunnel {
    struct loop *loop;
    char *setting; /* "on", or a list */
    LIST_HEAD(, tunnel_publication) publications;
    LIST_HEAD(, tunnel_call) calls;
    uint32_t last_id;

    struct child helper;
    struct readable *readable; /* while there is a helper */
    struct timer *start;
    int64_t started_ms;
    unsigned early_deaths;

    char *node_path; /* or NULL */
    struct tunnel_nodes nodes;
    bool has_saved_nodes, has_new_nodes;
};

static bool is_wanted(const struct tunnel *t)
{
    return !LIST_EMPTY(&t->publications) || !LIST_EMPTY(&t->calls);
}

/* A helper that does not read is stuck. Its end shows in on_readable(). */
static void tell_helper(struct tunnel *t, const struct tunnel_message *m)
{
    if (t->helper.pid != 0 && tunnel_message_send(t->helper.fd, m, -1) < 0) {
        kill(t->helper.pid, SIGKILL);
    }
}

static void tell_id(struct tunnel *t, enum tunnel_message_type type,
                    uint32_t id)
{
    tell_helper(t, &(struct tunnel_message){.type = (uint8_t)type, .id = id});
}

static void set_state(struct tunnel_publication *p, struct tunnel_state state)
{
    if (memcmp(&p->state, &state, sizeof state) != 0) {
        p->state = state;
        timer_start(p->news, 0);
    }
}

static void fail_soon(struct tunnel_call *c, enum tunnel_failure failure)
{
    c->failure = failure;
    timer_start(c->deadline, 0);
}

static void fail_all(struct tunnel *t, enum tunnel_failure failure)
{
    struct tunnel_publication *p;
    struct tunnel_call *c;

    LIST_FOREACH(p, &t->publications, link)
    {
        set_state(p, (struct tunnel_state){.failure = failure});
    }
    LIST_FOREACH(c, &t->calls, link)
    {
        fail_soon(c, failure);
    }
}

static void end_helper(struct tunnel *t)
{
    readable_free(t->readable);
    t->readable = NULL;
    if (t->helper.pid != 0) {
        (void)child_end(&t->helper, END_MS);
    }
}

static void fail_meetings(struct tunnel *t)
{
    struct tunnel_call *c;

    LIST_FOREACH(c, &t->calls, link)
    {
        if (c->request.type == TUNNEL_MSG_OFFER ||
            c->request.type == TUNNEL_MSG_ANSWER) {
            fail_soon(c, TUNNEL_NO_HELPER);
        }
    }
}

static void lose_helper(struct tunnel *t, const char *why)
{
    log_warn("tunnel", "the process " TUNNEL_PROGRAM " %s", why);
    if (t->helper.pid != 0) {
        kill(t->helper.pid, SIGKILL);
    }
    end_helper(t);
    fail_meetings(t);
    if (loop_now_ms(t->loop) - t->started_ms >= RESTART_MAX_MS) {
        t->early_deaths = 0;
    }
    timer_start(t->start,
                MIN(RESTART_MS << MIN(t->early_deaths, 16), RESTART_MAX_MS));
    if (++t->early_deaths > RESTARTS_UNTOLD) {
        fail_all(t, TUNNEL_NO_HELPER);
    }
}

static void free_call(struct tunnel_call *c)
{
    LIST_REMOVE(c, link);
    timer_free(c->deadline);
    mem_wipe(c, sizeof *c);
    free(c);
}

static void finish(struct tunnel_call *c, const struct tunnel_result *result)
{
    const struct tunnel_caller *caller = c->caller;
    void *arg = c->arg;

    free_call(c);
    caller->on_done(arg, result);
}

/* Returns whether it has passed `fd` on. Without a free descriptor in this
 * process, a stream arrives as -1. */
static bool take_call_news(struct tunnel_call *c,
                           const struct tunnel_message *m, int fd)
{
    struct tunnel_result result = {.failure = TUNNEL_NO_HELPER, .fd = -1};

    if (m->type == TUNNEL_MSG_STEP) {
        if (c->caller->on_step != NULL) {
            c->caller->on_step(c->arg, (enum tunnel_step)m->step);
        }
        return false;
    }
    if (m->type == TUNNEL_MSG_PLACE && c->on_place != NULL) {
        tunnel_place_cb *on_place = c->on_place;

        c->on_place = NULL;
        on_place(c->arg, m->place);
        return false;
    }
    if (m->type == TUNNEL_MSG_FAILED) {
        result.failure = (enum tunnel_failure)m->failure;
        result.last_seen = m->last_seen;
        result.cause = (enum tunnel_cause)m->cause;
    } else if (m->type == TUNNEL_MSG_OPENED && fd >= 0) {
        result.failure = TUNNEL_OK;
        result.fd = fd;
        memcpy(result.address, m->address, sizeof result.address);
        carried_add(fd, m->address);
        carried_report(m->address, m->rtt_us, 0);
    }
    finish(c, &result);
    return result.fd >= 0;
}

static bool take_publication_news(struct tunnel_publication *p,
                                  const struct tunnel_message *m, int fd)
{
    if (m->type == TUNNEL_MSG_STATE) {
        set_state(p, (struct tunnel_state){(enum tunnel_failure)m->failure,
                                           (enum tunnel_router)m->router,
                                           m->answered, m->stored,
                                           (enum tunnel_cause)m->cause});
    } else if (m->type == TUNNEL_MSG_ACCEPTED && fd >= 0) {
        carried_add(fd, m->address);
        carried_report(m->address, m->rtt_us, 0);
        p->listener->on_stream(p->arg, fd, m->address);
        return true;
    }
    return false;
}

static void save_nodes(struct tunnel *t)
{
    if (t->has_new_nodes && t->node_path != NULL) {
        nodefile_write(t->node_path, t->setting, &t->nodes);
    }
    t->has_new_nodes = false;
    t->has_saved_nodes = true;
}

/* Only the first are saved at once, so that a disk can sleep. */
static void take_nodes(struct tunnel *t, const struct tunnel_nodes *nodes)
{
    t->nodes = *nodes;
    t->has_new_nodes = true;
    if (!t->has_saved_nodes) {
        save_nodes(t);
    }
}

/* An unknown id is of something that was withdrawn or canceled meanwhile. */
static bool take_news(struct tunnel *t, const struct tunnel_message *m, int fd)
{
    struct tunnel_publication *p;
    struct tunnel_call *c;

    LIST_FOREACH(p, &t->publications, link)
    {
        if (p->request.id == m->id) {
            return take_publication_news(p, m, fd);
        }
    }
    LIST_FOREACH(c, &t->calls, link)
    {
        if (c->request.id == m->id) {
            return take_call_news(c, m, fd);
        }
    }
    return false;
}

static void on_readable(void *arg)
{
    struct tunnel *t = arg;
    struct tunnel_message m;
    int fd;
    const int rv = tunnel_message_receive(t->helper.fd, &m, &fd);

    if (rv == P2P_EAGAIN) {
        return;
    }
    if (rv == P2P_ECLOSED) {
        lose_helper(t, "has ended");
    } else if (rv < 0 || !tunnel_message_is_sound(&m)) {
        lose_helper(t, "broke the protocol");
    } else if (m.type == TUNNEL_MSG_NODES) {
        take_nodes(t, &m.nodes);
    } else if (m.type == TUNNEL_MSG_FACTS) {
        carried_report(m.address, m.rtt_us, m.unacked_ms);
        carried_report_acked(m.inode, m.acked);
    } else if (m.type == TUNNEL_MSG_IDLE) {
        if (!is_wanted(t)) {
            end_helper(t);
        }
    } else if (take_news(t, &m, fd)) {
        return;
    }
    fd_close(fd);
}

static void tell_all(struct tunnel *t)
{
    const struct tunnel_publication *p;
    const struct tunnel_call *c;

    tell_helper(t, &(struct tunnel_message){.type = TUNNEL_MSG_NODES,
                                            .nodes = t->nodes});
    LIST_FOREACH(p, &t->publications, link)
    {
        tell_helper(t, &p->request);
    }
    LIST_FOREACH(c, &t->calls, link)
    {
        tell_helper(t, &c->request);
    }
}

static void on_start(void *arg)
{
    struct tunnel *t = arg;
    const char *argv[] = {TUNNEL_PROGRAM, t->setting, NULL};

    if (!is_wanted(t)) {
        return;
    }
    if (!tunnel_is_supported()) {
        fail_all(t, TUNNEL_UNSUPPORTED);
        return;
    }
    if (t->nodes.count == 0 && t->node_path != NULL) {
        nodefile_read(t->node_path, t->setting, &t->nodes);
    }
    log_trace(
        "meet",
        "starting the DHT helper with the setting '%s' and %u cached nodes",
        t->setting, t->nodes.count);
    t->started_ms = loop_now_ms(t->loop);
    if (child_start(&t->helper, CHILD_SELF, argv) < 0 ||
        readable_new(t->loop, t->helper.fd, on_readable, t, &t->readable) < 0) {
        lose_helper(t, "cannot be started");
        return;
    }
    tell_all(t);
}

static void request(struct tunnel *t, struct tunnel_message *m,
                    enum tunnel_message_type type)
{
    m->type = (uint8_t)type;
    m->id = ++t->last_id;
    tell_helper(t, m);
    if (t->helper.pid == 0) {
        timer_start(t->start, 0);
    }
}

struct tunnel *tunnel_new(struct loop *l, const char *setting,
                          const char *state_dir)
{
    struct tunnel *t = mem_calloc(1, sizeof *t);
    struct contact nodes[TUNNEL_FIRST_NODES_MAX];
    const bool is_list =
        setting != NULL && tunnel_setting_nodes(setting, nodes) > 0;

    t->loop = l;
    t->setting = mem_strdup(is_list ? setting : "on");
    t->start = timer_new(l, on_start, t);
    if (state_dir != NULL) {
        t->node_path = mem_join(state_dir, NODEFILE_NAME);
    }
    return t;
}

void tunnel_free(struct tunnel *t)
{
    if (t == NULL) {
        return;
    }
    end_helper(t);
    save_nodes(t);
    timer_free(t->start);
    free(t->node_path);
    free(t->setting);
    free(t);
}

static void on_news(void *arg)
{
    const struct tunnel_publication *p = arg;

    p->listener->on_state(p->arg);
}

struct tunnel_publication *
tunnel_publish(struct tunnel *t, const char *name,
               const uint8_t half_pin[TUNNEL_HALF_PIN],
               const struct tunnel_listener *listener, void *arg)
{
    struct tunnel_publication *p = mem_calloc(1, sizeof *p);

    p->tunnel = t;
    p->listener = listener;
    p->arg = arg;
    p->news = timer_new(t->loop, on_news, p);
    LIST_INSERT_HEAD(&t->publications, p, link);
    tunnel_secret(name, half_pin, p->request.secret);
    request(t, &p->request,
            listener->is_slow ? TUNNEL_MSG_PUBLISH_SLOW : TUNNEL_MSG_PUBLISH);
    return p;
}

const struct tunnel_state *tunnel_state(const struct tunnel_publication *p)
{
    return &p->state;
}

/* A helper that is yet to start expects calls anyway. */
void tunnel_expect_calls(struct tunnel_publication *p)
{
    tell_id(p->tunnel, TUNNEL_MSG_EXPECT, p->request.id);
}

void tunnel_withdraw(struct tunnel_publication *p)
{
    if (p == NULL) {
        return;
    }
    tell_id(p->tunnel, TUNNEL_MSG_WITHDRAW, p->request.id);
    LIST_REMOVE(p, link);
    timer_free(p->news);
    mem_wipe(p, sizeof *p);
    free(p);
}

static void on_deadline(void *arg)
{
    struct tunnel_call *c = arg;

    tell_id(c->tunnel, TUNNEL_MSG_CANCEL, c->request.id);
    finish(c, &(struct tunnel_result){.failure = c->failure, .fd = -1});
}

static struct tunnel_call *
new_call(struct tunnel *t, const struct tunnel_caller *caller, void *arg)
{
    struct tunnel_call *c = mem_calloc(1, sizeof *c);

    c->tunnel = t;
    c->caller = caller;
    c->arg = arg;
    c->failure = TUNNEL_NO_HELPER;
    c->deadline = timer_new(t->loop, on_deadline, c);
    LIST_INSERT_HEAD(&t->calls, c, link);
    return c;
}

struct tunnel_call *tunnel_call(struct tunnel *t, const char *name,
                                const uint8_t half_pin[TUNNEL_HALF_PIN],
                                int64_t newer_than,
                                const struct tunnel_caller *caller, void *arg)
{
    struct tunnel_call *c = new_call(t, caller, arg);

    if (tunnel_is_name(name)) {
        timer_start(c->deadline, TUNNEL_CALL_MAX_MS);
        tunnel_secret(name, half_pin, c->request.secret);
        c->request.last_seen = newer_than;
        request(t, &c->request, TUNNEL_MSG_CALL);
    } else {
        c->request.type = TUNNEL_MSG_CANCEL; /* asks nothing of a helper */
        fail_soon(c, TUNNEL_NO_RECORD);
    }
    return c;
}

void tunnel_cancel(struct tunnel_call *c)
{
    if (c != NULL) {
        tell_id(c->tunnel, TUNNEL_MSG_CANCEL, c->request.id);
        free_call(c);
    }
}

struct tunnel_call *tunnel_meet(struct tunnel *t,
                                const uint8_t secret[TUNNEL_SECRET_SIZE],
                                const uint8_t *offer, tunnel_place_cb *on_place,
                                const struct tunnel_caller *caller, void *arg)
{
    struct tunnel_call *c = new_call(t, caller, arg);

    c->on_place = on_place;
    timer_start(c->deadline, TUNNEL_CALL_MAX_MS);
    memcpy(c->request.secret, secret, sizeof c->request.secret);
    if (offer != NULL) {
        memcpy(c->request.place, offer, sizeof c->request.place);
    }
    request(t, &c->request,
            offer != NULL ? TUNNEL_MSG_ANSWER : TUNNEL_MSG_OFFER);
    return c;
}

void tunnel_punch(struct tunnel_call *c,
                  const uint8_t answer[TUNNEL_PLACE_SIZE])
{
    struct tunnel_message m = {.type = TUNNEL_MSG_PUNCH, .id = c->request.id};

    memcpy(m.place, answer, sizeof m.place);
    tell_helper(c->tunnel, &m);
}
