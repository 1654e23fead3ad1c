/* SPDX-License-Identifier: MIT */
/* path_query: lets the event loop ask about paths without touching a disk. The
 * first time, a query is only noted and gives false. The caller then sees that
 * queries are open, has a worker answer them, and asks again. */
#ifndef P2P_ENGINE_PATH_QUERY_H
#define P2P_ENGINE_PATH_QUERY_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/local/disk/xattr_tag.h"

struct core;
struct map;

/* All zero at first. */
struct path_queries {
    struct map *known;
    bool are_open; /* an answer that was given may be wrong */
};

/* Forgets all answers. */
void path_queries_clear(struct path_queries *all);

/* Answers the open queries on a worker. Nobody may use `all` until `done`,
 * which is also called if the engine stops first. */
void path_queries_answer(struct path_queries *all, struct core *c,
                         void (*done)(void *arg), void *arg);

/* These mean the same as their namesakes in place.h. */
bool path_query_exists(struct path_queries *all, const char *directory,
                       const char *name);
bool path_query_is_missing(struct path_queries *all, const char *directory,
                           const char *name);
bool path_query_is_same(struct path_queries *all, const char *a, const char *b);
bool path_query_is_on_disk_of(struct path_queries *all, const char *path,
                              const char *other);

/* Whether the directory `path` has the extended attribute of this item. */
bool path_query_has_mark(struct path_queries *all, const char *path,
                         const uint8_t item[XATTR_TAG_ITEM]);

#endif /* P2P_ENGINE_PATH_QUERY_H */
