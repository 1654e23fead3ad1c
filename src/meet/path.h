/* SPDX-License-Identifier: MIT */
/* path: streams to another computer over UDP, through both routers.
 *
 * An endpoint owns the process's UDP sockets. The DHT's packets pass through
 * it, because the socket whose outer address the DHT tells must be the one that
 * punches. Any number of paths share those sockets.
 *
 * Both sides call path_new() with the same secret and nonce and with each
 * other's addresses; how they learnt them does not matter here. The caller
 * begins, before the callee can know of the call, and only opens its own
 * router. The callee sends probes at once.
 *
 *   path_new() --> punching --> on_open --> streams --> on_end
 *                     |                                   ^
 *                     +-----------------------------------+
 *
 * Each stream is one end of a socket pair. shutdown() and close() reach the
 * other side, and a reader who stops slows the writer down. When a path ends,
 * its streams do.
 *
 * Everything runs on the loop's thread. Handlers are never called from inside a
 * function of this header, and may call any of them but endpoint_free().
 */
#ifndef P2P_MEET_PATH_H
#define P2P_MEET_PATH_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct endpoint;
struct loop;
struct path;
struct sockaddr;
struct sockaddr_storage;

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

enum endpoint_socket {
    ENDPOINT_QUERIES, /* the one that punches */
    ENDPOINT_PUTS,
};

/* A datagram over IPv4 that is no probe and belongs to no path. */
typedef void endpoint_receiver(void *arg, enum endpoint_socket socket,
                               const struct sockaddr *from, const uint8_t *data,
                               size_t size);

/* Bind the sockets, to ports of the system's choice. 0 or a code. */
int endpoint_new(struct loop *l, endpoint_receiver *receive, void *arg,
                 struct endpoint **out);
void endpoint_free(struct endpoint *e); /* after its paths; NULL is allowed */

/* Send to an IPv4 address. A failure counts as a lost packet. */
void endpoint_send(struct endpoint *e, enum endpoint_socket socket,
                   const struct sockaddr *to, const void *data, size_t size);

/* Take new IPv4 sockets, so that routers make new entries. The old one stays
 * for as long as a path uses it. 0 or a code; then nothing has changed. */
int endpoint_renew(struct endpoint *e);

/* Where a computer can be reached. An address of zeros means none. */
struct path_addresses {
    uint8_t ip4[4];
    uint16_t port4; /* 0: its router gives each destination another port */
    uint8_t ip6[16];
    uint16_t port6;
};

/* Set ip6 and port6 to this computer's public IPv6 address of the moment and
 * the endpoint's port, or to zeros. It sends nothing. */
void endpoint_own_ip6(const struct endpoint *e, struct path_addresses *own);

/* For tests on the loopback: private addresses may be probed. */
void endpoint_allow_private(struct endpoint *e);

enum path_role { PATH_CALLER, PATH_CALLEE };

struct path_plan {
    enum path_role role;
    uint8_t secret[PATH_SECRET_SIZE];
    uint8_t nonce[PATH_NONCE_SIZE]; /* new for each attempt */
    bool has_random_ports;          /* our own router, as we told the other */
    struct path_addresses other;    /* untrusted; checked here */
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

struct path_handlers {
    void (*on_open)(void *arg, struct path *p);
    /* The other side has opened a stream. Takes `fd`. */
    void (*on_stream)(void *arg, struct path *p, int fd);
    /* Data has been unacknowledged for PATH_STALL_MS; a keep-alive counts. The
     * path goes on and may recover. Once for each stall; may be NULL. */
    void (*on_stall)(void *arg, struct path *p);
    /* The last call. The owner still has to call path_free(). */
    void (*on_end)(void *arg, struct path *p, enum path_end why);
};

/* Begin to punch. `plan` is copied; `handlers` must stay. Never NULL. */
struct path *path_new(struct endpoint *e, const struct path_plan *plan,
                      const struct path_handlers *handlers, void *arg);

/* In any state; it tells the other side. Data that is still on its way is lost,
 * so wait until path_facts counts no stream. NULL is allowed. */
void path_free(struct path *p);

/* A new stream of an open path: a descriptor (non-blocking, close-on-exec) that
 * is the caller's, or a code. The other side learns of it at once. */
int path_open_stream(struct path *p);

struct path_facts {
    bool is_open;
    bool is_stalled;   /* see on_stall */
    bool is_answered;  /* a probe of the other side has come */
    bool needs_search; /* so the attempt may take PATH_SEARCH_MS */
    unsigned streams;
    int64_t round_trip_us; /* smoothed; 0 unless open */
    int64_t silence_ms;    /* since the other's last packet; 0 unless open */
    int64_t unacked_ms;    /* how long sent data has waited for an answer */
};

void path_get_facts(const struct path *p, struct path_facts *out);

/* The other side's address and UDP port, from on_open on. */
void path_get_address(const struct path *p, struct sockaddr_storage *out);

#endif /* P2P_MEET_PATH_H */
