/* SPDX-License-Identifier: MIT */
/* upload_bandwidth: estimates this computer's upload bandwidth, and how much of
 * it uploads may use.
 *
 * A download needs the uplink too, for requests and acknowledgements. When
 * those wait behind our own blocks, the senders slow down. So a computer that
 * receives far more than it can send paces its uploads below its capacity.
 *
 * Pure: rates are bytes per second, times milliseconds of a steady clock,
 * unless a field says otherwise.
 */
#ifndef P2P_ENGINE_UPLOAD_BANDWIDTH_H
#define P2P_ENGINE_UPLOAD_BANDWIDTH_H

#include <stdbool.h>
#include <stdint.h>

enum {
    BANDWIDTH_SAMPLE_MS = 190,
    /* A gap this long between samples counts as an idle period. */
    BANDWIDTH_REST_MS = 3000,
    /* Slow start applies to this many bytes after an idle period. */
    BANDWIDTH_SLOW_START = 256 * 1024,
    BANDWIDTH_NEWS_MS = 1000, /* least time between load reports */
    /* The least time between urgent reports. A shorter queue counts as idle. */
    BANDWIDTH_URGENT_MS = 100,
};

/* Upload byte counts, of one connection or of all. */
struct bandwidth_counts {
    uint64_t queue;     /* requested from us, not yet acknowledged */
    uint64_t in_flight; /* the part of `queue` that is being sent */
    uint64_t acked;     /* running total */
    /* The part of `acked` that was sent and acknowledged between two counts. */
    uint64_t prompt;
    uint64_t other; /* running total sent to browsers and as a relay */
};

/* All zeros: nothing is known. */
struct upload_bandwidth {
    struct bandwidth_counts sampled;
    int64_t sampled_ms;
    double up;   /* current upload rate */
    double down; /* rate at which peers could send to us */
    int64_t down_ms;
    double best;       /* best recent upload rate */
    double full;       /* upload rate when the uplink was saturated; 0: never */
    double used;       /* current rate, including browsers and relayed data */
    double line;       /* `used` when it was last at its maximum; 0: never */
    double backlog_ms; /* how long requests have been waiting */
    double sample_rate;     /* upload rate in the last sample alone */
    double confirmed;       /* `best` when round trips last showed a queue */
    unsigned clear_samples; /* paced samples since the last saturation */
    uint64_t rested;        /* `acked` at the last idle period */
    uint64_t stood;         /* sum of queued bytes while a queue persists */
    double paced_ms;        /* when the next block may be sent */
    int64_t spread_ms;      /* when super-seeding last kept us busy */
    bool was_clear;         /* round trips showed the queue to be elsewhere */
    bool was_empty;         /* round trips showed our queue to be empty */
    bool was_paced;         /* a block had to wait since the last sample */
};

/* Update the estimates from the current counts. Does nothing within
 * BANDWIDTH_SAMPLE_MS of the last sample. */
void bandwidth_sample(struct upload_bandwidth *c,
                      const struct bandwidth_counts *now, int64_t now_ms);

struct bandwidth_download {
    /* The download rate that is possible if our uplink does not limit it. */
    double rate;
    /* Queuing delays in microseconds: round-trip time less the path's
     * minimum. */
    double least_delay;  /* the lowest of the busy connections */
    double upload_delay; /* mean of the connections that we upload on */
};
/* Report a running download, for which uploads must leave room on the
 * uplink. */
void bandwidth_expect(struct upload_bandwidth *c,
                      const struct bandwidth_download *d, int64_t now_ms);

/* The rate to which uploads are paced, or 0 if they are not. */
double bandwidth_pacing(const struct upload_bandwidth *c);

/* Returns how many of `blocks` may be sent now; if none, ask again at
 * `paced_ms`. `is_sending`: this connection has bytes in flight. */
unsigned bandwidth_allow(struct upload_bandwidth *c,
                         const struct bandwidth_counts *now, bool is_sending,
                         unsigned blocks, int64_t now_ms);
/* Account for bytes that were sent, which delays the next paced block. */
void bandwidth_spend(struct upload_bandwidth *c, uint64_t bytes,
                     int64_t now_ms);

/* Whether HAVE messages should be batched, because a packet for each piece and
 * peer would take too much of the uplink. */
bool bandwidth_batches_haves(const struct upload_bandwidth *c,
                             uint32_t piece_length, uint32_t peers);

/* The highest possible upload rate under the user's `limit` (0: no limit).
 * Returns 0 if it is unknown. */
double bandwidth_most(const struct upload_bandwidth *c, uint64_t limit);

/* The percentage of bandwidth_most() that is in use. If that rate is unknown,
 * returns 0 while the uplink is nearly idle, and otherwise -1. */
int bandwidth_use(const struct upload_bandwidth *c, uint64_t limit);

/* The figures in a load report that describe the whole computer. */
struct bandwidth_report {
    uint64_t queue, own, rate; /* `own`: the recipient's part of `queue` */
};

/* The time to send what peers other than the report's recipient have
 * requested. */
double bandwidth_others_ms(const struct bandwidth_report *r);

/* Whether `now` differs enough from the last report, `told`, to be sent
 * `age_ms` after it. It is urgent if the rate has doubled or halved, or a busy
 * uplink has become idle. */
bool bandwidth_is_news(const struct bandwidth_report *now,
                       const struct bandwidth_report *told, int64_t age_ms);

/* The time to send `queue` bytes. If the rate is unknown (0), any queue counts
 * as a busy uplink: PACE_BUSY_MS. */
double bandwidth_queue_ms(uint64_t queue, double rate);

#endif /* P2P_ENGINE_UPLOAD_BANDWIDTH_H */
