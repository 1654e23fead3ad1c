/* SPDX-License-Identifier: MIT */
/* capacity: what this computer's uplink carries, and how much of it uploads may
 * use.
 *
 * A download needs the uplink too, for requests and acknowledgements. When they
 * wait behind our own blocks, the senders slow down. So a computer that
 * receives far more than it can send paces its uploads below its capacity.
 *
 * Pure: rates are bytes per second, times milliseconds of a steady clock.
 */
#ifndef P2P_ENGINE_CAPACITY_H
#define P2P_ENGINE_CAPACITY_H

#include <stdbool.h>
#include <stdint.h>

enum {
    CAPACITY_SAMPLE_MS = 190,
    CAPACITY_REST_MS = 3000,          /* without a sample: nothing has moved */
    CAPACITY_SLOW_START = 256 * 1024, /* bytes after a rest */
    CAPACITY_NEWS_MS = 1000,          /* between reports */
    CAPACITY_URGENT_MS = 100,
};

/* Bytes, of one connection or of all. */
struct capacity_counts {
    uint64_t queue;     /* requested of us, and not acknowledged */
    uint64_t in_flight; /* the part of it that is being sent */
    uint64_t acked;     /* since the beginning */
    uint64_t prompt;    /* of those: sent and acknowledged between two counts */
    uint64_t other;     /* sent to guests and as a relay, since the beginning */
};

/* All zeros: nothing is known. */
struct capacity {
    struct capacity_counts sampled;
    int64_t sampled_ms;
    double up;   /* upload rate now */
    double down; /* what peers could send us */
    int64_t down_ms;
    double best; /* upload rate, lately */
    double full; /* upload rate when the line was full; 0: it never was */
    double used; /* the rate now, with guests and relayed data */
    double line; /* the same when it last was all that it could; 0: never */
    double backlog_ms;      /* for which requests have been kept waiting */
    double sample_rate;     /* of the last sample alone */
    double confirmed;       /* `best` when round trips last showed a queue */
    unsigned clear_samples; /* paced ones, since it was full */
    uint64_t rested;        /* bytes acknowledged before the last rest */
    uint64_t stood;         /* queued bytes, summed while the queue stands */
    double paced_ms;        /* the next block may go then */
    int64_t spread_ms;      /* new pieces of some item last kept it busy */
    bool was_clear; /* round trips have shown the queue to be elsewhere */
    bool was_empty; /* or that ours is empty */
    bool was_paced; /* a block had to wait since the last sample */
};

void capacity_sample(struct capacity *c, const struct capacity_counts *now,
                     int64_t now_ms);

struct capacity_download {
    double rate; /* at which it could come, if our uplink lets it */
    /* Round trips, less the shortest that each path has shown: */
    double least_delay;  /* of its busy connections */
    double upload_delay; /* the mean of those that carry our blocks */
};
void capacity_expect(struct capacity *c, const struct capacity_download *d,
                     int64_t now_ms);

/* The rate to which uploads are paced, or 0. */
double capacity_pacing(const struct capacity *c);

/* How many of `blocks` may be sent now; if none, ask again at `paced_ms`.
 * `is_sending`: this connection has bytes in flight. */
unsigned capacity_allow(struct capacity *c, const struct capacity_counts *now,
                        bool is_sending, unsigned blocks, int64_t now_ms);
void capacity_spend(struct capacity *c, uint64_t bytes, int64_t now_ms);

/* Whether a packet for each piece and peer would take too much of the uplink.
 */
bool capacity_batches_haves(const struct capacity *c, uint32_t piece_length,
                            uint32_t peers);

/* What it can send under `limit` (0: none); 0 if that is not known. */
double capacity_most(const struct capacity *c, uint64_t limit);

/* The percentage of that which is in use, or -1. */
int capacity_use(const struct capacity *c, uint64_t limit);

/* What a load report says of the computer. */
struct capacity_report {
    uint64_t queue, own, rate; /* `own`: its receiver's part of the queue */
};

/* The time to send what others than the receiver have requested. */
double capacity_others_ms(const struct capacity_report *r);

/* Whether a report is worth sending `age_ms` after the last one. It is urgent
 * if the rate has doubled or halved, or a busy line has become idle. */
bool capacity_is_news(const struct capacity_report *now,
                      const struct capacity_report *told, int64_t age_ms);

/* The time to send `queue` bytes. An unknown rate counts as a full line. */
double capacity_queue_ms(uint64_t queue, double rate);

#endif /* P2P_ENGINE_CAPACITY_H */
