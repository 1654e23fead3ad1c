/* SPDX-License-Identifier: MIT */
/* main_copies: who has a file, and the cell Copies of the file list. The cell
 * has the number of copies, and in a wide column the members' initials. */
#ifndef P2P_TUI_MAIN_COPIES_H
#define P2P_TUI_MAIN_COPIES_H

struct main_item;
struct phrase;
struct spot;
struct ui;

enum member_copy { MEMBER_COPY_NONE, MEMBER_COPY_OFFLINE, MEMBER_COPY_ONLINE };

/* Whether a member is known to have all of `item`, which must have a file's
 * row. For the user, only this computer counts. */
enum member_copy main_copies_of(const struct ui *ui,
                                const struct main_item *item, const char *user);

/* Add " (N)" if a member's initial is not the first letter of the name. */
void main_copies_say_initial(const struct ui *ui, const char *user,
                             struct phrase *out);

/* The columns that an item's number needs; 0 if it has no copy. */
int main_copies_number_width(const struct ui *ui, const struct main_item *item);

/* The columns from which the cell has initials; 0 if this list has none. */
int main_copies_initials_width(const struct ui *ui);

void main_copies_draw(const struct spot *s, const struct main_item *item);

#endif /* P2P_TUI_MAIN_COPIES_H */
