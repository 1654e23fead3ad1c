/* SPDX-License-Identifier: MIT */
/* holepunch: the schedule of UDP hole punching: which probe to send, where and
 * when, until one is echoed. It does no I/O and reads no clock.
 *
 * A router lets a packet in only after one went out to its sender. Some routers
 * remember a packet that came too early, and then give the one that goes out
 * another port. So the caller first sends probes with a low TTL, which open its
 * own routers and expire before they reach the other's. The callee begins
 * later, so its probes get through.
 *
 * A side whose ports are random cannot say where it will be seen. It sends from
 * HOLEPUNCH_SPARES sockets, and the other searches its ports for one of them.
 *
 * The other's addresses may be a stranger's, so all attempts share limits.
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
    /* These two count only searches that found nobody. */
    SEARCH_APART_MS = 20000,
    SEARCHES_PER_HOUR = 6,
    /* For the side with random ports that limit is per host, and this for all.
     */
    SEARCHES_PER_HOUR_LOW_TTL = 32,
};

/* The sockets of an attempt, by number. */
enum {
    HOLEPUNCH_IP4,
    HOLEPUNCH_IP6,
    HOLEPUNCH_FIRST_SPARE,
    HOLEPUNCH_SOCKETS = HOLEPUNCH_FIRST_SPARE + HOLEPUNCH_SPARES,
};

struct holepunch_limits *holepunch_limits_new(void);
void holepunch_limits_allow_private(struct holepunch_limits *l); /* for tests */
void holepunch_limits_free(struct holepunch_limits *l); /* NULL is allowed */

/* A `ttl` of 0 is the system's usual one. */
typedef void holepunch_sender(void *arg, unsigned socket,
                              const struct sockaddr *to, int ttl,
                              const uint8_t probe[PROBE_SIZE]);

/* It sends nothing yet. `has_ip6`: this computer has a public IPv6 address. */
struct holepunch *holepunch_new(struct holepunch_limits *l,
                                const struct path_plan *plan, bool has_ip6,
                                holepunch_sender *sender, void *arg,
                                int64_t now_ms);
void holepunch_free(struct holepunch *h); /* NULL is allowed */

/* Send what is due. Returns when to call it again, or -1 when the attempt has
 * failed, with the reason in `why`. */
int64_t holepunch_run(struct holepunch *h, int64_t now_ms, enum path_end *why);

/* Take a packet that may be a probe. Only for a callee it can return true: the
 * caller has echoed, and the callee may connect to `from`. */
bool holepunch_receive(struct holepunch *h, unsigned socket,
                       const struct sockaddr *from, const uint8_t *data,
                       size_t size, int64_t now_ms);

/* The other side is proven to be at `address`: its probes no longer count
 * against the limits. Free `h` next. */
void holepunch_succeed(struct holepunch *h, const struct sockaddr *address);

const struct probe_keys *holepunch_keys(const struct holepunch *h);

/* The other side's last probe, or NULL. */
const struct probe_fields *holepunch_heard(const struct holepunch *h);

bool holepunch_needs_search(const struct holepunch *h);

#endif /* P2P_NAT_HOLEPUNCH_H */
