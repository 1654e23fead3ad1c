/* SPDX-License-Identifier: MIT */
/* Each name has an open path, an attempt to make one, or both: beside a stalled
 * path we call anew, and take whichever answers first. The parent's calls wait
 * until a path works or the attempt fails. */
#include "config.h"

#include "nat/outgoing.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "crypto/agree.h"
#include "nat/caller.h"
#include "net/loop.h"
#include "util/log.h"
#include "util/mem.h"

struct waiting_call {
    LIST_ENTRY(waiting_call) entry;
    uint32_t id;
};

struct outgoing {
    LIST_ENTRY(outgoing) entry;
    struct helper *helper;
    uint8_t secret[TUNNEL_SECRET_SIZE];
    LIST_HEAD(, waiting_call) calls;
    struct helper_path *open;     /* or NULL */
    struct caller *caller;        /* NULL: no attempt */
    struct helper_path *punching; /* of the attempt, or NULL */
    enum tunnel_step step;        /* of the attempt */
};

static void drop_call(struct waiting_call *call)
{
    LIST_REMOVE(call, entry);
    free(call);
}

static void fail_call(struct waiting_call *call, enum tunnel_failure failure,
                      enum tunnel_cause cause, int64_t last_seen)
{
    helper_tell(&(struct tunnel_message){.type = TUNNEL_MSG_FAILED,
                                         .id = call->id,
                                         .failure = (uint8_t)failure,
                                         .cause = cause,
                                         .last_seen = last_seen},
                -1);
    drop_call(call);
}

static void open_streams(struct outgoing *out)
{
    struct waiting_call *next;

    for (struct waiting_call *call = LIST_FIRST(&out->calls); call != NULL;
         call = next) {
        const int fd = path_open_stream(out->open->path);

        next = LIST_NEXT(call, entry);
        if (fd < 0) {
            fail_call(call, TUNNEL_NO_ANSWER, TUNNEL_CAUSE_NONE, 0);
        } else {
            helper_path_hand_over(out->open, TUNNEL_MSG_OPENED, call->id, fd);
            drop_call(call);
        }
    }
}

static void tell_step(const struct outgoing *out, uint32_t id)
{
    helper_tell(&(struct tunnel_message){.type = TUNNEL_MSG_STEP,
                                         .id = id,
                                         .step = out->step},
                -1);
}

static void end_attempt(struct outgoing *out)
{
    helper_path_free(out->punching);
    out->punching = NULL;
    if (out->caller != NULL) {
        helper_release_address(out->helper);
    }
    caller_free(out->caller);
    out->caller = NULL;
    out->helper->busy_until = loop_now_ms(out->helper->loop) + HELPER_LINGER_MS;
    helper_tell_nodes(out->helper);
    helper_wake(out->helper);
}

static void begin_attempt(struct outgoing *out, int64_t newer_than);

/* ---- Paths ---- */

static void on_open(void *arg, struct helper_path *p)
{
    struct outgoing *out = arg;

    log_trace("meet", "rendezvous succeeded");
    helper_path_free(out->open);
    out->helper->history.neighbours = 0;
    out->open = p;
    out->punching = NULL;
    end_attempt(out);
    open_streams(out);
}

static void note_loss(const struct outgoing *out, bool was_closed)
{
    struct helper *h = out->helper;

    caller_note_loss(&h->history, was_closed, loop_now_ms(h->loop));
}

static void on_stall(void *arg, struct helper_path *p, bool is_stalled)
{
    struct outgoing *out = arg;

    (void)p;
    if (is_stalled) {
        note_loss(out, false);
        begin_attempt(out, 0);
    } else {
        end_attempt(out);
        open_streams(out);
    }
}

static void on_end(void *arg, struct helper_path *p, enum path_end why)
{
    struct outgoing *out = arg;

    if (p == out->open) {
        if (why == PATH_CLOSED) {
            note_loss(out, true);
        }
        out->open = NULL;
    } else {
        out->punching = NULL;
        caller_path_ended(out->caller, why);
    }
}

/* ---- The attempt ---- */

static void on_step(void *arg, enum tunnel_step step)
{
    static const char *const steps[TUNNEL_STEPS] = {
        [TUNNEL_STEP_DHT] = "asking the DHT for our public address",
        [TUNNEL_STEP_LOOKUP] = "looking up the peer's address record",
        [TUNNEL_STEP_PUNCH] = "putting our request into the peer's mailboxes",
        [TUNNEL_STEP_SEARCH] = "putting our request, and searching ports",
    };
    struct outgoing *out = arg;
    const struct waiting_call *call;

    log_trace("meet", "rendezvous: %s", steps[step]);
    out->step = step;
    LIST_FOREACH(call, &out->calls, entry)
    {
        tell_step(out, call->id);
    }
}

