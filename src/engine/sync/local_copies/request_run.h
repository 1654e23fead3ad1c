/* SPDX-License-Identifier: MIT */
/* request_run: starts an attempt at a request, and resolves its name to a
 * version. step_loop.h goes on from there. Any function here may free the
 * request. */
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

#endif /* P2P_ENGINE_REQUEST_RUN_H */
