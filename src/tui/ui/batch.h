/* SPDX-License-Identifier: MIT */
/* batch: one action on many files. Its commands go to the engine a few at a
 * time, and one notice sums up their answers.
 */
#ifndef P2P_TUI_BATCH_H
#define P2P_TUI_BATCH_H

#include "tui/ui/ui.h"

enum {
    BATCH_FROM = 10,    /* files; fewer are answered one by one */
    BATCH_WINDOW = 256, /* commands under way */
    BATCH_NAMES = 2000, /* in one command */
};

/* Takes the commands, which are of one kind, not the array. */
void batch_send(struct ui *ui, struct command *const *c, size_t count,
                ui_reply_cb *on_single);

#endif /* P2P_TUI_BATCH_H */
