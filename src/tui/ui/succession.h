/* SPDX-License-Identifier: MIT */
/* succession: the commands that put a new account in the place of one whose
 * password a thief has, wherever that is an owner or an admin. The caller sends
 * them one by one, and may send one again that has failed. */
#ifndef P2P_TUI_SUCCESSION_H
#define P2P_TUI_SUCCESSION_H

struct command;
struct rows;
struct succession;

struct succession_account {
    const char *user, *password;
};

/* `groups` are ROWS_GROUPS; `tracker` is the one in use. */
struct succession *succession_new(const struct rows *groups,
                                  const char *tracker);
void succession_free(struct succession *s);

/* What is to be sent now, or NULL when all is done. */
struct command *succession_command(struct succession *s,
                                   struct succession_account old,
                                   struct succession_account heir);

/* That command has succeeded. */
void succession_advance(struct succession *s, const struct rows *answer);

/* "choir, robotics": where a friend must do it; may be "". free() it. */
char *succession_others(const struct succession *s);

#endif /* P2P_TUI_SUCCESSION_H */
