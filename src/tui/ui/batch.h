/* SPDX-License-Identifier: MIT */
/* batch: applies one action to many files. Only a limited number of its
 * commands are outstanding at the engine, and one notice sums up their
 * replies. */
#ifndef P2P_TUI_BATCH_H
#define P2P_TUI_BATCH_H

#include "tui/ui/ui.h"

enum {
    BATCH_FROM = 10,    /* fewer files are sent without a batch */
    BATCH_WINDOW = 256, /* most commands that await a reply, except downloads */
    BATCH_NAMES = 2000, /* most names in one download command */
};

/* Send `count` commands of one kind. Takes ownership of the commands, but not
 * of the array. `on_single` gets each reply if `count` is below BATCH_FROM, and
 * is not used otherwise. */
void batch_send(struct ui *ui, struct command *const *c, size_t count,
                ui_reply_cb *on_single);

#endif /* P2P_TUI_BATCH_H */
