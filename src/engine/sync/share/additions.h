/* SPDX-License-Identifier: MIT */
/* additions: the files that a member has added to a downloaded copy of somebody
 * else's folder. They are shared in place, as the member's own item with a name
 * like "photos (+bob)". Only that name ties the item to the folder. */
#ifndef P2P_ENGINE_ADDITIONS_H
#define P2P_ENGINE_ADDITIONS_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>

#include "engine/local/index/additions_name.h"
#include "engine/local/index/indexrow.h"

struct core;
struct err;
struct map;
struct profiledb;

/* Whether `copy` can have additions: it is a folder by another author, and its
 * download has begun. */
bool additions_are_possible(const struct core *c, const struct index_row *copy);

/* The copy at `path` to which the user's item `name` adds files, or NULL.
 * During an update, this is the row of the unfinished version. */
struct index_row *additions_find_copy(struct core *c, const char *group,
                                      const char *name, const char *path);

struct additions_scan {
    struct profiledb *db;
    const atomic_bool *cancel;
    const char *downloads; /* from sharing_list_downloads() */
    struct index_key copy;
    struct index_key shared; /* the additions shared so far, or zeros */
    /* Receives the paths of the additions, for tree_setup.only. Files whose
     * content the folder already has are left out. If NULL, files are only
     * counted, without that comparison. */
    struct map *paths;
    uint32_t unshared; /* result: additions that `shared` lacks */
};

/* Scan the copy for additions. Returns 0 or a negative error code. Blocks. */
int additions_scan(struct additions_scan *s, struct err *e);

#endif /* P2P_ENGINE_ADDITIONS_H */
