/* SPDX-License-Identifier: MIT */
/* tunnel: streams to and from a computer behind a closed router.
 *
 * Such a computer has a name, LETTERS.dht.invalid. It publishes the name in
 * BitTorrent's DHT, and whoever knows the name and the pin can call it. The two
 * then punch a UDP path through their routers. A path carries any number of
 * streams. Each stream is one end of a socket pair, and is used like a TCP
 * connection; net knows its real address, round trip and silence.
 *
 * All packets are read by a confined helper process (meet/meet.h). It starts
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
#include <stddef.h>
#include <stdint.h>

#include "net/address.h"

struct err;
struct loop;
struct tunnel;
struct tunnel_call;
struct tunnel_publication;

/* False in a build without ngtcp2. There every publication and every call ends
 * with TUNNEL_UNSUPPORTED; all else works. */
bool tunnel_is_supported(void);

/* For --version: in such a build a line that says so, else "". */
const char *tunnel_version_note(void);

/* Names. */

#define TUNNEL_NAME_SUFFIX ".dht.invalid"

enum {
    TUNNEL_LETTERS = 16, /* of base32, in lower case */
    TUNNEL_NAME_SIZE = TUNNEL_LETTERS + sizeof TUNNEL_NAME_SUFFIX,
    TUNNEL_HALF_PIN = 16, /* the bytes of a pin that an invitation holds */
};

void tunnel_name_new(char out[TUNNEL_NAME_SIZE]);

/* Is this host, without a port, a well-formed name? Case does not matter. */
bool tunnel_is_name(const char *host);

/* The setting "on", "off" or "HOST:PORT,...". */

enum { TUNNEL_FIRST_NODES_MAX = 16 };

/* 0, or P2P_EINVAL with the reason in `e`, which may be NULL. */
int tunnel_setting_check(const char *value, struct err *e);

/* For "on" and for a list. False for NULL, "" and a value that is not valid. */
bool tunnel_setting_is_on(const char *value);

/* The tunnel. */

/* `setting` names the DHT's first nodes if it is a list; any other value, NULL
 * too, means the built-in ones. Whether the DHT may be used at all is for the
 * caller to decide. A file in `state_dir`, which may be NULL, keeps the nodes
 * that answered for the next run. */
struct tunnel *tunnel_new(struct loop *l, const char *setting,
                          const char *state_dir);

/* Ends all streams. Withdraw and cancel first. NULL is allowed. */
void tunnel_free(struct tunnel *t);

enum tunnel_router {
    TUNNEL_ROUTER_UNKNOWN,
    TUNNEL_ROUTER_STEADY, /* all destinations see the same port */
    TUNNEL_ROUTER_STRICT, /* each sees another; two of these do not meet */
};

enum tunnel_failure {
    TUNNEL_OK,
    TUNNEL_UNSUPPORTED, /* built without ngtcp2 */
    TUNNEL_NO_HELPER,   /* the process does not start, or it died */
    TUNNEL_DHT_SILENT,  /* no node answers here; known within 8 s */
    TUNNEL_NOT_STORED,  /* nodes answer, but none stores our record */
    /* Of calls only: */
    TUNNEL_NO_RECORD,   /* nodes answer, but none knows the name */
    TUNNEL_LAST_SEEN,   /* no answer, and the record is over 25 minutes old */
    TUNNEL_BOTH_STRICT, /* see TUNNEL_ROUTER_STRICT */
    TUNNEL_NO_ANSWER,   /* the record is fresh, but no packet came through */
    TUNNEL_FAILURES
};

/* "steady", "dht_silent", ...: for logs and JSON. */
const char *tunnel_router_word(enum tunnel_router router);
const char *tunnel_failure_word(enum tunnel_failure failure);

/* Being called. */

struct tunnel_state {
    /* While it is TUNNEL_OK and `stored` is 0, the first try is under way.
     * After a failure the helper goes on trying. */
    enum tunnel_failure failure;
    enum tunnel_router router;
    unsigned answered; /* nodes, in the last look-up */
    unsigned stored;   /* nodes that hold the record; from 1 on calls work */
};

struct tunnel_listener {
    /* tunnel_state() has changed. */
    void (*on_state)(void *arg);
    /* `fd` is non-blocking and the callee's. `address`, as "ip:port", is the
     * caller's real one, and is public. */
    void (*on_stream)(void *arg, int fd, const char *address);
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

enum {
    TUNNEL_CALL_MS = 30000,        /* an attempt ends by itself after this */
    TUNNEL_CALL_SEARCH_MS = 60000, /* or this, if it searches ports */
    TUNNEL_CALL_MAX_MS = TUNNEL_CALL_SEARCH_MS + 5000, /* whatever happens */
};

enum tunnel_step {
    TUNNEL_STEP_DHT,    /* asking the DHT's first nodes */
    TUNNEL_STEP_LOOKUP, /* looking for the name's record */
    TUNNEL_STEP_PUNCH,  /* leaving a call, and waiting for the answer */
    TUNNEL_STEP_SEARCH, /* the same where one router is strict; slower */
    TUNNEL_STEPS
};

struct tunnel_result {
    enum tunnel_failure failure;
    /* With TUNNEL_OK a stream, non-blocking and the callee's; else -1. */
    int fd;
    char address[ADDRESS_TEXT_MAX]; /* with TUNNEL_OK: the real "ip:port" */
    int64_t last_seen; /* the record's time in seconds since 1970, or 0 */
};

struct tunnel_caller {
    void (*on_step)(void *arg, enum tunnel_step step); /* may be NULL */
    /* Runs once; the call is freed after it. */
    void (*on_done)(void *arg, const struct tunnel_result *result);
};

/* Opens one stream: at once if there is a path to that name, else after an
 * attempt to meet, which all calls of one name share. A `name` that is not
 * well-formed ends with TUNNEL_NO_RECORD. `caller` must outlive the call. */
struct tunnel_call *tunnel_call(struct tunnel *t, const char *name,
                                const uint8_t half_pin[TUNNEL_HALF_PIN],
                                const struct tunnel_caller *caller, void *arg);

/* Frees `c`; no callback follows. The attempt goes on to its end, so that the
 * next call finds the path. NULL is allowed. */
void tunnel_cancel(struct tunnel_call *c);

#endif /* P2P_TUNNEL_TUNNEL_H */
