/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/policy/origin.h"

#include <sys/param.h>

#include "engine/peers/policy/pace.h"
#include "util/bitfield.h"

enum { SLOW_START_TRIPS = 8 };

static bool is_old(const struct origin_meter *m, int64_t now_ms)
{
    return now_ms - m->last_ms >= ORIGIN_KEEP_MS;
}

/* The mean looks back a third of all that was measured, up to a second. */
static void advance(struct origin_meter *m, int64_t ms)
{
    double memory_ms = MIN((double)m->waited_ms / 3 + 1, ORIGIN_WAIT_MS);
    double keep = memory_ms / (memory_ms + (double)ms);

    m->bytes *= keep;
    m->ms = m->ms * keep + (double)ms;
    m->waited_ms += ms;
    m->last_ms += ms;
}

void origin_member_resume(struct origin_member *m, bool had_nothing,
                          int64_t now_ms)
{
    if (is_old(&m->meter, now_ms) || m->meter.asked == 0) {
        m->meter = (struct origin_meter){0};
    } else if (had_nothing) {
        advance(&m->meter, MIN(now_ms - m->meter.last_ms, ORIGIN_WAIT_MS));
    }
    m->meter.last_ms = now_ms;
}

void origin_member_refused(struct origin_member *m, int64_t now_ms)
{
    advance(&m->meter, now_ms - m->meter.last_ms);
}

void origin_member_gave(struct origin_member *m, uint64_t bytes, int64_t now_ms)
{
    int64_t span = now_ms - m->begin_ms;

    advance(&m->meter, now_ms - m->meter.last_ms);
    m->meter.bytes += (double)bytes;
    m->bytes += bytes;
    if (span >= ORIGIN_SAMPLE_MS) {
        m->peak = MAX(0.8 * m->peak, (double)m->bytes * 1000 / (double)span);
        m->bytes = 0;
        m->begin_ms = now_ms;
    }
}

double origin_meter_rate(const struct origin_meter *m, bool is_awaited,
                         int64_t now_ms)
{
    struct origin_meter now = *m;
    double late_ms;

    if (m->bytes <= 0 || is_old(m, now_ms)) {
        return 0;
    }
    /* Silence counts from when the next block was due. */
    late_ms = (double)(now_ms - m->last_ms) - PACE_BLOCK * m->ms / m->bytes;
    if (is_awaited && late_ms > 0) {
        advance(&now, (int64_t)late_ms);
    }
    return now.bytes * 1000 / MAX(now.ms, 1);
}

int64_t origin_meter_waited(const struct origin_meter *m, bool is_awaited,
                            int64_t now_ms)
{
    if (is_old(m, now_ms)) {
        return 0;
    }
    return m->waited_ms + (is_awaited ? now_ms - m->last_ms : 0);
}

/* What a line carries for all takers of an item: the rate that was told, as far
 * as the rate that it gives us bears that out. */
static double carried(double gives, double told, uint32_t takers)
{
    return MAX(gives, MIN(told, gives * takers));
}

void origin_lines_add(struct origin_lines *l, double gives, double told,
                      uint32_t takers)
{
    l->count++;
    l->give += gives;
    l->carry += carried(gives, told, takers);
    l->told += MAX(gives, told);
}

uint64_t origin_probe_left(const struct origin_meter *m, uint64_t item_size,
                           int64_t now_ms)
{
    uint64_t most = MAX(item_size / ORIGIN_PROBE_PART, PACE_START);

    return is_old(m, now_ms) ? most : most - MIN(m->asked, most);
}

static bool needs_probe(const struct origin_server *server, int64_t now_ms)
{
    const struct origin_meter *m = &server->meter;

    if (origin_meter_waited(m, false, now_ms) >=
        ORIGIN_PROBE_MS + SLOW_START_TRIPS * (int64_t)server->rtt_ms) {
        return false;
    }
    /* A probe that has asked for all that it may still waits for its blocks. */
    return origin_probe_left(m, server->item_size, now_ms) >= PACE_BLOCK ||
           (server->use == ORIGIN_PROBE && server->is_asked);
}

static double server_line(const struct origin_server *server, uint32_t takers,
                          int64_t now_ms)
{
    const struct origin_meter *m = &server->meter;
    double gives = origin_meter_rate(m, false, now_ms);

    /* We saw too little: only slow start, or our share of a busy line. */
    if (m->waited_ms < SLOW_START_TRIPS * (int64_t)server->rtt_ms ||
        (m->was_busy && !server->is_busy)) {
        return MAX(gives, server->told);
    }
    return carried(gives, server->told, takers);
}

/* Once it has joined, it stays when it gets busy, or all its takers would leave
 * it together. */
static bool is_free(const struct origin_others *others,
                    const struct origin_server *server)
{
    return !server->is_busy ||
           (server->use > ORIGIN_GAPS && others->able_ms >= ORIGIN_WAIT_MS);
}

static bool is_too_early(const struct origin_others *others,
                         const struct origin_server *server)
{
    if (!is_free(others, server)) {
        return others->able_ms < ORIGIN_JUDGE_MS;
    }
    return !server->was_needed &&
           MAX(others->able_ms, others->measured_ms) < ORIGIN_WAIT_MS;
}

static enum origin_use compare_lines(const struct origin_others *others,
                                     const struct origin_server *server,
                                     int64_t now_ms)
{
    double line = server_line(server, others->takers, now_ms);
    double all = others->all.carry;
    /* What takers pass on to us has come over the seeders' lines too. */
    double seeders =
        MAX(others->seeders.carry, MIN(others->seeders.told, others->all.give));

    /* Our share says little of lines that takers of many items keep full. */
    if (!is_free(others, server)) {
        line = MAX(line, server->told);
        all = others->all.told;
        seeders = others->seeders.told;
    }
    if (3 * all < 2 * line) {
        return ORIGIN_ALL;
    }
    return others->seeders.count > 0 && 3 * seeders < 2 * line ? ORIGIN_NEW
                                                               : ORIGIN_GAPS;
}

enum origin_use origin_decide(const struct origin_others *others,
                              const struct origin_server *server,
                              int64_t now_ms)
{
    if (others->are_connecting && others->waited_ms < ORIGIN_WAIT_MS &&
        (server->is_busy || !server->was_needed)) {
        return ORIGIN_NOTHING;
    }
    if (others->all.count == 0) {
        return ORIGIN_ALL;
    }
    if (server->is_relayed) {
        return others->able_ms >= ORIGIN_JUDGE_MS &&
                       others->rate < ORIGIN_RELAY_RATE
                   ? ORIGIN_ALL
                   : ORIGIN_GAPS;
    }
    if (others->is_our_limit || is_too_early(others, server) ||
        (others->is_nearly_done && server->use <= ORIGIN_GAPS)) {
        return ORIGIN_GAPS;
    }
    if (needs_probe(server, now_ms)) {
        return ORIGIN_PROBE;
    }
    return compare_lines(others, server, now_ms);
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
