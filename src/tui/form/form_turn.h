/* SPDX-License-Identifier: MIT */
/* form_turn: the questions about an original that is behind a version of its
 * author's other computer. */
#ifndef P2P_TUI_FORM_TURN_H
#define P2P_TUI_FORM_TURN_H

struct command;
struct row_file;
struct rows;
struct ui;

/* Before `rows` enter the model; and later, to ask once for each item. */
void form_turn_note(struct ui *ui, const struct rows *rows);
void form_turn_ask_next(struct ui *ui);

/* The item that `upload` would continue, if it is behind; else NULL. */
const struct row_file *form_turn_find(const struct ui *ui,
                                      const struct command *upload);

/* The two ways on after such an upload was refused. */
void form_turn_take(struct ui *ui, const struct command *upload);
void form_turn_replace(struct ui *ui, const struct command *upload);

/* Takes and sends it, after a question if it may undo such a version. */
void form_turn_upload(struct ui *ui, struct command *upload);

#endif /* P2P_TUI_FORM_TURN_H */
