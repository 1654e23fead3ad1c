/* SPDX-License-Identifier: MIT */
/* unpublished: the stored list of the served files that somebody has taken off
 * a group's list, and of their moved or copied forms. Scans keep it up to date
 * (rules/unpublished_files.h).
 *
 * Each file has a row in the table meta. Paths are absolute. One object is for
 * one thread. */
#ifndef P2P_ENGINE_UNPUBLISHED_H
#define P2P_ENGINE_UNPUBLISHED_H

#include <stdbool.h>
#include <stdint.h>

struct map;
struct profiledb;

struct unpublished_file {
    char *path;
    bool is_new;      /* no scan of its served directory has looked for it */
    bool is_missing;  /* a scan has missed it */
    bool is_inferred; /* it resembles an unpublished file of another path */
    uint64_t size;
    int64_t mtime_ns;

    /* Not stored. */
    bool was_loaded;
    struct unpublished_file *next_of_stamp; /* for the caller */
};

struct unpublished {
    struct profiledb *db;
    char *prefix;
    struct map *files; /* by path */
    int code;          /* 0, or the error of reading the rows */
    uint64_t changes;  /* of all such rows, before these were read */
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
/* Store `f` if it was added, or differs from `before`. A row that another
 * thread has deleted meanwhile stays deleted. */
void unpublished_update(const struct unpublished *u,
                        const struct unpublished_file *f,
                        const struct unpublished_file *before);
/* Delete the row of `f`, and free it. */
void unpublished_remove(struct unpublished *u, struct unpublished_file *f);
/* Delete the row of a path, without an object. */
void unpublished_forget(struct profiledb *db, const char *group,
                        const char *path);

#endif /* P2P_ENGINE_UNPUBLISHED_H */
