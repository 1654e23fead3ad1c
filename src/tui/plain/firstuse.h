/* SPDX-License-Identifier: MIT */
/* firstuse: marker files in which a profile remembers its first use from a
 * shell. If they cannot be written, only a question or a hint is lost or
 * repeated. */
#ifndef P2P_TUI_FIRSTUSE_H
#define P2P_TUI_FIRSTUSE_H

#include <stdbool.h>

struct command;
struct options;

/* Record that `c`, a `share` or `join`, has begun to set up the profile. The
 * set-up counts as unfinished until firstuse_end(). */
void firstuse_begin(const char *state_dir, const struct command *c);
void firstuse_end(const char *state_dir);

/* Whether `c` repeats the command of an unfinished set-up. */
bool firstuse_is_repeated(const char *state_dir, const struct command *c);

/* Call it when the engine is left running. Unless autostart is on, tell a user
 * at a terminal how to keep sharing after a reboot, once per profile. Returns
 * whether the hint was printed. */
bool firstuse_mention_reboot(const struct options *o);

#endif /* P2P_TUI_FIRSTUSE_H */
