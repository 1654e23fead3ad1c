/* SPDX-License-Identifier: MIT */
/* exportcmd: export_member, which lets another program act as this member. */
#ifndef P2P_ENGINE_EXPORTCMD_H
#define P2P_ENGINE_EXPORTCMD_H

struct command;
struct core;

void exportcmd_member(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_EXPORTCMD_H */
