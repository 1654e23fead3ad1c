/* SPDX-License-Identifier: MIT */
/* sessioncmd: the commands `sessions`, which lists the computers that are
 * logged in to the account, and `sessions revoke`, which orders one of them to
 * log out (logout.h). */
#ifndef P2P_ENGINE_SESSIONCMD_H
#define P2P_ENGINE_SESSIONCMD_H

#include <jansson.h>

struct command;
struct core;

void sessioncmd_list(struct core *c, const struct command *command);
void sessioncmd_revoke(struct core *c, const struct command *command);

/* Handle the receipt of a computer that has logged out or refused to, and
 * answer the `sessions revoke` that waits for it. */
void sessioncmd_receipt(struct core *c, json_t *params);

#endif /* P2P_ENGINE_SESSIONCMD_H */
