/* SPDX-License-Identifier: MIT */
/* transfer_yield: a transfer gives way to a command that wants its files. */
#ifndef P2P_ENGINE_TRANSFER_YIELD_H
#define P2P_ENGINE_TRANSFER_YIELD_H

#include <stdbool.h>

struct core;
struct transfer;

/* Call when the copy's lock is requested, and after its release. */
void transfer_yield_begin(struct transfer *t);
void transfer_yield_end(struct transfer *t);

/* A share has ended. Continues the transfers that may have waited for one. */
void transfer_yield_end_for_share(struct core *c);

/* Whether it still writes to its files, or is being removed. */
bool transfer_yield_is_at_work(const struct transfer *t);

/* Whether its copy is about to get or lose the main role. `t` may be NULL. */
bool transfer_yield_may_change_main(const struct transfer *t);

#endif /* P2P_ENGINE_TRANSFER_YIELD_H */
