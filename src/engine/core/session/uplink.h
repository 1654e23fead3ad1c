/* SPDX-License-Identifier: MIT */
/* uplink: the connection to one tracker: dial, TLS with a pinned certificate,
 * log in by the member key, calls, pushes, and reconnecting.
 *
 *   IDLE --uplink_start--> DIALING --connected--> HANDSHAKE --pin fits-->
 *   GREETING --hello answered--> READY
 *   any --uplink_renew--> WAITING
 *   any --lost or refused--> WAITING --timer or uplink_hurry--> DIALING
 *   any --uplink_stop--> ENDED
 *
 * The key is shown only to a pin where the profile has its account. Greeting
 * brings the account to a tracker that lacks it, or its newest password.
 *
 * Calls survive a lost connection: they are sent again on the next one, or are
 * handed over to another tracker. engine/core/session/session.h keeps one of
 * these for each tracker of the list.
 */
#ifndef P2P_ENGINE_UPLINK_H
#define P2P_ENGINE_UPLINK_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

#include "engine/core/session/greeting.h"
#include "engine/core/session/vigil.h"
#include "util/package.h"

struct uplink;
struct loop;
struct profile;
struct contact;
struct key;

enum {
    UPLINK_RETRY_MIN_MS = 250,
    UPLINK_STABLE_MS = 5000, /* after so long the first retry is quick again */
    UPLINK_RETRY_SOON_MS = 2000,  /* the longest pause at first, */
    UPLINK_SPARE_SOON_MS = 5000,  /* or while another tracker serves us; */
    UPLINK_RETRY_SHARE = 8,       /* later this part of its absence, */
    UPLINK_RETRY_MAX_MS = 120000, /* up to this */
};

struct uplink_ops {
    /* A connection stands, but nothing was said yet. */
    void (*on_open)(void *arg, struct uplink *u);
    /* Ready, lost, logged in, or the problem changed. */
    void (*on_state)(void *arg, struct uplink *u);
    /* A push of the tracker; `params` is borrowed and may be NULL. Its
     * "said_by" is set to uplink_far_end(). */
    void (*on_push)(void *arg, struct uplink *u, const char *method,
                    json_t *params);
    /* The tracker was met for the first time and its pin is now remembered. */
    void (*on_new_pin)(void *arg, struct uplink *u);
    /* The greeting has brought news of the account. */
    void (*on_account)(void *arg, struct uplink *u, const struct greeting *g);
    /* Does another tracker serve us meanwhile? Then retries may be slower. */
    bool (*is_spare)(void *arg, struct uplink *u);
};

struct uplink_setup {
    struct loop *loop;
    struct profile *profile;       /* borrowed: pins, account */
    const struct contact *tracker; /* copied */
    const struct uplink_ops *ops;
    void *arg;
    int64_t call_ms;
    const char *from;      /* borrowed: local address of calls; NULL: any */
    const struct key *key; /* borrowed: shown instead of the profile's, to the
                              pin of `tracker` */
};
struct uplink *uplink_new(const struct uplink_setup *setup);
void uplink_start(struct uplink *u);

/* Hang up for good: calls under way end with P2P_ECANCELED inside this call,
 * later ones when it is freed. */
void uplink_stop(struct uplink *u);
void uplink_free(struct uplink *u); /* NULL is allowed. */

typedef void (*uplink_answer_cb)(void *arg, int code, const char *text,
                                 json_t *result);

/* Call a method; `params` is taken (NULL: none). The answer never comes inside
 * this call. Without a connection it waits for one. */
void uplink_call(struct uplink *u, const char *method, json_t *params,
                 uplink_answer_cb cb, void *arg);

/* The same for what only the tracker with `pin` may be handed. */
void uplink_call_tied(struct uplink *u, const char *pin, const char *method,
                      json_t *params, uplink_answer_cb cb, void *arg);

/* The same for what means this connection only: it is sent at once, and ends
 * with P2P_ECLOSED when the connection is lost or is not ready. */
void uplink_call_now(struct uplink *u, const char *method, json_t *params,
                     uplink_answer_cb cb, void *arg);

/* Forget all answers wanted by `arg`. */
void uplink_forget(struct uplink *u, const void *arg);

/* Calls that wait for `from` are made by `to` from now on, with the same
 * parameters; `with_sent`: also those that are under way. */
void uplink_hand_over(struct uplink *from, struct uplink *to, bool with_sent);

/* End calls that were never sent (all with P2P_EPIN, or if it is unheard) with
 * a code and text. */
void uplink_fail_calls(struct uplink *u, int code, const char *text);

/* Do not wait for the next try. */
void uplink_hurry(struct uplink *u);

/* This computer has other addresses than before: dial anew where the old one
 * was in use, or may be. */
void uplink_moved(struct uplink *u);

/* Ask for a sign of life, and hang up when there was none for too long. */
void uplink_ping(struct uplink *u);

/* Hang up if not even its computer has answered for `ms`. */
void uplink_drop_unheard(struct uplink *u, uint32_t ms);

/* Its computer has acknowledged no packet for some seconds, or it hangs. Each
 * call then waits only for one new dial. The second is for a further address.
 */
bool uplink_is_unheard(const struct uplink *u);
void uplink_inherit_silence(struct uplink *u, const struct uplink *of);

/* The profile has another account, password or none: connect anew if this
 * tracker is concerned. That is no loss, and on_state comes when it is over. */
void uplink_renew(struct uplink *u);
bool uplink_is_renewing(const struct uplink *u);

/* A line names the first half of the pin: one that fits is taken, and no other
 * that is not known. */
void uplink_expect(struct uplink *u, const uint8_t half[16]);

bool uplink_is_ready(const struct uplink *u);     /* connected and greeted */
bool uplink_is_logged_in(const struct uplink *u); /* now, or when last ready */
bool uplink_is_open(const struct uplink *u);      /* there is a connection */

/* Every try since the last success, or since uplink_hurry, was in vain. */
bool uplink_is_vain(const struct uplink *u);

/* The account is there, and it did not refuse the key. */
bool uplink_may_know_us(const struct uplink *u);

/* Of its cluster, as of the last connection; on_state tells changes. */
const struct vigil *uplink_vigil(const struct uplink *u);

const struct contact *uplink_contact(const struct uplink *u);
const char *uplink_address(const struct uplink *u); /* "host:port" */
const char *uplink_version(const struct uplink *u); /* or NULL */
const char *uplink_problem(const struct uplink *u); /* or NULL */
int uplink_problem_code(const struct uplink *u);
/* Of its tracker, by tracker_offline_text.h; each may be NULL. */
const char *uplink_absence(const struct uplink *u);
const char *uplink_owner(const struct uplink *u);
const char *uplink_refusal(const struct uplink *u); /* or NULL */
/* Hex or NULL: the pin that it showed last, and the one that it must show. */
const char *uplink_pin(const struct uplink *u);
const char *uplink_known_pin(const struct uplink *u);
int64_t uplink_time(const struct uplink *u); /* its clock */
/* End of its certificate, seconds since 1970; 0 before it was ever met. */
int64_t uplink_cert_until(const struct uplink *u);

/* While it is ready: "ip:port" of the tracker, and the port at this end. */
const char *uplink_far_end(const struct uplink *u);
uint16_t uplink_own_port(const struct uplink *u);

/* loop_now_ms() at its last sign of life; 0: none yet. */
int64_t uplink_heard_ms(const struct uplink *u);

int32_t uplink_delay_ms(const struct uplink *u); /* -1 unknown */

#endif /* P2P_ENGINE_UPLINK_H */
