/* SPDX-License-Identifier: MIT */
/* changes: how an item on the disk differs from the version that is held, and
 * that from the newest.
 *
 * The rows of my originals get the counts before "list_files" answers, and from
 * time to time while a screen shows their group.
 */
#ifndef P2P_ENGINE_CHANGES_H
#define P2P_ENGINE_CHANGES_H

struct command;
struct core;

/* While c->mirrors exists. */
void changes_open(struct core *c);
void changes_stop(struct core *c); /* the engine ends */
void changes_close(struct core *c);

void changes_command(struct core *c, const struct command *command);
void changes_list_files(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_CHANGES_H */
