/* SPDX-License-Identifier: MIT */
/* uplink_internal: an uplink laid open to its own files: uplink.c acts,
 * uplink_timing.c says when, uplink_dht.c calls the tracker's name, and
 * uplink_facts.c and tracker_offline_text.c answer questions.
 */
#ifndef P2P_ENGINE_UPLINK_INTERNAL_H
#define P2P_ENGINE_UPLINK_INTERNAL_H

#include <sys/queue.h>

#include "crypto/pubkey.h"
#include "engine/core/session/uplink.h"
#include "util/buf.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/state.h"
#include "util/text.h"

enum uplink_state {
    UPLINK_IDLE,
    UPLINK_DIALING,
    UPLINK_HANDSHAKE,
    UPLINK_GREETING,
    UPLINK_READY,
    UPLINK_WAITING,
    UPLINK_ENDED,
};

struct uplink_call {
    TAILQ_ENTRY(uplink_call) link;
    int64_t id;
    char *method;
    json_t *params; /* kept until answered, to be sent again */
    uplink_answer_cb cb;
    void *arg;
    int64_t deadline_ms;
    size_t length;    /* of its line, once it was sent */
    bool sent;        /* on the connection there is now */
    bool was_sent;    /* on any connection: waits for the next one */
    bool is_repeated; /* and an earlier try may have had its effect */
    bool internal;    /* of the greeting: belongs to one connection */
    bool bound;       /* so does this one; its end is told */
    char *tied;       /* the only pin that may get it, or NULL */
};
TAILQ_HEAD(call_list, uplink_call);

/* Of tracker_offline_text.c; the same in all uplinks with one pin. */
struct uplink_away {
    char pin[2 * CONTACT_PIN_SIZE + 1]; /* whose row was read, or "" */
    char owner[TEXT_NAME_MAX + 1];      /* or "" */
    int64_t since;                      /* seconds since 1970; 0: it answers */
    bool was_seen;           /* to go; else it may have gone earlier */
    bool may_have_moved;     /* set only in the first of them */
    char text[ERR_TEXT_MAX]; /* or "" */
};

struct uplink_silence {
    struct timer *tick; /* runs while a packet or an answer is due */
    int64_t quiet_ms;
    int64_t rtt_ms;      /* of the last connection */
    bool is_unheard;     /* given up, and not connected since */
    struct dial *redial; /* beside one whose SYNs have become rare */
    bool is_hung; /* given up although its computer accepts connections */
    /* The probe: an empty connection, which a running tracker closes. */
    struct dial *probe;
    int probe_fd; /* or -1 */
    int64_t hung_ms, next_probe_ms;
};

struct uplink_dht {
    struct dht_dialer *calls;   /* NULL: it has no session, and calls no name */
    const struct uplinks *list; /* of that session */
    struct timer *due;          /* runs until the name is dialled */
    struct timer *wait;         /* runs while commands wait for it */
    struct dial *dial;
    void (*take)(struct uplink *u, int fd); /* the stream that it brings */
    bool is_used;    /* the connection, or the last one, is a stream of it */
    bool has_failed; /* since the tracker answered last */
    bool is_wanted;  /* the reader of a line waits for the whole attempt */
    unsigned empty_lines; /* still to be sent before the next ping */
};

