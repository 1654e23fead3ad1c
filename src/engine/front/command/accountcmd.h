/* SPDX-License-Identifier: MIT */
/* accountcmd: the commands about one's account and login. */
#ifndef P2P_ENGINE_ACCOUNTCMD_H
#define P2P_ENGINE_ACCOUNTCMD_H

struct core;
struct rows;
struct command;

void accountcmd_create(struct core *c, const struct command *command);
void accountcmd_login(struct core *c, const struct command *command);
void accountcmd_logout(struct core *c, const struct command *command);
void accountcmd_whoami(struct core *c, const struct command *command);
void accountcmd_passwd(struct core *c, const struct command *command);
void accountcmd_make_password(struct core *c, const struct command *command);
void accountcmd_note(struct core *c, const struct command *command);

/* Answer a login that was done elsewhere; the rest is as in login_cb. */
void accountcmd_answer(struct core *c, const struct command *command, int code,
                       const char *text, struct rows *fields);

#endif /* P2P_ENGINE_ACCOUNTCMD_H */
