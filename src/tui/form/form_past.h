/* SPDX-License-Identifier: MIT */
/* form_past: the dialogs of an item's versions, and of the files of one. */
#ifndef P2P_TUI_FORM_PAST_H
#define P2P_TUI_FORM_PAST_H

struct event;
struct ui;
struct ui_request;

/* The answers to COMMAND_VERSIONS, and to COMMAND_CONTENTS and COMMAND_CHANGES
 * with a version. */
void form_past_versions(struct ui *ui, struct ui_request *r, struct event *e);
void form_past_files(struct ui *ui, struct ui_request *r, struct event *e);
void form_past_changes(struct ui *ui, struct ui_request *r, struct event *e);

#endif /* P2P_TUI_FORM_PAST_H */
