/* SPDX-License-Identifier: MIT */
/* plainhelp: the commands, explained as text. */
#ifndef P2P_TUI_PLAINHELP_H
#define P2P_TUI_PLAINHELP_H

#include <stdbool.h>

struct action;
struct buf;
struct rows;

typedef bool plainhelp_test(const struct action *a);

/* One of them, or for NULL all that work without the screen. */
void plainhelp_text(struct buf *b, const struct action *only,
                    plainhelp_test *needs_screen);

/* {"login": "login USER [PASSWORD]: log in", ...}, with the commands of the
 * screen. */
void plainhelp_rows(struct rows *rows, const struct action *only);

/* The first commands to learn, and the ways to stop. */
void plainhelp_overview(struct buf *b);

#endif /* P2P_TUI_PLAINHELP_H */
