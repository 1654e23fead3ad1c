/* SPDX-License-Identifier: MIT */
/* linesim: uploads under the yield rule over a home's uplink, simulated packet
 * by packet in steps of a millisecond. The router has one FIFO queue, and each
 * connection a window that grows until that queue is full. */
#ifndef P2P_TESTS_LINESIM_H
#define P2P_TESTS_LINESIM_H

#include <stdbool.h>

enum { LINESIM_TAKERS = 8 };

/* Rates are Mbit/s. */
struct linesim {
    double mbit;
    double later_mbit; /* from second 20 on; 0: the same */
    int queue_ms, rtt_ms, takers;
    int jitter_ms;          /* each packet is up to so much later */
    int swell_ms;           /* a queue on the way back swells up to so much */
    int trickle_s;          /* until then the takers ask for little */
    double slow_mbit;       /* the first taker's downlink; 0: any */
    int join_s;             /* the other takers begin then */
    int bulk_s, bulk_end_s; /* somebody else's upload; we begin at second 5 */
    int from_s, to_s;       /* what is measured */
    bool is_off;            /* no yielding */
    unsigned seed;
};

struct linesim_result {
    double median_ms, p95_ms; /* in the router's queue */
    double share;             /* of the line, that our uploads used */
};

struct linesim_result linesim_run(const struct linesim *setup);

#endif /* P2P_TESTS_LINESIM_H */
