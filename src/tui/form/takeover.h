/* SPDX-License-Identifier: MIT */
/* takeover: the question before a login replaces another terminal's user.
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

/* If `c` would log out the user of another terminal, take it and return the
 * open question (confirm.h). Otherwise return NULL. */
struct dialog *takeover_ask(struct ui *ui, struct command *c);

#endif /* P2P_TUI_TAKEOVER_H */
