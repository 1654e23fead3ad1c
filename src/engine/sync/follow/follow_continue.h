/* SPDX-License-Identifier: MIT */
/* follow_continue: `follow --continue`: the download of an orphan becomes an
 * older version of the item that continues it, with its history. Any rule or
 * command then updates it where it lies.
 *
 *   the claim -> both items' rows are forgotten -> the orphan's base is stored
 *   as a row of the new item
 */
#ifndef P2P_ENGINE_FOLLOW_CONTINUE_H
#define P2P_ENGINE_FOLLOW_CONTINUE_H

#include "engine/core/state/task.h"

struct follows;
struct handover;

/* A `follow` command until its rule is made. */
struct pending_follow {
    struct task task;
    char *usual;               /* the download directory of who asked */
    struct handover *handover; /* or NULL */
};

/* `orphan` has group, `by` and name. */
typedef void (*follow_continue_cb)(struct pending_follow *p,
                                   const struct listing *orphan);

/* The last call of a step of the task. A failure ends the task; else it is
 * committed when `cb` comes. */
void follow_continue(struct pending_follow *p, struct follows *all,
                     const struct listing *successor, follow_continue_cb cb);

/* For the task's `clear`. */
void follow_continue_clear(struct pending_follow *p);

#endif /* P2P_ENGINE_FOLLOW_CONTINUE_H */
