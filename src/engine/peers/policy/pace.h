/* SPDX-License-Identifier: MIT */
/* pace: how much to have asked of a peer at once, and how long it will need.
 *
 * The one rule: what the peer brought at its best lately, times a round trip
 * and PACE_AHEAD_MS. Less lets its line run dry, more only waits there while
 * others could bring it. It begins with little and grows by what comes until
 * the measured rate no longer justifies more. The best of several measurements
 * counts, not the last: a lost packet delays blocks, but the line is as wide as
 * before.
 *
 * Pure: no clock, no I/O. Times are milliseconds of any steady clock.
 */
#ifndef P2P_ENGINE_PACE_H
#define P2P_ENGINE_PACE_H

#include <stdbool.h>
#include <stdint.h>

enum {
    PACE_BLOCK = 16384,
    PACE_START = 4 * PACE_BLOCK, /* under way at a peer nobody knows yet */
    PACE_LEAST = 3 * PACE_BLOCK, /* one comes, one waits, one is asked for */
    PACE_GROWTH = 2,             /* more for each byte that came, at first */
    PACE_UNTRIED = 64 * PACE_BLOCK,
    PACE_MOST = 1024 * PACE_BLOCK,
    PACE_AHEAD_MS = 1000, /* to send without hearing from us */
    PACE_TAKER_MS = 400,  /* the same of a taker: others soon have its pieces */
    PACE_SAMPLE_MS = 50,  /* shorter measurements are noise */
    PACE_KEEP_MS = 2000,  /* the best rate counts so long, at least */
    PACE_FIRST_MS = 1000, /* guessed of a peer that has brought nothing */
    PACE_TRUST = 16,      /* times sooner than measured, when it says so */
    PACE_BUSY_MS = 300,   /* a queue of this length keeps a line full */
    PACE_LATE_MS = 2000,  /* silence beyond what was expected */
    PACE_JAM_MS = 20000,
};

struct pace {
    uint64_t asked, answered, came; /* bytes in all */
    /* The request that is timed: asked at, and what had come by then. */
    int64_t mark_ms;
    uint64_t mark_asked, mark_came;
    bool was_idle;       /* nothing else was under way then */
    double last;         /* bytes per second of the last measurement */
    double best, former; /* of this period and the one before */
    int64_t period_ms;
    int64_t moved_ms; /* last block, or first request after a rest */
    uint32_t grown;   /* while it still grows; else 0 */
    uint32_t rtt_ms;
    uint64_t told_queue, told_rate; /* of all its takers; rate 0: not told */
    double others_ms;  /* it needs for what other computers have requested */
    bool is_taker;     /* it needs its uplink for its own download */
    bool is_spreading; /* all takers wait for its new pieces, or just did */
};

void pace_init(struct pace *p);

/* `bytes` were asked for; came; will not come (rejected). `rtt_ms` is the round
 * trip of the connection, 0 unknown. */
void pace_ask(struct pace *p, uint64_t bytes, int64_t now_ms);
void pace_came(struct pace *p, uint64_t bytes, uint32_t rtt_ms, int64_t now_ms);
void pace_refused(struct pace *p, uint64_t bytes, int64_t now_ms);

/* Less is asked for than it wants: quick answers prove little of its line. */
void pace_held(struct pace *p);

/* What the peer says of itself: bytes due to all its takers, bytes per second.
 */
void pace_told(struct pace *p, uint64_t queue, uint64_t rate);

/* Bytes to have under way, and those that are. */
uint32_t pace_want(const struct pace *p);
uint64_t pace_under_way(const struct pace *p);

/* The most to have under way when `left` bytes are missing and all peers bring
 * `rate`: less towards the end, so that they finish together. */
uint32_t pace_share(const struct pace *p, double left, double rate);

/* The same when `requested` bytes of all items are under way from a computer
 * that gives us `rate`. Once other items keep it busy, this one needs no
 * reserve: a few blocks for each would add up to seconds on a weak uplink. */
uint32_t pace_beside(const struct pace *p, int64_t requested, double rate);

double pace_rate(const struct pace *p);     /* bytes per second; 0 unknown */
double pace_block_ms(const struct pace *p); /* for one more block */

/* When will it have brought what was asked and `more` bytes? Milliseconds from
 * now. */
double pace_due_ms(const struct pace *p, uint64_t more, int64_t now_ms);

/* Whether pieces that both have are left to `other`: it keeps up with our
 * requests, and `p` is weaker and spreading, has a far longer queue, or is a
 * weak taker. */
bool pace_goes_before(const struct pace *other, const struct pace *p,
                      int64_t now_ms);

/* Whether `idle` would bring what is under way at `asked` so much sooner that
 * it is worth receiving twice. */
bool pace_outruns(const struct pace *idle, const struct pace *asked,
                  int64_t now_ms);

/* It is silent since `heard_ms`, its last byte, though two blocks should have
 * come by now. */
bool pace_is_late(const struct pace *p, int64_t heard_ms, int64_t now_ms);

/* Our own downlink is full. TCP then stalls for seconds, which hides that, so a
 * jam counts for as long again as it has lasted, up to PACE_JAM_MS. */
struct pace_jam {
    int64_t since_ms, until_ms;
};
void pace_note_jam(struct pace_jam *j, int64_t now_ms);

/* Seconds for `left` bytes of a whole download, or -1 while nothing comes, by
 * its `rate` now and those of the `count` seconds before, the newest last. */
int64_t pace_time_left(uint64_t left, uint64_t rate, const uint32_t *rates,
                       int count);

#endif /* P2P_ENGINE_PACE_H */
