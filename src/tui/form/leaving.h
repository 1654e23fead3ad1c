/* SPDX-License-Identifier: MIT */
/* leaving: what is said before the screen is closed while the engine runs on.
 */
#ifndef P2P_TUI_LEAVING_H
#define P2P_TUI_LEAVING_H

struct ui;

/* Leave. The first time a page says what that means. */
void leaving_begin(struct ui *ui);

/* `word` is "on" or "off"; NULL asks. */
void leaving_autostart(struct ui *ui, const char *word);

/* Whether anything exists only here, for free(); NULL: nothing is shared. */
char *leaving_copies(const struct ui *ui);

#endif /* P2P_TUI_LEAVING_H */
