/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/transfer/ways.h"

#include "engine/core/core.h"
#include "engine/reach/reach_ask.h"
#include "engine/trunk/dialer.h"

static void *ask(void *arg, enum rung r, const char *group, const char *key,
                 dialer_helped_cb cb, void *cb_arg)
{
    const struct core *c = arg;

    return reach_ask(c->reach, r == RUNG_MEET ? REACH_MEET : REACH_RELAY, group,
                     key, cb, cb_arg);
}

static void cancel(void *asked)
{
    reach_cancel(asked);
}

static bool is_hard(void *arg, const char *group, const struct endpoint *p)
{
    const struct core *c = arg;

    return reach_is_hard(c->reach, group, p);
}

struct dialer *ways_new_dialer(struct core *c, const char *from)
{
    static const struct dialer_help help = {ask, cancel, is_hard};
    struct dialer_setup setup = {.loop = c->loop,
                                 .from = from,
                                 .peer_id = c->peer_id,
                                 .help = &help,
                                 .arg = c};

    return dialer_new(&setup);
}
