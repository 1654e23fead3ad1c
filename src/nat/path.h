/* SPDX-License-Identifier: MIT */
/* path: a hole-punched UDP connection that carries QUIC streams.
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
#ifndef P2P_NAT_PATH_H
#define P2P_NAT_PATH_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "nat/pathplan.h"

struct udp_endpoint;
struct loop;
struct path;
struct sockaddr;
struct sockaddr_storage;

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
                 struct udp_endpoint **out);
void endpoint_free(
    struct udp_endpoint *e); /* after its paths; NULL is allowed */

/* Send to an IPv4 address. 0, or errno if the packet did not leave. */
int endpoint_send(struct udp_endpoint *e, enum endpoint_socket socket,
                  const struct sockaddr *to, const void *data, size_t size);

/* Take new IPv4 sockets, so that routers make new entries. The old one stays
 * for as long as a path uses it. Do so after a failed attempt too: its probes
 * may have spoilt this port at a router that remembers strangers. 0 or a code;
 * then nothing has changed. */
int endpoint_renew(struct udp_endpoint *e);

/* Set ip6 and port6 to this computer's public IPv6 address of the moment and
 * the endpoint's port, or to zeros. It sends nothing. */
void endpoint_own_ip6(const struct udp_endpoint *e, struct path_addresses *own);

/* For tests on the loopback: private addresses may be probed. */
void endpoint_allow_private(struct udp_endpoint *e);

struct path_handlers {
    void (*on_open)(void *arg, struct path *p);
    /* The other side has opened a stream. Takes `fd`. */
    void (*on_stream)(void *arg, struct path *p, int fd);
    /* Data has been unacknowledged for PATH_STALL_MS; a keep-alive counts. The
     * path goes on and may recover. Once for each stall; may be NULL. */
    void (*on_stall)(void *arg, struct path *p);
    /* The last call. The owner still has to call path_free(). */
    void (*on_end)(void *arg, struct path *p, enum path_end why);
    /* Packets have come, so the round trip may have changed. At most every
     * 10 ms; may be NULL. */
    void (*on_traffic)(void *arg, struct path *p);
};

/* Begin to punch. `plan` is copied; `handlers` must stay. Never NULL. */
struct path *path_new(struct udp_endpoint *e, const struct path_plan *plan,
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

/* Get a stream that has had bytes acknowledged since it was last returned.
 * False if there is none. */
bool path_next_progress(struct path *p, struct stream_progress *out);

/* The other side's address and UDP port, from on_open on. */
void path_get_address(const struct path *p, struct sockaddr_storage *out);

#endif /* P2P_NAT_PATH_H */
