/* SPDX-License-Identifier: MIT */
/* sessions: who is connected: by id, by user and by address. No I/O.
 *
 * The top (tracker/client.c) owns the connections and gives the functions
 * that send and close. Others keep session ids, not pointers: a session may
 * end while a mutation is on its way.
 */
#ifndef P2P_TRACKER_SESSIONS_H
#define P2P_TRACKER_SESSIONS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/queue.h>

#include "crypto/pubkey.h"
#include "tracker/online/place.h"
#include "tracker/state/record.h"
#include "util/ratelimit.h"

struct sessions;

enum {
    SESSIONS_MEETS = 600, /* a minute */
    SESSIONS_WATCHES = 4, /* groups; one for each screen of a client */
};

struct client_session {
    uint64_t id;
    char host[64];    /* the peer's address without port */
    char address[80]; /* with port, as it is shown to the client */
    struct place_reader reader;
    bool is_operator; /* came through the socket in the data directory */
    bool is_logged_in;
    char user_id[RECORD_ID];
    char user[65];
    char key[PUBKEY_SIZE];                     /* of its certificate, or "" */
    char watched[SESSIONS_WATCHES][RECORD_ID]; /* the newest first; or "" */
    char *offer;       /* of group.hosts, owned; or NULL */
    char computer[17]; /* of account.computer, or "" */
    bool has_announced;
    bool could_host;        /* a candidate of group.hosts */
    bool wants_peers;       /* has called group.peers */
    bool wants_escrows;     /* has called group.escrows */
    bool serves_recovery;   /* has called recovery.serve */
    bool is_ending;         /* sessions_trim() has chosen it */
    struct ratelimit meets; /* calls of reach.* */
    int64_t relay;          /* bytes a second that it offers to a new link */
    bool may_ask;           /* its user has not said whether to relay */
    bool lacks_relay;       /* it waits for a member's answer */
    int64_t asked_ms;       /* of the last reach.wanted to it; 0: never */
    unsigned pending;       /* requests that are not answered yet */
    int64_t opened_ms;
    int64_t last_ms;   /* last line */
    uint64_t answered; /* bytes of answers until now, and of what was read */
    uint64_t spent_us; /* the loop's time until now */
    size_t promised;   /* bytes of the answer that is being made */
    size_t unread;     /* bytes that wait to be sent to it */
    void *link;        /* of the top */
    TAILQ_ENTRY(client_session) by_use;
    LIST_ENTRY(client_session) of_user;
    LIST_ENTRY(client_session) of_host;
};

struct sessions_ops {
    /* Send a whole line; `line` is taken. */
    void (*send)(void *arg, struct client_session *s, char *line,
                 size_t length);
    /* The session's last request was answered: go on reading. */
    void (*on_idle)(void *arg, struct client_session *s);
    /* The session has logged in, or out. May be NULL. */
    void (*on_login)(void *arg, struct client_session *s);
    /* End the session, but not inside this call. */
    void (*end)(void *arg, struct client_session *s, const char *why);
};

struct sessions *sessions_new(const struct sessions_ops *ops, void *arg);
void sessions_free(struct sessions *t); /* no session is left */

struct client_session *sessions_add(struct sessions *t, const char *host,
                                    const char *address, int64_t now_ms);
void sessions_remove(struct sessions *t, struct client_session *s);
struct client_session *sessions_get(const struct sessions *t, uint64_t id);

/* Log in (out first when somebody else was), or out. Returns whether this was
 * the user's first, or last, session: he came online, or went offline. */
bool sessions_log_in(struct sessions *t, struct client_session *s,
                     const char *user_id, const char *user);
bool sessions_log_out(struct sessions *t, struct client_session *s);

/* When (seconds since 1970) a user who is offline was here last, as long as
 * this tracker runs; 0: not known. */
void sessions_set_seen(struct sessions *t, const char *user_id, int64_t when);
int64_t sessions_seen(const struct sessions *t, const char *user_id);

/* Whether it shows the list of a group. The oldest makes room. */
void sessions_watch(struct client_session *s, const char group_id[RECORD_ID],
                    bool on);
bool sessions_watches(const struct client_session *s, const char *group_id);

/* A line came: the session is alive. */
void sessions_touch(struct sessions *t, struct client_session *s,
                    int64_t now_ms);

/* The session that has been silent for the longest time, and the next one. */
struct client_session *sessions_first(const struct sessions *t);
struct client_session *sessions_next(const struct client_session *s);

/* The sessions of a user. */
struct client_session *sessions_of_user(const struct sessions *t,
                                        const char *user_id);
struct client_session *sessions_next_of_user(const struct client_session *s);

size_t sessions_count(const struct sessions *t);
size_t sessions_anonymous(const struct sessions *t);
size_t sessions_users(const struct sessions *t); /* users online */

/* Who has to leave so that an address (an IPv6 /64 is one) has fewer than `max`
 * sessions: the idlest that is not logged in, else the idlest of the account
 * with the most sessions. NULL when nobody has to, or nobody can. */
struct client_session *sessions_surplus(const struct sessions *t,
                                        const char *host, size_t max);

/* `s` has just logged in: when its user has more than `max` sessions now, the
 * idlest other one ends. */
void sessions_trim(struct sessions *t, struct client_session *s, size_t max);

/* End all sessions of a user. */
void sessions_dismiss(struct sessions *t, const char *user_id, const char *why);

/* End those that have another key than this one. */
void sessions_dismiss_others(struct sessions *t, const char *user_id,
                             const char *key, const char *why);

/* Send a copy of a line to a session, or to each session of a user. */
void sessions_send(struct sessions *t, struct client_session *s,
                   const char *line, size_t length);
void sessions_send_user(struct sessions *t, const char *user_id,
                        const char *line, size_t length);

/* The same as sessions_send, but `line` is taken. */
void sessions_send_take(struct sessions *t, struct client_session *s,
                        char *line, size_t length);

/* Count a request that is answered later, and its answer. */
void sessions_begin(struct client_session *s);
void sessions_end(struct sessions *t, struct client_session *s);

#endif /* P2P_TRACKER_SESSIONS_H */
