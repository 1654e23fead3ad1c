/* SPDX-License-Identifier: MIT */
/* form_past: the dialogs that list an item's versions, and the files or changes
 * of one version. The user can restore from each of them. */
#ifndef P2P_TUI_FORM_PAST_H
#define P2P_TUI_FORM_PAST_H

struct event;
struct ui;
struct ui_request;

/* Reply callbacks that open these dialogs: for COMMAND_VERSIONS, and for
 * COMMAND_CONTENTS and COMMAND_CHANGES with a version. */
void form_past_versions(struct ui *ui, struct ui_request *r, struct event *e);
void form_past_files(struct ui *ui, struct ui_request *r, struct event *e);
void form_past_changes(struct ui *ui, struct ui_request *r, struct event *e);

#endif /* P2P_TUI_FORM_PAST_H */
