/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_queue.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/core/state/limits.h"
#include "engine/local/index/index.h"
#include "engine/local/store/item.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/transfer/transfer_why.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"

static uint64_t missing(const struct transfer *t)
{
    struct choice_sum sum = transfer_sum(t);

    return sum.bytes - sum.bytes_here;
}

static bool is_small(const struct transfer *t)
{
    return missing(t) <= TRANSFER_QUEUE_SMALL;
}

bool transfer_queue_has(const struct transfer *t)
{
    return transfer_is_in(t, STAGE_LOADING) && t->swarm != NULL &&
           !t->record->complete;
}

bool transfer_queue_is_stalled(const struct transfer *t)
{
    struct swarm_stats s;

    if (!transfer_queue_has(t)) {
        return !transfer_is_in(t, STAGE_OPENING) && t->jobs == 0 &&
               !t->waits_for_group && !transfer_is_checking(t);
    }
    swarm_get_stats(t->swarm, &s);
    return s.rate_down == 0 &&
           (transfer_why_is_alone(&s) || s.reason == SWARM_REASON_SILENT);
}

bool transfer_queue_is_parked(const struct transfer *t)
{
    struct swarm_stats s = {0};

    if (transfer_queue_has(t)) {
        swarm_get_stats(t->swarm, &s);
    }
    return s.reason == SWARM_REASON_DISK_FULL ||
           s.reason == SWARM_REASON_DISK_ERROR ||
           s.reason == SWARM_REASON_QUOTA;
}

int64_t transfer_queue_piece_ms(const struct core *c)
{
    return c->pool->piece_ms;
}

bool transfer_queue_is_behind(const struct transfer *t)
{
    return t->loaded.reason == SWARM_REASON_PRIORITY ||
           (t->turn.is_queued && !transfer_queue_is_stalled(t));
}

bool transfer_queue_is_receiving(const struct transfer *t)
{
    return t != NULL && transfer_queue_has(t) && t->loaded.rate_down > 0;
}

uint64_t transfer_queue_serial(const struct transfer *t)
{
    return t->swarm != NULL && !t->record->complete ? t->swarm_serial : 0;
}

void transfer_queue_observe(struct core *c, const struct transfer_observer *o,
                            void *arg)
{
    c->pool->observer = o;
    c->pool->observer_arg = arg;
}

bool transfer_queue_awaits_blocks(const struct transfer *t, uint32_t *rtt_ms)
{
    return transfer_queue_has(t) && swarm_awaits_blocks(t->swarm, rtt_ms);
}

static void set_rank(struct transfer *t, uint32_t rank)
{
    t->record->rank = rank;
    if (!is_small(t)) {
        transfer_remember(t);
    }
}

static int compare_ranks(const void *left, const void *right)
{
    uint32_t a = (*(struct transfer *const *)left)->record->rank;
    uint32_t b = (*(struct transfer *const *)right)->record->rank;

    return (a > b) - (a < b);
}

/* All that load or wait, in their order, and new ones last; free(). */
static struct transfer **line_up(struct core *c, size_t *count)
{
    struct transfer **line = mem_calloc(index_count_transfers(c->index) + 1,
                                        sizeof(struct transfer *));
    struct transfer *t;
    size_t cursor = 0;
    uint32_t last = 0;

    *count = 0;
    while ((t = index_next_transfer(c->index, &cursor)) != NULL) {
        last = t->record->rank > last ? t->record->rank : last;
        t->turn = (struct transfer_turn){0};
        if (transfer_queue_has(t)) {
            line[(*count)++] = t;
        }
    }
    for (size_t i = 0; i < *count; i++) {
        if (line[i]->record->rank == 0) {
            set_rank(line[i], ++last);
        }
    }
    qsort(line, *count, sizeof(struct transfer *), compare_ranks);
    return line;
}

/* `soonest` is in seconds, 0: not known. */
static uint64_t sooner(uint64_t soonest, const struct transfer *t)
{
    uint64_t rate = t->loaded.rate_down;
    uint64_t own =
        rate == 0 ? 0 : (missing(t) - TRANSFER_QUEUE_SMALL) / rate + 1;

    return own > 0 && (soonest == 0 || own < soonest) ? own : soonest;
}

/* `busy` maps the peer id of a holder to a download that runs from it. */
static void note_holders(struct map *busy, struct transfer *t)
{
    const uint8_t *id;
    size_t cursor = 0;

    while ((id = swarm_next_seeder(t->swarm, &cursor)) != NULL) {
        map_put(busy, id, CORE_PEER_ID, t);
    }
}

static bool has_idle_holder(const struct map *busy, const struct transfer *t)
{
    const uint8_t *id;
    size_t cursor = 0;

    do {
        id = swarm_next_seeder(t->swarm, &cursor);
    } while (id != NULL && map_get(busy, id, CORE_PEER_ID) != NULL);
    return id != NULL;
}

