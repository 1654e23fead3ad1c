/* SPDX-License-Identifier: MIT */
/* changes: how an item on the disk differs from the version that is held, and
 * that from the newest.
 *
 * The rows of my originals get the counts before "list_files" answers, and from
 * time to time while a screen shows their group. A folder without a watch also
 * gets them after each of its checks (location_monitor.h).
 */
#ifndef P2P_ENGINE_CHANGES_H
#define P2P_ENGINE_CHANGES_H

#include "msgq/rows.h"

struct command;
struct core;
struct manifest;

/* While c->mirrors exists. */
void changes_open(struct core *c);
void changes_stop(struct core *c); /* the engine ends */
void changes_close(struct core *c);

void changes_command(struct core *c, const struct command *command);
void changes_list_files(struct core *c, const struct command *command);

/* To ROWS_CHANGES; any thread. */
void changes_add_difference(struct rows *rows, enum change_source source,
                            const struct manifest *old,
                            const struct manifest *new);

#endif /* P2P_ENGINE_CHANGES_H */
