/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/host/hostrestart.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/front/host/hostfiles.h"
#include "net/loop.h"
#include "net/readable.h"
#include "util/child.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"

enum {
    PAUSE_MIN_MS = 1000,
    PAUSE_MAX_MS = 5 * 60 * 1000,
    STABLE_MS = 2 * PAUSE_MAX_MS, /* without a start; the pause begins anew */
};

struct hostrestart {
    struct core *core;
    struct timer *pause;
    int64_t pause_ms; /* the next one */
    int64_t tried_ms;
    bool has_failed;    /* the last start, and the user was told */
    struct child child; /* "p2p-tracker start" */
    struct readable *output;
    void (*on_started)(void *arg);
    void *arg;
};

static void schedule(struct hostrestart *r)
{
    if (!hostfiles_is_wanted(r->core) || hostfiles_has_unit(r->core)) {
        return;
    }
    if (loop_now_ms(r->core->loop) - r->tried_ms > STABLE_MS) {
        r->pause_ms = PAUSE_MIN_MS;
    }
    timer_start(r->pause, r->pause_ms);
    r->pause_ms =
        2 * r->pause_ms < PAUSE_MAX_MS ? 2 * r->pause_ms : PAUSE_MAX_MS;
}

static void fail(struct hostrestart *r, const struct err *e)
{
    if (!r->has_failed) {
        core_notice(r->core, NOTICE_WARNING, NULL, NULL,
                    _("Your tracker does not start: %s"), e->text);
    }
    r->has_failed = true;
    schedule(r);
}

static bool begin(struct hostrestart *r)
{
    /* A program that is no tracker must not stall the loop at each retry. */
    const struct hostfiles_wish wish = {.may_move = !r->has_failed};
    struct err e = {0};

    r->tried_ms = loop_now_ms(r->core->loop);
    if (!hostfiles_is_wanted(r->core)) {
        return false;
    }
    if (hostfiles_start(r->core, &wish, &r->child, &e) < 0) {
        fail(r, &e);
        return false;
    }
    return true;
}

static bool finish(struct hostrestart *r)
{
    struct err e = {0};

    readable_free(r->output);
    r->output = NULL;
    if (hostfiles_finish(&r->child, &e) < 0) {
        fail(r, &e);
        return false;
    }
    return true;
}

static void finish_restart(struct hostrestart *r)
{
    if (finish(r)) {
        core_notice(r->core, NOTICE_INFO, NULL, NULL, "%s",
                    _("Your tracker was down, and runs again."));
        r->on_started(r->arg);
    }
}

static void on_output(void *arg)
{
    struct hostrestart *r = arg;

    if (child_read(&r->child) != 0) {
        finish_restart(r);
    }
}

static void on_pause_over(void *arg)
{
    struct hostrestart *r = arg;

    if (begin(r) && readable_new(r->core->loop, r->child.fd, on_output, r,
                                 &r->output) < 0) {
        finish_restart(r);
    }
}

void hostrestart_start(struct hostrestart *r)
{
    if (begin(r)) {
        (void)finish(r);
    }
}

void hostrestart_update(struct hostrestart *r, bool is_running)
{
    if (is_running) {
        r->has_failed = false;
        timer_stop(r->pause);
    } else if (r->child.pid == 0 && !timer_is_running(r->pause) &&
               hostfiles_has_crashed(r->core)) {
        schedule(r);
    }
}

void hostrestart_cancel(struct hostrestart *r)
{
    if (r->child.pid != 0) {
        (void)finish(r);
    }
    timer_stop(r->pause);
}

struct hostrestart *hostrestart_new(struct core *c,
                                    void (*on_started)(void *arg), void *arg)
{
    struct hostrestart *r = mem_calloc(1, sizeof *r);

    *r = (struct hostrestart){.core = c,
                              .pause = timer_new(c->loop, on_pause_over, r),
                              .pause_ms = PAUSE_MIN_MS,
                              .on_started = on_started,
                              .arg = arg};
    return r;
}

void hostrestart_free(struct hostrestart *r)
{
    hostrestart_cancel(r);
    timer_free(r->pause);
    free(r);
}
