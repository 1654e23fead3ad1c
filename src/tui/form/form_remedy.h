/* SPDX-License-Identifier: MIT */
/* remedy: the ways out that a refusal offers as buttons. */
#ifndef P2P_TUI_FORM_REMEDY_H
#define P2P_TUI_FORM_REMEDY_H

#include <stdbool.h>
#include <stddef.h>

struct command;
struct event;
struct ui;

enum { REMEDY_MAX = 2 /* of one refusal */ };

struct remedy {
    const char *label; /* N_() */
    void (*run)(struct ui *ui, const struct command *refused);
};

/* The remedies for the reply `e` to `refused`, the likeliest first. Returns
 * their number. */
size_t remedy_find(const struct ui *ui, const struct command *refused,
                   const struct event *e, const struct remedy *out[REMEDY_MAX]);

/* Whether `r` only sends the refused command again. */
bool remedy_repeats(const struct remedy *r, const struct command *refused);

/* Does the engine say that --adopt overcomes this refusal? */
bool remedy_can_adopt(const struct event *e);

/* With the group and the options of `c`. */
void remedy_share(struct ui *ui, const char *path, const struct command *c);

#endif /* P2P_TUI_FORM_REMEDY_H */
