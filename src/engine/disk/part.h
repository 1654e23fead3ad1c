/* SPDX-License-Identifier: MIT */
/* part: the NAME.part a download lies in: how it is made and known again.
 *
 * It carries the item's hash as an extended attribute where the file system
 * has those, so that one left by a crash is found again and a user's own file
 * of that name is never touched.
 */
#ifndef P2P_ENGINE_PART_H
#define P2P_ENGINE_PART_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct manifest;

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

/* Make it: -1 with errno, EEXIST when something has its name. */
int part_make(const struct manifest *m, int dir, const char *part);

/* Make that of a folder again, if it is gone. */
void part_make_directory(const uint8_t hash[32], int dir, const char *part);

/* Take one that is there: when it is ours, or nobody's and nothing is in it. */
bool part_adopt(const struct manifest *m, int dir, const char *part);

/* All at and below `name` but readable directories; `depth` begins as 0. */
size_t part_count_files(int dir, const char *name, unsigned depth);

/* `name` has become that of this item. */
void part_mark(const struct manifest *m, int dir, const char *name);

#endif /* P2P_ENGINE_PART_H */
