/* SPDX-License-Identifier: MIT */
/* request_control: applies pause, cancel and the like to pending downloads. */
#ifndef P2P_ENGINE_REQUEST_CONTROL_H
#define P2P_ENGINE_REQUEST_CONTROL_H

#include <stdbool.h>
#include <stdint.h>

struct command;
struct core;
struct index_row;

/* Returns the row of the pending download that `command` names. NULL if there
 * is none, or if the name is ambiguous. */
struct index_row *request_control_named(struct core *c,
                                        const struct command *command);

/* The hook core->pending->note_copy: `copy` is about to enter the index.
 * Removes the rows of the pending downloads that it fulfils or makes obsolete,
 * since they would hide it. */
void request_control_note_copy(struct core *c, const struct index_row *copy);

/* Call before canceling the command `request`, to stop its download too. A
 * transfer that the command created or resumed is paused at the cancel. A
 * download that is neither running nor stored is dropped. */
void request_control_interrupt(struct core *c, uint64_t request);

/* Lets the pending download of `row` go on, if it is paused or has failed. */
void request_control_resume(const struct index_row *row);

/* Forgets the pending downloads that have failed; returns their number. */
unsigned request_control_clear(struct core *c);

/* Handles a command that names a pending download: answers it, and returns
 * true. Otherwise returns false, and the command's usual handler must run. A
 * command for all downloads is applied to the pending main copies first. */
bool request_control_run(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_REQUEST_CONTROL_H */
