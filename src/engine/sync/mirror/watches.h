/* SPDX-License-Identifier: MIT */
/* watches: auto-share. A watch belongs to one of the user's own items, and
 * publishes its changes as new versions without a command.
 *
 * treewatch.c reports which paths change. When a path has been quiet for
 * SHARE_QUIET_MS, the item is shared again. Paths that are still changing keep
 * their published content in that version.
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

/* Start the watches that are stored in the profile. Call it after the items are
 * loaded. */
void watches_load(struct watches *all);

/* The commands "upload_file", with or without --watch, and "unwatch". */
void watches_share(struct core *c, const struct command *command);
void watches_unwatch(struct core *c, const struct command *command);

/* Point the item's watch, if it has one, at `path`. Call it after
 * relocate_move(). */
void watches_move(struct watches *all, const char *group, const char *name,
                  const char *path);

/* Whether the files that the user adds to this copy of another member's folder
 * (additions.h) have a watch that is working. */
bool watches_has_additions(const struct watches *all,
                           const struct index_row *copy);

/* Whether the watch of `row` is blocked because most files have vanished, or a
 * mass change was undone. With `now`, first block it in that way, unless its
 * original is behind a newer version. False if `row` has no watch. */
bool watches_stall(struct core *c, const struct index_row *row, bool now);

/* Fill `out`, which must be zeroed, with the reason why the watch of `row` has
 * stopped, or else with the paths that it has left out. The caller closes
 * out->left_out. Returns false if `row` has no watch. */
bool watches_get_backlog(const struct watches *all, const struct index_row *row,
                         struct backlog_state *out);

/* If the user's watch of the item listed as `name` has stopped, store the
 * reason in `out` and return the watched path (borrowed); else NULL. The item
 * need not have a row. */
const char *watches_get_stop(const struct watches *all, const char *group,
                             const char *name, struct backlog_state *out);

/* Have the watch of `row` publish without its usual pause. Returns true once
 * every change made before `since_ms` is published or in the backlog, or if
 * there is no watch that could publish. Poll it until then. */
bool watches_flush(struct watches *all, const struct index_row *row,
                   int64_t since_ms);

/* Retry the watches that have unpublished changes. Call it when a tracker
 * session becomes ready, or the user has joined a group. */
void watches_wake(struct watches *all);

/* Like watches_share(), but for `revert`: share only the set of paths `only`,
 * which this call takes over; NULL means all. The item's watch is blocked until
 * the next "upload_file" if other files may be private (`may_expose`), or if it
 * was blocked for that reason before. */
void watches_share_reverted(struct core *c, const struct command *command,
                            struct map *only, bool may_expose);

/* The user is no longer a member of `group`. Its watches end if the user has
 * left it. Otherwise they wait, as follow rules do, and watches_wake() resumes
 * them when the user is back. */
void watches_group_lost(struct watches *all, const char *group);

#endif /* P2P_ENGINE_WATCHES_H */
