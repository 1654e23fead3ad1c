/* SPDX-License-Identifier: MIT */
/* look: the beginning of a file, beside or below the list of the main view.
 *
 * While it is in sight it follows the cursor, but only over what is here: other
 * computers are asked when the user says so.
 */
#ifndef P2P_TUI_LOOK_H
#define P2P_TUI_LOOK_H

#include <stdbool.h>

struct ui;

/* `path` is a file in the item, or NULL. */
void look_open(struct ui *ui, const char *group, const char *name,
               const char *path);

/* The same for the chosen row. False when it is being looked at already. */
bool look_at_chosen(struct ui *ui);
bool look_close(struct ui *ui); /* false: it was not open */
void look_follow(struct ui *ui);

#endif /* P2P_TUI_LOOK_H */
