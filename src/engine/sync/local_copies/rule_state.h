/* SPDX-License-Identifier: MIT */
/* rule_state: the changes to a rule's request that all of its steps make. Its
 * public functions are declared in local_copies.h. */
#ifndef P2P_ENGINE_RULE_STATE_H
#define P2P_ENGINE_RULE_STATE_H

#include <stdint.h>

struct index_row;
struct local_copies;
struct rule_request;

/* A request that is due at once would keep the loop busy. */
enum { RULE_SOON_MS = 100 };

int64_t rule_state_now_ms(const struct rule_request *q);

/* Its download has failed: schedule a retry, with exponential backoff. `why` is
 * copied. */
void rule_state_fail(struct rule_request *q, const char *why);

/* Cancel its download if that is pending. A running one goes on by itself. */
void rule_state_cancel_download(struct rule_request *q);

/* Iterates over the requests of all rules for the item of `row`. Begin with
 * `after` NULL. */
struct rule_request *rule_state_next(const struct local_copies *all,
                                     const struct index_row *row,
                                     const struct rule_request *after);

/* End the backoff of a request that has failed. */
void rule_state_retry_now(struct rule_request *q);

#endif /* P2P_ENGINE_RULE_STATE_H */
