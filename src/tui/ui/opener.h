/* SPDX-License-Identifier: MIT */
/* opener: give a file to the system's program for it. The engine judges the
 * file; the front end starts the program, since only it knows the user's
 * desktop.
 */
#ifndef P2P_TUI_OPENER_H
#define P2P_TUI_OPENER_H

#include <stdbool.h>

struct event;

/* `e` answers COMMAND_OPEN. It becomes an error when nothing can be started. */
void opener_run(struct event *e);

/* Has it the name of a film or a recording? */
bool opener_is_playable(const char *name);

/* A link works without the file's name at its end, which can be too long for a
 * QR code or a dialog's row. For free(). */
char *opener_short_link(const char *url);

/* Start a player on a local link. Returns its name, or NULL without one. */
const char *opener_play(const char *url);

#endif /* P2P_TUI_OPENER_H */
