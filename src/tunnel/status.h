/* SPDX-License-Identifier: MIT */
/* status: the states, progress steps and failures of the publications and calls
 * in tunnel.h. */
#ifndef P2P_TUNNEL_STATUS_H
#define P2P_TUNNEL_STATUS_H

/* The kind of NAT that this computer is behind. */
enum tunnel_router {
    TUNNEL_ROUTER_UNKNOWN,
    TUNNEL_ROUTER_STEADY, /* all destinations see the same port */
    /* Symmetric NAT: each destination sees a different port. Hole punching
     * between two such NATs fails. */
    TUNNEL_ROUTER_STRICT,
};

enum tunnel_failure {
    TUNNEL_OK,
    TUNNEL_UNSUPPORTED, /* built without ngtcp2 */
    TUNNEL_NO_HELPER,   /* the helper process did not start, or died */
    TUNNEL_DHT_SILENT,  /* no DHT node answers; detected within 8 s */
    TUNNEL_NOT_STORED,  /* nodes answer, but none stores our record */
    /* Only for calls: */
    TUNNEL_NO_RECORD,   /* nodes answer, but none knows the name */
    TUNNEL_LAST_SEEN,   /* no answer, and the record is over 25 minutes old */
    TUNNEL_BOTH_STRICT, /* both sides are behind symmetric NAT */
    TUNNEL_NO_ANSWER,   /* the record is fresh, but hole punching failed */
    TUNNEL_FAILURES
};

/* More detail about a failure. It is a separate enum because the words of
 * tunnel_failure_word() are a released interface. */
enum tunnel_cause {
    TUNNEL_CAUSE_NONE,
    /* For TUNNEL_DHT_SILENT: */
    TUNNEL_CAUSE_NO_REPLY,  /* packets were sent, but no reply arrived */
    TUNNEL_CAUSE_BOOTSTRAP, /* the same, with the user's own bootstrap nodes */
    TUNNEL_CAUSE_DNS,       /* no bootstrap node's name resolves */
    TUNNEL_CAUSE_NOT_SENT,  /* the kernel refuses to send our packets */
    TUNNEL_CAUSE_FEW_NODES, /* too few replies agree on our address */
    /* For an unanswered call: both sides have the same public IPv4 address. */
    TUNNEL_CAUSE_SAME_NAT,
    /* For a working publication: another computer publishes the same name. */
    TUNNEL_CAUSE_DUPLICATE,
    TUNNEL_CAUSES
};

/* A fixed word for logs and JSON, such as "steady" or "dht_silent". */
const char *tunnel_router_word(enum tunnel_router router);
const char *tunnel_failure_word(enum tunnel_failure failure);

/* A sentence for the user, untranslated and without its final period. It is ""
 * for TUNNEL_CAUSE_NONE. */
const char *tunnel_cause_text(enum tunnel_cause cause);

/* The state of a publication. */
struct tunnel_state {
    /* TUNNEL_OK with `stored` at 0 means that the first attempt is still
     * running. After a failure the helper keeps retrying. */
    enum tunnel_failure failure;
    enum tunnel_router router;
    unsigned answered; /* nodes that answered the last lookup */
    unsigned stored;   /* nodes that store the record; calls need at least 1 */
    enum tunnel_cause cause;
};

enum {
    TUNNEL_CALL_MS = 30000,        /* usual time limit of an attempt */
    TUNNEL_CALL_SEARCH_MS = 60000, /* limit with a port search or a slow DHT */
    /* The tunnel's own limit, in case the helper never reports a result. */
    TUNNEL_CALL_MAX_MS = TUNNEL_CALL_SEARCH_MS + 5000,
    TUNNEL_FRESH_S = 1500, /* a record counts as fresh up to this age */
};

/* The size of a "place": a helper's encoded public addresses. Only helpers
 * decode it. */
enum { TUNNEL_PLACE_SIZE = 24 };

enum tunnel_step {
    TUNNEL_STEP_DHT,    /* asking the DHT for our public address */
    TUNNEL_STEP_LOOKUP, /* looking up the name's address record */
    TUNNEL_STEP_PUNCH,  /* posting our request, and hole punching */
    /* Like TUNNEL_STEP_PUNCH, but slower: one side is behind symmetric NAT, so
     * its port must be searched for. */
    TUNNEL_STEP_SEARCH,
    TUNNEL_STEPS
};

#endif /* P2P_TUNNEL_STATUS_H */
