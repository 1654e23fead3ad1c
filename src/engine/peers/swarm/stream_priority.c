/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/stream_priority.h"

#include <string.h>

#include "engine/local/store/content.h"
#include "engine/peers/peer/runpool.h"
#include "engine/peers/policy/picker.h"
#include "engine/peers/swarm/swarm_parts.h"
#include "util/bitfield.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* Each seek may leave an unfinished run in memory. With more than these the
 * picker has its way, which finishes what is begun. */
enum { BUFFERS_MAX = 256 };

/* Blocks, numbered as if all pieces were full; whole runs, since a run is
 * verified at once. */
struct swarm_reader {
    const void *who;
    uint64_t from, end;
    uint64_t asked; /* up to here */
};

static uint32_t per_piece(const struct swarm *s)
{
    return s->m->piece_length / PICKER_BLOCK;
}

static uint32_t per_run(const struct swarm *s)
{
    return per_piece(s) < RUN_BLOCKS ? per_piece(s) : RUN_BLOCKS;
}

static bool can_wait(const void *swarm, const struct picker_block *b)
{
    const struct swarm *s = swarm;
    uint64_t at = (uint64_t)b->piece * per_piece(s) + b->offset / PICKER_BLOCK;

    for (size_t i = 0; i < s->reader_count; i++) {
        if (at - s->readers[i].from < per_run(s)) {
            return false;
        }
    }
    return true;
}

/* A peer answers in order, and has requests for a second or more. */
static void withdraw_others(struct swarm *s)
{
    for (uint32_t i = 0; i < s->slots; i++) {
        if (s->members[i] != NULL && s->members[i]->in_picker) {
            (void)peer_withdraw(s->members[i]->peer, SIZE_MAX, can_wait, s);
        }
    }
}

/* Who has moved on goes last, or one who keeps up would starve the others. */
bool stream_priority_set(struct swarm *s, const void *who, uint64_t from,
                         uint64_t end)
{
    uint64_t run = (uint64_t)per_run(s) * PICKER_BLOCK;
    struct swarm_reader old = {.from = UINT64_MAX};
    struct swarm_reader r = {.who = who,
                             .from = from / run * per_run(s),
                             .end = (end + run - 1) / run * per_run(s)};
    bool has_jumped;
    size_t i = 0;

    while (i < s->reader_count && s->readers[i].who != who) {
        i++;
    }
    if (i < s->reader_count) {
        old = s->readers[i];
        if (old.from == r.from && old.end == r.end) {
            return false;
        }
        s->reader_count--;
        memmove(&s->readers[i], &s->readers[i + 1],
                (s->reader_count - i) * sizeof r);
    }
    if (from >= end) {
        return false;
    }
    has_jumped = r.from < old.from || r.from > old.asked;
    r.asked = has_jumped ? r.from : old.asked;
    s->readers = mem_resize(s->readers, s->reader_count + 1, sizeof r);
    s->readers[s->reader_count++] = r;
    if (has_jumped && !bitfield_test(content_verified(s->content),
                                     (uint32_t)(r.from / per_piece(s)))) {
        withdraw_others(s);
    }
    return has_jumped;
}

bool stream_priority_is_waiting(const struct swarm *s)
{
    for (size_t i = 0; i < s->reader_count; i++) {
        const struct swarm_reader *r = &s->readers[i];
        uint32_t piece = bitfield_next_clear(
            content_verified(s->content), (uint32_t)(r->from / per_piece(s)));

        if (piece != BITFIELD_NONE && (uint64_t)piece * per_piece(s) < r->end) {
            return true;
        }
    }
    return false;
}

static size_t pick_between(struct swarm *s, const struct member *m,
                           const struct bitfield *offer, uint64_t from,
                           uint64_t end, struct picker_block *out, size_t max)
{
    const struct bitfield *here = content_verified(s->content);
    uint32_t piece = (uint32_t)(from / per_piece(s));
    size_t n = 0;

    for (; n < max && piece < s->m->piece_count; piece++) {
        uint64_t base;

        piece = bitfield_next_missing(here, offer, piece);
        base = (uint64_t)piece * per_piece(s);
        if (piece == BITFIELD_NONE || base >= end) {
            break;
        }
        /* Without leaves only a whole piece can be verified. */
        n += m->refuses_hashes && !picker_are_leaves_known(s->picker, piece)
                 ? picker_pick_in(s->picker, m->slot, piece, 0, per_piece(s),
                                  out + n, max - n)
                 : picker_pick_in(s->picker, m->slot, piece,
                                  from > base ? (uint32_t)(from - base) : 0,
                                  (uint32_t)(end - base), out + n, max - n);
    }
    return n;
}

size_t stream_priority_pick(struct swarm *s, const struct member *m,
                            const struct bitfield *offer,
                            struct picker_block *out, size_t max)
{
    bool has_more = intake_buffers(s->intake) <= BUFFERS_MAX;
    size_t n = 0;

    for (uint64_t near = 0, far = per_run(s); has_more; near = far, far *= 2) {
        has_more = false;
        for (size_t i = 0; i < s->reader_count && n < max; i++) {
            struct swarm_reader *r = &s->readers[i];
            uint64_t from = r->from + near;
            uint64_t end = r->from + far < r->end ? r->from + far : r->end;

            if (from < end) {
                has_more = true;
                r->asked = end > r->asked ? end : r->asked;
                n += pick_between(s, m, offer, from, end, out + n, max - n);
            }
        }
    }
    return n;
}
