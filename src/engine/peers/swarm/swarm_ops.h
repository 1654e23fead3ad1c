/* SPDX-License-Identifier: MIT */
/* swarm_ops: the limits of a swarm, and what it tells whoever has it. */
#ifndef P2P_ENGINE_SWARM_OPS_H
#define P2P_ENGINE_SWARM_OPS_H

#include <stdbool.h>
#include <stdint.h>

struct peermsg_history;

enum {
    SWARM_PEERS_MAX = 200, /* connections for one item */
    /* Dial until this many are connected; a slow line has better things to
     * carry than more handshakes. More when they have nothing for us. */
    SWARM_PEERS_ENOUGH = 20,
    SWARM_PEERS_WANTED = 50,
    SWARM_REFUSED_MS = 600000, /* a user the owner dropped stays away */
};

/* What one connection carried since it was told of last. */
struct swarm_tally {
    char user[65];
    uint64_t down, up;              /* bytes of payload, */
    int64_t ms;                     /* in so long */
    int64_t faster_down, faster_up; /* its rates now, less those before */
    uint64_t brief_down, brief_up;  /* of those bytes: too brief for a rate */
    bool has_all;                   /* the other side */
    bool is_last;                   /* it has ended, */
    uint64_t total_up;              /* and got this much in all */
};

/* Calls up; all on the loop. Any may be NULL but on_stopped. */
struct swarm_ops {
    /* Somebody showed a key that no member has, and was refused. It may be that
     * of a new one. */
    void (*on_stranger)(void *arg);
    /* The history of `user` ends elsewhere than ours, or it wants a page, or
     * gives one. The swarm must not be changed inside this call. */
    void (*on_history)(void *arg, uint64_t ticket, const char *user,
                       const struct peermsg_history *h);
    /* Each second while a connection carries something, and at its end. */
    void (*on_tally)(void *arg, const struct swarm_tally *y);
    /* Before on_piece(): who gave most of it, or NULL, and the bytes that an
     * older version gave. */
    void (*on_given)(void *arg, uint32_t piece, const char *user,
                     uint32_t reused);
    void (*on_piece)(void *arg, uint32_t piece); /* verified and on disk */
    void (*on_readable)(void *arg); /* more may be, for swarm_read() */
    void (*on_complete)(void *arg); /* renamed; now serving */
    /* Loading stopped: P2P_ENOSPC (goes on by itself) or another code. code 0:
     * it goes on again. */
    void (*on_parked)(void *arg, int code, const char *why);
    /* Another program wrote to the files; what was bad is loaded again. May be
     * NULL. */
    void (*on_touched)(void *arg, const char *why);
    /* A peer sent bad data and is banned as a user. */
    void (*on_banned)(void *arg, const char *user, const char *address,
                      uint32_t piece);
    /* Needs more addresses (nobody has what is missing, or too few peers). */
    void (*on_hungry)(void *arg);
    void (*on_stopped)(void *arg); /* after swarm_stop(); now swarm_free() */
    /* A complete item cannot be read as it was hashed; nothing of it is
     * served any more. P2P_EVERIFY: a file changed, and blocks that still fit
     * are served on. May be NULL. */
    void (*on_unreadable)(void *arg, int code, const char *why);
    void (*on_empty)(void *arg); /* the last connection or dial ended */
};

#endif /* P2P_ENGINE_SWARM_OPS_H */
