/* SPDX-License-Identifier: MIT */
/* pending_control: applies pause, cancel and the like to pending downloads. */
#ifndef P2P_ENGINE_PENDING_CONTROL_H
#define P2P_ENGINE_PENDING_CONTROL_H

#include <stdbool.h>
#include <stdint.h>

struct command;
struct core;
struct index_row;

/* The row of the one download that a user's words mean; or NULL. */
struct index_row *pending_control_named(struct core *c,
                                        const struct command *command);

/* For core->pending: no download that it fulfils or outdates hides a copy. */
void pending_control_note_copy(struct core *c, const struct index_row *copy);

/* Before a cancel: the download is to rest if `request` has set it going. */
void pending_control_interrupt(struct core *c, uint64_t request);

/* Forgets the pending downloads that have failed; returns their number. */
unsigned pending_control_clear(struct core *c);

/* True when the command names a pending download, and is answered. A command
 * for all downloads is applied to the pending ones, and left to its handler. */
bool pending_control_run(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_PENDING_CONTROL_H */
