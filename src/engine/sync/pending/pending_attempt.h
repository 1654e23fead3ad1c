/* SPDX-License-Identifier: MIT */
/* pending_attempt: one attempt to start a pending download, which ends with a
 * refusal, a deferral or a transfer. Private to this folder. */
#ifndef P2P_ENGINE_PENDING_ATTEMPT_H
#define P2P_ENGINE_PENDING_ATTEMPT_H

#include "engine/sync/pending/pending_store.h"

/* The argument for a callback, and the download that it is for; NULL when the
 * attempt was given up meanwhile. */
struct pending_attempt *pending_attempt_await(struct pending_item *o,
                                              bool asks_tracker);
struct pending_item *pending_attempt_resume(struct pending_attempt *a);

/* Is the user in a group that could have it? */
bool pending_attempt_has_group(struct pending_item *o);

/* What keeps its target from taking it, as last seen. */
enum pending_cause pending_attempt_disk_cause(const struct pending_item *o);
bool pending_attempt_is_tracker_away(int code);

/* The row of its version, unless that is only pending. */
struct index_row *pending_attempt_held(const struct pending_item *o);

/* Its command can be canceled from now on; the download is kept then. */
void pending_attempt_own(struct pending_item *o);

/* Answer its command, if one waits; the download goes on without. */
void pending_attempt_release(struct pending_item *o, int code,
                             const char *text);

/* It is about to wait for a transfer, which answers its command. */
void pending_attempt_hand_over(struct pending_item *o);

/* ---- Ends with the attempt's error; each may free the download ---- */

void pending_attempt_set_error(struct pending_item *o, int code,
                               const char *text);

/* A command gets the refusal. Without one the row stays, and shows it. */
void pending_attempt_refuse(struct pending_item *o);
void pending_attempt_defer(struct pending_item *o, enum pending_cause cause);

/* One of the two, by the error; the second sets that first. */
void pending_attempt_give_up(struct pending_item *o);
void pending_attempt_fail(struct pending_item *o, int code, const char *text);

#endif /* P2P_ENGINE_PENDING_ATTEMPT_H */
