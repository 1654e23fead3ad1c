/* SPDX-License-Identifier: MIT */
/* letter: what travels between p2p-dl and p2p-serve; plain data and references.
 */
#ifndef P2P_ENGINE_LETTER_H
#define P2P_ENGINE_LETTER_H

#include "engine/peers/swarm/swarm.h"
#include "msgq/rows.h"
#include "net/opening.h"
#include "wire/peermsg.h"

struct server_item_stats;

enum letter_kind {
    LETTER_SERVE,       /* to p2p-serve: hash, content, membership */
    LETTER_EXPECT,      /* hash, membership */
    LETTER_WITHDRAW,    /* hash */
    LETTER_MEMBERSHIP,  /* membership */
    LETTER_CLOSE_GROUP, /* why: its name, or NULL */
    LETTER_REST,        /* hash */
    LETTER_ASK,         /* detail, cb, arg */
    LETTER_TAKE,        /* fd, is_relayed */
    LETTER_MOVED,
    LETTER_STOP,
    LETTER_ASK_TAKERS, /* takers_cb, arg */
    LETTER_DROP,       /* hash, user */
    LETTER_HISTORY, /* both ways: hash, ticket, history; up: user, membership */
    LETTER_INCOMING, /* to p2p-dl: hash, parcel, handshake */
    LETTER_WANTED,   /* hash */
    LETTER_RESTED,   /* hash, total_up, is_busy */
    LETTER_CHANGED,  /* hash, why */
    LETTER_STRANGER, /* membership */
    LETTER_OPENING,  /* fd, opening */
    LETTER_BUSY,
    LETTER_CARGO,  /* both ways: cargo */
    LETTER_TALLY,  /* hash, tally */
    LETTER_STATS,  /* items, count, peers, cb, arg */
    LETTER_TAKERS, /* peers, takers_cb, arg */
};

struct letter {
    enum letter_kind kind;
    uint8_t hash[32];
    struct content *content;
    struct membership *membership;
    struct conn *parcel;
    uint8_t handshake[PEERMSG_HANDSHAKE];
    int fd; /* or -1 */
    struct opening opening;
    void *cargo; /* of a ferry */
    char *why;
    char *user;
    uint64_t ticket, total_up;
    struct peermsg_history *history;
    struct swarm_tally tally;
    bool has_detail, is_relayed, is_busy;
    void (*cb)(void *arg, const struct server_item_stats *items, size_t count,
               struct rows *peers);
    void (*takers_cb)(void *arg, struct rows *takers);
    void *arg;
    struct server_item_stats *items;
    struct swarm_stats *stats;
    size_t count;
    struct rows peers;
};

/* `hash` may be NULL. */
struct letter *letter_new(enum letter_kind kind, const uint8_t *hash);
struct letter *letter_of_history(const uint8_t *hash, uint64_t ticket,
                                 const struct peermsg_history *h);
void letter_free(void *message); /* with all that it still holds */

#endif /* P2P_ENGINE_LETTER_H */
