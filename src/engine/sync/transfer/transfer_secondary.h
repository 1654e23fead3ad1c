/* SPDX-License-Identifier: MIT */
/* transfer_secondary: the transfer of a secondary ("further") copy. It is
 * filled from the other copies, and its disk may be exchanged. */
#ifndef P2P_ENGINE_TRANSFER_SECONDARY_H
#define P2P_ENGINE_TRANSFER_SECONDARY_H

#include "engine/local/index/indexrow.h"

struct core;
struct err;
struct transfer;

/* Fail the commands that wait for an unfinished main copy, before it becomes a
 * secondary one. */
void transfer_secondary_end_waits(struct transfer *t);

/* Find out on a worker which version lies at the path of a complete secondary
 * copy, since another disk may be mounted there. Switch the transfer to that
 * version, and call `then`. Call it before the files are opened. */
void transfer_secondary_identify(struct transfer *t,
                                 void (*then)(struct transfer *t));

/* Call when a download has been opened and has its role. Decides whether it is
 * filled from local copies. */
void transfer_secondary_opened(struct transfer *t);
/* Whether the secondary download `t` gets the swarm before that of the main
 * copy: it is awaited, and lacks less than half as much. */
bool transfer_secondary_goes_first(const struct transfer *t);

/* Copy the next batch of pieces from the other local copies, on a worker.
 * `on_end` is called with the error after a failure, or with NULL once all
 * files have their final names. Otherwise the reconciler takes the next
 * step. */
typedef void (*transfer_filled_cb)(struct transfer *t, const struct err *e);
void transfer_secondary_fill(struct transfer *t, transfer_filled_cb on_end);

#endif /* P2P_ENGINE_TRANSFER_SECONDARY_H */
