/* SPDX-License-Identifier: MIT */
/* transfer_choice: which files of an item are loaded, and in which order.
 *
 * A transfer is complete when the chosen files are here, and is served like any
 * other. When more are chosen it is closed and opened anew:
 *
 *   any --transfer_choice_add--> QUEUED --nothing uses it--> OPENING
 */
#ifndef P2P_ENGINE_TRANSFER_CHOICE_H
#define P2P_ENGINE_TRANSFER_CHOICE_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/local/store/filejob.h"
#include "engine/local/store/itemrecord.h"

struct transfer;

/* Load from the beginning to the end, or the rarest first. Both answer. */
void transfer_choice_in_order(struct transfer *t, uint64_t request);
void transfer_choice_any_order(struct transfer *t, uint64_t request);

/* For transfer.c. False when these files are here, or on their way. Otherwise
 * transfer_choice_reopen() is due once nothing uses its files. */
bool transfer_choice_add(struct transfer *t, const struct bitfield *files);
void transfer_choice_reopen(struct transfer *t, filejob_opened_cb on_opened);

/* Whether it selects every file that its filter does not exclude. */
bool transfer_choice_is_filter_only(const struct transfer *t);

/* Whether its selection only names single files, as `get` of one photo does. */
bool transfer_choice_is_look(const struct transfer *t);

/* Whether it is partial for another reason than a lack of consent. */
bool transfer_choice_leaves_out(const struct transfer *t);

/* Whether a command waits for the selected files. `t` may be NULL. */
bool transfer_choice_is_awaited(const struct transfer *t);

/* Its user has now agreed to its hidden names. */
void transfer_choice_note_consent(struct transfer *t);

/* Its filter with the changes that wait, or NULL; selection_clear(). */
struct file_selection *transfer_choice_filter(const struct transfer *t);
/* False if they change nothing; else it is opened again. NULL is allowed. */
bool transfer_choice_change_filter(struct transfer *t,
                                   const struct file_selection *changes);

/* Whether this open download was never complete, no command waits for it, and
 * it is paused, out of space or known to be interrupted. */
bool transfer_choice_is_abandoned(const struct transfer *t,
                                  bool is_interrupted);

/* Have such a download discarded when another copy takes over its role. */
void transfer_choice_give_way(struct transfer *t);
bool transfer_choice_gives_way(const struct transfer *t);

/* Reduce it to its finished files and `files`, which is NULL if an update
 * follows. Returns whether that has dropped any. */
bool transfer_choice_narrow(struct transfer *t, const struct bitfield *files);

/* Open an unfinished one: it is new, or goes on as its record says. */
void transfer_choice_open(struct transfer *t, filejob_opened_cb on_opened);
void transfer_choice_opened(struct transfer *t,
                            const struct filejob_opened *result);
void transfer_choice_finish(struct transfer *t);

/* Have it opened anew at the next transfer_touch(). */
void transfer_choice_renew(struct transfer *t, enum item_mode mode);

/* Its swarm has finished. False when the disk has changed meanwhile: it is
 * renewed then, or has failed. */
bool transfer_choice_applied(struct transfer *t);

#endif /* P2P_ENGINE_TRANSFER_CHOICE_H */
