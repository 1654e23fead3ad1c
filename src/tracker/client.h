/* SPDX-License-Identifier: MIT */
/* client: the connections of clients: lines in, answers out, within limits.
 *
 * One object holds all of them. It makes the sessions that the methods see and
 * is what sends for them. Runs on the loop's thread.
 */
#ifndef P2P_TRACKER_CLIENT_H
#define P2P_TRACKER_CLIENT_H

#include <stdint.h>

#include "tracker/online/usage.h"

struct clients;
struct loop;
struct rpc;
struct tlsctx;
struct wake;

enum {
    CLIENT_OUT_MAX = 128 * 1024 * 1024,    /* bytes a slow reader may owe us:
                                               the longest answer and more */
    CLIENT_OUT_PAUSE = 1024 * 1024,        /* above this its requests wait */
    CLIENT_LONG_BYTES = 256 * 1024 * 1024, /* of long lines that have come in
                                               part; above this all of them wait
                                               but the oldest */
    CLIENT_SHORT_LINE = 4096, /* bytes that are handled at once; longer lines
                                 are work, and one has its turn after the other
                                 while short ones pass */
    CLIENT_STEP = 128 * 1024, /* bytes that who sends or reads much gets on by
                                  in */
    CLIENT_STUCK_MS = 30000,  /* this time: 4 KB/s; */
    CLIENT_PRESSED_MS = 5000, /* 26 KB/s while others wait for it */
    CLIENT_SILENT_MS = 30000, /* a peer that announced is gone after this */
    CLIENT_SILENT_ANONYMOUS_MS = 60000, /* time to type a login by hand */
    CLIENT_SILENT_IDLE_MS = 180000,
};

/* Settings of the operator. */
struct client_limits {
    unsigned anonymous;   /* sessions that are not logged in, handshakes
                             included; net/crowd says who makes room */
    unsigned per_address; /* sessions */
    unsigned per_account;
    uint64_t account_bytes; /* of manifests that an account has published, */
    unsigned account_items;
    uint64_t group_bytes; /* and that a group has, when they have no quota */
    unsigned group_items;
    uint64_t total_bytes; /* of all manifests; 0: by the disk */
    unsigned total_items; /* 0: by the memory */
    unsigned accounts;    /* that an address may make at once */
    uint64_t swarm_memory;
    unsigned rate; /* requests a second of one session */
    unsigned burst;
    struct usage_limits usage;
};

/* Makes rpc->sessions; what it is given is borrowed. `wake` leads to
 * clients_turn(). */
struct clients *clients_new(struct loop *l, struct wake *wake, struct rpc *rpc,
                            struct tlsctx *tls,
                            const struct client_limits *limits);
void clients_set_limits(struct clients *t, const struct client_limits *limits);

/* The loop has worked so long on a change that this account asked for. */
void clients_charge(struct clients *t, const char *user_id, uint64_t us);

/* End those that are logged in: they come back, and ask for everything anew. */
void clients_dismiss(struct clients *t);

/* End those whose key has no account: they come back, and offer it again. */
void clients_dismiss_unknown(struct clients *t);

/* Ends all sessions; rpc->sessions is left to the caller. NULL is allowed. */
void clients_free(struct clients *t);

/* A listener_accept_cb; `arg` is the struct clients. */
void clients_accept(void *arg, int fd, const char *address);

/* The same for the socket of the operators: in clear text, and it may call the
 * methods that are for them. */
void clients_accept_operator(void *arg, int fd, const char *address);

/* Go on with who was answered or may send again, and end who has to. */
void clients_turn(struct clients *t);

/* Once a second: end who is silent or stuck. */
void clients_sweep(struct clients *t, int64_t now);

#endif /* P2P_TRACKER_CLIENT_H */
