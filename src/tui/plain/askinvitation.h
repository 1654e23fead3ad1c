/* SPDX-License-Identifier: MIT */
/* askinvitation: asks on the terminal for an invitation that is missing or
 * broken. Mail wraps the printed command, and a shell runs each of its lines by
 * itself, so `join` may get none of the invitation, or only its beginning. */
#ifndef P2P_TUI_ASKINVITATION_H
#define P2P_TUI_ASKINVITATION_H

struct subcommand;

/* The invitation in `text` as one line, if its checksum fits; else NULL. */
typedef char *askinvitation_parser(const char *text);

/* Read standard input until it completes `start`, or has a whole invitation.
 * Returns that line; NULL after an empty answer, or when `signals` (or -1)
 * becomes readable. mem_free_secret(). */
char *askinvitation_read(const char *start, askinvitation_parser *parse,
                         int signals);

/* Replace the operands of the subcommand `join` by that line, if they hold no
 * whole invitation. They stay as they are if the user gives up. */
void askinvitation_for_join(struct subcommand *s, askinvitation_parser *parse);

#endif /* P2P_TUI_ASKINVITATION_H */