struct uplink {
    struct state state;
    struct loop *loop;
    struct profile *profile;
    const struct uplink_ops *ops;
    void *arg;
    struct contact tracker;
    bool is_vain; /* every try since the last success failed */
    int64_t retry_ms;
    int64_t lost_ms;  /* since when it fails; 0: it never has */
    int64_t ready_ms; /* since when it is READY */
    struct tlsctx *tls;
    struct dial *dial;
    struct conn *conn;
    struct buf in;
    size_t searched; /* bytes of `in` that hold no newline */
    struct call_list calls;
    int64_t next_id;
    struct timer *retry;    /* runs in WAITING */
    struct timer *deadline; /* runs while calls wait */
    int64_t heard_ms, asked_ms, pinged_ms;
    const char *from;
    int64_t call_ms;   /* a call without an answer by then timed out */
    uint64_t sent_out; /* conn_bytes_out() when last looked at */
    bool logged_in;
    bool is_renewing;
    struct greeting greeting; /* of the last connection */
    const struct key *key;
    char shown[PUBKEY_SIZE]; /* the profile's key on this connection, or "" */
    char half[CONTACT_PIN_SIZE + 1];      /* of a line, or "" */
    char known[2 * CONTACT_PIN_SIZE + 1]; /* or "" */
    char address[CONTACT_HOST_MAX + 16];
    char pin[2 * CONTACT_PIN_SIZE + 1];
    int64_t cert_until;
    char *version;
    int64_t clock_ahead;           /* seconds, of the tracker's clock */
    char owner[TEXT_NAME_MAX + 1]; /* as its hello names him, or "" */
    struct uplink_away absence;
    struct uplink_silence silence;
    struct uplink_dht dht;
    char *problem;
    int problem_code;
    int32_t delay_ms;
    struct vigil vigil;
    struct timer
        *watch;       /* runs while a member owes an answer, or is read-only */
    size_t under_way; /* bytes to it, when last looked at */
};

/* Of uplink_pin.c: which certificate is taken, and which key it is shown. */
bool uplink_fits_line(const struct uplink *u, const char *pin);
bool uplink_is_acceptable(const struct uplink *u, const char *pin);
const struct key *uplink_key_for(void *arg, const uint8_t pin[32]);
void uplink_recall_pin(struct uplink *u);
void uplink_remember_pin(struct uplink *u);

/* Of uplink_dht.c; session_dht.h has the rules. */
void uplink_dht_open(struct uplink *u, struct dht_dialer *calls,
                     const struct uplinks *list);
void uplink_dht_start(struct uplink *u);
void uplink_dht_look(struct uplink *u); /* see that the name gets dialled */
void uplink_dht_want(struct uplink *u);
void uplink_dht_ready(struct uplink *u);
void uplink_dht_hang_up(struct uplink *u);
void uplink_dht_stop(struct uplink *u);
bool uplink_dht_keep_alive(struct uplink *u); /* true: it replaces this ping */

/* Of uplink_calls.c. Finishing a call takes it from the queue, calls its
 * callback, and frees it. */
void uplink_finish_call(struct uplink *u, struct uplink_call *c, int code,
                        const char *text, json_t *result);
void uplink_free_call(struct uplink_call *c);
void uplink_cancel_calls(struct uplink *u);

/* Set the timer to the earliest deadline of a call. */
void uplink_arm_deadline(struct uplink *u);

/* Fail the calls that are bound to a lost connection: at once, or in the next
 * turn of the loop. */
void uplink_end_bound_calls(struct uplink *u, const char *why);
void uplink_expire_bound_calls(struct uplink *u);

/* Of uplink_facts.c. The known pin, else the half that a line names, else "".
 */
const char *uplink_dht_pin(const struct uplink *u);
bool uplink_dht_has_pin(const struct uplink *u, const char *pin);
const struct uplink *uplink_dht_caller(const struct uplink *u);
const char *uplink_dht_name(const struct uplink *u);    /* or NULL */
const char *uplink_dht_failure(const struct uplink *u); /* or NULL */

/* The name is needed and has not failed yet, and commands wait for it. */
bool uplink_dht_is_awaited(const struct uplink *u);

/* The profile's account at its tracker; NULL with a key of its own. */
const struct deposit *uplink_deposit(const struct uplink *u);

/* Nothing has answered; other problems come from something that does. */
bool uplink_is_silent(const struct uplink *u);

/* The pause before the next dial. */
int64_t uplink_next_delay(struct uplink *u, bool was_ready);

/* Something was sent. Then, at each tick: has the silence lasted too long? */
void uplink_watch_silence(struct uplink *u);
bool uplink_count_silence(struct uplink *u);
void uplink_end_probe(struct uplink *u);

/* P2P_ENOTSUP, with the side that must be upgraded. */
int uplink_explain_mismatch(const struct uplink *u, bool is_tracker_newer,
                            struct err *e);

#endif /* P2P_ENGINE_UPLINK_INTERNAL_H */
