/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/policy/pace.h"

#include <sys/param.h>

void pace_init(struct pace *p)
{
    *p = (struct pace){.grown = PACE_START};
}

static double best_rate(const struct pace *p)
{
    return p->best > p->former ? p->best : p->former;
}

/* Bytes that keep it busy for a round trip and PACE_AHEAD_MS. */
static double justified(const struct pace *p)
{
    return best_rate(p) * (p->rtt_ms + PACE_AHEAD_MS) / 1000.0;
}

/* Time what is asked for from now on. */
static void mark(struct pace *p, bool was_idle, int64_t now_ms)
{
    p->was_idle = was_idle;
    p->mark_ms = now_ms;
    p->mark_asked = p->asked;
    p->mark_came = p->came;
}

/* What came between a request and its answer. */
static void measure(struct pace *p, int64_t now_ms)
{
    int64_t span = now_ms - p->mark_ms;

    /* All came too soon to be measured, so it is at least this fast. That
     * holds only for a request: blocks of a slow line also come in bursts. */
    if (p->was_idle && p->answered == p->asked && span < PACE_SAMPLE_MS) {
        p->last = MAX(p->last, (double)(p->came - p->mark_came) * 1000.0 /
                                   PACE_SAMPLE_MS);
    }
    if (p->answered < p->mark_asked || span < PACE_SAMPLE_MS) {
        return;
    }
    p->last = (double)(p->came - p->mark_came) * 1000.0 / (double)span;
    if (now_ms - p->period_ms >= PACE_KEEP_MS) {
        p->period_ms = now_ms;
        /* One that took so long says enough alone. */
        p->former = span < PACE_KEEP_MS ? p->best : 0;
        p->best = 0;
    }
    p->best = p->last > p->best ? p->last : p->best;
    /* While answers come in time TCP may still be finding out what the line
     * can: what it brought so far says little. */
    if (justified(p) < p->grown && span > p->rtt_ms + PACE_AHEAD_MS) {
        p->grown = 0;
    }
    mark(p, false, now_ms);
}

void pace_ask(struct pace *p, uint64_t bytes, int64_t now_ms)
{
    bool was_idle = p->asked == p->answered;

    p->asked += bytes;
    if (was_idle) {
        p->moved_ms = now_ms;
        mark(p, true, now_ms);
    }
}

void pace_came(struct pace *p, uint64_t bytes, uint32_t rtt_ms, int64_t now_ms)
{
    p->rtt_ms = rtt_ms;
    p->came += bytes;
    p->answered += bytes;
    p->moved_ms = now_ms;
    if (p->grown > 0 && p->grown < PACE_MOST &&
        now_ms - p->mark_ms <= rtt_ms + PACE_AHEAD_MS) {
        p->grown += PACE_GROWTH * (uint32_t)bytes;
    }
    measure(p, now_ms);
}

void pace_refused(struct pace *p, uint64_t bytes, int64_t now_ms)
{
    p->answered += bytes;
    p->moved_ms = now_ms;
}

void pace_held(struct pace *p)
{
    uint64_t most = 2 * pace_under_way(p) + PACE_UNTRIED;

    p->grown = p->grown < most ? p->grown : (uint32_t)most;
}

uint32_t pace_want(const struct pace *p)
{
    double want = p->grown > 0 ? p->grown : justified(p);

    if (want < PACE_LEAST) {
        return PACE_LEAST;
    }
    return want < PACE_MOST ? (uint32_t)want : PACE_MOST;
}

uint32_t pace_share(const struct pace *p, double left, double rate)
{
    double seconds, share;

    if (p->last <= 0 || rate <= p->last) {
        return PACE_MOST;
    }
    seconds = left / rate / 3;
    if (p->is_taker) {
        seconds = MIN(seconds, PACE_TAKER_MS / 1000.0);
    }
    share = p->last * (seconds + p->rtt_ms / 1000.0);
    return (uint32_t)MIN(share + 2 * PACE_BLOCK, PACE_MOST);
}

uint32_t pace_beside(const struct pace *p, int64_t requested, double rate)
{
    double others = (double)(requested - (int64_t)pace_under_way(p));
    double want = p->last * (p->rtt_ms + PACE_AHEAD_MS) / 1000;

    if (others < MAX(PACE_LEAST, rate * (p->rtt_ms + PACE_BUSY_MS) / 1000)) {
        return PACE_MOST;
    }
    return (uint32_t)MIN(MAX(want, PACE_BLOCK), PACE_MOST);
}

uint64_t pace_under_way(const struct pace *p)
{
    return p->asked - p->answered;
}

double pace_rate(const struct pace *p)
{
    return p->last;
}

