/* SPDX-License-Identifier: MIT */
/* rate_parts: the state that throttle.c, loadmeter.c and busy.c keep in a swarm
 * and in its peer connections (struct member). */
#ifndef P2P_ENGINE_RATE_PARTS_H
#define P2P_ENGINE_RATE_PARTS_H

#include <sys/queue.h>

#include "engine/peers/policy/upload_bandwidth.h"
#include "engine/peers/policy/compression.h"
#include "engine/peers/policy/origin.h"
#include "engine/peers/policy/valve.h"
#include "engine/peers/peer/upload_control_shared.h"
#include "util/ratelimit.h"
#include "wire/peermsg.h"

struct throttle_swarm {
    LIST_ENTRY(throttle_swarm) link;
    struct throttle *owner; /* NULL: nothing is limited */
    struct swarm *swarm;
    /* The item's accounts against the user's rate limits. */
    struct valve valves[SPEED_DIRECTIONS];
    struct timer *timer;
    int64_t paced_ms; /* uploads wait until then; 0: they do not */
    unsigned priority;
    struct stopwatch yielding; /* time spent yielding to a higher priority */
};

struct throttle_member {
    /* Bytes transferred recently. The peer with the fewest is served first. */
    uint64_t spent[SPEED_DIRECTIONS];
    struct stopwatch held; /* time that our upload limit blocks it */
    /* Exempt: a LAN peer to which limits do not apply. Following: paced by a
     * download of higher priority from the same user (the "lead"). */
    bool is_exempt, is_following;
    bool is_paused[SPEED_DIRECTIONS]; /* by our limits, for this user */
    uint64_t followed; /* how much of the lead's progress is used up */
    enum urgency_link link;
    struct urgency_peer urgency;
    int64_t refused_ms; /* a shared limiter last refused it an urgent block */
    struct compression_history received;
    uint64_t acked; /* bytes, as last added to the link's ledger */
};

/* The part of a load report that holds for all items. Both threads write it; a
 * mixture of two reports does no harm. */
struct loadmeter_report {
    _Atomic uint64_t queue, own, rate, line;
    _Atomic int use; /* percent; -1: not known */
    _Atomic bool is_yielding;
    _Atomic int64_t ms; /* time of the report; 0: there was none */
};

/* Another computer, shared by all connections to it. */
struct loadmeter_peer {
    unsigned connections;
    char host[64];             /* its last IP address; under the meter's lock */
    bool is_remote;            /* `host` is outside our LAN */
    _Atomic uint64_t queue;    /* its part of our upload queue */
    _Atomic int64_t requested; /* bytes we await from it, of all items */
    _Atomic uint32_t least_rtt_us; /* 0: unknown */
    _Atomic int64_t first_sent_ms; /* 0: we have sent it nothing */
    /* Its part of the wire bytes that are queued or unacknowledged, and whether
     * to compress for it. Both are under the meter's lock. */
    uint64_t backlog;
    struct compression_link compression;
    /* The last load report that we sent to it, and the last one that it
     * sent. */
    struct loadmeter_report told, heard;
    struct origin_member giving; /* for the downloading thread only */
    /* The latest swarm.passed_ms of its items. For the downloading thread
     * only. */
    int64_t passed_ms;
    /* When we last took part in its super-seeding. */
    _Atomic int64_t spreading_ms;
};

/* One connection's contribution to the load meter. */
struct loadmeter_share {
    struct loadmeter_peer *computer; /* NULL before loadmeter_join() */
    struct bandwidth_counts counts;  /* as last added to the totals */
    uint64_t begun;                  /* upload_begun() at the last count */
    uint64_t backlog;                /* as last added to the computer's */
    bool is_remote; /* outside the LAN, so `flow` paces its uploads */
    struct upload_control_shared_flow flow;
};

/* The load reports exchanged on one connection. */
struct busy_reports {
    struct peermsg_load told; /* the last one that we sent */
    int64_t told_ms;
    struct ratelimit limit;
    bool has_heard;
    bool has_begun;  /* `told` and `limit` are initialised */
    bool has_report; /* the peer has sent one for this item */
};

#endif /* P2P_ENGINE_RATE_PARTS_H */
