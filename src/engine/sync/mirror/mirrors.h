/* SPDX-License-Identifier: MIT */
/* mirrors: directories that are served as origins: every file in them is an
 * item of a group, and what changes on the disk changes in the group.
 *
 *   OFF --login, command, start--> ASKING --the group's history is
 *   there--> ON;  ASKING --refused--> OFF
 *   ON --logout--> OFF;  any --unserve--> gone
 *
 * ON: each change is scanned (treewatch.c) and compared with the index
 * (serve_diff.c), and the steps are worked off (mirror_work.c). A file that is
 * open for writing waits until it is closed. A directory that is missing, or on
 * another mount (mirrordisks.c), is away: nothing of it is withdrawn.
 */
#ifndef P2P_ENGINE_MIRRORS_H
#define P2P_ENGINE_MIRRORS_H

#include <stdbool.h>
#include <stdint.h>

struct core;
struct command;
struct mirrors;

struct mirrors *mirrors_new(struct core *c);
void mirrors_free(struct mirrors *v); /* NULL is allowed */

/* Go on with what was served before. After the items are loaded. */
void mirrors_load(struct mirrors *v);
void mirrors_load_new(struct mirrors *v); /* what was stored since */

/* Whether the user serves `directory`, a resolved path, to `group`. */
bool mirrors_is_served(struct mirrors *v, const char *group,
                       const char *directory);

void mirrors_command(struct core *c, const struct command *command);
void mirrors_end_command(struct core *c, const struct command *command);

/* Events. */
void mirrors_setting(struct mirrors *v, const struct command *command);
void mirrors_session_ready(struct mirrors *v);
void mirrors_user_changed(struct mirrors *v);
void mirrors_group_lost(struct mirrors *v, const char *group);
void mirrors_group_joined(struct mirrors *v);

/* An item was withdrawn. True when that was this computer, because the file
 * changed or is gone: then there is nothing to tell or to do. */
bool mirrors_unpublished(struct mirrors *v, const uint8_t hash[32],
                         bool is_replaced);

/* The engine ends. */
void mirrors_stop(struct mirrors *v);

#endif /* P2P_ENGINE_MIRRORS_H */