static void punch(void *arg, const struct path_plan *plan)
{
    static const struct helper_path_hooks hooks = {
        .on_open = on_open, .on_stall = on_stall, .on_end = on_end};
    struct outgoing *out = arg;

    helper_path_free(out->punching);
    out->punching = helper_path_new(out->helper, plan, &hooks, out);
}

static bool is_answered(void *arg)
{
    const struct outgoing *out = arg;
    struct path_facts facts = {0};

    if (out->punching != NULL) {
        path_get_facts(out->punching->path, &facts);
    }
    return facts.is_answered;
}

static void begin_attempt(struct outgoing *out, int64_t newer_than)
{
    static const struct caller_hooks hooks = {on_step, punch, is_answered};

    if (out->caller != NULL) {
        return;
    }
    helper_hold_address(out->helper);
    out->step = TUNNEL_STEP_DHT;
    out->caller = caller_new(out->helper->dht, out->secret, newer_than,
                             &out->helper->history, &hooks, out);
    helper_wake(out->helper);
}

static void run_attempt(struct outgoing *out)
{
    const struct meet_now now = helper_now(out->helper);
    const enum tunnel_failure failure = caller_run(out->caller, &now);
    const int64_t last_seen = caller_last_seen(out->caller);
    const enum tunnel_cause cause = caller_cause(out->caller);
    struct waiting_call *next;

    if (failure == TUNNEL_OK) {
        return;
    }
    log_trace("meet", "rendezvous failed (%s). %s",
              tunnel_failure_word(failure), tunnel_cause_text(cause));
    end_attempt(out);
    for (struct waiting_call *call = LIST_FIRST(&out->calls); call != NULL;
         call = next) {
        next = LIST_NEXT(call, entry);
        fail_call(call, failure, cause, last_seen);
    }
}

void outgoing_run(struct helper *h)
{
    struct outgoing *next;

    for (struct outgoing *out = LIST_FIRST(&h->outgoing); out != NULL;
         out = next) {
        next = LIST_NEXT(out, entry);
        if (out->caller != NULL) {
            run_attempt(out);
        }
        if (out->caller == NULL && out->open == NULL) {
            LIST_REMOVE(out, entry);
            mem_wipe(out, sizeof *out);
            free(out);
        }
    }
}

int64_t outgoing_due(const struct helper *h)
{
    const struct outgoing *out;
    int64_t due = INT64_MAX;

    LIST_FOREACH(out, &h->outgoing, entry)
    {
        if (out->caller != NULL) {
            due = MIN(due, caller_due(out->caller));
        }
    }
    return due;
}

/* ---- The parent's messages ---- */

static struct outgoing *find_or_add(struct helper *h, const uint8_t *secret)
{
    struct outgoing *out;

    LIST_FOREACH(out, &h->outgoing, entry)
    {
        if (agree_is_equal(out->secret, secret, sizeof out->secret)) {
            return out;
        }
    }
    out = mem_calloc(1, sizeof *out);
    out->helper = h;
    memcpy(out->secret, secret, sizeof out->secret);
    LIST_INSERT_HEAD(&h->outgoing, out, entry);
    return out;
}

/* The other side has closed it, and its streams hand over their last data. */
static bool is_closing(const struct helper_path *p)
{
    struct path_facts facts;

    path_get_facts(p->path, &facts);
    return !facts.is_open;
}

static void add_call(struct outgoing *out, uint32_t id, int64_t newer_than)
{
    struct waiting_call *call = mem_calloc(1, sizeof *call);

    if (out->open != NULL && is_closing(out->open)) {
        note_loss(out, true);
        helper_path_release(out->open);
        out->open = NULL;
    }
    call->id = id;
    LIST_INSERT_HEAD(&out->calls, call, entry);
    if (out->open != NULL && !out->open->is_stalled) {
        open_streams(out);
    } else if (out->caller != NULL) {
        tell_step(out, id);
    } else {
        begin_attempt(out, newer_than);
    }
}

static void cancel_call(const struct helper *h, uint32_t id)
{
    const struct outgoing *out;
    struct waiting_call *call;

    LIST_FOREACH(out, &h->outgoing, entry)
    {
        LIST_FOREACH(call, &out->calls, entry)
        {
            if (call->id == id) {
                drop_call(call);
                return;
            }
        }
    }
}

void outgoing_take(struct helper *h, const struct tunnel_message *message)
{
    if (message->type == TUNNEL_MSG_CALL) {
        add_call(find_or_add(h, message->secret), message->id,
                 message->last_seen);
    } else if (message->type == TUNNEL_MSG_CANCEL) {
        cancel_call(h, message->id);
    }
}
