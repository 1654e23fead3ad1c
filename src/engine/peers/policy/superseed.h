/* SPDX-License-Identifier: MIT */
/* superseed: how far a seeder's suggestions run ahead of its line, to whom they
 * go, and how long both sides wait for them.
 *
 * Suggestions form a window, like TCP's: a few more than have arrived lately.
 * The line has one for all items, and each taker of an item has its own.
 *
 * Pure: rates are bytes per second, times milliseconds of a steady clock.
 */
#ifndef P2P_ENGINE_SUPERSEED_H
#define P2P_ENGINE_SUPERSEED_H

#include <stdbool.h>
#include <stdint.h>

enum {
    SUPERSEED_AHEAD_MS = 300,      /* of the line are suggested ahead */
    SUPERSEED_QUEUE_MS = 2000,     /* a longer queue is not waited for */
    SUPERSEED_PATIENCE_MS = 20000, /* of a taker, whatever a seeder tells */
};

/* Suggested pieces that have arrived within SUPERSEED_AHEAD_MS and some round
 * trips: a moving sum. */
struct superseed_recent {
    double pieces, span_ms;
    int64_t ms;
};
void superseed_arrived(struct superseed_recent *r, uint32_t rtt_ms, bool is_far,
                       int64_t now_ms);

struct superseed_line {
    uint64_t queue;                /* bytes, for all items */
    double rate;                   /* at its best; 0: unknown */
    double up;                     /* now */
    uint32_t piece_length, takers; /* of one item */
};

/* Suggestions that may be open. */
int superseed_line_window(struct superseed_recent *r,
                          const struct superseed_line *l, int64_t now_ms);
int superseed_taker_window(struct superseed_recent *r, bool has_taken,
                           int64_t now_ms);

/* The mean time from a suggestion to its arrival, after one more; 0: unknown.
 */
double superseed_mean_ms(double mean_ms, double took_ms);

/* A suggestion whose piece has not arrived. */
struct superseed_wait {
    double age_ms;
    double mean_ms;  /* superseed_mean_ms() of its item */
    double queue_ms; /* of our line */
    uint32_t rtt_ms;
    bool is_requesting; /* we have blocks to send to its taker */
};
bool superseed_holds_line(const struct superseed_wait *w);  /* in its window */
bool superseed_holds_taker(const struct superseed_wait *w); /* the same */
bool superseed_is_overdue(const struct superseed_wait *w);  /* try another */

/* Whether takers must still keep to the suggestions once all pieces are
 * suggested: unless the line has time to send the `unseen` ones to each of
 * them. */
bool superseed_is_busy(const struct superseed_line *l, uint32_t unseen);

/* A taker's share of the new pieces, relative to others: more for a strong
 * uplink with a short queue. An unknown `rate` counts as the seeder's.
 * `surplus` is what the seeder can send each taker beyond what they pass on. */
double superseed_weight(uint64_t queue, uint64_t rate, double seeder_rate,
                        double surplus);

/* How long a taker keeps to a seeder's suggestions while nobody passes anything
 * on. `queue_ms` and `piece_ms` are those of the seeder's line. */
double superseed_patience_ms(double queue_ms, double piece_ms, bool is_alone);

/* Whether a downloader with an uplink of `rate` passes on far more than the
 * others, whose uplinks add up to `others`. It must not wait for them, or they
 * start the next items without it, and the seeder sends those twice. */
bool superseed_is_main_relay(uint64_t rate, uint64_t others);

#endif /* P2P_ENGINE_SUPERSEED_H */
