/* SPDX-License-Identifier: MIT */
/* vigil: how one member of a cluster of trackers is, as a client sees it. A
 * member that is stopped or cut off keeps its connections, so only its silence
 * tells that another one would serve better. No I/O.
 */
#ifndef P2P_ENGINE_VIGIL_H
#define P2P_ENGINE_VIGIL_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

#include "util/contact.h"

struct err;

enum {
    VIGIL_OTHERS = 6,
    VIGIL_TICK_MS = 250,             /* between looks, while an answer is due */
    VIGIL_SILENT_MS = 1500,          /* longer than an election */
    VIGIL_BYTES_A_TICK = 128 * 1024, /* of a long line that it passes on */
    VIGIL_ASK_MS = 1000,             /* whether it takes changes again */
};

enum vigil_health { VIGIL_SILENT, VIGIL_READ_ONLY, VIGIL_WELL };

/* All zero: a tracker that stands alone, which is always well. */
struct vigil {
    bool is_member;
    struct contact self, others[VIGIL_OTHERS]; /* as the cluster calls them */
    size_t count;
    bool is_read_only, is_silent;
    int64_t current_at; /* when a read-only one last knew all; 0: unknown */
    int64_t quiet_ms;   /* that we have waited since its last sign of life */
    unsigned doubts;    /* of late; each doubles our patience */
    int64_t doubted_ms;
};

/* Take the answer to server.hello or server.ping; true when it is news. */
bool vigil_hear(struct vigil *v, json_t *result);

/* Take server.stale, at `now` seconds since 1970; true when it is news. */
bool vigil_hear_age(struct vigil *v, json_t *params, int64_t now);

/* A tick has passed without a sign of life. True when that makes it silent.
 * `bytes` is the length of the request that it owes an answer to. */
bool vigil_wait(struct vigil *v, size_t bytes, int64_t now_ms);

/* A sign of life. True when it was silent. */
bool vigil_wake(struct vigil *v);

enum vigil_health vigil_health(const struct vigil *v);

/* What it means that it is read-only; returns P2P_ENOMAJORITY. */
int vigil_explain(const struct vigil *v, int64_t now, struct err *e);

#endif /* P2P_ENGINE_VIGIL_H */
