/* SPDX-License-Identifier: MIT */
/* transfer_wait: commands that wait until an item is complete: what they are
 * answered, the copy they may want elsewhere, and what they are told while
 * nothing comes. Also what was asked too early, and is done a little later.
 */
#ifndef P2P_ENGINE_TRANSFER_WAIT_H
#define P2P_ENGINE_TRANSFER_WAIT_H

#include <stdbool.h>
#include <stdbool.h>
#include <stdint.h>

struct bitfield;
struct core;
struct item_record;
struct storage;
struct transfer;
struct transfer_ask;

/* Which of the user's files `s` has renamed, or put into the trash. */
void transfer_tell_own_files(struct core *c, const struct item_record *r,
                             struct storage *s);

/* Answer with the transfer's row, at once. `request` 0: nobody. */
void transfer_reply_row(struct transfer *t, uint64_t request);

/* Answer `request` (0: nobody) together with those who wait. When a place is
 * named where the item does not lie, it is copied there first. */
void transfer_answer_later(struct transfer *t, uint64_t request,
                           const struct transfer_ask *ask /* or NULL */);
void transfer_answer_waiters(struct transfer *t, int code, const char *why);

bool transfer_is_elsewhere(const struct transfer *t,
                           const struct transfer_ask *ask);

/* Has the user changed one of `files` (NULL: any), which therefore stays? */
bool transfer_has_changed(const struct transfer *t,
                          const struct bitfield *files);
void transfer_refuse_changed(struct transfer *t, uint64_t request,
                             bool was_complete);

/* Wait like those; `then` is postponed in place of a success. */
void transfer_when_complete(struct transfer *t, uint64_t request,
                            void (*then)(struct transfer *t, uint64_t request));
void transfer_cancel_copies(struct core *c);

/* Do `act` with the next transfer_do_postponed(); or refuse all of them, since
 * the item goes away or could not be opened. */
struct postponed *transfer_postpone(struct transfer *t, uint64_t request,
                                    void (*act)(struct transfer *t,
                                                uint64_t request));
void transfer_do_postponed(struct transfer *t);
void transfer_refuse_postponed(struct transfer *t, int code, const char *why);

/* For core->patience: say why those stand still that somebody waits for. */
void transfer_lose_patience(struct core *c);

/* Answer with the cause that its row has; or that there is none. */
void transfer_answer_why(struct transfer *t, uint64_t request);

#endif /* P2P_ENGINE_TRANSFER_WAIT_H */
