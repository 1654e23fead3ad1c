/* SPDX-License-Identifier: MIT */
/* directory: walking through served directories in the main view.
 *
 * A served file is an item of its own, and a directory is only a prefix that
 * their paths share (path_tree.h). All items and directories stay in one
 * sorted list. Opening a directory changes which rows are listed, and so sorts
 * nothing and asks the engine nothing.
 */
#ifndef P2P_TUI_DIRECTORY_H
#define P2P_TUI_DIRECTORY_H

#include <stdbool.h>
#include <stddef.h>

#include "msgq/rows.h"
#include "tui/ui/rowlist.h"

struct dirtree_node;
struct main_item;
struct selection;
struct ui;

enum { DIRECTORY_LABEL = 4000 /* bytes of a path with its author */ };

/* The `source` and `sift` of the pane Files (tables.h). A filter searches
 * below the open directory, and lists the topmost rows that match. */
struct rowlist_source directory_source(const struct ui *ui);
void directory_sift(const struct ui *ui, const void *row,
                    struct rowlist_slot *slot);

/* Whether the list shows a directory; not while a folder in it is open. */
bool directory_is_open(const struct ui *ui);

/* Returns the row at the cursor if it is a directory or its "..", or NULL. */
const struct main_item *directory_chosen(const struct ui *ui);

/* Follow the row at the cursor, or go up. False if there is no such way. */
bool directory_enter(struct ui *ui);
bool directory_leave(struct ui *ui);

/* Go to the directory of the row that a filter has found. */
void directory_reveal(struct ui *ui);

/* As tables_find(), but goes on below the open directory. */
bool directory_find(struct ui *ui, const char *text, int step);

/* Returns what the list calls a row: its path from the open directory. The
 * result is `out`, or belongs to the row. */
const char *directory_label(const struct ui *ui, const struct main_item *row,
                            char out[DIRECTORY_LABEL]);

/* The same from the top, for titles and notices. */
const char *directory_path(const struct main_item *row,
                           char out[DIRECTORY_LABEL]);

/* Add the first entries of a directory to `out`, in the list's order. */
void directory_list(const struct ui *ui, const struct dirtree_node *node,
                    struct rows *out);

/* Returns two lines on how much of a directory is here; free() it. */
char *directory_describe(const struct main_item *row);

/* Returns the state that an action goes by: TRANSFER_NONE only if none of the
 * row's files is on this computer. */
enum transfer_state directory_state(const struct main_item *row);

/* Whether `at` is a directory's row or its "..". */
bool directory_is_selected(const struct selection *at);

/* Whether an action on several files is about a directory: a marked one, or
 * without marks the one in `at`. */
bool directory_is_meant(const struct ui *ui, const struct selection *at);

/* Whether a directory above `row` is marked. */
bool directory_has_mark_above(const struct ui *ui, const struct main_item *row);

/* Returns the next item that such an action is about, or NULL after the last.
 * `cursor` is 0 at first. */
const struct main_item *directory_next_item(const struct ui *ui,
                                            size_t *cursor);

#endif /* P2P_TUI_DIRECTORY_H */
