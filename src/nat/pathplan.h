/* SPDX-License-Identifier: MIT */
/* pathplan: what a path (path.h) is made from, its limits, and how it ends. */
#ifndef P2P_NAT_PATHPLAN_H
#define P2P_NAT_PATHPLAN_H

#include <stdbool.h>
#include <stdint.h>

enum {
    PATH_SECRET_SIZE = 32,
    PATH_NONCE_SIZE = 8,
    PATHS_MAX = 256,        /* of an endpoint, punching or open */
    PATH_STREAMS_MAX = 64,  /* that one side may have opened at once */
    PATH_PUNCH_MS = 30000,  /* one attempt, */
    PATH_SEARCH_MS = 60000, /* and one that needs a search of ports */
    PATH_KEEP_ALIVE_MS = 15000,
    PATH_STALL_MS = 3000, /* of unacknowledged data, before on_stall */
    PATH_IDLE_MS = 60000, /* of silence, before the path ends */
};

/* Where a computer can be reached. An address of zeros means none. */
struct path_addresses {
    uint8_t ip4[4];
    uint16_t port4; /* 0: its router gives each destination another port */
    uint8_t ip6[16];
    uint16_t port6;
};

enum path_role { PATH_CALLER, PATH_CALLEE };

struct path_plan {
    enum path_role role;
    uint8_t secret[PATH_SECRET_SIZE];
    uint8_t nonce[PATH_NONCE_SIZE]; /* new for each attempt */
    bool has_random_ports;          /* our own router, as we told the other */
    struct path_addresses other;    /* untrusted; checked here */
};

struct stream_progress {
    uint64_t inode; /* of the user's socket; it is the same in every process */
    uint64_t acked; /* bytes since the stream began */
};

enum path_end {
    /* Before on_open. The first three come at once. */
    PATH_NO_ADDRESS,  /* the other has no public one that we could probe */
    PATH_BOTH_STRICT, /* both have random ports; with IPv6 it comes after 15 s
                       */
    PATH_FULL,        /* PATHS_MAX, or no more descriptors */
    PATH_RATIONED,    /* no answer, and the limits held probes back */
    PATH_NO_ANSWER,
    /* After it. */
    PATH_CLOSED,   /* by the other side, or it broke the protocol */
    PATH_SILENT,   /* for PATH_IDLE_MS */
    PATH_REPLACED, /* by a later one with that secret, role and address */
};

#endif /* P2P_NAT_PATHPLAN_H */
