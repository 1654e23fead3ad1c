/* SPDX-License-Identifier: MIT */
/* directory_rows: sorts the main view's items into directories, and keeps a row
 * for each directory in the slots after theirs. */
#ifndef P2P_TUI_DIRECTORY_ROWS_H
#define P2P_TUI_DIRECTORY_ROWS_H

struct main_view;

/* Follow the items that have changed since the last call. */
void directory_rows_update(struct main_view *v);

/* Add or remove the row "..", which leads out of the open directory. */
void directory_rows_set_up(struct main_view *v);

#endif /* P2P_TUI_DIRECTORY_ROWS_H */
