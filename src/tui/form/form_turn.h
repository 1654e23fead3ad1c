/* SPDX-License-Identifier: MIT */
/* form_turn: dialogs for an author who edits one folder on several computers in
 * turn. They offer to keep a second computer in sync ("join"), and to update a
 * computer that is "behind": another one has published a newer version. */
#ifndef P2P_TUI_FORM_TURN_H
#define P2P_TUI_FORM_TURN_H

#include <stdbool.h>

struct command;
struct row_file;
struct rows;
struct ui;

/* Remember the items in `rows` that are behind, for form_turn_ask_next(). Call
 * it before `rows` enter the model. */
void form_turn_note(struct ui *ui, const struct rows *rows);
/* Open the next pending question, unless a dialog is open. Each question is
 * asked once per item. */
void form_turn_ask_next(struct ui *ui);

/* Whether `f` is a folder that the user shares from elsewhere, and of which
 * this computer has a complete, current download that is not an original. */
bool form_turn_can_join(const struct ui *ui, const struct row_file *f);

/* Offer to watch and follow `f`, so that changes go both ways.
 * form_turn_can_join() must be true of `f`. */
void form_turn_ask_to_join(struct ui *ui, const struct row_file *f);

/* Call it when the user starts a download. If that is the first download of a
 * folder of their own, which another of their computers has,
 * form_turn_ask_next() offers to join once it is complete. */
void form_turn_expect(struct ui *ui, const struct command *download);

/* The item of which `upload` would publish the next version, if this computer
 * is behind on it; else NULL. */
const struct row_file *form_turn_find(const struct ui *ui,
                                      const struct command *upload);

/* The two remedies after such an upload was refused: update this computer to
 * the newer version, or replace that version. Both ask first. */
void form_turn_take(struct ui *ui, const struct command *upload);
void form_turn_replace(struct ui *ui, const struct command *upload);

/* Send `upload`, taking ownership. With --replace, which may undo a newer
 * version, ask for confirmation first. */
void form_turn_upload(struct ui *ui, struct command *upload);

#endif /* P2P_TUI_FORM_TURN_H */
