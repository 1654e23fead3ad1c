/* SPDX-License-Identifier: MIT */
/* pending_run: resolves a pending download to a version, and handles its
 * transfer's result. Any function may free the pending download. */
#ifndef P2P_ENGINE_PENDING_RUN_H
#define P2P_ENGINE_PENDING_RUN_H

#include "engine/sync/pending/pending_store.h"

void pending_run_begin(struct pending_item *o);

/* The same for a version that counts; `m` is its manifest, and is taken. */
void pending_run_known(struct pending_item *o, const struct listing *l,
                       const char *publisher, struct manifest *m);

/* For any download in PENDING_STARTING, at any time. */
void pending_run_continue(struct pending_item *o);

/* For core->pending. */
bool pending_run_take_end(struct pending_item *o, const struct index_row *row,
                          int code, const char *why);

/* Its version is withdrawn. True when it waits a moment for the next. */
bool pending_run_withdrawn(struct pending_item *o);

#endif /* P2P_ENGINE_PENDING_RUN_H */
