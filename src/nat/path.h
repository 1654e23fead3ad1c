/* SPDX-License-Identifier: MIT */
/* path: a hole-punched UDP connection that carries QUIC streams.
 *
 * An endpoint owns the process's UDP sockets, which any number of paths share.
 * DHT packets pass through it too, because hole punching must use the socket
 * whose public address the DHT reports.
 *
 * Both sides call path_new() with the same secret and nonce, and with each
 * other's addresses, however they learnt them. The caller starts first, before
 * the callee knows of the attempt, and at first only opens its own NAT
 * (holepunch.h). The callee sends probes at once.
 *
 *   path_new() --> punching --> on_open --> streams --> on_end
 *                     |                                   ^
 *                     +-----------------------------------+
 *
 * Each stream is one end of a socket pair. shutdown() and close() propagate to
 * the peer, and so does backpressure from a slow reader. When a path ends, its
 * streams end too.
 *
 * Everything runs on the loop's thread. Handlers are never called from inside a
 * function of this header, and may call any of them except endpoint_free().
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
    ENDPOINT_QUERIES, /* for DHT queries, and for hole punching */
    ENDPOINT_PUTS,
};

/* Called for an IPv4 datagram that is not a probe and belongs to no path, such
 * as a DHT reply. */
typedef void endpoint_receiver(void *arg, enum endpoint_socket socket,
                               const struct sockaddr *from, const uint8_t *data,
                               size_t size);

/* Create an endpoint, with sockets on ephemeral ports. Returns 0 or a negative
 * error code. */
int endpoint_new(struct loop *l, endpoint_receiver *receive, void *arg,
                 struct udp_endpoint **out);
/* Free the endpoint's paths first. NULL is allowed. */
void endpoint_free(struct udp_endpoint *e);

/* Send a datagram to an IPv4 address. Returns 0, or a positive errno value. */
int endpoint_send(struct udp_endpoint *e, enum endpoint_socket socket,
                  const struct sockaddr *to, const void *data, size_t size);

/* Replace the IPv4 sockets, so that NATs create new mappings. An old socket
 * stays open while a path uses it. Also call this after a failed attempt, whose
 * probes may have blocked the port at a NAT that keeps entries for unsolicited
 * packets. Returns 0, or a negative error code with nothing changed. */
int endpoint_renew(struct udp_endpoint *e);

/* Set own->ip6 and own->port6 to this computer's current public IPv6 address
 * and the endpoint's IPv6 port, or to zeros if it has none. Sends nothing. */
void endpoint_own_ip6(const struct udp_endpoint *e, struct path_addresses *own);

/* Allow probes to private addresses, for tests on the loopback interface. */
void endpoint_allow_private(struct udp_endpoint *e);

struct path_handlers {
    void (*on_open)(void *arg, struct path *p);
    /* The peer has opened a stream. The handler takes ownership of `fd`. */
    void (*on_stream)(void *arg, struct path *p, int fd);
    /* Sent data, or a keep-alive, has been unacknowledged for PATH_STALL_MS.
     * The path stays open and may recover. Called once for each stall; may be
     * NULL. */
    void (*on_stall)(void *arg, struct path *p);
    /* The path has ended; no handler follows. The owner must still call
     * path_free(). */
    void (*on_end)(void *arg, struct path *p, enum path_end why);
    /* Packets have arrived, so the round-trip time may have changed. Called at
     * most every 10 ms; may be NULL. */
    void (*on_traffic)(void *arg, struct path *p);
};

/* Start hole punching. `plan` is copied; `handlers` must outlive the path.
 * Never returns NULL: failures are reported to on_end. */
struct path *path_new(struct udp_endpoint *e, const struct path_plan *plan,
                      const struct path_handlers *handlers, void *arg);

/* Free a path in any state, and notify the peer if connected. Data in transit
 * is lost, so wait until path_facts.streams is 0. NULL is allowed. */
void path_free(struct path *p);

/* Open a stream on an open path; the peer is told at once. Returns a new
 * non-blocking, close-on-exec descriptor, or a negative error code. */
int path_open_stream(struct path *p);

struct path_facts {
    bool is_open;
    bool is_stalled;   /* see on_stall */
    bool is_answered;  /* a probe from the peer has arrived */
    bool needs_search; /* a port search is needed: up to PATH_SEARCH_MS */
    unsigned streams;
    int64_t round_trip_us; /* smoothed; 0 unless open */
    int64_t silence_ms;    /* since the peer's last packet; 0 unless open */
    int64_t unacked_ms;    /* how long sent data has waited for an ACK */
};

void path_get_facts(const struct path *p, struct path_facts *out);

/* Report one stream of which more bytes have reached the peer since it was last
 * reported. Returns false if there is none. */
bool path_next_progress(struct path *p, struct stream_progress *out);

/* Get the peer's IP address and UDP port. Valid from on_open on. */
void path_get_address(const struct path *p, struct sockaddr_storage *out);

#endif /* P2P_NAT_PATH_H */
