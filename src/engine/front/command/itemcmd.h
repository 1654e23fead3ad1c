/* SPDX-License-Identifier: MIT */
/* itemcmd: the commands about items: lists, details, pause, stop, remove;
 * and the tables a screen watches.
 */
#ifndef P2P_ENGINE_ITEMCMD_H
#define P2P_ENGINE_ITEMCMD_H

struct core;
#include <stdint.h>

struct command;
struct err;
struct index_row;
struct transfer;

/* Reply with `e`, the failure to find the command's item on this computer. For
 * a misspelt name, the reply suggests the item that is here. */
void itemcmd_refuse(struct core *c, const struct command *command,
                    const struct err *e);

/* Call before `row` is removed or forgotten. Tells the command of a secondary
 * copy that is then seeded in its place. */
void itemcmd_warn_of_backup(struct core *c, const struct index_row *row,
                            uint64_t request);

/* Returns the transfer that a command names, or NULL after refusing it. */
struct transfer *itemcmd_find(struct core *c, const struct command *command);

void itemcmd_list_files(struct core *c, const struct command *command);
void itemcmd_show_downloads(struct core *c, const struct command *command);
void itemcmd_list(struct core *c, const struct command *command);
void itemcmd_info(struct core *c, const struct command *command);
void itemcmd_pieces(struct core *c, const struct command *command);
void itemcmd_peers(struct core *c, const struct command *command);
void itemcmd_locate(struct core *c, const struct command *command);
void itemcmd_pause(struct core *c, const struct command *command);
void itemcmd_resume(struct core *c, const struct command *command);
void itemcmd_sequential(struct core *c, const struct command *command);
void itemcmd_verify(struct core *c, const struct command *command);
void itemcmd_note_stop(struct core *c, const struct command *command);
void itemcmd_stop_share(struct core *c, const struct command *command);
void itemcmd_forget(struct core *c, const struct command *command);
void itemcmd_clear(struct core *c, const struct command *command);
void itemcmd_announce(struct core *c, const struct command *command);
void itemcmd_drop_peer(struct core *c, const struct command *command);

/* Post the files of the watched group anew. */
void itemcmd_refresh_files(struct core *c);

#endif /* P2P_ENGINE_ITEMCMD_H */
