/* SPDX-License-Identifier: MIT */
/* sessioncmd: the commands 'sessions' and 'sessions revoke'. */
#ifndef P2P_ENGINE_SESSIONCMD_H
#define P2P_ENGINE_SESSIONCMD_H

#include <jansson.h>

struct command;
struct core;

void sessioncmd_list(struct core *c, const struct command *command);
void sessioncmd_revoke(struct core *c, const struct command *command);

/* A computer of the account has logged out, or has refused to. */
void sessioncmd_receipt(struct core *c, json_t *params);

#endif /* P2P_ENGINE_SESSIONCMD_H */
