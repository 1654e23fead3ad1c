/* SPDX-License-Identifier: MIT */
/* pre01_login: the command `login`, which also migrates an account from before
 * release 0.1.
 *
 * Migration reveals the password to the tracker. So it is done only if the user
 * asks for it, or if the profile has sent the password to this tracker before
 * and has had no account since. A password of generated words is never sent,
 * since no account of that time has one.
 */
#ifndef P2P_ENGINE_PRE01_LOGIN_H
#define P2P_ENGINE_PRE01_LOGIN_H

struct command;
struct core;

void pre01_login_run(struct core *c, const struct command *command);

/* At startup, tell the user of an old profile to log in, unless that has
 * happened. */
void pre01_login_remind(struct core *c);

#endif /* P2P_ENGINE_PRE01_LOGIN_H */
