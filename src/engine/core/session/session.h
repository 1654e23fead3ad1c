/* SPDX-License-Identifier: MIT */
/* session: the client's conversation with its trackers: one uplink to each
 * address of the list.
 *
 * Trackers are told apart by their pins (in hex). Addresses with one pin are
 * one tracker: one of them serves, and when it is lost another takes over at
 * once, with the calls that wait. Writes carry an operation id, so they take
 * effect once. Trackers with different pins have nothing to do with each other.
 * Members of a cluster name each other, so one address leads to all; another
 * also takes over from one that is silent or has no majority (vigil.h).
 *
 * The primary, also meant by the pin "", gets what belongs to no group yet. It
 * is that of the last login or session_use(); until there is an account, the
 * first that answers.
 */
#ifndef P2P_ENGINE_SESSION_H
#define P2P_ENGINE_SESSION_H

#include <jansson.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/core/session/uplink.h"

struct session;
struct loop;
struct profile;
struct contact;
struct err;

enum {
    SESSION_PIN_SIZE = 65,     /* bytes of a pin in hex, with its NUL */
    SESSION_GATHER_MS = 2000,  /* that a silent tracker holds up the others */
    SESSION_UNHEARD_MS = 1500, /* of those, without a packet from it */
    SESSION_GUESSES = 16,      /* addresses of one tracker that are tried */
    SESSION_PING_MS = 10000,   /* between pings, to all at once so that an idle
                                  client wakes up rarely; the tracker forgets us
                                  after 30 s */
    SESSION_HOME_MS = 500, /* at the start others wait so long for the tracker
                              of the last login */
};

struct session_ops {
    /* Connected, logged in or the problem changed. */
    void (*on_state)(void *arg);
    /* A push of the trackers; `params` is borrowed and may be NULL. */
    void (*on_push)(void *arg, const char *pin, const char *method,
                    json_t *params);
    /* A tracker was met for the first time and its pin is now remembered. */
    void (*on_new_pin)(void *arg, const char *address, const char *pin_hex);
    /* What a tracker says of the account; as in uplink.h. */
    void (*on_account)(void *arg, const struct uplink *u,
                       const struct greeting *g);
    /* We are logged in at address `n`, which knows nothing of us yet, or which
     * `serves` from now on. May be NULL. */
    void (*on_login)(void *arg, size_t n, bool serves);
};

struct session_setup {
    struct loop *loop;
    struct profile *profile;        /* borrowed: pins, account */
    const struct contact *trackers; /* copied; at least one */
    size_t tracker_count;
    const struct session_ops *ops;
    void *arg;
    int64_t call_ms;  /* 0: TIMEOUT_TRACKER */
    const char *from; /* borrowed: local address of calls; NULL: any */
};
/* An account that is at several trackers has all of them in the list. */
struct session *session_new(const struct session_setup *setup);
void session_start(struct session *s);

/* The members of a cluster besides the one that serves; returns how many. */
int session_others(const struct session *s, const char *pin,
                   struct contact *out, int room);

/* What is wrong although a tracker answers: 0, P2P_EUSAGE for a trackers file
 * of several clusters, or P2P_ENOMAJORITY. */
int session_trouble(const struct session *s, struct err *e);

/* Hang up for good: calls under way end with P2P_ECANCELED inside this call,
 * later ones when it is freed. */
void session_stop(struct session *s);

/* Close; calls under way end with P2P_ECANCELED. */
void session_free(struct session *s); /* NULL is allowed. */

/* The answer to a call. code 0: `result` (borrowed). Otherwise a P2P_E... code
 * and a sentence. */
typedef uplink_answer_cb session_answer_cb;

/* Call a method of the primary; `params` is taken (NULL: none). The answer
 * never comes inside this call. Without a connection it waits for one; it fails
 * with P2P_ENOTRACKER when every tracker of the list was tried in vain,
 * P2P_EPIN when a certificate changed, P2P_ETIMEDOUT. */
void session_call(struct session *s, const char *method, json_t *params,
                  session_answer_cb cb, void *arg);

/* A write at the tracker with `pin`: adds a fresh operation id as "op". */
void session_write(struct session *s, const char *pin, const char *method,
                   json_t *params, session_answer_cb cb, void *arg);

/* As session_call(), at the tracker with this pin and no other. */
void session_call_to(struct session *s, const char *pin, const char *method,
                     json_t *params, session_answer_cb cb, void *arg);

