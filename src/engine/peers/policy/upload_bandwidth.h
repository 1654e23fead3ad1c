/* SPDX-License-Identifier: MIT */
/* upload_bandwidth: estimates this computer's upload bandwidth, and how much of
 * it uploads may use.
 *
 * A download needs the uplink too, for requests and acknowledgements. When they
 * wait behind our own blocks, the senders slow down. So a computer that
 * receives far more than it can send paces its uploads below its capacity.
 *
 * Pure: rates are bytes per second, times milliseconds of a steady clock.
 */
#ifndef P2P_ENGINE_UPLOAD_BANDWIDTH_H
#define P2P_ENGINE_UPLOAD_BANDWIDTH_H

#include <stdbool.h>
#include <stdint.h>

enum {
    BANDWIDTH_SAMPLE_MS = 190,
    BANDWIDTH_REST_MS = 3000,          /* without a sample: nothing has moved */
    BANDWIDTH_SLOW_START = 256 * 1024, /* bytes after a rest */
    BANDWIDTH_NEWS_MS = 1000,          /* between reports */
    BANDWIDTH_URGENT_MS = 100,
};

/* Bytes, of one connection or of all. */
struct bandwidth_counts {
    uint64_t queue;     /* requested of us, and not acknowledged */
    uint64_t in_flight; /* the part of it that is being sent */
    uint64_t acked;     /* since the beginning */
    uint64_t prompt;    /* of those: sent and acknowledged between two counts */
    uint64_t other;     /* sent to guests and as a relay, since the beginning */
};

/* All zeros: nothing is known. */
struct upload_bandwidth {
    struct bandwidth_counts sampled;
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

void bandwidth_sample(struct upload_bandwidth *c,
                      const struct bandwidth_counts *now, int64_t now_ms);

struct bandwidth_download {
    double rate; /* at which it could come, if our uplink lets it */
    /* Round trips, less the shortest that each path has shown: */
    double least_delay;  /* of its busy connections */
    double upload_delay; /* the mean of those that carry our blocks */
};
void bandwidth_expect(struct upload_bandwidth *c,
                      const struct bandwidth_download *d, int64_t now_ms);

/* The rate to which uploads are paced, or 0. */
double bandwidth_pacing(const struct upload_bandwidth *c);

/* How many of `blocks` may be sent now; if none, ask again at `paced_ms`.
 * `is_sending`: this connection has bytes in flight. */
unsigned bandwidth_allow(struct upload_bandwidth *c,
                         const struct bandwidth_counts *now, bool is_sending,
                         unsigned blocks, int64_t now_ms);
void bandwidth_spend(struct upload_bandwidth *c, uint64_t bytes,
                     int64_t now_ms);

/* Whether a packet for each piece and peer would take too much of the uplink.
 */
bool bandwidth_batches_haves(const struct upload_bandwidth *c,
                             uint32_t piece_length, uint32_t peers);

/* What it can send under `limit` (0: none); 0 if that is not known. */
double bandwidth_most(const struct upload_bandwidth *c, uint64_t limit);

/* The percentage of that which is in use, or -1. */
int bandwidth_use(const struct upload_bandwidth *c, uint64_t limit);

/* What a load report says of the computer. */
struct bandwidth_report {
    uint64_t queue, own, rate; /* `own`: its receiver's part of the queue */
};

/* The time to send what others than the receiver have requested. */
double bandwidth_others_ms(const struct bandwidth_report *r);

/* Whether a report is worth sending `age_ms` after the last one. It is urgent
 * if the rate has doubled or halved, or a busy line has become idle. */
bool bandwidth_is_news(const struct bandwidth_report *now,
                       const struct bandwidth_report *told, int64_t age_ms);

/* The time to send `queue` bytes. An unknown rate counts as a full line. */
double bandwidth_queue_ms(uint64_t queue, double rate);

#endif /* P2P_ENGINE_UPLOAD_BANDWIDTH_H */
