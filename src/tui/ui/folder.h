/* SPDX-License-Identifier: MIT */
/* folder: walking through a shared folder in the main view, whether it is here
 * or not. One level is listed, and asked for again when its transfer has
 * changed.
 */
#ifndef P2P_TUI_FOLDER_H
#define P2P_TUI_FOLDER_H

#include <stdbool.h>
#include <stdint.h>

struct main_item;
struct ui;

/* List `path` (NULL: the top) of an item. */
void folder_open(struct ui *ui, const struct main_item *item, const char *path);

/* Into the chosen row, and one level out, also among served directories. False
 * when there is no such way. */
bool folder_enter(struct ui *ui);
bool folder_leave(struct ui *ui);

/* The lists are made. */
void folder_follow(struct ui *ui);

/* Returns an argument of --only for just this path: a * or ? in a name would
 * make it a pattern. free(). */
char *folder_only_word(const char *path);

/* The paths of what is marked, or else chosen, one a line, for free(); NULL
 * when that is nothing. */
char *folder_marked(const struct ui *ui, uint64_t *files, uint64_t *bytes);

#endif /* P2P_TUI_FOLDER_H */
