/* SPDX-License-Identifier: MIT */
/* holds: keep one kind of work waiting, so that other acts overlap it. forms.c
 * says what each one holds. They end with the engine's process. */
#include "config.h"

#include <stdlib.h>

#include "sim/story/play.h"
#include "util/mem.h"

static struct hold_state {
    bool is_on, has_caught;
    struct deferred {
        const void *lane;
        void (*cb)(void *arg);
        void *arg;
    } * deferred;
    size_t count;
} holds[HOLDS];

void holds_begin(enum hold hold)
{
    if (holds[hold].is_on) {
        sim_fail("that hold is on already");
    }
    holds[hold].is_on = true;
    if (hold == HOLD_WORKERS) {
        holds[hold].has_caught = sim_has_jobs();
        sim_hang_jobs();
    }
}

void holds_end(enum hold hold)
{
    struct hold_state *h = &holds[hold];

    if (hold == HOLD_WORKERS) {
        sim_resume_jobs();
    }
    for (size_t i = 0; i < h->count; i++) {
        sim_later(h->deferred[i].lane, h->deferred[i].cb, h->deferred[i].arg);
    }
    free(h->deferred);
    *h = (struct hold_state){0};
}

bool holds_is_on(enum hold hold)
{
    return holds[hold].is_on;
}

bool holds_has_caught(enum hold hold)
{
    return holds[hold].has_caught;
}

void holds_check_caught(void)
{
    for (enum hold hold = 0; hold < HOLDS; hold++) {
        if (holds[hold].is_on && !holds[hold].has_caught) {
            sim_fail("a hold has caught nothing");
        }
    }
}

bool holds_catch(enum hold hold)
{
    holds[hold].has_caught |= holds[hold].is_on;
    return holds[hold].is_on;
}

bool holds_defer(enum hold hold, const void *lane, void (*cb)(void *arg),
                 void *arg)
{
    struct hold_state *h = &holds[hold];

    if (h->is_on) {
        h->deferred =
            mem_resize(h->deferred, h->count + 1, sizeof *h->deferred);
        h->deferred[h->count++] = (struct deferred){lane, cb, arg};
    }
    return holds_catch(hold);
}
