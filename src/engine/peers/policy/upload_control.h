/* SPDX-License-Identifier: MIT */
/* upload_control: paces the uploads that leave the local network, so that the
 * router's queue stays short for the rest of the household. The aim is that of
 * LEDBAT (RFC 6817), but the means are a rate and TCP's round trips.
 *
 * Only the lowest delay of all busy connections counts: a queue that delays
 * just some of them is not on our line. Nor is a delay ours while we have few
 * bytes under way.
 *
 *   PROBING --the delay rises--> DRAINING --> SETTLING --> PROBING
 *                                             ^  |
 *                                             |  v the queue is still long
 *                                            SHARING
 *
 * PROBING raises the rate, ever faster. When the delay rises, the line was
 * full, which tells what it carries. DRAINING sends a quarter of that until the
 * queue must be empty. SETTLING sends a little less than the line carries while
 * the smoothed round trips catch up. The delay that remains is the baseline:
 * jitter, or a queue that holding back does not shorten. If it is long, it is
 * somebody else's upload, and SHARING sends a third of the known rate. If no
 * rate is known, it holds nothing back.
 *
 * Pure: rates are bytes per second, times milliseconds of a steady clock.
 */
#ifndef P2P_ENGINE_UPLOAD_CONTROL_H
#define P2P_ENGINE_UPLOAD_CONTROL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
    UPLOAD_CONTROL_SAMPLE_MS = 100,
    UPLOAD_CONTROL_SAMPLES = 32, /* that are kept */
    UPLOAD_CONTROL_FRESH_MS =
        500, /* a round trip counts so long after an ACK */
    UPLOAD_CONTROL_BLOCK = 16384,
};

enum upload_control_phase {
    UPLOAD_CONTROL_PROBING,
    UPLOAD_CONTROL_DRAINING,
    UPLOAD_CONTROL_SETTLING,
    UPLOAD_CONTROL_SHARING
};

/* Of all busy connections, in one period. */
struct upload_control_sample {
    int64_t ms;
    uint64_t acked, unacked; /* bytes: since the beginning, and now */
    double delay_ms, least_ms, return_ms; /* the lowest of each */
    double rate;                          /* that was allowed */
    unsigned paths, sending; /* all, and those with bytes under way */
};

/* All zeros: nothing is known, and nothing is held back. */
struct upload_control {
    struct upload_control_sample next; /* being collected */
    struct upload_control_sample
        samples[UPLOAD_CONTROL_SAMPLES]; /* the newest first */
    unsigned count;
    double former_ms; /* the lowest delay in the period before `next` */
    double peaks[2];  /* the best rate since `peak_ms`, and before */
    int64_t peak_ms;

    enum upload_control_phase phase;
    int64_t phase_ms, until_ms; /* its beginning, and its end if it has one */
    double rate;                /* allowed now; 0: any */
    double step;                /* the part by which it grows with a sample */
    double line;                /* what got through when the delay last rose */
    double known;               /* the same, when the queue was ours alone */
    unsigned paths;             /* that were busy then */
    int64_t fallen_ms; /* `line` fell, and `known` has not followed; or 0 */
    bool has_drained_twice;             /* before anything was `known` */
    bool is_unsure;                     /* of the queue's length */
    double baseline_ms, low_backlog_ms; /* the lowest since DRAINING */
    unsigned alarms; /* rises in a row, at a rate that the line carries */
    double noise_ms; /* more margin, after those */

    double booked, granted; /* bytes: given out as turns; due by now */
    int64_t granted_ms;
    bool was_held; /* somebody has waited since the last sample */
    double held;   /* the part of recent samples in which that was so */
};

/* A sender's place in the order of turns. All zeros: it has none. */
struct upload_control_turn {
    double at;
    size_t bytes;
    size_t rest; /* of its last turn, which it may go on with at `rest_ms` */
    int64_t rest_ms;
};

/* A busy connection. */
struct upload_control_path {
    double rtt_ms, least_ms; /* its smoothed round trip, and the shortest */
    uint64_t acked;          /* bytes, since it was last observed */
    uint64_t unacked;
    double return_ms; /* its ACKs may wait so long behind the taker's uploads */
};
void upload_control_observe(struct upload_control *y,
                            const struct upload_control_path *p,
                            int64_t now_ms);

/* Bytes that may go now: at least UPLOAD_CONTROL_BLOCK, or 0, and then
 * `*due_ms` says when to ask again. Senders take turns in the order in which
 * they asked. */
size_t upload_control_allow(struct upload_control *y,
                            struct upload_control_turn *t, int64_t now_ms,
                            int64_t *due_ms);

/* Ends the turn; what it did not use goes to the others. After a short message
 * the sender may go on at once: the next one sleeps until its own turn, and
 * would then send together with the one after it. */
void upload_control_spend(struct upload_control *y,
                          struct upload_control_turn *t, size_t bytes);

/* Whether senders have mostly been waiting for their turns. */
bool upload_control_is_holding(const struct upload_control *y, int64_t now_ms);

#endif /* P2P_ENGINE_UPLOAD_CONTROL_H */
