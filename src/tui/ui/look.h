/* SPDX-License-Identifier: MIT */
/* look: the beginning of a file, beside or below the list of the main view.
 *
 * While it is in sight it follows the cursor, but only over what is here: other
 * computers are asked when the user says so. A photo that is here is drawn, and
 * a folder is listed if its file list is here.
 */
#ifndef P2P_TUI_LOOK_H
#define P2P_TUI_LOOK_H

#include <stdbool.h>

struct main_item;
struct ui;

/* `path` is a file in the item, or NULL. */
void look_open(struct ui *ui, const char *group, const char *name,
               const char *path);

/* The same for the chosen row. False when it is being looked at already. */
bool look_at_chosen(struct ui *ui);
bool look_close(struct ui *ui); /* false: it was not open */
void look_follow(struct ui *ui);

/* The selected file if the open preview offers to download it; else NULL. */
const struct main_item *look_offer(const struct ui *ui);

/* Has it the name of a JPEG? NULL is allowed. */
bool look_is_photo(const char *name);

/* From the first photo on the preview takes most of the screen, so that the
 * list does not jump at each film between two photos. */
bool look_has_photos(const struct ui *ui);

/* Are list and photo all that the view shows now? */
bool look_is_beside(const struct ui *ui);

/* Choose the next (step 1) or previous (-1) photo; false when there is none. */
bool look_step(struct ui *ui, int step);

/* The photo alone, or beside the list again. */
void look_zoom(struct ui *ui);

#endif /* P2P_TUI_LOOK_H */
