/* SPDX-License-Identifier: MIT */
/* form_offer: dialogs that ask before a share. Most offer an alternative to
 * publishing a folder a second time. */
#ifndef P2P_TUI_FORM_OFFER_H
#define P2P_TUI_FORM_OFFER_H

#include <stdbool.h>

struct command;
struct event;
struct row_transfer;
struct ui;

/* If the engine refused a share because the path is private, or the folder has
 * moved or is a copy of an item, open the matching dialog and return true.
 * `e` is the reply to `refused`. */
bool form_offer(struct ui *ui, const struct command *refused,
                const struct event *e);

/* Offer to share only the files that the user has added to `item`, instead of
 * running the upload `c`. `c` is copied, and need not have a path yet. */
void form_offer_additions(struct ui *ui, const struct command *c,
                          const char *item);

/* Ask whether to share `t`, whose author has left the group, under the user's
 * own name. */
void form_offer_orphan(struct ui *ui, const struct row_transfer *t);

#endif /* P2P_TUI_FORM_OFFER_H */
