/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/policy/origin.h"

#include <sys/param.h>

#include "util/bitfield.h"

void origin_member_gave(struct origin_member *m, uint64_t bytes, int64_t now_ms)
{
    int64_t span = now_ms - m->begin_ms;

    m->bytes += bytes;
    if (span >= ORIGIN_SAMPLE_MS) {
        m->peak = MAX(0.8 * m->peak, (double)m->bytes * 1000 / (double)span);
        m->bytes = 0;
        m->begin_ms = now_ms;
    }
}

bool origin_would_help(const struct origin_others *others,
                       const struct origin_server *server)
{
    return (others->were_slow || others->able_ms >= ORIGIN_WAIT_MS) &&
           !others->is_our_limit &&
           others->peak < MAX(ORIGIN_FAST, server->rate / ORIGIN_MINOR);
}

enum origin_use origin_decide(const struct origin_others *others,
                              const struct origin_server *server)
{
    if (others->are_connecting && others->waited_ms < ORIGIN_WAIT_MS &&
        !(server->is_free && server->was_needed)) {
        return ORIGIN_NOTHING;
    }
    if (others->able == 0 ||
        (server->is_free && origin_would_help(others, server))) {
        return ORIGIN_ALL;
    }
    return others->able_ms >= ORIGIN_JUDGE_MS && others->rate < ORIGIN_ENOUGH
               ? ORIGIN_ALL
               : ORIGIN_GAPS;
}

bool origin_is_minor(uint64_t given, uint64_t all)
{
    return given < all / ORIGIN_MINOR;
}

void origin_leave_gaps(struct bitfield *offer,
                       const struct bitfield *const *others, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        bitfield_subtract(offer, others[i]);
    }
}
