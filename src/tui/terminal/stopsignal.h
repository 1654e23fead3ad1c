/* SPDX-License-Identifier: MIT */
/* stopsignal: SIGINT, SIGTERM and SIGHUP for the command-line front end.
 *
 * The front end keeps these signals blocked and reads them from a descriptor,
 * so that it can detach from the engine cleanly. A shell ends a script at
 * Ctrl-C only if the running program dies of that signal, so a command calls
 * stopsignal_reraise() when it has cleaned up. Use these functions from one
 * thread only.
 */
#ifndef P2P_TUI_STOPSIGNAL_H
#define P2P_TUI_STOPSIGNAL_H

#include <stdbool.h>

/* True under nohup. SIGHUP must then stay ignored. */
bool stopsignal_ignores_hangup(void);

/* Block the signals. Returns a non-blocking signalfd that is readable while one
 * of them is pending, or -1. */
int stopsignal_open(void);

/* Take a pending signal and return its number, or return 0. */
int stopsignal_read(int fd);

/* True once a SIGINT was read that came from the keyboard, not from kill(). */
bool stopsignal_was_typed(void);

/* Die of SIGINT if Ctrl-C was typed, even if that signal is still unread. */
void stopsignal_reraise(void);

#endif /* P2P_TUI_STOPSIGNAL_H */
