/* SPDX-License-Identifier: MIT */
/* A path as the helper keeps it: its facts go to the parent, and it ends when
 * nobody uses it. */
#include "config.h"

#include <stdlib.h>
#include <sys/socket.h>

#include "nat/helper.h"
#include "net/loop.h"
#include "util/fd.h"
#include "util/log.h"
#include "util/mem.h"

enum {
    CHECK_MS = 5000,
    QUICK_CHECK_MS = 250, /* while it is stalled, or the parent is behind */
};

static const struct helper_path_hooks no_hooks;
static const struct stream_progress no_stream;

static struct tunnel_message describe(struct helper_path *p,
                                      enum tunnel_message_type type)
{
    struct tunnel_message message = {.type = (uint8_t)type};
    struct sockaddr_storage address;
    struct path_facts facts;

    path_get_address(p->path, &address);
    address_format((struct sockaddr *)&address, message.address);
    path_get_facts(p->path, &facts);
    p->told_rtt_us = facts.round_trip_us;
    message.rtt_us = (uint32_t)facts.round_trip_us;
    message.unacked_ms = facts.is_stalled ? (uint32_t)facts.unacked_ms : 0;
    return message;
}

void helper_path_hand_over(struct helper_path *p, enum tunnel_message_type type,
                           uint32_t id, int fd)
{
    struct tunnel_message message = describe(p, type);

    message.id = id;
    p->used_at = loop_now_ms(p->helper->loop);
    helper_tell(&message, fd);
}

static void on_end(void *arg, struct path *path, enum path_end why)
{
    static const char *const reasons[] = {
        [PATH_NO_ADDRESS] = "the peer has no public address",
        [PATH_BOTH_STRICT] = "both sides are behind symmetric NAT",
        [PATH_FULL] = "too many paths or descriptors",
        [PATH_RATIONED] = "no answer, and our rate limit withheld probes",
        [PATH_NO_ANSWER] = "hole punching got no answer",
        [PATH_CLOSED] = "closed",
        [PATH_SILENT] = "the peer went silent",
        [PATH_REPLACED] = "replaced by a newer one",
    };
    struct helper_path *p = arg;

    (void)path;
    log_trace("meet", "a UDP path ends: %s", reasons[why]);
    if (p->hooks->on_end != NULL) {
        p->hooks->on_end(p->arg, p, why);
    }
    helper_path_free(p);
}

static void report(struct helper_path *p, struct stream_progress progress)
{
    struct tunnel_message message = describe(p, TUNNEL_MSG_FACTS);

    message.inode = progress.inode;
    message.acked = progress.acked;
    helper_tell(&message, -1);
}

/* These reports are frequent, so they must not make us wait for the parent. */
static void report_traffic(struct helper_path *p, int64_t rtt_us)
{
    struct stream_progress progress;

    if (helper_is_parent_behind()) {
        timer_start(p->check, QUICK_CHECK_MS);
        return;
    }
    while (path_next_progress(p->path, &progress)) {
        report(p, progress);
    }
    if (16 * llabs(rtt_us - p->told_rtt_us) > p->told_rtt_us) {
        report(p, no_stream);
    }
}

static void check(void *arg)
{
    struct helper_path *p = arg;
    const int64_t now = loop_now_ms(p->helper->loop);
    const bool was_stalled = p->is_stalled;
    struct path_facts facts;

    path_get_facts(p->path, &facts);
    if (facts.streams > 0) {
        p->used_at = now;
    } else if (now - p->used_at >= p->linger_ms) {
        on_end(p, p->path, PATH_CLOSED);
        return;
    }
    p->is_stalled = facts.is_stalled;
    if (p->is_stalled != was_stalled) {
        log_trace("meet", "a UDP path %s",
                  was_stalled ? "works again" : "is stalled: no ACKs");
        report(p, no_stream);
    }
    timer_start(p->check, p->is_stalled ? QUICK_CHECK_MS : CHECK_MS);
    report_traffic(p, facts.round_trip_us);
    if (p->is_stalled != was_stalled && p->hooks->on_stall != NULL) {
        p->hooks->on_stall(p->arg, p, p->is_stalled);
    }
}

static void on_change(void *arg, struct path *path)
{
    (void)path;
    check(arg);
}

static void on_open(void *arg, struct path *path)
{
    struct helper_path *p = arg;

    (void)path;
    p->used_at = loop_now_ms(p->helper->loop);
    timer_start(p->check, CHECK_MS);
    if (p->hooks->on_open != NULL) {
        p->hooks->on_open(p->arg, p);
    }
}

static void on_stream(void *arg, struct path *path, int fd)
{
    struct helper_path *p = arg;

    (void)path;
    if (p->hooks->on_stream != NULL) {
        p->hooks->on_stream(p->arg, p, fd);
    } else {
        fd_close(fd);
    }
}

struct helper_path *helper_path_new(struct helper *h,
                                    const struct path_plan *plan,
                                    const struct helper_path_hooks *hooks,
                                    void *arg)
{
    static const struct path_handlers handlers = {on_open, on_stream, on_change,
                                                  on_end, on_change};
    struct helper_path *p = mem_calloc(1, sizeof *p);

    p->helper = h;
    p->hooks = hooks;
    p->arg = arg;
    /* The caller closes first, so that no new stream crosses the end. */
    p->linger_ms =
        plan->role == PATH_CALLER ? HELPER_LINGER_MS : 2 * HELPER_LINGER_MS;
    p->check = timer_new(h->loop, check, p);
    p->path = path_new(h->endpoint, plan, &handlers, p);
    LIST_INSERT_HEAD(&h->paths, p, entry);
    return p;
}

void helper_path_release(struct helper_path *p)
{
    p->hooks = &no_hooks;
    p->arg = NULL;
    p->linger_ms = 0;
    timer_start(p->check, 0);
}

void helper_path_free(struct helper_path *p)
{
    if (p == NULL) {
        return;
    }
    helper_wake(p->helper);
    LIST_REMOVE(p, entry);
    path_free(p->path);
    timer_free(p->check);
    free(p);
}
