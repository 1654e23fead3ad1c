/* SPDX-License-Identifier: MIT */
/* sum_requests: a download's requests for the rolling sums of the samples
 * (store/shiftmap.h) in its pieces. Any peer that has a piece may be asked, and
 * a second one when the first is slow. */
#ifndef P2P_ENGINE_SUM_REQUESTS_H
#define P2P_ENGINE_SUM_REQUESTS_H

#include <stdbool.h>
#include <stdint.h>

struct bitfield;
struct member;
struct peermsg_sums;
struct sum_requests;
struct swarm;

struct sum_requests *sum_requests_new(struct swarm *s);
void sum_requests_free(struct sum_requests *q);

/* Want the sums of a piece, if it has samples; or no longer. */
void sum_requests_want(struct sum_requests *q, uint32_t piece);
void sum_requests_drop(struct sum_requests *q, uint32_t piece);

/* The pieces whose sums are wanted and have not come. */
const struct bitfield *sum_requests_lacking(const struct sum_requests *q);

/* Whether `m` is connected, and we may download from it now. */
bool sum_requests_is_usable(const struct member *m);
/* Whether `m` has the extension, and has not failed to answer. */
bool sum_requests_is_able(const struct member *m);

/* Drop the requests that have timed out, and send new ones. Returns whether any
 * is under way. */
bool sum_requests_send(struct sum_requests *q);

/* Whether an answer is overdue, and such delays have added up to a timeout. A
 * peer can answer each request just in time, and so avoid its own timeout. */
bool sum_requests_are_slow(const struct sum_requests *q);

/* Take an answer or a rejection. Returns true if it has the sums of a request,
 * and some of them were lacking. */
bool sum_requests_take(struct sum_requests *q, struct member *m,
                       const struct peermsg_sums *answer);

/* Drop all requests that were sent to `m`, which is leaving. */
void sum_requests_forget(struct sum_requests *q, struct member *m);

#endif /* P2P_ENGINE_SUM_REQUESTS_H */
