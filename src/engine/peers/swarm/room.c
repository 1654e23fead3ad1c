/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/room.h"

#include <stdatomic.h>
#include <stdlib.h>

#include "engine/local/disk/disk.h"
#include "engine/local/store/content.h"
#include "engine/local/store/removal.h"
#include "engine/local/store/storage.h"
#include "engine/local/store/storage_room.h"
#include "engine/local/update/storage_update.h"
#include "engine/local/trash/trash.h"
#include "engine/peers/policy/picker.h"
#include "engine/peers/swarm/swarm_parts.h"
#include "net/loop.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/units.h"
#include "wire/manifest.h"

enum {
    ROOM_MS = 1000, /* while it loads: less than the reserve comes in that */
};

/* The swarm holds on to it: a worker may drop it at the end of all. */
struct look {
    atomic_uint refs;
    struct swarm *swarm; /* NULL: stopped */
    struct content *content;
    uint64_t wanted, reserve; /* bytes */
    uint64_t free;
    struct trash_advice advice; /* only if the room is not enough */
    uint64_t dropped; /* by an update; measured only if that does not fit */
    bool is_parked;
    bool holds_requests; /* only touched on the loop */
};

static void measure(struct look *l)
{
    l->free = storage_free_space(storage_disk(content_storage(l->content)),
                                 &l->reserve);
}

/* Blocks that the files have already are not needed again. When they have all,
 * going on takes nothing from the reserve either. */
static void discount_allocated(struct look *l)
{
    uint64_t rest = storage_unallocated(content_storage(l->content));

    l->wanted = l->wanted < rest ? l->wanted : rest;
    l->reserve = rest == 0 && !l->is_parked ? 0 : l->reserve;
}

static void look_work(void *arg)
{
    struct look *l = arg;

    measure(l);
    if (l->free < l->wanted + l->reserve) {
        discount_allocated(l);
    }
    /* It is worth more than an undo. */
    if (l->free < l->wanted + l->reserve && content_db(l->content) != NULL) {
        removal_make_room(content_db(l->content),
                          storage_directory(content_storage(l->content)));
        trash_drop_removals(content_db(l->content),
                            storage_directory(content_storage(l->content)));
        measure(l);
    }
    if (l->free < l->wanted + l->reserve && content_db(l->content) != NULL) {
        trash_make_room(content_db(l->content), NULL,
                        storage_directory(content_storage(l->content)),
                        l->wanted + l->reserve - l->free);
        measure(l);
    }
    if (l->free < l->wanted + l->reserve && !l->is_parked) {
        l->dropped = storage_update_dropped_bytes(content_storage(l->content));
        if (content_db(l->content) != NULL) {
            l->advice =
                trash_advise(content_db(l->content),
                             storage_directory(content_storage(l->content)));
        }
    }
}

static void look_drop(void *arg)
{
    struct look *l = arg;

    if (atomic_fetch_sub(&l->refs, 1) == 1) {
        content_unref(l->content);
        free(l->advice.text);
        free(l->advice.command);
        free(l);
    }
}

static void park(struct swarm *s, const struct look *l)
{
    char wanted[UNITS_TEXT], left[UNITS_TEXT], kept[UNITS_TEXT];
    struct err e = {0};
    char *text;

    if (l->wanted > 0) {
        (void)err_set(&e, P2P_ENOSPC,
                      _("%s is needed, %s is free, %s is kept free"),
                      units_size(l->wanted, wanted), units_size(l->free, left),
                      units_size(l->reserve, kept));
    } else {
        (void)err_set(&e, P2P_ENOSPC, _("%s is free, %s is kept free"),
                      units_size(l->free, left), units_size(l->reserve, kept));
    }
    if (l->dropped >= l->wanted + l->reserve - l->free) {
        (void)err_set(&e, P2P_ENOSPC,
                      _("%s; an update needs room for its new files beside "
                        "the %s that it replaces or removes"),
                      e.text, units_size(l->dropped, kept));
    }
    /* An error's text is too short for the paths in the advice. */
    text = l->advice.text != NULL ? mem_printf("%s; %s", e.text, l->advice.text)
                                  : mem_strdup(e.text);
    s->above->park(s, P2P_ENOSPC, text);
    free(text);
}

static void look_done(void *arg)
{
    struct look *l = arg;
    struct swarm *s = l->swarm;
    bool is_enough = l->free >= l->wanted + l->reserve;

    if (s != NULL) {
        s->look = NULL;
        look_drop(l); /* the swarm's */
        s->has_room = s->has_room && is_enough;
        if (s->state.now == SWARM_LOADING && !is_enough) {
            park(s, l);
        } else if (s->state.now == SWARM_LOADING) {
            timer_start(s->park_timer, ROOM_MS);
            if (l->holds_requests) {
                s->above->fill_all(s);
            }
        } else if (s->state.now == SWARM_PARKED && is_enough) {
            /* Givers left if all was here before a failed sync. */
            timer_start(s->dial_timer, 0);
            s->above->go_on(s);
        } else if (s->state.now == SWARM_PARKED) {
            timer_start(s->park_timer, SWARM_PARKED_MS);
        }
    }
    look_drop(l);
}

/* What is still to come. While it comes, only the reserve counts. */
static uint64_t missing(const struct swarm *s)
{
    uint64_t most = storage_wanted_bytes(content_storage(s->content));
    uint64_t left =
        (uint64_t)(s->m->piece_count - picker_verified_count(s->picker)) *
        s->m->piece_length;

    return left < most ? left : most;
}

void room_look(struct swarm *s)
{
    struct look *l;
    struct disk_job job = {.work = look_work,
                           .done = look_done,
                           .drop = look_drop,
                           .class = DISK_NORMAL};

    if (s->look != NULL ||
        (s->state.now != SWARM_PARKED &&
         (s->state.now != SWARM_LOADING || s->reserve == 0))) {
        return;
    }
    l = mem_calloc(1, sizeof *l);
    atomic_init(&l->refs, 2);
    l->swarm = s;
    l->content = content_ref(s->content);
    l->reserve = s->reserve;
    l->wanted = s->state.now == SWARM_PARKED || !s->has_room ? missing(s) : 0;
    l->is_parked = s->state.now == SWARM_PARKED;
    l->holds_requests = !s->has_room;
    s->has_room = true;
    s->look = l;
    job.arg = l;
    disk_submit(s->port, &job);
}

bool room_is_in_doubt(const struct swarm *s)
{
    return s->look != NULL && s->look->holds_requests;
}

void room_forget(struct swarm *s)
{
    if (s->look != NULL) {
        s->look->swarm = NULL;
        look_drop(s->look);
        s->look = NULL;
    }
}
