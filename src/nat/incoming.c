/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "nat/incoming.h"

#include <stdlib.h>
#include <sys/param.h>

#include "nat/publisher.h"
#include "net/loop.h"
#include "util/log.h"
#include "util/mem.h"

/* Of quick polls: the path's caller calls anew, or our address has changed. */
enum { AFTER_STALL_MS = 20000 };

struct incoming {
    LIST_ENTRY(incoming) entry;
    struct helper *helper;
    uint32_t id;
    struct publisher *publisher;
};

static void expect_calls(const struct incoming *in, int64_t ms)
{
    publisher_expect_calls(in->publisher, loop_now_ms(in->helper->loop) + ms);
    helper_wake(in->helper);
}

static void on_stream(void *arg, struct helper_path *p, int fd)
{
    const struct incoming *in = arg;

    helper_path_hand_over(p, TUNNEL_MSG_ACCEPTED, in->id, fd);
}

static void on_stall(void *arg, struct helper_path *p, bool is_stalled)
{
    (void)p;
    if (is_stalled) {
        expect_calls(arg, AFTER_STALL_MS);
    }
}

static void on_end(void *arg, struct helper_path *p, enum path_end why)
{
    const struct incoming *in = arg;
    struct path_facts facts;

    path_get_facts(p->path, &facts);
    if ((why == PATH_NO_ANSWER || why == PATH_RATIONED) &&
        !facts.needs_search) {
        publisher_note_failed_answer(in->publisher);
    }
}

static void on_call(void *arg, const struct path_plan *plan)
{
    static const struct helper_path_hooks hooks = {
        .on_stream = on_stream, .on_stall = on_stall, .on_end = on_end};
    struct incoming *in = arg;

    log_trace("meet", "a peer asks for a rendezvous");
    (void)helper_path_new(in->helper, plan, &hooks, in);
}

static void on_state(void *arg, const struct tunnel_state *state)
{
    const struct incoming *in = arg;

    log_trace("meet", "published: %s, %u nodes answered, %u stored. %s",
              tunnel_failure_word(state->failure), state->answered,
              state->stored, tunnel_cause_text(state->cause));
    if (state->stored > 0) {
        helper_tell_nodes(in->helper);
    }
    helper_tell(&(struct tunnel_message){.type = TUNNEL_MSG_STATE,
                                         .id = in->id,
                                         .failure = (uint8_t)state->failure,
                                         .cause = state->cause,
                                         .router = (uint8_t)state->router,
                                         .answered = state->answered,
                                         .stored = state->stored},
                -1);
}

static void renew(void *arg)
{
    const struct incoming *in = arg;

    helper_renew(in->helper);
}

static void publish(struct helper *h, const struct tunnel_message *message)
{
    static const struct publisher_hooks hooks = {on_state, on_call, renew};
    struct incoming *in = mem_calloc(1, sizeof *in);

    in->helper = h;
    in->id = message->id;
    in->publisher =
        publisher_new(h->dht, message->secret,
                      message->type == TUNNEL_MSG_PUBLISH_SLOW, &hooks, in);
    LIST_INSERT_HEAD(&h->incoming, in, entry);
}

static void withdraw(struct incoming *in)
{
    struct helper_path *p;

    LIST_FOREACH(p, &in->helper->paths, entry)
    {
        if (p->arg == in) {
            helper_path_release(p);
        }
    }
    LIST_REMOVE(in, entry);
    publisher_free(in->publisher);
    free(in);
}

void incoming_take(struct helper *h, const struct tunnel_message *message)
{
    struct incoming *in = LIST_FIRST(&h->incoming);

    while (in != NULL && in->id != message->id) {
        in = LIST_NEXT(in, entry);
    }
    if (in == NULL && (message->type == TUNNEL_MSG_PUBLISH ||
                       message->type == TUNNEL_MSG_PUBLISH_SLOW)) {
        publish(h, message);
    } else if (in != NULL && message->type == TUNNEL_MSG_EXPECT) {
        publisher_retry(in->publisher);
        expect_calls(in, PUBLISHER_EXPECT_MS);
    } else if (in != NULL && message->type == TUNNEL_MSG_WITHDRAW) {
        withdraw(in);
    }
}

void incoming_run(struct helper *h)
{
    const struct incoming *in;

    LIST_FOREACH(in, &h->incoming, entry)
    {
        const struct meet_now now = helper_now(h);

        publisher_run(in->publisher, &now);
    }
}

int64_t incoming_due(const struct helper *h)
{
    const struct incoming *in;
    int64_t due = INT64_MAX;

    LIST_FOREACH(in, &h->incoming, entry)
    {
        due = MIN(due, publisher_due(in->publisher));
    }
    return due;
}

void incoming_retry(struct helper *h)
{
    const struct incoming *in;

    LIST_FOREACH(in, &h->incoming, entry)
    {
        publisher_retry(in->publisher);
    }
}
