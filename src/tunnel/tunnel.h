/* SPDX-License-Identifier: MIT */
/* tunnel: streams to and from a computer behind NAT, without port forwarding.
 *
 * Such a computer publishes a name, LETTERS.dht.invalid, in BitTorrent's DHT.
 * Anyone who knows the name and the pin (for a tracker, its fingerprint) can
 * connect to it, which is a "call". The two then punch a UDP path through their
 * NATs, and one path carries many streams. Each stream is one end of a socket
 * pair, and is used like a TCP connection. The carried_*() functions of
 * net/conn.h know its real address, round-trip time and stalls.
 *
 * A sandboxed, untrusted helper process (nat/main.h) handles all packets. It
 * starts with the first publication or call, so an unused tunnel costs nothing
 * and sends nothing. It ends when no publication, call or stream is left, and
 * is restarted if it dies.
 *
 * A tunnel belongs to the thread of its loop. No callback runs inside a
 * function of this header. A callback may call any of them except
 * tunnel_free().
 */
#ifndef P2P_TUNNEL_TUNNEL_H
#define P2P_TUNNEL_TUNNEL_H

#include <stdbool.h>
#include <stdint.h>

#include "net/address.h"
#include "tunnel/name.h"
#include "tunnel/status.h"

struct loop;
struct tunnel;
struct tunnel_call;
struct tunnel_publication;

/* False in a build without ngtcp2. In such a build every publication and call
 * fails with TUNNEL_UNSUPPORTED; the other functions work. */
bool tunnel_is_supported(void);

/* A note for --version if the build lacks ngtcp2, else "". */
const char *tunnel_version_note(void);

/* The tunnel. */

/* If `setting` (name.h) lists bootstrap nodes, they are used. Any other value,
 * including NULL and "off", selects the built-in ones: the caller must decide
 * whether the DHT may be used at all. Unless `state_dir` is NULL, a file in it
 * caches DHT nodes for the next run. */
struct tunnel *tunnel_new(struct loop *l, const char *setting,
                          const char *state_dir);

/* Stop the helper, which ends all streams. Withdraw all publications and cancel
 * all calls first. NULL is allowed. */
void tunnel_free(struct tunnel *t);

/* Accepting connections. */

struct tunnel_listener {
    /* tunnel_state() has changed. */
    void (*on_state)(void *arg);
    /* A peer has opened a stream. The callback takes ownership of the
     * non-blocking `fd`. `address` is the peer's real, public "ip:port". */
    void (*on_stream)(void *arg, int fd, const char *address);
    /* Poll less often: calls are answered some seconds later, and waiting
     * causes about two thirds of the usual DHT traffic. */
    bool is_slow;
};

/* Publish `name`, which must be well-formed, and accept streams to it until
 * tunnel_withdraw(). `listener` must outlive the publication. */
struct tunnel_publication *
tunnel_publish(struct tunnel *t, const char *name,
               const uint8_t half_pin[TUNNEL_HALF_PIN],
               const struct tunnel_listener *listener, void *arg);

const struct tunnel_state *tunnel_state(const struct tunnel_publication *p);

/* Poll for calls every second for the next 30 minutes, because an invitation
 * was just created. */
void tunnel_expect_calls(struct tunnel_publication *p);

/* Stop publishing and free `p`; no callback follows. Its streams stay open.
 * NULL is allowed. */
void tunnel_withdraw(struct tunnel_publication *p);

/* Making connections. */

struct tunnel_result {
    enum tunnel_failure failure;
    /* With TUNNEL_OK, a non-blocking stream that on_done must close or keep;
     * else -1. */
    int fd;
    char address[ADDRESS_TEXT_MAX]; /* with TUNNEL_OK: the real "ip:port" */
    /* The time of the peer's address record, in seconds since 1970, or 0. */
    int64_t last_seen;
    enum tunnel_cause cause;
};

struct tunnel_caller {
    void (*on_step)(void *arg, enum tunnel_step step); /* may be NULL */
    /* Called once, with the result. The struct tunnel_call is invalid from then
     * on. */
    void (*on_done)(void *arg, const struct tunnel_result *result);
};

/* Open one stream to the computer that publishes `name`. An existing path to
 * that name is used at once. Otherwise a rendezvous attempt runs, which all
 * calls to the name share. A malformed `name` fails with TUNNEL_NO_RECORD.
 * `caller` must outlive the call.
 *
 * If `newer_than` is not 0, only address records after that time, in seconds
 * since 1970, count. If there is none, the attempt fails with TUNNEL_NO_RECORD
 * after a single lookup.
 */
struct tunnel_call *tunnel_call(struct tunnel *t, const char *name,
                                const uint8_t half_pin[TUNNEL_HALF_PIN],
                                int64_t newer_than,
                                const struct tunnel_caller *caller, void *arg);

/* Free `c`; no callback follows. The attempt of a tunnel_call() still runs to
 * its end, so that the next call can use the path. That of a tunnel_meet()
 * stops, unless it is punching already. NULL is allowed. */
void tunnel_cancel(struct tunnel_call *c);

/* Hole punching without a name.
 *
 * Two computers that can exchange messages by other means, and share a one-time
 * secret, need the DHT only to learn their own public addresses (a "place").
 * One sends its place as the offer, and the other returns its own as the
 * answer:
 *
 *   one:    tunnel_meet(NULL), on_place --.        .--> tunnel_punch(answer)
 *   other:                tunnel_meet(offer), on_place
 *
 * Each then gets one stream through on_done. The attempt fails if the helper
 * dies, because the next helper has other ports.
 */

/* Delivers our place, to be sent to the peer. Called at most once, before
 * on_done. */
typedef void tunnel_place_cb(void *arg, const uint8_t place[TUNNEL_PLACE_SIZE]);

/* Start an attempt. `offer` is NULL on the offering side, and the peer's place
 * on the answering side. `caller` must outlive the call. */
struct tunnel_call *tunnel_meet(struct tunnel *t,
                                const uint8_t secret[TUNNEL_SECRET_SIZE],
                                const uint8_t *offer, tunnel_place_cb *on_place,
                                const struct tunnel_caller *caller, void *arg);
/* On the offering side, after on_place: start punching to the peer's place. */
void tunnel_punch(struct tunnel_call *c,
                  const uint8_t answer[TUNNEL_PLACE_SIZE]);

#endif /* P2P_TUNNEL_TUNNEL_H */
