/* SPDX-License-Identifier: MIT */
/* ladder: which way to another computer is tried when: call it, meet it over
 * TCP, meet it over UDP, ask a relay. Each has a head start before the next,
 * and they run side by side. A connection is only ever replaced by a better
 * one.
 *
 * A climb begins with ladder_want() and lasts while something runs or is still
 * to begin. After each call the owner starts what ladder_next() names, ends
 * what no longer runs, and comes back at ladder_due_ms().
 *
 * Pure: no clock, no I/O. Times are milliseconds of any steady clock.
 */
#ifndef P2P_ENGINE_LADDER_H
#define P2P_ENGINE_LADDER_H

#include <stdbool.h>
#include <stdint.h>

/* From worst to best. */
enum rung { RUNG_NONE, RUNG_RELAY, RUNG_UDP, RUNG_MEET, RUNG_DIAL, RUNGS };

enum {
    LADDER_DIAL_MS = 300,  /* head start of a call */
    LADDER_OPEN_MS = 1500, /* of one that should work: a packet may be lost */
    LADDER_MEET_MS = 1000, /* of either kind */
    LADDER_TLS_MS = 2000,  /* of whatever was answered */
    LADDER_RETRIES = 2,    /* in one climb, of what was answered and broke */
    /* When nothing worked the tracker is left alone, each time twice as long.
     */
    LADDER_REST_MS = 1000,
    LADDER_REST_MAX_MS = 60000,
    /* On a relay the better ways are tried again, likewise. */
    LADDER_AGAIN_MS = 30000,
    LADDER_AGAIN_MAX_MS = 600000,
};

struct ladder_hints {
    bool has_help;  /* a tracker knows it: it can be met, or relayed */
    bool is_open;   /* the tracker could call it */
    bool is_closed; /* it could not */
    bool is_hard;   /* a meeting over TCP will probably fail */
    bool has_udp;   /* the group may meet over UDP */
};

/* All zero: nothing is wanted. */
struct ladder {
    enum rung best; /* of the connection that is used */
    struct ladder_hints hints;
    unsigned waiting, running, tried; /* sets of rungs, in this climb */
    unsigned retries;
    unsigned vain;   /* climbs since the connection changed */
    int64_t next_ms; /* the next rung begins */
    int64_t rest_ms; /* the tracker is not asked before */
};

/* A connection is wanted. During a climb only the hints are new. */
void ladder_want(struct ladder *l, const struct ladder_hints *hints,
                 int64_t now_ms);
void ladder_stop(struct ladder *l); /* nothing runs or waits any more */

/* One of the two has other addresses: what has failed may work now. */
void ladder_renew(struct ladder *l);

/* The rung to start now, or RUNG_NONE; when there will be one, or INT64_MAX. */
enum rung ladder_next(struct ladder *l, int64_t now_ms);
int64_t ladder_due_ms(const struct ladder *l);

/* What became of a rung that runs. One that is up is better than what was
 * there, and is used. `may_retry`: the same again may well work. */
void ladder_answered(struct ladder *l, int64_t now_ms);
void ladder_up(struct ladder *l, enum rung r, int64_t now_ms);
void ladder_failed(struct ladder *l, enum rung r, bool may_retry,
                   int64_t now_ms);
void ladder_lost(struct ladder *l); /* the connection that was used */

bool ladder_runs(const struct ladder *l, enum rung r);
bool ladder_is_climbing(const struct ladder *l);

#endif /* P2P_ENGINE_LADDER_H */
