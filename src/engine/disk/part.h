/* SPDX-License-Identifier: MIT */
/* part: the NAME.part a download lies in: how it is made and known again.
 *
 * It carries the item's hash as an extended attribute where the file system
 * has those, so that one left by a crash is found again and a user's own file
 * of that name is never touched. The finished download keeps that mark, and so
 * does its copy by cp -a: the mark alone allows no deletion or overwriting. An
 * update, which deletes what it does not need, has a mark of its own.
 */
#ifndef P2P_ENGINE_PART_H
#define P2P_ENGINE_PART_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct manifest;
struct map;

#define PART_SUFFIX ".part"

/* "NAME.part", with a shorter NAME where that would be too long; free(). */
char *part_name(const char *name);

enum part_owner { PART_FOREIGN, PART_OURS, PART_UNKNOWN /* no attribute */ };

/* Open the top of the item (a file or a directory) by name; -1 with errno. */
int part_open(const struct manifest *m, int dir, const char *name);

/* Whose is what was opened? */
enum part_owner part_owner(const struct manifest *m, int fd);

/* Without a mark: only if it `is_expected`, and its disk takes none. */
bool part_is_ours(const struct manifest *m, int dir, const char *name,
                  bool is_expected);

/* Did an update of `base` make or take it? `is_expected`: its record says so.
 */
bool part_is_of_update(const struct manifest *base, int dir, const char *part,
                       bool is_expected);
void part_mark_update(const struct manifest *base, int dir, const char *part);

/* Is it there, with no data and no other item's mark? */
bool part_is_unused(const struct manifest *m, int dir, const char *part);

/* Make it: -1 with errno, EEXIST when something has its name. */
int part_make(const struct manifest *m, int dir, const char *part);

/* Make that of a folder again, if it is gone. */
void part_make_directory(const uint8_t hash[32], bool is_update, int dir,
                         const char *part);

/* Take one that is there: when it is ours, or nobody's and nothing is in it. */
bool part_adopt(const struct manifest *m, int dir, const char *part);

/* The first path at or below `path` that is neither `known` nor a readable
 * directory, to be freed; or NULL. `depth` begins as 0. */
char *part_find_other(int dir, const char *path, const struct map *known,
                      unsigned depth);

/* `name` has become that of this item. */
void part_mark(const struct manifest *m, int dir, const char *name);

#endif /* P2P_ENGINE_PART_H */
