/* SPDX-License-Identifier: MIT */
/* takeover: asks for confirmation before a login logs out the user of another
 * terminal.
 *
 * All terminals of a profile share one login. Each holds a read lock on the
 * profile's directory, by which the others know that it is open.
 */
#ifndef P2P_TUI_TAKEOVER_H
#define P2P_TUI_TAKEOVER_H

struct command;
struct dialog;
struct ui;

/* Count this process as a terminal of the profile until it exits. */
void takeover_register(const char *state_dir);

/* If `c` would log out the user of another terminal, take ownership of `c`,
 * open a confirmation dialog (confirm.h) and return it. Otherwise return
 * NULL. */
struct dialog *takeover_ask(struct ui *ui, struct command *c);

#endif /* P2P_TUI_TAKEOVER_H */
