/* SPDX-License-Identifier: MIT */
/* superseed: the arithmetic of super-seeding, in which a seeder suggests
 * different pieces to each downloader ("taker") so that they pass them on to
 * each other. It decides how far the suggestions run ahead of the seeder's
 * uplink ("line"), who gets them, and how long both sides wait.
 *
 * The open suggestions form a window, like TCP's: a few more than the pieces
 * that arrived recently. The uplink has one window for all items, and each
 * downloader of an item has its own.
 *
 * Pure: rates are bytes per second, times milliseconds of a steady clock.
 */
#ifndef P2P_ENGINE_SUPERSEED_H
#define P2P_ENGINE_SUPERSEED_H

#include <stdbool.h>
#include <stdint.h>

enum {
    /* Pieces are suggested ahead for this much sending time. */
    SUPERSEED_AHEAD_MS = 300,
    /* The most queuing delay that is allowed for while waiting for a piece. */
    SUPERSEED_QUEUE_MS = 2000,
    SUPERSEED_PATIENCE_MS = 20000, /* cap of superseed_patience_ms() */
};

/* A moving sum of the suggested pieces that arrived within the last
 * SUPERSEED_AHEAD_MS plus a few round trips. */
struct superseed_recent {
    double pieces, span_ms;
    int64_t ms;
};
/* Count a suggested piece that has arrived. `is_far`: the path is long. */
void superseed_arrived(struct superseed_recent *r, uint32_t rtt_ms, bool is_far,
                       int64_t now_ms);

/* The seeder's uplink. */
struct superseed_line {
    uint64_t queue;                /* bytes to send, for all items */
    double rate;                   /* best recent upload rate; 0: unknown */
    double up;                     /* current upload rate */
    uint32_t piece_length, takers; /* of one item */
};

/* How many suggestions may be open, on the whole uplink or for one downloader.
 * `has_taken`: that downloader has received data from us. */
int superseed_line_window(struct superseed_recent *r,
                          const struct superseed_line *l, int64_t now_ms);
int superseed_taker_window(struct superseed_recent *r, bool has_taken,
                           int64_t now_ms);

/* Returns the mean time from a suggestion to the piece's arrival, updated with
 * the sample `took_ms`. A `mean_ms` of 0 means unknown. */
double superseed_mean_ms(double mean_ms, double took_ms);

/* A suggestion whose piece has not arrived. */
struct superseed_wait {
    double age_ms;
    double mean_ms;  /* superseed_mean_ms() of its item */
    double queue_ms; /* time to send our upload queue */
    uint32_t rtt_ms;
    bool is_requesting; /* we have blocks to send to its downloader */
};
/* Whether the suggestion still counts against the uplink's window, or against
 * its downloader's window. */
bool superseed_holds_line(const struct superseed_wait *w);
bool superseed_holds_taker(const struct superseed_wait *w);
/* Whether the piece should be suggested to another downloader. */
bool superseed_is_overdue(const struct superseed_wait *w);

/* Whether downloaders must keep to the suggestions even after all pieces have
 * been suggested. They need not if the uplink has time to send each of them the
 * `unseen` pieces, which no downloader has yet. */
bool superseed_is_busy(const struct superseed_line *l, uint32_t unseen);

/* A downloader's relative share of the new pieces, from the `queue` and `rate`
 * that it reports: more for a fast uplink with a short queue. An unknown `rate`
 * counts as the seeder's. `surplus` is the rate that the seeder can send each
 * downloader beyond what the downloaders pass on. */
double superseed_weight(uint64_t queue, uint64_t rate, double seeder_rate,
                        double surplus);

/* How long a downloader keeps to a seeder's suggestions while no other
 * downloader sends it anything. `queue_ms` and `piece_ms` are the seeder's
 * times to send its queue and one piece. `is_alone`: the seeder is the only
 * peer. */
double superseed_patience_ms(double queue_ms, double piece_ms, bool is_alone);

/* Whether a downloader with an uplink of `rate` passes on far more than the
 * others, whose uplinks add up to `others`. Such a downloader must not be kept
 * waiting, or the others start the next items without it, and the seeder has to
 * send those twice. */
bool superseed_is_main_relay(uint64_t rate, uint64_t others);

#endif /* P2P_ENGINE_SUPERSEED_H */