double pace_block_ms(const struct pace *p)
{
    return p->last > 0 ? PACE_BLOCK * 1000.0 / p->last : PACE_FIRST_MS;
}

void pace_told(struct pace *p, uint64_t queue, uint64_t rate)
{
    p->told_queue = queue;
    p->told_rate = rate;
}

double pace_due_ms(const struct pace *p, uint64_t more, int64_t now_ms)
{
    uint64_t under_way = pace_under_way(p);
    double silent = under_way > 0 ? (double)(now_ms - p->moved_ms) : 0;
    double due = PACE_FIRST_MS, told;

    if (p->last > 0) {
        due = (double)(under_way + more) * 1000.0 / p->last;
    }
    /* Others may have left it, or come, since it was measured. */
    if (p->told_rate > 0) {
        told = p->told_queue > under_way ? (double)p->told_queue
                                         : (double)under_way;
        told = (told + (double)more) * 1000.0 / (double)p->told_rate;
        /* One that has had little to do does not know its rate. */
        told = MIN(told,
                   due + (double)p->told_queue * 1000.0 / (double)p->told_rate);
        due = told > due / PACE_TRUST ? told : due / PACE_TRUST;
    }
    return silent + p->rtt_ms + due;
}

bool pace_goes_before(const struct pace *other, const struct pace *p,
                      int64_t now_ms)
{
    double forgone = p->last > 0 ? p->last : (double)p->told_rate / 2;
    double block_ms = other->last > 0 ? pace_block_ms(other)
                                      : (double)(now_ms - other->moved_ms);
    bool is_stronger = p->told_rate > 0 &&
                       other->told_rate > 8 * p->told_rate &&
                       other->others_ms < PACE_BUSY_MS && p->is_taker;

    if (other->is_spreading) {
        return false;
    }
    if (p->is_spreading && other->told_rate > p->told_rate) {
        forgone /= 4;
    } else if (!is_stronger &&
               p->others_ms < 2 * other->others_ms + PACE_BUSY_MS) {
        return false;
    } else if (!p->is_taker && !other->is_taker) {
        /* A busy seeder still adds to one whose line is full. */
        return 2 * pace_under_way(other) < pace_want(other);
    }
    return pace_under_way(other) < 2 * PACE_BLOCK ||
           forgone * block_ms <= PACE_BLOCK * 1000.0;
}

bool pace_outruns(const struct pace *idle, const struct pace *asked,
                  int64_t now_ms)
{
    double blocks = (double)pace_under_way(asked) / PACE_BLOCK;
    double silent = (double)(now_ms - asked->moved_ms);
    double each = asked->last > 0 ? pace_block_ms(asked) : 0;
    double sooner = idle->rtt_ms + blocks * pace_block_ms(idle);

    /* A small item ends before anybody's rate is measured. */
    if (idle->last == 0 && idle->told_rate > 0) {
        sooner = pace_due_ms(idle, pace_under_way(asked), now_ms);
    }
    return MAX(silent, blocks * each - silent) >
           4 * PACE_SAMPLE_MS + 2 * sooner;
}

bool pace_is_late(const struct pace *p, int64_t heard_ms, int64_t now_ms)
{
    int64_t since = heard_ms > p->moved_ms ? heard_ms : p->moved_ms;
    double expected =
        p->last > 0 ? 2000.0 * PACE_BLOCK / p->last : PACE_FIRST_MS;

    return pace_under_way(p) > 0 &&
           (double)(now_ms - since) > expected + 4.0 * p->rtt_ms + PACE_LATE_MS;
}

void pace_note_jam(struct pace_jam *j, int64_t now_ms)
{
    if (now_ms > j->until_ms + PACE_LATE_MS) {
        j->since_ms = now_ms;
    }
    j->until_ms = now_ms + MIN(now_ms - j->since_ms, PACE_JAM_MS);
}

/* Members pass on whole pieces, so bytes come in bursts. This looks back a
 * quarter as far as it looks ahead, but not over a pause. */
int64_t pace_time_left(uint64_t left, uint64_t rate, const uint32_t *rates,
                       int count)
{
    enum { LONGEST_S = 60, PAUSE_S = 10 };
    uint64_t sum = rate;
    int seconds = 1;

    if (left == 0 || rate == 0) {
        return left == 0 ? 0 : -1;
    }
    for (int i = 1;
         i <= count && i < LONGEST_S && i < seconds + PAUSE_S && sum < left / 4;
         i++) {
        if (rates[count - i] > 0) {
            sum += rates[count - i];
            seconds = i + 1;
        }
    }
    return (int64_t)(left * (uint64_t)seconds / sum);
}
