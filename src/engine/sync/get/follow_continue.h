/* SPDX-License-Identifier: MIT */
/* follow_continue: implements `follow --continue`. An orphan is an item whose
 * author has left the group, and its successor is another member's item that
 * continues it. Our copy of the orphan becomes an outdated version of the
 * successor, and keeps its history. Any rule or command then updates it in
 * place.
 *
 *   1. Fetch the successor's manifest, which names the former authors.
 *   2. Forget the download rows of both items.
 *   3. Store the orphan's base (item_base.h) as a row of the successor.
 */
#ifndef P2P_ENGINE_FOLLOW_CONTINUE_H
#define P2P_ENGINE_FOLLOW_CONTINUE_H

#include "engine/sync/get/follow_task.h"

struct follows;

/* Only `group`, `by` and `name` of `orphan` are valid. */
typedef void (*follow_continue_cb)(struct follow_task *p,
                                   const struct listing *orphan);

/* Hand the orphan's copy, if there is one, over to `successor`. Must be the
 * last call in a step of the task. A failure ends the task. On success `cb`
 * runs, and the task is committed (task_commit()). */
void follow_continue(struct follow_task *p, struct follows *all,
                     const struct listing *successor, follow_continue_cb cb);

/* Unlock and free `p->handover`, if any. Call it from the task's `clear`. */
void follow_continue_clear(struct follow_task *p);

#endif /* P2P_ENGINE_FOLLOW_CONTINUE_H */
