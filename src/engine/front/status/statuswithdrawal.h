/* SPDX-License-Identifier: MIT */
/* statuswithdrawal: the note for a follower when many old files, each an item
 * of its own, leave the group's list within a day. The times are not stored. */
#ifndef P2P_ENGINE_STATUSWITHDRAWAL_H
#define P2P_ENGINE_STATUSWITHDRAWAL_H

#include <stdbool.h>

struct core;
struct map;
struct rows;

/* Returns when each withdrawn copy was first seen; map_free(..., free). Takes
 * `before`, the last result. With NULL, no present withdrawal counts. */
struct map *statuswithdrawal_scan(struct core *c, struct map *before);

void statuswithdrawal_add(struct core *c, const struct map *times,
                          const char *group, struct rows *list);

bool statuswithdrawal_is_back(struct core *c, const char *group,
                              const char *name);

#endif /* P2P_ENGINE_STATUSWITHDRAWAL_H */
