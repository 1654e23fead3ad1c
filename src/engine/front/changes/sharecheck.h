/* SPDX-License-Identifier: MIT */
/* sharecheck: before "upload_file" makes a new item of a folder, see whether
 * the group has that folder already. A screen is refused with a field that
 * names the item, and asks its user; a script is warned.
 */
#ifndef P2P_ENGINE_SHARECHECK_H
#define P2P_ENGINE_SHARECHECK_H

struct command;
struct core;

void sharecheck_run(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_SHARECHECK_H */
