/* SPDX-License-Identifier: MIT */
/* requestcmd: asking to be let into a group, and deciding about it.
 *
 * Who asks may be the tracker in disguise, and so may the group. Five numbers
 * that follow from both ids tell, when two people compare them.
 */
#ifndef P2P_ENGINE_REQUESTCMD_H
#define P2P_ENGINE_REQUESTCMD_H

struct core;
struct command;

void requestcmd_join(struct core *c, const struct command *command);
void requestcmd_accept(struct core *c, const struct command *command);
void requestcmd_reject(struct core *c, const struct command *command);
void requestcmd_numbers(struct core *c, const struct command *command);
void requestcmd_compare(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_REQUESTCMD_H */
