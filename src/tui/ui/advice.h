/* SPDX-License-Identifier: MIT */
/* advice: the engine's messages name commands and options, since scripts get
 * them too. The TUI names its keys and menu entries instead.
 */
#ifndef P2P_TUI_ADVICE_H
#define P2P_TUI_ADVICE_H

struct event;

/* Rewrite a notice or reply, status entries, and the reasons in rows. */
void advice_rewrite(struct event *e);

#endif /* P2P_TUI_ADVICE_H */