static void give_turns(const struct core *c, struct transfer **line,
                       size_t count)
{
    unsigned at_once = limits_at_once(c->limits);
    bool is_strict = limits_is_at_once_set(c->limits);
    struct map *busy = map_new();
    uint32_t loading = 0, waiting = 0;
    uint64_t soonest = 0;

    for (size_t i = 0; i < count; i++) {
        struct transfer *t = line[i];
        bool is_alone = transfer_why_is_alone(&t->loaded);

        t->turn.is_large = !is_small(t);
        t->turn.is_queued = t->turn.is_large && at_once > 0 &&
                            loading >= at_once && !swarm_is_read(t->swarm) &&
                            (is_strict || !has_idle_holder(busy, t));
        if (is_alone) {
            t->turn.place = ++waiting;
        } else if (t->turn.is_queued) {
            t->turn.place = ++waiting;
            t->turn.starts_in = (int64_t)soonest;
            soonest = 0;
        } else if (t->turn.is_large &&
                   t->loaded.reason != SWARM_REASON_CHOKED &&
                   !swarm_awaits_resume(&t->loaded)) {
            loading++;
            note_holders(busy, t);
            soonest = sooner(soonest, t);
        }
        swarm_set_queued(t->swarm, t->turn.is_queued || t->stall.is_placing);
    }
    map_free(busy, NULL);
}

void transfer_queue_look(struct core *c)
{
    size_t count;
    struct transfer **line = line_up(c, &count);

    give_turns(c, line, count);
    free(line);
}

void transfer_queue_enter(struct transfer *t)
{
    if (!is_small(t)) {
        transfer_queue_look(t->core);
    }
}

/* To count what is missing of a large folder costs too much for each piece. */
void transfer_queue_note(struct transfer *t)
{
    if (!t->turn.is_large || transfer_pieces_have(t) < t->turn.large_until) {
        return;
    }
    if (is_small(t)) {
        transfer_queue_look(t->core);
    } else {
        t->turn.large_until =
            transfer_pieces_have(t) + (missing(t) - TRANSFER_QUEUE_SMALL) /
                                          t->record->manifest->piece_length;
    }
}

void transfer_queue_read(struct transfer *t, const void *who, uint64_t from,
                         uint64_t end)
{
    if (t->swarm != NULL) {
        bool was_read = swarm_is_read(t->swarm);

        swarm_read(t->swarm, who, from, end);
        if (was_read != swarm_is_read(t->swarm) && t->turn.is_large) {
            transfer_queue_look(t->core);
        }
    }
}

uint32_t transfer_queue_leaves(const struct transfer *t, uint32_t piece,
                               uint32_t block, uint8_t (*leaves)[32])
{
    return t->swarm != NULL ? swarm_leaves(t->swarm, piece, block, leaves) : 0;
}

bool transfer_queue_is_available(const struct transfer *t, uint32_t piece)
{
    return t->swarm != NULL && swarm_is_available(t->swarm, piece);
}

struct transfer_watcher *transfer_queue_watch(struct core *c,
                                              struct timer *timer)
{
    struct transfer_watcher *w = mem_calloc(1, sizeof *w);

    w->timer = timer;
    LIST_INSERT_HEAD(&c->pool->watchers, w, link);
    return w;
}

void transfer_queue_unwatch(struct transfer_watcher *w)
{
    LIST_REMOVE(w, link);
    free(w);
}

static void move(struct transfer *t, uint64_t place)
{
    size_t count, from = 0, to = 0;
    struct transfer **line = line_up(t->core, &count);
    uint32_t rank = t->record->rank;

    give_turns(t->core, line, count);
    for (size_t i = 0; i < count; i++) {
        from = line[i] == t ? i : from;
        if (line[i]->turn.place > 0 && line[i]->turn.place <= place) {
            to = i;
        }
    }
    if (place > 0 && line[to]->turn.place == 0) {
        to = count - 1; /* nobody waits */
    }
    while (from != to) {
        uint32_t vacant = rank;

        from = from < to ? from + 1 : from - 1;
        rank = line[from]->record->rank;
        set_rank(line[from], vacant);
    }
    set_rank(t, rank);
    free(line);
}

void transfer_queue_move(struct transfer *t, uint64_t place, uint64_t request)
{
    char *text;

    if (!transfer_queue_has(t)) {
        core_reply(t->core, request, P2P_EINVAL,
                   _("it is neither downloading nor in the queue"));
        return;
    }
    move(t, place);
    transfer_queue_look(t->core);
    core_stir(t->core);
    text = t->turn.place == 0
               ? mem_printf(_("%s is downloading now"), t->record->name)
               : mem_printf(_("%s is number %u in the queue"), t->record->name,
                            t->turn.place);
    core_reply(t->core, request, 0, text);
    free(text);
}
