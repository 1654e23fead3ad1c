/* SPDX-License-Identifier: MIT */
/* status: the one list of what needs the user. It is computed from the state of
 * the engine shortly after each change, and never while nothing happens.
 *
 *   statuscause, statuscensus --> statuslist --> alerts, screens, the command
 *                                                `status`, the stored list
 */
#ifndef P2P_ENGINE_STATUS_H
#define P2P_ENGINE_STATUS_H

#include <stdbool.h>

struct command;
struct core;
struct index_row;

/* Call when the rest of the engine is loaded. `program` is the setting
 * status.command. */
void status_open(struct core *c, const char *program);
void status_stop(struct core *c);  /* before anything else stops */
void status_close(struct core *c); /* after the disk port */

/* A catalog or the members of a group have changed. */
void status_note_change(struct core *c);
void status_note_group_lost(struct core *c, const char *group);

/* Send the list again, for a screen that has just attached. */
void status_greet(struct core *c);

void status_run(struct core *c, const struct command *command);
void status_dismiss(struct core *c, const struct command *command);
void status_setting(struct core *c, const struct command *command);

/* Whether the user has dismissed the entry `damaged` of this copy. */
bool status_is_dismissed(struct core *c, const struct index_row *row);

#endif /* P2P_ENGINE_STATUS_H */
