/* SPDX-License-Identifier: MIT */
/* advice: the engine's notices and status entries name commands and options,
 * since scripts get them too. The TUI names its keys and menu entries instead.
 */
#ifndef P2P_TUI_ADVICE_H
#define P2P_TUI_ADVICE_H

struct event;

/* Rewrite the text of a notice, and the messages of status entries. */
void advice_rewrite(struct event *e);

#endif /* P2P_TUI_ADVICE_H */
