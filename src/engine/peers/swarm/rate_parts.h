/* SPDX-License-Identifier: MIT */
/* rate_parts: what throttle.c, loadmeter.c and busy.c keep in a swarm and its
 * members. */
#ifndef P2P_ENGINE_RATE_PARTS_H
#define P2P_ENGINE_RATE_PARTS_H

#include <sys/queue.h>

#include "engine/peers/policy/upload_bandwidth.h"
#include "engine/peers/policy/origin.h"
#include "engine/peers/policy/valve.h"
#include "engine/peers/peer/upload_control_shared.h"
#include "util/ratelimit.h"
#include "wire/peermsg.h"

struct throttle_swarm {
    LIST_ENTRY(throttle_swarm) link;
    struct throttle *owner; /* NULL: nothing is limited */
    struct swarm *swarm;
    struct valve valves[SPEED_DIRECTIONS];
    struct timer *timer;
    int64_t paced_ms; /* uploads wait until then; 0: they do not */
    unsigned priority;
    struct stopwatch yielding; /* to a download of higher priority */
};

struct throttle_member {
    uint64_t spent[SPEED_DIRECTIONS]; /* lately; who had least comes first */
    struct stopwatch held;            /* its requests wait for our limit */
    bool is_exempt, is_following;
    bool is_paused[SPEED_DIRECTIONS]; /* by us, with this person */
    uint64_t followed;                /* the lead's progress that is used up */
};

/* The part of a load report that holds for all items. Both threads write it; a
 * mixture of two reports does no harm. */
struct loadmeter_report {
    _Atomic uint64_t queue, own, rate, line;
    _Atomic int use; /* percent; -1: not known */
    _Atomic bool is_yielding;
    _Atomic int64_t ms; /* 0: there was none */
};

struct loadmeter_peer {
    unsigned connections;
    char host[64];             /* where it was last; under the meter's lock */
    bool is_remote;            /* that is outside our local network */
    _Atomic uint64_t queue;    /* its part of ours */
    _Atomic int64_t requested; /* bytes that we await, of all items */
    _Atomic uint32_t least_rtt_us; /* 0: unknown */
    _Atomic int64_t first_sent_ms; /* 0: we have sent it nothing */
    struct loadmeter_report told, heard;
    struct origin_member giving; /* only for the thread that downloads */
    int64_t passed_ms; /* the same; the latest of its items' passed_ms */
    _Atomic int64_t spreading_ms; /* we last took part in its spreading */
};

struct loadmeter_share {
    struct loadmeter_peer *computer; /* NULL before it has joined */
    struct bandwidth_counts counts;  /* as they were added */
    uint64_t begun;                  /* upload_begun() at the last count */
    bool is_remote;                  /* then it passes the yield gate, as: */
    struct upload_control_shared_flow flow;
};

struct busy_reports {
    struct peermsg_load told; /* our last one */
    int64_t told_ms;
    struct ratelimit limit;
    bool has_heard;
};

#endif /* P2P_ENGINE_RATE_PARTS_H */
