/* SPDX-License-Identifier: MIT */
/* timelimit: the state machine behind --timeout, for one command. No I/O. At
 * the limit the caller cancels the command, and then gives the engine a grace
 * period to answer.
 *
 *    RUNNING --the limit--> CANCELING --the grace period--> UNANSWERED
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

/* Milliseconds until the phase ends, as a timeout for poll(); -1 if it never
 * does. */
int timelimit_left(const struct timelimit *t, int64_t now_ms);

/* Enter the next phase if the current one has ended. Returns whether it did. */
bool timelimit_advance(struct timelimit *t, int64_t now_ms);

/* Rewrite the `reply` to a canceled command so that it says what work
 * continues. If `t` (may be NULL) has run out, the reply's code becomes
 * P2P_ETIMEDOUT. `runs_on`: the engine keeps running after this process. */
void timelimit_explain(const struct timelimit *t, enum command_kind kind,
                       bool runs_on, struct event *reply);

#endif /* P2P_TUI_TIMELIMIT_H */
