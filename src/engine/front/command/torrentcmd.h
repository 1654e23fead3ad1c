/* SPDX-License-Identifier: MIT */
/* torrentcmd: an item as a .torrent file, out and in.
 *
 * Ours carry the item's signature, so they stand for themselves. Any other one
 * is only a description: who has its data shares that as his own.
 */
#ifndef P2P_ENGINE_TORRENTCMD_H
#define P2P_ENGINE_TORRENTCMD_H

struct command;
struct core;

void torrentcmd_export(struct core *c, const struct command *command);
void torrentcmd_import(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_TORRENTCMD_H */