/* The same on a connection of its own that shows `key` (borrowed until the
 * answer). One at a time. */
void session_call_as(struct session *s, const char *pin, const struct key *key,
                     const char *method, json_t *params, session_answer_cb cb,
                     void *arg);

/* Call it at every address of it where we are logged in: as many answers come
 * as are returned. A connection that is lost ends its call with P2P_ECLOSED. */
size_t session_call_all(struct session *s, const char *pin, const char *method,
                        json_t *params, session_answer_cb cb, void *arg);

/* The same at tracker `n`, logged in or not. */
void session_call_at(struct session *s, size_t n, const char *method,
                     json_t *params, session_answer_cb cb, void *arg);

/* Before a command that needs all trackers: find out whose computer has gone
 * without a word. session_gather() waits for the outcome. */
void session_probe(struct session *s);

/* Wait until it is clear which of the account's trackers answer; `cb` may come
 * inside this call. */
void session_gather(struct session *s, session_answer_cb cb, void *arg);

/* Forget all answers wanted by `arg` (its owner goes away). */
void session_forget(struct session *s, const void *arg);

/* The profile has another account, password or none. */
void session_renew(struct session *s);

/* Keep the addresses of the account's trackers, the primary first. */
int session_save_trackers(const struct session *s, struct err *e);

/* ---- The primary --------------------------------------------------------- */

bool session_is_connected(const struct session *s);
bool session_is_logged_in(const struct session *s);
const char *session_tracker(const struct session *s); /* "host:port" */
const char *session_problem(const struct session *s); /* or NULL */
const char *session_pin(const struct session *s);     /* hex or NULL */
size_t session_primary(const struct session *s);

/* ---- The tracker with a pin ---------------------------------------------- */

bool session_is_in_at(const struct session *s, const char *pin);
/* And it has a majority, if it is a cluster. */
bool session_is_writable_at(const struct session *s, const char *pin);
/* "host:port"; the pin itself when no address is known. */
const char *session_address_at(const struct session *s, const char *pin);
/* The host alone, when no other tracker is there; and back, or NULL. */
const char *session_host_at(const struct session *s, const char *pin);
const char *session_pin_of(const struct session *s, const char *host);
int64_t session_time(const struct session *s, const char *pin); /* its clock */
/* From tracker_offline_text.h; or NULL. Borrowed until the loop runs on. */
const char *session_absence(const struct session *s, const char *pin);

/* tracker_offline_seconds_at() and tracker_offline_summary(). The first allows
 * a NULL `s`. */
int64_t session_absent_seconds(const struct session *s, const char *pin);
char *session_absence_summary(const struct session *s, const char *pin);
/* Why it does not let the account in, or NULL. */
const char *session_refusal_at(const struct session *s, const char *pin);

/* ---- The list ------------------------------------------------------------ */

size_t session_count(const struct session *s);
size_t session_connected(const struct session *s); /* how many are */
size_t session_answering(const struct session *s); /* and are not silent */
size_t session_logins(const struct session *s);    /* and are logged in */
const struct uplink *session_uplink(const struct session *s, size_t n);

/* The place of HOST:PORT, or session_count() when it is not in the list. */
size_t session_find(const struct session *s, const struct contact *c);

/* Add a tracker and dial it; P2P_EEXIST, P2P_ETOOBIG. */
int session_add(struct session *s, const struct contact *c, struct err *e);

/* Take tracker `n` out of the list; not the last one (P2P_EINVAL). */
int session_remove(struct session *s, size_t n, struct err *e);

/* An address, with the pin, that is tried while that tracker is away. The one
 * that answers takes the place of the others. */
void session_suggest(struct session *s, const struct contact *c);
bool session_is_guess(const struct session *s, size_t n);

/* As uplink_expect(). */
void session_expect(struct session *s, size_t n, const uint8_t half[16]);

/* Make tracker `n` the primary until it is lost. */
void session_use(struct session *s, size_t n);

/* This computer has other addresses than before. */
void session_moved(struct session *s);

/* Members who can be called do not answer either; session_absence() says so. */
void session_set_isolated(struct session *s, bool is_isolated);

/* The user has stopped the tracker with this pin, which this profile hosts;
 * once it is lost, session_absence() names `host start`. "": none is stopped.
 */
void session_set_stopped(struct session *s, const char *pin);
bool session_is_stopped_at(const struct session *s, const char *pin);

/* Dial all that are not connected, now. */
void session_retry(struct session *s);

#endif /* P2P_ENGINE_SESSION_H */
