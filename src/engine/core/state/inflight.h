/* SPDX-License-Identifier: MIT */
/* inflight: the commands that have no answer yet, and how each is canceled.
 * No I/O. Functions ignore a request that is not in flight.
 */
#ifndef P2P_ENGINE_INFLIGHT_H
#define P2P_ENGINE_INFLIGHT_H

#include <stdbool.h>
#include <stdint.h>

struct inflight;

/* Stops the work of `owner`, and sees to a prompt answer. */
typedef void (*inflight_cancel_fn)(void *owner);

struct inflight *inflight_new(void);
void inflight_free(struct inflight *all); /* NULL is allowed. */

void inflight_begin(struct inflight *all, uint64_t request);

/* The present owner of a command, until the answer or the next owner. One that
 * passes the command on without an answer calls inflight_disown(). */
void inflight_own(struct inflight *all, uint64_t request,
                  inflight_cancel_fn cancel, void *owner);
void inflight_disown(struct inflight *all, uint64_t request, const void *owner);

/* The owner, if it is owned with this function; else NULL. */
void *inflight_owner(const struct inflight *all, uint64_t request,
                     inflight_cancel_fn cancel);

enum inflight_outcome {
    INFLIGHT_UNKNOWN,  /* answered already */
    INFLIGHT_STOPPING, /* its owner answers */
    INFLIGHT_UNOWNED,  /* the caller answers, with core_abandon() */
};
enum inflight_outcome inflight_cancel(struct inflight *all, uint64_t request);

/* Cancel every command that is owned with this function. */
void inflight_cancel_each(struct inflight *all, inflight_cancel_fn cancel);

/* A canceled command begins no further step. */
bool inflight_is_canceled(const struct inflight *all, uint64_t request);

/* It is answered ahead of its work, whose own answer is then not wanted. */
void inflight_abandon(struct inflight *all, uint64_t request);
bool inflight_is_abandoned(const struct inflight *all, uint64_t request);

/* Words for its answer, if that is a success and has none. */
void inflight_set_text(struct inflight *all, uint64_t request,
                       const char *text);
const char *inflight_text(const struct inflight *all, uint64_t request);

/* Its work has answered. */
void inflight_end(struct inflight *all, uint64_t request);

#endif /* P2P_ENGINE_INFLIGHT_H */
