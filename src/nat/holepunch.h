/* SPDX-License-Identifier: MIT */
/* holepunch: the schedule of UDP hole punching: which probe to send, where and
 * when, until one is echoed. It does no I/O and reads no clock.
 *
 * A NAT admits a packet only after one has gone out to its sender. Some NATs
 * keep an entry for a packet that arrived too early, and then map the outgoing
 * packet to another port. So the caller first sends probes with a low TTL,
 * which open its own NATs but expire before they reach the peer's. The callee
 * starts later, so its probes get through.
 *
 * A side behind symmetric NAT ("random ports") cannot predict its public port.
 * It sends from HOLEPUNCH_SPARES extra sockets, and the peer probes its ports
 * until it hits one of them (a "search").
 *
 * The peer's addresses are unverified and may belong to a third party, so all
 * attempts share rate limits (struct holepunch_limits).
 */
#ifndef P2P_NAT_HOLEPUNCH_H
#define P2P_NAT_HOLEPUNCH_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "nat/pathplan.h"
#include "nat/probe.h"

struct holepunch;
struct holepunch_limits;
struct sockaddr;

enum {
    HOLEPUNCH_PORT_MIN = 1024,
    HOLEPUNCH_SPARES = 256,
    SEARCH_PROBES = 1500,
    SEARCH_PROBES_PER_SECOND = 50,
    /* The pause after a search, and the hourly limit. Both count only searches
     * that have not found the peer. */
    SEARCH_APART_MS = 20000,
    SEARCHES_PER_HOUR = 6,
    /* For the side behind symmetric NAT, SEARCHES_PER_HOUR applies to each
     * remote host, and this limit to all hosts together. */
    SEARCHES_PER_HOUR_LOW_TTL = 32,
};

/* The numbers by which an attempt refers to its owner's sockets. */
enum {
    HOLEPUNCH_IP4,
    HOLEPUNCH_IP6,
    HOLEPUNCH_FIRST_SPARE,
    HOLEPUNCH_SOCKETS = HOLEPUNCH_FIRST_SPARE + HOLEPUNCH_SPARES,
};

struct holepunch_limits *holepunch_limits_new(void);
void holepunch_limits_allow_private(struct holepunch_limits *l); /* for tests */
void holepunch_limits_free(struct holepunch_limits *l); /* NULL is allowed */

/* Send `probe` from the socket with that number. A `ttl` of 0 means the
 * system's default. */
typedef void holepunch_sender(void *arg, unsigned socket,
                              const struct sockaddr *to, int ttl,
                              const uint8_t probe[PROBE_SIZE]);

/* Create an attempt, which sends nothing yet. `l` must outlive it. `has_ip6`
 * says whether this computer has a public IPv6 address. */
struct holepunch *holepunch_new(struct holepunch_limits *l,
                                const struct path_plan *plan, bool has_ip6,
                                holepunch_sender *sender, void *arg,
                                int64_t now_ms);
void holepunch_free(struct holepunch *h); /* NULL is allowed */

/* Send the probes that are due. Returns the time of the next call, or -1 if the
 * attempt has failed, with the reason in `why`. */
int64_t holepunch_run(struct holepunch *h, int64_t now_ms, enum path_end *why);

/* Process a packet that may be a probe, and answer it if needed. Returns true
 * only on the callee's side, when the caller has echoed our cookie. The callee
 * may then connect to `from`. */
bool holepunch_receive(struct holepunch *h, unsigned socket,
                       const struct sockaddr *from, const uint8_t *data,
                       size_t size, int64_t now_ms);

/* Report that the peer is proven to be at `address`, so that the probes sent to
 * that host no longer count against the limits. Free `h` next. */
void holepunch_succeed(struct holepunch *h, const struct sockaddr *address);

const struct probe_keys *holepunch_keys(const struct holepunch *h);

/* The last valid probe from the peer, or NULL if none has arrived. */
const struct probe_fields *holepunch_heard(const struct holepunch *h);

/* Whether the attempt includes a port search, because exactly one side is
 * behind symmetric NAT. */
bool holepunch_needs_search(const struct holepunch *h);

#endif /* P2P_NAT_HOLEPUNCH_H */
