/* SPDX-License-Identifier: MIT */
/* tunnel: streams to and from a computer behind a closed router.
 *
 * Such a computer has a name, LETTERS.dht.invalid. It publishes the name in
 * BitTorrent's DHT, and whoever knows the name and the pin can call it. The two
 * then punch a UDP path through their routers. A path carries any number of
 * streams. Each stream is one end of a socket pair, and is used like a TCP
 * connection; net knows its real address, round trip and silence.
 *
 * All packets are read by a confined helper process (nat/main.h). It starts
 * with the first publication or call, so a tunnel that is not used costs
 * nothing and sends nothing. It ends when nothing is published, called or open,
 * and is started again if it is killed. It is not trusted.
 *
 * A tunnel belongs to the thread of its loop. No callback runs inside a
 * function of this header. A callback may call any of them but tunnel_free().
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

/* False in a build without ngtcp2. There every publication and every call ends
 * with TUNNEL_UNSUPPORTED; all else works. */
bool tunnel_is_supported(void);

/* For --version: in such a build a line that says so, else "". */
const char *tunnel_version_note(void);

/* The tunnel. */

/* `setting` names the DHT's first nodes if it is a list; any other value, NULL
 * too, means the built-in ones. Whether the DHT may be used at all is for the
 * caller to decide. A file in `state_dir`, which may be NULL, keeps the nodes
 * that answered for the next run. */
struct tunnel *tunnel_new(struct loop *l, const char *setting,
                          const char *state_dir);

/* Ends all streams. Withdraw and cancel first. NULL is allowed. */
void tunnel_free(struct tunnel *t);

/* Being called. */

struct tunnel_listener {
    /* tunnel_state() has changed. */
    void (*on_state)(void *arg);
    /* `fd` is non-blocking and the callee's. `address`, as "ip:port", is the
     * caller's real one, and is public. */
    void (*on_stream)(void *arg, int fd, const char *address);
    /* Answer calls some seconds later, for two thirds of the traffic. */
    bool is_slow;
};

/* `name` must be well-formed. `listener` must outlive the publication. */
struct tunnel_publication *
tunnel_publish(struct tunnel *t, const char *name,
               const uint8_t half_pin[TUNNEL_HALF_PIN],
               const struct tunnel_listener *listener, void *arg);

const struct tunnel_state *tunnel_state(const struct tunnel_publication *p);

/* An invitation was just made: look for calls each second, for 30 minutes. */
void tunnel_expect_calls(struct tunnel_publication *p);

/* Frees `p`; no callback follows. Its streams stay open. NULL is allowed. */
void tunnel_withdraw(struct tunnel_publication *p);

/* Calling. */

struct tunnel_result {
    enum tunnel_failure failure;
    /* With TUNNEL_OK a stream, non-blocking and the callee's; else -1. */
    int fd;
    char address[ADDRESS_TEXT_MAX]; /* with TUNNEL_OK: the real "ip:port" */
    int64_t last_seen; /* the record's time in seconds since 1970, or 0 */
    enum tunnel_cause cause;
};

struct tunnel_caller {
    void (*on_step)(void *arg, enum tunnel_step step); /* may be NULL */
    /* Runs once; the call is freed after it. */
    void (*on_done)(void *arg, const struct tunnel_result *result);
};

/* Opens one stream: at once if there is a path to that name, else after an
 * attempt to meet, which all calls of one name share. A `name` that is not
 * well-formed ends with TUNNEL_NO_RECORD. `caller` must outlive the call.
 *
 * With a time in `newer_than`, in seconds since 1970, only later records count.
 * If there is none, the attempt ends after a single look-up, with
 * TUNNEL_NO_RECORD. 0 makes a whole attempt. */
struct tunnel_call *tunnel_call(struct tunnel *t, const char *name,
                                const uint8_t half_pin[TUNNEL_HALF_PIN],
                                int64_t newer_than,
                                const struct tunnel_caller *caller, void *arg);

/* Frees `c`; no callback follows. The attempt goes on to its end, so that the
 * next call finds the path. NULL is allowed. */
void tunnel_cancel(struct tunnel_call *c);

/* Meeting without a name.
 *
 * Two computers that can pass messages, and have a secret for this one meeting,
 * need the DHT only to learn their own addresses, their `place`:
 *
 *   one:    tunnel_meet(NULL), on_place --.        .--> tunnel_punch(answer)
 *   other:                tunnel_meet(offer), on_place
 *
 * Both then get one stream by on_done. It fails if the helper dies, because the
 * next one is at another place. */

/* Runs at most once, before on_done. */
typedef void tunnel_place_cb(void *arg, const uint8_t place[TUNNEL_PLACE_SIZE]);

struct tunnel_call *tunnel_meet(struct tunnel *t,
                                const uint8_t secret[TUNNEL_SECRET_SIZE],
                                const uint8_t *offer, tunnel_place_cb *on_place,
                                const struct tunnel_caller *caller, void *arg);
void tunnel_punch(struct tunnel_call *c,
                  const uint8_t answer[TUNNEL_PLACE_SIZE]);

#endif /* P2P_TUNNEL_TUNNEL_H */
