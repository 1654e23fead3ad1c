/* SPDX-License-Identifier: MIT */
/* request_run: starts an attempt at a pending download, resolves its name to a
 * version, and handles the result of its transfer. The steps in between are in
 * step_loop.h. Any function here may free the pending download. */
#ifndef P2P_ENGINE_REQUEST_RUN_H
#define P2P_ENGINE_REQUEST_RUN_H

#include "engine/sync/local_copies/request_store.h"

/* Starts an attempt: finds the group if none was named, looks the item up in
 * the group's file list, and continues with step_loop_run(). */
void request_run_begin(struct open_request *o);

/* Like request_run_begin(), without the lookup. `l` must be a listing that is
 * valid in the group, and `m` its manifest. Takes ownership of `m`. */
void request_run_known(struct open_request *o, const struct listing *l,
                       const char *publisher, struct manifest *m);

/* Takes the next step of a download in REQUESTS_STARTING. Safe to call at any
 * time: it does nothing while a callback is outstanding. */
void request_run_continue(struct open_request *o);

/* The hook core->pending->take_end: the transfer at `row` has ended the wait of
 * `o` with `code`. Returns true if the download goes on, so that its command
 * must not be answered yet. Otherwise `o` has been freed. */
bool request_run_take_end(struct open_request *o, const struct index_row *row,
                          int code, const char *why);

/* The version of `o` was replaced. Returns true if `o` now waits a few seconds
 * for the next version to be listed, and false if the caller must end it. */
bool request_run_replaced(struct open_request *o);

#endif /* P2P_ENGINE_REQUEST_RUN_H */
