/* SPDX-License-Identifier: MIT */
/* linksim: simulates paced uploads over a home's uplink, packet by packet, in
 * steps of a millisecond. The router has one FIFO queue, and the connections
 * behave like Linux's CUBIC. */
#ifndef P2P_TESTS_LINKSIM_H
#define P2P_TESTS_LINKSIM_H

#include <stdbool.h>

enum { LINKSIM_PEERS = 8, LINKSIM_STATES = 32 };

struct linksim_state {
    int ms; /* its duration; 0: for ever */
    double mbit;
    int rtt_ms;
};

/* Times count from the start of our upload. */
struct linksim {
    struct linksim_state states[LINKSIM_STATES]; /* they repeat */
    int queue_ms;           /* the router's buffer, at the first state's rate */
    int peers;              /* downloaders */
    int farther_ms;         /* each is so much farther away than the last */
    double loss;            /* the fraction of packets lost at random */
    int jitter_ms;          /* each packet is up to so much later */
    int swell_ms;           /* a queue on the way back swells up to so much */
    int trickle_s;          /* until then the peers request little */
    double slow_mbit;       /* downlink of all peers but the last; 0: any */
    int join_s;             /* the last peer starts then */
    int bulk_s, bulk_end_s; /* another program's upload; from -5 on */
    int from_s, to_s;       /* what is measured */
    bool is_off;            /* plain TCP, without the pacer */
    unsigned seed;
};

struct linksim_result {
    double median_ms, p95_ms; /* in the router's queue */
    double share;             /* of the link, that our uploads used */
};

struct linksim_result linksim_run(const struct linksim *setup);

/* A link whose rate and round trip vary, chosen by `seed`. */
struct linksim linksim_random(unsigned seed);

#endif /* P2P_TESTS_LINKSIM_H */
