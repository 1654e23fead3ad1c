/* SPDX-License-Identifier: MIT */
/* removed_items: the items that the user has removed, which rules do not
 * download again. They are stored only for groups that were ever followed. */
#ifndef P2P_ENGINE_REMOVED_ITEMS_H
#define P2P_ENGINE_REMOVED_ITEMS_H

#include <stdbool.h>
#include <stdint.h>

struct core;
struct index_row;
struct listing;
struct path_survey;
struct profiledb;

/* The group is followed. */
void removed_items_note_group(struct core *c, const char *group_id);
void removed_items_set(struct core *c, const char *group_id, const char *by,
                       const char *name, bool is_removed);
bool removed_items_has(struct core *c, const char *group_id, const char *by,
                       const char *name);
/* Add the item of `row`. For a folder or a finished file, also record where it
 * lay and when. A secondary copy counts only for the job that has made it. */
void removed_items_add_copy(struct core *c, const struct index_row *row);
/* Returns that path, for free(), or NULL. `into` is a job's, or NULL. */
char *removed_items_find_path(struct core *c, const struct listing *l,
                              const char *into, int64_t *wall_ms);

/* Have the survey look for each of those files. Blocks. */
void removed_items_survey(struct profiledb *db, struct path_survey *survey);

#endif /* P2P_ENGINE_REMOVED_ITEMS_H */
