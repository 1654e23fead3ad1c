/* SPDX-License-Identifier: MIT */
/* sharecheck: the second step of `upload_file`. Before a folder becomes a new
 * item, it checks whether the group has that folder already: as an original
 * that was moved, or as a download with additions.
 *
 * If so, a TUI gets P2P_EEXIST with a field that names the item, and asks its
 * user. A script gets a warning, and the folder is shared.
 */
#ifndef P2P_ENGINE_SHARECHECK_H
#define P2P_ENGINE_SHARECHECK_H

struct command;
struct core;

void sharecheck_run(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_SHARECHECK_H */
