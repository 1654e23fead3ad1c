/* SPDX-License-Identifier: MIT */
/* watches: items of mine whose changes are published without a command.
 *
 * treewatch.c tells which paths change. When one has been quiet for
 * SHARE_QUIET_MS the item is shared again; the others stay as they were.
 */
#ifndef P2P_ENGINE_WATCHES_H
#define P2P_ENGINE_WATCHES_H

#include <stdbool.h>
#include <stdint.h>

struct backlog_state;
struct command;
struct core;
struct index_row;
struct map;
struct watches;

struct watches *watches_new(struct core *c);
void watches_free(struct watches *all);

/* Go on with those of the profile. After the items are loaded. */
void watches_load(struct watches *all);

/* "upload_file", perhaps with --watch, and "unwatch". */
void watches_share(struct core *c, const struct command *command);
void watches_unwatch(struct core *c, const struct command *command);

/* After relocate_move(); the item need not have a watch. */
void watches_move(struct watches *all, const char *group, const char *name,
                  const char *path);

/* Are my additions to this copy published as they come? */
bool watches_has_additions(const struct watches *all,
                           const struct index_row *copy);

/* Does the watch of `row` wait because most files have vanished, or a mass
 * change was undone? With `now` it begins to. */
bool watches_stall(struct core *c, const struct index_row *row, bool now);

/* False when `row` has no watch. */
bool watches_get_backlog(const struct watches *all, const struct index_row *row,
                         struct backlog_state *out);

/* The path of my watch of the item with this listed name if it has stopped,
 * with or without a row; else NULL. */
const char *watches_get_stop(const struct watches *all, const char *group,
                             const char *name, struct backlog_state *out);

/* Publish without a pause. True once every change from before `since_ms` is
 * published or in the backlog; until then call it again. */
bool watches_flush(struct watches *all, const struct index_row *row,
                   int64_t since_ms);

/* The tracker is there again. */
void watches_wake(struct watches *all);

/* watches_share() for a set of paths, which is taken; NULL: all. With a set,
 * the watch waits for the next "upload_file". */
void watches_share_only(struct core *c, const struct command *command,
                        struct map *only);

/* End those of a group that the user is no longer in. */
void watches_group_lost(struct watches *all, const char *group);

#endif /* P2P_ENGINE_WATCHES_H */
