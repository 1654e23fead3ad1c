/* SPDX-License-Identifier: MIT */
/* unpublished: the stored list of the served files that somebody has taken off
 * a group's list, and of their moved or copied forms. Scans keep it up to date
 * (rules/unpublished_search.h).
 *
 * Each file has a row in the table meta. Paths are absolute. One object is for
 * one thread. */
#ifndef P2P_ENGINE_UNPUBLISHED_H
#define P2P_ENGINE_UNPUBLISHED_H

#include <stdbool.h>
#include <stdint.h>

#include "util/buf.h"

struct map;
struct profiledb;

/* The values are stored. */
enum unpublished_state {
    UNPUBLISHED_NEW, /* no scan has looked for it yet */
    UNPUBLISHED_PRESENT,
    UNPUBLISHED_LEFT,     /* it is missing from a directory that has stayed */
    UNPUBLISHED_VANISHED, /* it is missing together with its directory */
    /* A full scan has searched for it. Only its samples identify it now. */
    UNPUBLISHED_DEPARTED,
};

struct unpublished_file {
    char *path;
    enum unpublished_state state;
    bool is_inferred; /* it resembles an unpublished file of another path */
    uint64_t size;
    int64_t mtime_ns, directory_mtime_ns;
    struct buf own, neighbours; /* see rules/sample.h; may be empty */
};

struct unpublished {
    struct profiledb *db;
    char *prefix;
    /* The key is the path, with a suffix if the file has departed. */
    struct map *files;
    int code;         /* 0, or the error of reading the rows */
    uint64_t changes; /* of all such rows, before these were read */
};

/* Read the files of `group`. Never NULL. */
struct unpublished *unpublished_load(struct profiledb *db, const char *group);
void unpublished_free(struct unpublished *u); /* NULL is allowed */
/* Whether no row has changed since `u` was read. Reads nothing. */
bool unpublished_is_current(const struct unpublished *u);

/* Returns a new file, which replaces any other at `path`. It is not stored. */
struct unpublished_file *unpublished_add(struct unpublished *u,
                                         const char *path, uint64_t size,
                                         int64_t mtime_ns);
void unpublished_store(const struct unpublished *u,
                       const struct unpublished_file *f);
/* Whether the row of `f` exists. Another thread may have deleted it. */
bool unpublished_is_stored(const struct unpublished *u,
                           const struct unpublished_file *f);
/* Store a copy of `f` that has departed. */
void unpublished_store_departed(const struct unpublished *u,
                                const struct unpublished_file *f);
/* Delete the row of `f`, which stays in `u`. */
void unpublished_delete_row(const struct unpublished *u,
                            const struct unpublished_file *f);
/* Delete the row of `f`, and free it. */
void unpublished_remove(struct unpublished *u, struct unpublished_file *f);
/* Delete the row of a path, without an object. */
void unpublished_forget(struct profiledb *db, const char *group,
                        const char *path);

#endif /* P2P_ENGINE_UNPUBLISHED_H */
