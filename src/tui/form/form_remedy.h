/* SPDX-License-Identifier: MIT */
/* form_remedy: the buttons that the TUI offers when the engine refuses a
 * command, such as "Try again" or "Log in". Each is a remedy. */
#ifndef P2P_TUI_FORM_REMEDY_H
#define P2P_TUI_FORM_REMEDY_H

#include <stdbool.h>
#include <stddef.h>

struct command;
struct event;
struct ui;

enum { REMEDY_MAX = 2 /* for one refusal */ };

struct remedy {
    const char *label; /* untranslated; marked with N_() */
    void (*run)(struct ui *ui, const struct command *refused);
};

/* Store the remedies for the error reply `e` to `refused` in `out`, the
 * likeliest first. Returns their number. */
size_t remedy_find(const struct ui *ui, const struct command *refused,
                   const struct event *e, const struct remedy *out[REMEDY_MAX]);

/* Whether `r` only sends the refused command again. */
bool remedy_repeats(const struct remedy *r, const struct command *refused);

/* Whether the error reply `e` says that the command may succeed with
 * --adopt. */
bool remedy_can_adopt(const struct event *e);

/* Start sharing `path` with the group, piece size, options and --as name of
 * `c`, and show the hashing progress. */
void remedy_share(struct ui *ui, const char *path, const struct command *c);

#endif /* P2P_TUI_FORM_REMEDY_H */
