/* SPDX-License-Identifier: MIT */
/* follow_directory: the state of the directory of `follow --once` when the
 * command begins. It tells a file that the user has deleted, which is excused,
 * from one whose whole directory is gone, which is downloaded again. */
#ifndef P2P_ENGINE_FOLLOW_DIRECTORY_H
#define P2P_ENGINE_FOLLOW_DIRECTORY_H

#include <stdbool.h>
#include <stdint.h>

struct follow_directory;
struct index_row;
struct profiledb;

/* When the directory at `path` was created: INT64_MAX if it does not exist, and
 * 0 if that is unknown. Blocks. */
int64_t follow_directory_creation_ns(const char *path);
/* The latest time at which the copy may have arrived. */
int64_t follow_directory_arrival_ns(const struct index_row *row);

struct follow_directory *follow_directory_new(const char *top);
void follow_directory_free(struct follow_directory *d); /* NULL is allowed */

/* Name what follow_directory_scan() is to examine: the location of a copy, or
 * the directory of a stored rule. Either may lie anywhere. */
void follow_directory_add_copy(struct follow_directory *d,
                               const struct index_row *row);
void follow_directory_add_rule(struct follow_directory *d, const char *path);

/* Blocks. Nothing counts as gone while the directory's disk is missing. */
void follow_directory_scan(struct follow_directory *d, struct profiledb *db);

/* ---- After the scan ---- */

/* The directory, in the spelling that existing copies have for it. */
const char *follow_directory_top(const struct follow_directory *d);

/* Whether the directory has been deleted since `ns`, a time since 1970. It may
 * have been created again. */
bool follow_directory_is_gone(const struct follow_directory *d, int64_t ns);

/* Whether the missing copy `row` has vanished with the directory. With
 * `or_inner`, it is enough that the copy's folder is gone, or the subdirectory
 * that held its single file. */
bool follow_directory_has_lost(const struct follow_directory *d,
                               const struct index_row *row, bool or_inner);

#endif /* P2P_ENGINE_FOLLOW_DIRECTORY_H */
