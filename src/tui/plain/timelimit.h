/* SPDX-License-Identifier: MIT */
/* timelimit: --timeout for one command. No I/O.
 *
 *   RUNNING --the limit--> CANCELING --the grace period--> UNANSWERED
 */
#ifndef P2P_TUI_TIMELIMIT_H
#define P2P_TUI_TIMELIMIT_H

#include <stdbool.h>
#include <stdint.h>

#include "msgq/command.h"

struct event;

enum { TIMELIMIT_GRACE_MS = 3000 /* for the answer to a cancellation */ };

enum timelimit_phase {
    TIMELIMIT_RUNNING,
    TIMELIMIT_CANCELING,
    TIMELIMIT_UNANSWERED,
};

struct timelimit {
    enum timelimit_phase phase;
    long seconds;     /* 0: no limit */
    int64_t until_ms; /* the end of the phase */
};

struct timelimit timelimit_start(long seconds, int64_t now_ms);

/* For poll(). */
int timelimit_left(const struct timelimit *t, int64_t now_ms);

/* True when the next phase has begun. */
bool timelimit_advance(struct timelimit *t, int64_t now_ms);

/* Add to the answer to a cancellation what work goes on. If `t` (or NULL) has
 * run out, it becomes a time-out. `runs_on`: the engine outlasts this process.
 */
void timelimit_explain(const struct timelimit *t, enum command_kind kind,
                       bool runs_on, struct event *reply);

#endif /* P2P_TUI_TIMELIMIT_H */
