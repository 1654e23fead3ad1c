/* SPDX-License-Identifier: MIT */
/* main: the panes of the main view; each draws itself into what it is given
 * and says what stands in its title (tables.h).
 */
#ifndef P2P_TUI_MAIN_H
#define P2P_TUI_MAIN_H

#include <stdbool.h>
#include <stddef.h>

struct canvas;
struct main_item;
struct pane_title;
struct phrase;
struct row_transfer;
struct spot;
struct ui;

void main_groups_draw(struct ui *ui, int pane, struct canvas *c);

/* The page for a user without a group. Up and Down move among its choices, and
 * Enter becomes the key of the chosen one; other keys are returned unchanged.
 */
bool main_groups_is_welcome(const struct ui *ui);
void main_groups_welcome(struct ui *ui, struct canvas *c);
int main_groups_welcome_key(struct ui *ui, int key);

void main_people_draw(struct ui *ui, int pane, struct canvas *c);
void main_people_describe(const struct ui *ui, int pane, struct pane_title *t);
const void *main_people_row(const struct ui *ui, size_t n);
int main_people_compare(const void *left, const void *right, int column);
void main_files_draw(struct ui *ui, int pane, struct canvas *c);
bool main_files_press(struct ui *ui, int key);
void main_files_describe(const struct ui *ui, int pane, struct pane_title *t);
void main_look_draw(struct ui *ui, int pane, struct canvas *c);
void main_look_describe(const struct ui *ui, int pane, struct pane_title *t);
bool main_look_press(struct ui *ui, int key);
/* Move the preview to the selected row. Returns whether it shows a text, a
 * photo or a folder's entries. */
bool main_look_has_content(struct ui *ui);
void main_look_about(struct ui *ui, int pane, struct canvas *c);
void main_look_describe_about(const struct ui *ui, int pane,
                              struct pane_title *t);
void main_pieces_draw(struct ui *ui, int pane, struct canvas *c);
void main_pieces_describe(const struct ui *ui, int pane, struct pane_title *t);
bool main_pieces_press(struct ui *ui, int key);
void main_pieces_click(struct ui *ui, int row, int column);
void main_peers_draw(struct ui *ui, int pane, struct canvas *c);
void main_peers_describe(const struct ui *ui, int pane, struct pane_title *t);
int main_peers_compare(const void *left, const void *right, int column);

/* In place of the peers while nothing moves; `summary` where no names are
 * known. */
void main_holders_draw(const struct ui *ui, const struct phrase *summary,
                       struct canvas *c);
/* Who has all the files of a served directory's row. */
void main_holders_draw_directory(const struct ui *ui,
                                 const struct main_item *row, struct canvas *c);

/* What happened last to the band's file, under a title. */
void main_news_of_item(const struct ui *ui, struct canvas *c);

/* What is new: how its list is called, what happened, and the last day. */
void main_news_name(const struct ui *ui, struct pane_title *t);
bool main_news_mixes_groups(const struct ui *ui); /* false in only one group */
void main_news_lately(struct ui *ui, int pane, struct canvas *c);
void main_news_day(struct ui *ui, int pane, struct canvas *c);
void main_news_describe_day(const struct ui *ui, int pane,
                            struct pane_title *t);

/* Columns of peers: the name, a meter of its load, and the bytes that it gave
 * and took. */
void main_peers_draw_who(const struct spot *s);
void main_peers_draw_load(const struct spot *s);
void main_peers_draw_gave(const struct spot *s);
void main_peers_draw_took(const struct spot *s);

/* Their rates, a layer each. */
void main_peers_graph(const struct ui *ui, const struct row_transfer *t,
                      struct canvas *c);

/* Why the transfer is slow, if the status line is free to say it; or NULL. */
const char *main_pieces_status(const struct ui *ui);

/* Add what a media player does with the band's file, if one reads it. */
void main_pieces_say_player(const struct ui *ui, struct phrase *out);

/* The map alone, from edge to edge. */
void main_pieces_strip(struct ui *ui, struct canvas *c);

/* The pieces in a line, at rest; `in_full`: there is room for names. */
void main_pieces_summary(const struct ui *ui, bool in_full, struct phrase *out);

/* "alice  bob busy", as many as have room. */
void main_peers_brief(const struct ui *ui, int room, struct phrase *out);

#endif /* P2P_TUI_MAIN_H */
