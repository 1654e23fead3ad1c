/* SPDX-License-Identifier: MIT */
/* statuswithdrawal: the status note for a member with a follow rule when many
 * old files, each an item of its own, leave the group's list within a day. The
 * times of the withdrawals are kept only in memory. */
#ifndef P2P_ENGINE_STATUSWITHDRAWAL_H
#define P2P_ENGINE_STATUSWITHDRAWAL_H

#include <stdbool.h>

struct core;
struct map;
struct rows;

/* Returns a map from the key of each withdrawn single-file copy to the time
 * when it was first seen withdrawn; free it with map_free(..., free). Frees
 * `before`, the previous result. If that is NULL, the existing withdrawals get
 * time 0, and so never cause a note. */
struct map *statuswithdrawal_scan(struct core *c, struct map *before);

/* Add the note for `group` to `list`, if one is due. `times` is the result of
 * statuswithdrawal_scan(). */
void statuswithdrawal_add(struct core *c, const struct map *times,
                          const char *group, struct rows *list);

/* Whether the group's file list has an item of this name again. */
bool statuswithdrawal_is_back(struct core *c, const char *group,
                              const char *name);

#endif /* P2P_ENGINE_STATUSWITHDRAWAL_H */
