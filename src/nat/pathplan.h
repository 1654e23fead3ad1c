/* SPDX-License-Identifier: MIT */
/* pathplan: the parameters of a path (path.h), its limits, and the reasons why
 * it can end. */
#ifndef P2P_NAT_PATHPLAN_H
#define P2P_NAT_PATHPLAN_H

#include <stdbool.h>
#include <stdint.h>

enum {
    PATH_SECRET_SIZE = 32,
    PATH_NONCE_SIZE = 8,
    PATHS_MAX = 256,        /* per endpoint, punching or open */
    PATH_STREAMS_MAX = 64,  /* open streams that one side has initiated */
    PATH_PUNCH_MS = 30000,  /* time limit of an attempt */
    PATH_SEARCH_MS = 60000, /* time limit of an attempt with a port search */
    PATH_KEEP_ALIVE_MS = 15000,
    PATH_STALL_MS = 3000, /* time without an ACK before on_stall */
    PATH_IDLE_MS = 60000, /* time without a packet before the path ends */
};

/* Where a computer can be reached. An address of zeros means none. */
struct path_addresses {
    uint8_t ip4[4];
    uint16_t port4; /* 0: symmetric NAT, so the port is unpredictable */
    uint8_t ip6[16];
    uint16_t port6;
};

enum path_role { PATH_CALLER, PATH_CALLEE };

struct path_plan {
    enum path_role role;
    uint8_t secret[PATH_SECRET_SIZE];
    uint8_t nonce[PATH_NONCE_SIZE]; /* new for each attempt */
    bool has_random_ports; /* we told the peer that our NAT is symmetric */
    struct path_addresses other; /* untrusted; checked before probing */
};

struct stream_progress {
    uint64_t inode; /* identifies the stream's socket in every process */
    uint64_t acked; /* total bytes known to have reached the peer */
};

enum path_end {
    /* Before on_open. The first three usually come at once. */
    PATH_NO_ADDRESS, /* the peer has no public address that we can probe */
    /* Both sides are behind symmetric NAT. If both have IPv6, it is tried for
     * 15 s first. */
    PATH_BOTH_STRICT,
    PATH_FULL,     /* PATHS_MAX is reached, or descriptors ran out */
    PATH_RATIONED, /* no answer, and the rate limits withheld probes */
    PATH_NO_ANSWER,
    /* After on_open. */
    PATH_CLOSED,   /* the peer closed it, or violated the protocol */
    PATH_SILENT,   /* no packet for PATH_IDLE_MS */
    PATH_REPLACED, /* by a newer path with the same secret, role and address */
};

#endif /* P2P_NAT_PATHPLAN_H */
