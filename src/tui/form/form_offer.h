/* SPDX-License-Identifier: MIT */
/* form_offer: questions that keep a folder from being shared twice.
 */
#ifndef P2P_TUI_FORM_OFFER_H
#define P2P_TUI_FORM_OFFER_H

#include <stdbool.h>

struct command;
struct event;
struct row_transfer;
struct ui;

/* False unless the refusal `e` names an item that the folder belongs to. */
bool form_offer(struct ui *ui, const struct command *refused,
                const struct event *e);

/* In place of the upload `c`, which need not have a path yet. */
void form_offer_additions(struct ui *ui, const struct command *c,
                          const char *item);

/* Before a former member's item goes on as the user's own. */
void form_offer_orphan(struct ui *ui, const struct row_transfer *t);

#endif /* P2P_TUI_FORM_OFFER_H */
