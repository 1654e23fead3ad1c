/* SPDX-License-Identifier: MIT */
/* askinvitation: asks on the terminal for an invitation that is missing or
 * incomplete. Mail programs wrap the printed command, and a shell runs each
 * line separately, so `join` may get none of the invitation, or only its
 * beginning. */
#ifndef P2P_TUI_ASKINVITATION_H
#define P2P_TUI_ASKINVITATION_H

struct subcommand;

/* Returns the invitation in `text` as one line in new memory, or NULL if there
 * is none with a valid checksum. */
typedef char *askinvitation_parser(const char *text);

/* Prompt and append standard input to `start` until the text contains a whole
 * invitation. Blocks. Returns the invitation, for mem_free_secret(); or NULL
 * after an empty answer, or when the descriptor `signals` (-1: none) becomes
 * readable. */
char *askinvitation_read(const char *start, askinvitation_parser *parse,
                         int signals);

/* If `s` is a `join` without a whole invitation, ask for one and replace the
 * operands by it. They stay as they are if the user gives up. */
void askinvitation_for_join(struct subcommand *s, askinvitation_parser *parse);

#endif /* P2P_TUI_ASKINVITATION_H */
