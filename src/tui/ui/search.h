/* SPDX-License-Identifier: MIT */
/* search: runs the filter of the "What is new" list as a search in all groups,
 * inside folders too. The results go into the model's table ROWS_FOUND as they
 * arrive. */
#ifndef P2P_TUI_SEARCH_H
#define P2P_TUI_SEARCH_H

struct ui;

/* Call it after the main view's lists are rebuilt. If the filter has changed,
 * it cancels the old search and starts a new one. It repeats a finished search
 * when a download may have begun or ended. */
void search_follow(struct ui *ui);

#endif /* P2P_TUI_SEARCH_H */
