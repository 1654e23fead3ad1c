/* SPDX-License-Identifier: MIT */
/* transfer_wait: commands that wait for a transfer: what they are answered,
 * and what they are told while nothing comes.
 */
#ifndef P2P_ENGINE_TRANSFER_WAIT_H
#define P2P_ENGINE_TRANSFER_WAIT_H

#include <stdbool.h>
#include <stdbool.h>
#include <stdint.h>

#include "engine/sync/transfer/transfer_ask.h"

struct core;
struct event;
struct item_record;
struct map;
struct storage;
struct waiting;

/* Taking a waiter frees it, and leaves its request to the caller. */
struct waiting *transfer_waiter_add(struct transfer *t, enum transfer_goal goal,
                                    uint64_t request);
void transfer_waiter_move(struct waiting *w, enum transfer_goal goal);
uint64_t transfer_waiter_take(struct waiting *w);

/* Take it, and report the failure to its pending download and its request. */
void transfer_waiter_refuse(struct waiting *w, int code, const char *why);

/* Which of the user's files `s` has renamed, or put into the trash. */
void transfer_tell_own_files(struct core *c, const struct item_record *r,
                             struct storage *s);

/* Answer with the transfer's row, at once. `request` 0: nobody. */
void transfer_reply_row(struct transfer *t, uint64_t request);

/* Answer `request` (0: nobody) together with those who wait. NULL when nobody
 * is to wait. */
struct waiting *transfer_answer_later(struct transfer *t, uint64_t request,
                                      const struct transfer_ask *ask);

/* Has the user changed one of `paths` (NULL: any), which therefore stays? */
bool transfer_has_changed(const struct transfer *t, const struct map *paths);
void transfer_refuse_changed(struct waiting *w);

/* For a `verify` that found damage, and a version that is shared no more. */
void transfer_refuse_unfit(struct transfer *t, uint64_t request);
void transfer_refuse_outdated(struct transfer *t, uint64_t request);

void transfer_refuse_waiters(struct transfer *t, enum transfer_goal goal,
                             int code, const char *why);
void transfer_refuse_all(struct transfer *t, int code, const char *why);

/* `reply` only reads the transfer. `request` 0: nobody. */
void transfer_when_settled(struct transfer *t, uint64_t request,
                           transfer_reply_fn reply);

/* For the reconciler: the first waiter, and all of them. */
void transfer_answer_complete(struct transfer *t);
void transfer_answer_settled(struct transfer *t);

/* For core->patience: say why those stand still that somebody waits for. */
void transfer_lose_patience(struct core *c);

/* Answer with the cause that its row has; or that there is none. */
void transfer_answer_why(struct transfer *t, uint64_t request);

/* The reply to a download of `t` that has succeeded, for core_post(). */
struct event *transfer_download_reply(struct transfer *t, uint64_t request);

#endif /* P2P_ENGINE_TRANSFER_WAIT_H */
