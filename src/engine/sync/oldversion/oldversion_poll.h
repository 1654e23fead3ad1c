/* SPDX-License-Identifier: MIT */
/* oldversion_poll: sends a query about earlier versions to one or all online
 * peers of a group. Their addresses come from the tracker and from lan.h. */
#ifndef P2P_ENGINE_OLDVERSION_POLL_H
#define P2P_ENGINE_OLDVERSION_POLL_H

#include "engine/peers/member/endpoint.h"
#include "engine/sync/oldversion/oldversion_msg.h"

struct core;
struct oldversion_poll;

enum {
    OLDVERSION_POLL_PEERS = 64,       /* further peers are not asked */
    OLDVERSION_POLL_REACH_MS = 10000, /* for a peer to acknowledge the query */
    OLDVERSION_POLL_ANSWER_MS = 120000, /* for each chunk of the answer */
};

enum oldversion_poll_outcome {
    OLDVERSION_POLL_ANSWERED,
    OLDVERSION_POLL_UNREACHED,
};

struct oldversion_poll_answer {
    const struct endpoint *from;
    const char *user;
    enum oldversion_poll_outcome outcome;
    const uint8_t *data;
    size_t size; /* 0 if the peer has nothing to give */
};

/* `on_answer` runs once for each peer, with a borrowed answer; `on_done` after
 * the last. Neither runs inside oldversion_poll_start(). */
struct oldversion_poll_setup {
    struct core *core;
    const struct listing *newest;
    struct oldversion_msg_query query;
    const struct endpoint *only; /* the one peer to ask; NULL: all */
    void (*on_answer)(void *arg, const struct oldversion_poll_answer *a);
    void (*on_done)(void *arg); /* may free the poll */
    void *arg;
};

/* Send the query. The caller frees the poll with oldversion_poll_free(), which
 * also cancels it. */
struct oldversion_poll *
oldversion_poll_start(const struct oldversion_poll_setup *setup);

/* Ask the members who have the user's item `name` to list it again, if the
 * tracker has lost it. OLDVERSION_MSG_FOLDERS stands for all the user's
 * folders. Returns NULL if they cannot be asked now, as when the tracker is
 * offline. */
struct oldversion_poll *
oldversion_poll_relist(struct core *c, const char *group, const char *name,
                       void (*on_done)(void *arg), void *arg);

void oldversion_poll_free(struct oldversion_poll *p); /* NULL is allowed. */

#endif /* P2P_ENGINE_OLDVERSION_POLL_H */
