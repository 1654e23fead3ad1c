/* SPDX-License-Identifier: MIT */
/* dialer: gets swarms their connections to other computers. For each computer
 * and group it climbs the ladder once (ladder.h) and keeps one trunk, on which
 * every item gets a channel. A program that knows no trunks gets a connection
 * for each item.
 *
 * When a better way comes up, the channels of the worse one end with
 * TRUNK_SWITCHED: who asks again then has a new one at once.
 */
#ifndef P2P_ENGINE_DIALER_H
#define P2P_ENGINE_DIALER_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/peers/policy/ladder.h"

struct conn;
struct dialer;
struct dialer_wish;
struct endpoint;
struct loop;
struct membership;

enum {
    DIALER_MOVED_MS = 2000, /* silence of one who has new addresses */
    DIALER_DOUBT_MS = 3000, /* of complaints, until another trunk is sought */
    DIALER_CRAWL = 16384,   /* bytes a second; a relay should bring more */
    DIALER_CALM_MS = 60000, /* after that: the giver may be the slow one */
};

/* Meetings and relays; as in reach_ask.h. */
typedef void (*dialer_helped_cb)(void *arg, int fd, const char *via);
struct dialer_help {
    void *(*ask)(void *arg, enum rung r, const char *group, const char *key,
                 dialer_helped_cb cb, void *cb_arg);
    void (*cancel)(void *ask);
    bool (*is_hard)(void *arg, const char *group, const struct endpoint *p);
    /* The group's tracker is on the loopback, so calls there are free. */
    bool (*is_local)(void *arg, const char *group);
    bool (*has_udp)(void *arg, const char *group); /* as in ladder_hints */
};

struct dialer_setup {
    struct loop *loop;
    const char *from;       /* local address of calls, copied; NULL: any */
    const uint8_t *peer_id; /* 20 bytes, copied */
    const struct dialer_help *help; /* NULL: it only calls */
    void *arg;
};
struct dialer *dialer_new(const struct dialer_setup *setup);
void dialer_free(struct dialer *d); /* after all wishes; NULL is allowed */

/* Never inside dialer_want(). The wish is gone with one of the first two. */
struct dialer_wish_ops {
    /* Open, to a member, and nothing is said yet; taken. */
    void (*on_conn)(void *arg, struct conn *c);
    /* `was_answered`: somebody was there, but would not, or was the wrong one.
     */
    void (*on_failed)(void *arg, bool was_answered);
    void (*on_stranger)(void *arg); /* showed a key that no member has */
};

/* A connection for the item with this hash. Of `to` the key may be "", and
 * without an id it is only called. */
struct dialer_wish *dialer_want(struct dialer *d, struct membership *m,
                                const uint8_t hash[32],
                                const struct endpoint *to,
                                const struct dialer_wish_ops *ops, void *arg);
void dialer_cancel(struct dialer_wish *w); /* no callback */

/* Each second in which this computer keeps a swarm waiting. When its trunk is
 * silent, or crawls through a relay, another is sought. The old one is kept
 * until that is there: it may recover, and be the only way. */
void dialer_complain(struct dialer *d, const struct membership *m,
                     const uint8_t hash[32], const char *key);

/* The group has changed: trunks to keys that are gone are cut. */
void dialer_set_membership(struct dialer *d, struct membership *m);

/* Forget waiting times: what failed is tried at the next wish, and better ways
 * than a relay now. */
void dialer_hurry(struct dialer *d);

/* The same when this computer has other addresses; what hangs on one that is
 * gone ends. */
void dialer_moved(struct dialer *d);

/* What was begun since the start, whatever came of it. NULL is allowed. */
struct dialer_counts {
    uint64_t handshakes, meetings, relays;
};
struct dialer_counts dialer_counts(const struct dialer *d);

#endif /* P2P_ENGINE_DIALER_H */
