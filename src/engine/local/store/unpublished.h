/* SPDX-License-Identifier: MIT */
/* unpublished: the served files that somebody has taken off a group's list.
 * They stay private until they leave their directory, or the user shares them.
 * Each has a row in the table meta:
 * "unpublished GROUP/PATH" -> "SIZE MTIME DIRECTORY".
 * Paths are absolute. One object is for one thread. */
#ifndef P2P_ENGINE_UNPUBLISHED_H
#define P2P_ENGINE_UNPUBLISHED_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct profiledb;
struct storage_stamp;
struct unpublished;

struct unpublished_file {
    uint64_t size;
    int64_t mtime_ns;
    uint64_t directory; /* the inode of its parent; 0 if unknown */
    unsigned misses; /* for the caller: scans in a row that did not find it */
    char path[];
};

/* Read the files of `group`. Never NULL. */
struct unpublished *unpublished_load(struct profiledb *db, const char *group);
void unpublished_free(struct unpublished *u); /* NULL is allowed */

/* Returns 0, or an error code if the rows could not be read. */
int unpublished_check(const struct unpublished *u);

/* Add or update a file, or remove it. Both also change the stored rows. */
void unpublished_put(struct unpublished *u, const char *path,
                     const struct storage_stamp *stamp, uint64_t directory);
void unpublished_remove(struct unpublished *u, const char *path);

/* The same as unpublished_remove(), without an object. */
void unpublished_forget(struct profiledb *db, const char *group,
                        const char *path);

/* Whether the file at `path` is one of them. A file with the name, size and
 * mtime of one counts too, since a directory above it may have been renamed.
 * `stamp` may be NULL, to ask for the path alone. */
bool unpublished_has(const struct unpublished *u, const char *path,
                     const struct storage_stamp *stamp);

/* The file with exactly this path, or NULL. */
struct unpublished_file *unpublished_find(const struct unpublished *u,
                                          const char *path);

/* The file that was stored later with the name, size and mtime of `f`, or NULL.
 */
const struct unpublished_file *
unpublished_find_twin(const struct unpublished *u,
                      const struct unpublished_file *f);

/* Begin with *cursor = 0. Returns NULL at the end. The file that was returned
 * last may be removed. */
struct unpublished_file *unpublished_next(const struct unpublished *u,
                                          size_t *cursor);

#endif /* P2P_ENGINE_UNPUBLISHED_H */
