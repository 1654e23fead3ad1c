/* SPDX-License-Identifier: MIT */
/* versioncmd: `versions`, and every command with --version. It finds the item
 * here and in the group's list; versionjob.h answers. */
#ifndef P2P_ENGINE_VERSIONCMD_H
#define P2P_ENGINE_VERSIONCMD_H

struct command;
struct core;

void versioncmd_run(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_VERSIONCMD_H */
