/* SPDX-License-Identifier: MIT */
/* pending_run: starts an attempt at a pending download, resolves its name to a
 * version, and handles the result of its transfer. The steps in between are in
 * step_loop.h. Any function here may free the pending download. */
#ifndef P2P_ENGINE_PENDING_RUN_H
#define P2P_ENGINE_PENDING_RUN_H

#include "engine/sync/pending/pending_store.h"

/* Starts an attempt: finds the group if none was named, looks the item up in
 * the group's file list, and continues with step_loop_run(). */
void pending_run_begin(struct pending_item *o);

/* Like pending_run_begin(), without the lookup. `l` must be a listing that is
 * valid in the group, and `m` its manifest. Takes ownership of `m`. */
void pending_run_known(struct pending_item *o, const struct listing *l,
                       const char *publisher, struct manifest *m);

/* Takes the next step of a download in PENDING_STARTING. Safe to call at any
 * time: it does nothing while a callback is outstanding. */
void pending_run_continue(struct pending_item *o);

/* The hook core->pending->take_end: the transfer at `row` has ended the wait of
 * `o` with `code`. Returns true if the download goes on, so that its command
 * must not be answered yet. Otherwise `o` has been freed. */
bool pending_run_take_end(struct pending_item *o, const struct index_row *row,
                          int code, const char *why);

/* The version of `o` was replaced. Returns true if `o` now waits a few seconds
 * for the next version to be listed, and false if the caller must end it. */
bool pending_run_replaced(struct pending_item *o);

#endif /* P2P_ENGINE_PENDING_RUN_H */
