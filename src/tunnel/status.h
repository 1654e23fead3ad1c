/* SPDX-License-Identifier: MIT */
/* status: how a publication or a call of tunnel.h is doing. */
#ifndef P2P_TUNNEL_STATUS_H
#define P2P_TUNNEL_STATUS_H

enum tunnel_router {
    TUNNEL_ROUTER_UNKNOWN,
    TUNNEL_ROUTER_STEADY, /* all destinations see the same port */
    TUNNEL_ROUTER_STRICT, /* each sees another; two of these do not meet */
};

enum tunnel_failure {
    TUNNEL_OK,
    TUNNEL_UNSUPPORTED, /* built without ngtcp2 */
    TUNNEL_NO_HELPER,   /* the process does not start, or it died */
    TUNNEL_DHT_SILENT,  /* no node answers here; known within 8 s */
    TUNNEL_NOT_STORED,  /* nodes answer, but none stores our record */
    /* Of calls only: */
    TUNNEL_NO_RECORD,   /* nodes answer, but none knows the name */
    TUNNEL_LAST_SEEN,   /* no answer, and the record is over 25 minutes old */
    TUNNEL_BOTH_STRICT, /* see TUNNEL_ROUTER_STRICT */
    TUNNEL_NO_ANSWER,   /* the record is fresh, but no packet came through */
    TUNNEL_FAILURES
};

/* The detail behind a failure, whose own words are a released interface. */
enum tunnel_cause {
    TUNNEL_CAUSE_NONE,
    /* Of TUNNEL_DHT_SILENT: */
    TUNNEL_CAUSE_NO_REPLY,  /* packets left, and none returned */
    TUNNEL_CAUSE_BOOTSTRAP, /* the same, with the user's own bootstrap nodes */
    TUNNEL_CAUSE_DNS,       /* no bootstrap node's name resolves */
    TUNNEL_CAUSE_NOT_SENT,  /* the kernel refuses our packets */
    TUNNEL_CAUSE_FEW_NODES, /* too few replies agree on our address */
    /* Of a call without an answer: both have the same public address. */
    TUNNEL_CAUSE_SAME_NAT,
    /* Of a working publication: another computer writes its record too. */
    TUNNEL_CAUSE_DUPLICATE,
    TUNNEL_CAUSES
};

/* "steady", "dht_silent", ...: for logs and JSON. */
const char *tunnel_router_word(enum tunnel_router router);
const char *tunnel_failure_word(enum tunnel_failure failure);

/* An untranslated sentence without its period; "" for TUNNEL_CAUSE_NONE. */
const char *tunnel_cause_text(enum tunnel_cause cause);

struct tunnel_state {
    /* While it is TUNNEL_OK and `stored` is 0, the first try is under way.
     * After a failure the helper goes on trying. */
    enum tunnel_failure failure;
    enum tunnel_router router;
    unsigned answered; /* nodes, in the last look-up */
    unsigned stored;   /* nodes that hold the record; from 1 on calls work */
    enum tunnel_cause cause;
};

enum {
    TUNNEL_CALL_MS = 30000,        /* an attempt ends by itself after this */
    TUNNEL_CALL_SEARCH_MS = 60000, /* or this: port search, slow DHT */
    TUNNEL_CALL_MAX_MS = TUNNEL_CALL_SEARCH_MS + 5000, /* whatever happens */
    TUNNEL_FRESH_S = 1500, /* an older address record means "last seen" */
};

/* Bytes that say where a helper can be reached. Only helpers read them. */
enum { TUNNEL_PLACE_SIZE = 24 };

enum tunnel_step {
    TUNNEL_STEP_DHT,    /* asking the DHT's first nodes */
    TUNNEL_STEP_LOOKUP, /* looking for the name's record */
    TUNNEL_STEP_PUNCH,  /* leaving a call, and waiting for the answer */
    TUNNEL_STEP_SEARCH, /* the same where one router is strict; slower */
    TUNNEL_STEPS
};

#endif /* P2P_TUNNEL_STATUS_H */
