/* SPDX-License-Identifier: MIT */
/* status: the single list of problems and notes that need the user's attention.
 * It is recomputed from the engine's state shortly after each change, and
 * polled only while something in it can change without an event.
 *
 *   statuscause, statuscensus --> statuslist --> alerts, TUIs, the command
 *                                                `status`, the stored list
 */
#ifndef P2P_ENGINE_STATUS_H
#define P2P_ENGINE_STATUS_H

#include <stdbool.h>

struct command;
struct core;
struct index_row;

/* Load the stored list and start updating it. Call this when the rest of the
 * engine is loaded. `program` is the value of the setting status.command. */
void status_open(struct core *c, const char *program);
/* Update and store the list a last time. Call this before anything else
 * stops. */
void status_stop(struct core *c);
/* Call this after the disk port is closed. */
void status_close(struct core *c);

/* Schedule an update, because a group's file list or members have changed. */
void status_note_change(struct core *c);
/* The user is no longer in `group`: add notes that its unfinished downloads
 * have ended. */
void status_note_group_lost(struct core *c, const char *group);

/* Send the list again, for a TUI that has just attached. */
void status_greet(struct core *c);

/* The command `status`, and the command that dismisses one of its entries. */
void status_run(struct core *c, const struct command *command);
void status_dismiss(struct core *c, const struct command *command);
/* Apply a changed setting if it is status.command. */
void status_setting(struct core *c, const struct command *command);

/* Whether the user has dismissed the STATUS_DAMAGED entry of this copy. */
bool status_is_dismissed(struct core *c, const struct index_row *row);

#endif /* P2P_ENGINE_STATUS_H */
