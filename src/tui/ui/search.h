/* SPDX-License-Identifier: MIT */
/* search: the filter of "What is new" is a search in all groups, inside folders
 * too. Its results become the model's table ROWS_FOUND as they come.
 */
#ifndef P2P_TUI_SEARCH_H
#define P2P_TUI_SEARCH_H

struct ui;

/* The lists are made. If the filter has changed, end the old search and begin
 * the new one. */
void search_follow(struct ui *ui);

#endif /* P2P_TUI_SEARCH_H */
