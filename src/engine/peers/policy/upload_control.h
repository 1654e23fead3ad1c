/* SPDX-License-Identifier: MIT */
/* upload_control: a delay-based pacer for uploads that leave the LAN. It keeps
 * the router's queue short, so that other traffic in the home stays responsive.
 *
 * As in LEDBAT (RFC 6817), the queuing delay is the round trip less a base, and
 * is steered towards a target. All connections share one rate. Only the lowest
 * of their delays counts: a queue that delays just some is not on our uplink.
 *
 *   A queue exists    The delivery rate is the link's bandwidth. Send a little
 *                     more or less than that, to approach the target.
 *   It is empty       The link has become faster. Raise the rate ever faster,
 *                     as Copa does, and keep a longer queue for some seconds.
 *   Draining          Send less until the bytes in flight stop falling. The
 *                     delay that remains is the new base. Like the slowdown of
 *                     LEDBAT++ this is periodic; a high delay also starts it.
 *
 * A long delay that draining does not remove is another program's upload. The
 * rate then has a floor, so that we do not starve.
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
    UPLOAD_CONTROL_SAMPLES = 32, /* length of the history */
    /* A round-trip time stays valid for this long after the last ACK
     * arrived. */
    UPLOAD_CONTROL_FRESH_MS = 500,
    UPLOAD_CONTROL_BLOCK = 16384,
};

/* The totals of all busy connections in one period. */
struct upload_control_sample {
    int64_t ms;
    uint64_t acked; /* running total of bytes */
    /* Bytes, counting the last block as if it left at the pacing rate. */
    double sent, in_flight;
    double delay_ms, least_ms, return_ms; /* the lowest of each */
    /* The number of connections that have reported. */
    unsigned paths;
};

/* All zeros: nothing is known, and nothing is throttled. */
struct upload_control {
    struct upload_control_sample
        samples[UPLOAD_CONTROL_SAMPLES]; /* the newest first */
    unsigned count;
    bool is_collecting; /* the newest sample still lacks a connection */

    double rate;       /* allowed now; 0: unlimited */
    double bandwidth;  /* estimated rate of the link */
    double peak;       /* the best delivery rate of the last seconds */
    double alone;      /* `peak` before another program's upload began */
    bool is_competing; /* such an upload is running */
    int unused_ms;     /* how long we have missed our share beside it */
    double base_ms;    /* the part of the delay that is not our queue */
    double reserve_ms; /* added to the target while the link varies */
    /* How long the queue has been empty, nonempty, and too long. */
    int empty_ms, busy_ms, high_ms;

    bool is_draining;
    double lowest; /* fewest bytes in flight during this drain */
    int64_t lowest_ms;
    bool has_fallen;    /* the bytes in flight fell during this drain */
    int64_t drained_ms; /* when the last drain ended */

    /* Running totals of bytes: reserved by turns, and allowed by the rate so
     * far. */
    double booked, granted;
    double spent; /* where in `booked` the last turn ended */
    uint64_t sent;
    int64_t granted_ms;
    bool was_held; /* a sender has waited since the last sample */
    double held;   /* fraction of recent samples with `was_held` */
};

/* A sender's reservation in the order of sending. All zeros: it has none. */
struct upload_control_turn {
    /* The turn begins when `granted` reaches this value. */
    double at;
    size_t bytes;
    /* Unused bytes of its last turn, which it may still use until `rest_ms`. */
    size_t rest;
    int64_t rest_ms;
};

/* The measurements of one busy connection. */
struct upload_control_path {
    double rtt_ms, least_ms; /* smoothed and minimum round-trip time */
    uint64_t acked;          /* bytes, since it was last observed */
    uint64_t unacked;
    /* How long its ACKs may wait behind the peer's own uploads. */
    double return_ms;
    bool is_stale; /* no recent ACK, so only its bytes count */
};
/* Add a connection's measurements to the current sample. The rate is adjusted
 * when the sample is complete. */
void upload_control_observe(struct upload_control *c,
                            const struct upload_control_path *p,
                            int64_t now_ms);

/* Returns how many bytes may be sent now, at least UPLOAD_CONTROL_BLOCK. Or
 * returns 0, and sets `*due_ms` to the time to ask again. Senders take turns in
 * the order in which they asked. */
size_t upload_control_allow(struct upload_control *c,
                            struct upload_control_turn *t, int64_t now_ms,
                            int64_t *due_ms);

/* End the turn after sending `bytes`; the unused part goes to the other
 * senders. After a short message the sender may continue at once. Otherwise the
 * next sender, which sleeps until its own turn, would send in one burst with
 * the one after it. */
void upload_control_spend(struct upload_control *c,
                          struct upload_control_turn *t, size_t bytes);

/* Give back `bytes` of what was spent, which compression has saved. */
void upload_control_refund(struct upload_control *c, size_t bytes);

/* Whether senders have mostly been waiting for their turns. */
bool upload_control_is_holding(const struct upload_control *c, int64_t now_ms);

#endif /* P2P_ENGINE_UPLOAD_CONTROL_H */
