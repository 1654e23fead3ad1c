/* SPDX-License-Identifier: MIT */
/* versionlost: the user's folders in a group that this computer does not share,
 * also those whose listing is lost or no longer counts. */
#ifndef P2P_ENGINE_VERSIONLOST_H
#define P2P_ENGINE_VERSIONLOST_H

struct command;
struct core;

void versionlost_run(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_VERSIONLOST_H */
