/* SPDX-License-Identifier: MIT */
/* plain: p2ptui without a screen: -c commands, lines from standard input, and
 * the headless mode. The same language and the same answers as the ":" line.
 */
#ifndef P2P_TUI_PLAIN_H
#define P2P_TUI_PLAIN_H

#include <stdbool.h>

#include "tui/plain/plainsetup.h"

/* Run, and leave the engine before returning. Returns the exit status: that of
 * the command that failed (-c stops there) or of the last line. SIGINT gives a
 * running command up and leaves with 130; SIGTERM stops cleanly. Block these
 * and SIGHUP before the call, or one that comes early ends the process. */
int plain_run(const struct plain_setup *setup);

/* The subcommand "help WORD", which needs no engine. Returns the exit status.
 */
int plain_help(const char *word, bool json);

#endif /* P2P_TUI_PLAIN_H */
