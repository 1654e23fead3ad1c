/* SPDX-License-Identifier: MIT */
/* itemname: what notices, dialogs and titles call an item. A served file is
 * called by its path, as in the list of files, and not by its flat name.
 */
#ifndef P2P_TUI_ITEMNAME_H
#define P2P_TUI_ITEMNAME_H

struct ui;

/* Returns the path of a served file, borrowed; or NULL. `group` may be NULL. */
const char *itemname_path(const struct ui *ui, const char *group,
                          const char *name);

/* Returns the name for display; free(). */
char *itemname_shown(const struct ui *ui, const char *group, const char *name);

/* Returns a sentence about the item with that name in it. Paths on disk and
 * quoted commands keep the flat name. `group` and `name` may be NULL; the
 * result is NULL if `text` is, and else for free(). */
char *itemname_in(const struct ui *ui, const char *text, const char *group,
                  const char *name);

#endif /* P2P_TUI_ITEMNAME_H */
