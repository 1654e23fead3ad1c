/* SPDX-License-Identifier: MIT */
/* packet: what the members of a cluster say to each other, and its bytes.
 *
 * Version, kind, three ids, the numbers of the kind, the sender's address, and
 * data up to the end. Any packet may be lost, repeated or late.
 */
#ifndef P2P_TRACKER_PACKET_H
#define P2P_TRACKER_PACKET_H

#include "tracker/cluster/raftlog.h"

struct buf;

enum {
    PACKET_MAX = 4 * 1024 * 1024, /* bytes: the longest mutation, and more */
    PACKET_NUMBERS = 12,
    PACKET_HASH = 4, /* numbers of a SHA-256 */
};

/* The first six are Raft's, with libraft's numbers. */
enum packet_kind {
    PACKET_APPEND = 1, /* data: entries */
    PACKET_APPENDED,
    PACKET_VOTE,
    PACKET_VOTED,
    PACKET_SNAPSHOT, /* data: the members */
    PACKET_TAKE_OVER,
    PACKET_PING,
    PACKET_PONG, /* data: the leader's address with its NUL, if there is one */
    PACKET_PROPOSE, /* data: a command */
    PACKET_FETCH,
    PACKET_CHUNK, /* data: bytes of an image */
    PACKET_CARGO, /* data: a long command; without: do you hold it? */
    PACKET_HOLD,  /* the answer to both */
    PACKET_KINDS
};

/* None holds up another. Only urgent packets come twice or out of order. */
enum packet_lane {
    PACKET_URGENT, /* heartbeats, votes, pings */
    PACKET_LOG,    /* commands and entries */
    PACKET_BULK,   /* long commands and images */
    PACKET_LANES
};

enum {
    PACKET_IS_NEW = 1,      /* wants to become a member */
    PACKET_HAS_DATA = 2,    /* of its own, from before the cluster */
    PACKET_IS_AILING = 4,   /* takes no part for now */
    PACKET_YOU_ARE_OUT = 8, /* says the leader */
};

/* How a member is, as the answer to a ping. */
struct packet_pong {
    uint64_t round, sent; /* of the ping */
    uint64_t term;
    uint64_t commit; /* of a leader that has committed in its term; else 0 */
    uint64_t voters; /* a digest of them; before the founding, of the file */
    uint64_t parent;
    uint64_t flags;
    uint64_t applied, sessions;
    uint64_t version; /* as in util/package.h; release 0.1 sends 0 */
};

struct packet {
    enum packet_kind kind;
    uint64_t cluster, from, to;
    const char *address; /* of the sender */
    union {
        uint64_t numbers[PACKET_NUMBERS];
        struct {
            uint64_t version; /* without it pre-votes would count as votes */
            uint64_t term;
            uint64_t index, index_term; /* the entry that it is about */
            uint64_t commit, rejected, servers_index;
            uint64_t is_trial, is_granted, is_urgent;
            uint64_t is_short; /* its only entry is, as that of a proposal */
        } raft;
        struct {
            uint64_t round, sent;
            uint64_t unwanted; /* a member that the leader shall remove */
        } ping;
        struct packet_pong pong;
        struct {
            uint64_t term;     /* it counts in no other one */
            uint64_t after;    /* the sender's command that must come first */
            uint64_t is_short; /* the data has a hash in place of the command */
        } propose;
        struct {
            uint64_t token, offset;
            uint64_t total; /* 0: it is still being made */
        } image;
        struct {
            uint64_t hash[PACKET_HASH];
            uint64_t copies; /* that were sent before the question */
            uint64_t is_held;
        } cargo;
    };
    const uint8_t *data;
    size_t size;
};

struct packet_entry {
    uint64_t term;
    enum raftlog_type type;
    const uint8_t *data;
    size_t size;
    size_t next;
};

void packet_encode(const struct packet *p, struct buf *out);

/* `out` points into the bytes. False for what is no packet of this version. */
bool packet_decode(const uint8_t *bytes, size_t size, struct packet *out);

/* The data of PACKET_APPEND. The walk begins with all zero. */
void packet_add_entry(struct buf *data, const struct packet_entry *n);
bool packet_next_entry(const struct packet *p, struct packet_entry *n);

/* Eight bytes, the highest first. */
void packet_put_number(uint8_t *at, uint64_t number);
uint64_t packet_number(const uint8_t *at);

#endif /* P2P_TRACKER_PACKET_H */
