/* SPDX-License-Identifier: MIT */
/* corelab: a core without threads and network, for tests of what works on it.
 * Its session is played: calls to the tracker are kept until the test answers.
 */
#ifndef P2P_TESTS_CORELAB_H
#define P2P_TESTS_CORELAB_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

#include "engine/core/session/session.h"
#include "engine/core/state/core.h"

#define CORELAB_PIN \
    "1111111111111111111111111111111111111111111111111111111111111111"

enum { CORELAB_CALLS = 16, CORELAB_REQUESTS = 64 };

struct corelab_call {
    const char *method;
    json_t *params; /* reference; or NULL */
    session_answer_cb cb;
    void *arg;
};

struct corelab {
    struct core core;
    char *directory;
    bool is_logged_in;
    unsigned addresses; /* of the tracker; their ports count from 1 */
    struct corelab_call calls[CORELAB_CALLS]; /* that wait for an answer */
    unsigned call_count;
    char pin[SESSION_PIN_SIZE];         /* that was named last */
    void (*on_call)(struct corelab *l); /* after each; may be NULL */
    /* What the screen was told. */
    struct {
        unsigned count;
        int code;
        struct rows rows; /* of the last reply */
    } replies[CORELAB_REQUESTS];
    unsigned notices;
    /* What the engine was told. */
    unsigned groups_lost, user_changes, memberships;
};

/* anna is logged in, with a profile of her own. */
void corelab_init(struct corelab *l);
void corelab_close(struct corelab *l);

/* Run the loop for a few turns, in which it grants locks and fires timers. */
void corelab_run(struct corelab *l);

/* The oldest call that waits; it must be of this method. */
const struct corelab_call *corelab_call(struct corelab *l, const char *method);

/* Answer it; `result` (NULL: none) is taken. */
void corelab_answer(struct corelab *l, const char *method, int code,
                    json_t *result);

/* The only reply to a command, or that there is none yet. */
void corelab_assert_reply(struct corelab *l, uint64_t request, int code);
void corelab_assert_waits(struct corelab *l, uint64_t request);

#endif /* P2P_TESTS_CORELAB_H */
