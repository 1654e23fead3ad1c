/* SPDX-License-Identifier: MIT */
/* rows_tracker: the row that describes one tracker; a part of rows.h. */
#ifndef P2P_MSGQ_ROWS_TRACKER_H
#define P2P_MSGQ_ROWS_TRACKER_H

#include <stdbool.h>
#include <stdint.h>

/* The statistics that a tracker reports while a front end watches it. A value
 * is -1 if it is unknown, or applies only to clusters and the tracker is in
 * none. */
#define TRACKER_FIGURES_X(X)                                              \
    X(USERS, "users")                                                     \
    X(USERS_ONLINE, "users_online")                                       \
    X(GROUPS, "groups")                                                   \
    X(ITEMS, "items")                                                     \
    X(ITEM_BYTES, "item_bytes")                                           \
    X(JOIN_REQUESTS, "join_requests") /* pending */                       \
    X(SWARMS, "swarms")                                                   \
    X(PEERS, "peers")                                                     \
    X(SESSIONS, "sessions")                                               \
    X(DATABASE_BYTES, "database_bytes")                                   \
    X(UPTIME, "uptime")   /* seconds */                                   \
    X(REFUSED, "refused") /* rate-limited in the last ten minutes */      \
    X(MEDIAN_US, "latency_median_us") /* of the answers in ten minutes */ \
    X(SLOW_US, "latency_slow_us")     /* the slowest 1 % took longer */   \
    X(TERM, "term")                                                       \
    X(LOG_INDEX, "log_index")                                             \
    X(BEHIND, "behind") /* Raft log entries not applied yet */

enum tracker_figure {
#define TRACKER_FIGURE(name, word) TRACKER_##name,
    TRACKER_FIGURES_X(TRACKER_FIGURE)
#undef TRACKER_FIGURE
        TRACKER_FIGURES
};

enum {
    ROWS_SLOTS = 60,  /* time slots in the request history, newest last */
    ROWS_SLOT_S = 10, /* seconds in each slot */
};

struct row_tracker {
    char *address;
    char *pin; /* hex of the certificate's SHA-256, or NULL */
    char *version;
    char *problem;        /* a sentence, or NULL if there is no problem */
    int32_t problem_code; /* its P2P_E... code, or 0 */
    char *role;           /* "alone", ...; NULL unknown */
    bool connected;
    bool is_primary;  /* our requests go to this tracker */
    bool logged_in;   /* we are logged in at this tracker */
    int32_t delay_ms; /* -1 unknown */
    /* When its certificate expires, in seconds since 1970; 0 until we have
     * connected to it. */
    int64_t cert_until;
    int64_t figures[TRACKER_FIGURES];
    /* Requests answered in each time slot; -1 if unknown. */
    int32_t requests[ROWS_SLOTS];
};

#endif /* P2P_MSGQ_ROWS_TRACKER_H */
