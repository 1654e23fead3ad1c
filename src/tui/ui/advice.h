/* SPDX-License-Identifier: MIT */
/* advice: adapts the engine's messages to the TUI. They name commands and
 * options, since scripts get them too; the TUI names its keys and menu entries
 * instead. */
#ifndef P2P_TUI_ADVICE_H
#define P2P_TUI_ADVICE_H

struct event;

/* Rewrite in place the text of `e`, the messages of its status entries, and the
 * reasons in its transfer and follow rows. */
void advice_rewrite(struct event *e);

#endif /* P2P_TUI_ADVICE_H */
