/* SPDX-License-Identifier: MIT */
/* pre01_login: the command `login`, which also migrates an account from before
 * release 0.1.
 *
 * That shows the tracker the password. So it is done only in a profile that
 * has shown it to this tracker before and has had no account since, or when the
 * user asks for it. Generated words are never shown: no account of that time
 * has any.
 */
#ifndef P2P_ENGINE_PRE01_LOGIN_H
#define P2P_ENGINE_PRE01_LOGIN_H

struct command;
struct core;

void pre01_login_run(struct core *c, const struct command *command);

/* At the start: tell the user of an old profile to log in. */
void pre01_login_remind(struct core *c);

#endif /* P2P_ENGINE_PRE01_LOGIN_H */
