/* SPDX-License-Identifier: MIT */
/* request_attempt: one attempt to start a pending download, which ends with a
 * refusal, a deferral or a transfer. Private to this folder. */
#ifndef P2P_ENGINE_REQUEST_ATTEMPT_H
#define P2P_ENGINE_REQUEST_ATTEMPT_H

#include "engine/sync/local_copies/request_store.h"

/* Gives `o` a new attempt, and moves it to REQUESTS_STARTING. */
void request_attempt_begin(struct open_request *o);

/* Whether `o` goes on with the next version when its own is replaced. If so,
 * the second function has it wait a few seconds for that to be listed. */
bool request_attempt_takes_next(const struct open_request *o);
void request_attempt_await_next(struct open_request *o);

/* Marks the attempt as waiting for a callback, and returns that callback's
 * argument. `asks_tracker` says whether the wait may be for the tracker. */
struct request_attempt *request_attempt_await(struct open_request *o,
                                              bool asks_tracker);
/* The callback calls this first. Returns the download, or NULL if the attempt
 * was abandoned meanwhile; `a` is freed in that case. */
struct open_request *request_attempt_resume(struct request_attempt *a);

/* Whether the user is in the download's group, or in any group if it has none
 * yet. Updates `o->group` if the group's local name has changed. */
bool request_attempt_has_group(struct open_request *o);

/* Whether the error `code` means that the tracker is unavailable. */
bool request_attempt_is_tracker_away(int code);

/* Returns the row of the main copy of the wanted version, or NULL. Never the
 * row of a pending download. */
struct index_row *request_attempt_held(const struct open_request *o);

/* Takes over the cancellation of the download's command. A cancel answers the
 * command, and keeps the download pending if it can be stored. */
void request_attempt_own(struct open_request *o);

/* Answers the download's command, if one waits, and detaches it. The download
 * itself is not ended. */
void request_attempt_release(struct open_request *o, int code,
                             const char *text);

/* Moves the download to REQUESTS_RUNNING and removes its pending row. Call it
 * just before waiting for the transfer, which then answers the command. */
void request_attempt_hand_over(struct open_request *o);

/* ---- Ends with the attempt's error; each may free the download ---- */

/* Only sets the attempt's error. If `text` is NULL, a standard message for
 * `code` is used. */
void request_attempt_set_error(struct open_request *o, int code,
                               const char *text);

/* Fails the download. A waiting command gets the error, and the download is
 * dropped. Otherwise the failure is tallied and the row stays to show it,
 * unless the download is a follow rule's, or its resolved item no longer exists
 * (P2P_ENOENT). */
void request_attempt_refuse(struct open_request *o);
/* Holds the download until `cause` is gone, and tells a waiting command that it
 * is kept. Drops the download if it cannot be stored. */
void request_attempt_defer(struct open_request *o, enum obstacle cause);

/* Defers the download if it only lacks the tracker or a login, and otherwise
 * refuses it. */
void request_attempt_give_up(struct open_request *o);
/* request_attempt_set_error(), then request_attempt_give_up(). */
void request_attempt_fail(struct open_request *o, int code, const char *text);

#endif /* P2P_ENGINE_REQUEST_ATTEMPT_H */
