/* SPDX-License-Identifier: MIT */
/* plainhelp: the commands, explained as text. */
#ifndef P2P_TUI_PLAINHELP_H
#define P2P_TUI_PLAINHELP_H

struct action;
struct buf;

/* One of them, or all for NULL. */
void plainhelp_text(struct buf *b, const struct action *only);

#endif /* P2P_TUI_PLAINHELP_H */
