/* SPDX-License-Identifier: MIT */
/* versionlost: COMMAND_LOST_FOLDERS, which lists the folders that the user has
 * published in a group and whose original is not on this computer. It includes
 * those whose listing the tracker has lost or that is no longer valid. */
#ifndef P2P_ENGINE_VERSIONLOST_H
#define P2P_ENGINE_VERSIONLOST_H

struct command;
struct core;

void versionlost_run(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_VERSIONLOST_H */
