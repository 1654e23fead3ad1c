/* SPDX-License-Identifier: MIT */
/* firstuse: what a profile remembers of its first use from a shell. If these
 * files cannot be written, only a question or a hint is lost or repeated. */
#ifndef P2P_TUI_FIRSTUSE_H
#define P2P_TUI_FIRSTUSE_H

#include <stdbool.h>

struct command;
struct options;

/* Between these two, the set-up by the "share" or "join" `c` is unfinished. */
void firstuse_begin(const char *state_dir, const struct command *c);
void firstuse_end(const char *state_dir);

/* Does `c` repeat the command of an unfinished set-up? */
bool firstuse_is_repeated(const char *state_dir, const struct command *c);

/* p2ptui is left running: tell a person, once for each profile, that a reboot
 * ends it. False if nothing was said. */
bool firstuse_mention_reboot(const struct options *o);

#endif /* P2P_TUI_FIRSTUSE_H */
