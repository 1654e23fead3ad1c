/* SPDX-License-Identifier: MIT */
/* versioncmd: the commands `versions` and `revert`, and every command with
 * --version. It finds the item on this computer and in the group's file list,
 * and then runs a versionjob (versionjob.h) to get the answer. */
#ifndef P2P_ENGINE_VERSIONCMD_H
#define P2P_ENGINE_VERSIONCMD_H

struct command;
struct core;

void versioncmd_run(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_VERSIONCMD_H */
