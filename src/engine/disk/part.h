/* SPDX-License-Identifier: MIT */
/* part: the NAME.part a download lies in: how it is made and known again.
 *
 * It carries the item's hash as an extended attribute where the file system
 * has those, so that one left by a crash is found again and a user's own file
 * of that name is never touched. The finished download keeps the hash, and so
 * does a copy of it by cp -a; only a NAME.part is also marked as unfinished.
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

enum part_stage { PART_FINAL /* NAME itself */, PART_UNFINISHED };

/* Open the top of the item (a file or a directory) by name; -1 with errno. */
int part_open(const struct manifest *m, int dir, const char *name);

/* Whose is what was opened? */
enum part_owner part_owner(const struct manifest *m, int fd);

/* Without a mark: only if it `is_expected`, and its disk takes none. */
bool part_is_ours(const struct manifest *m, int dir, const char *name,
                  bool is_expected);

/* Ours, but not marked as unfinished: a copy of the finished download, or the
 * NAME.part of an older release. */
bool part_is_copy(const struct manifest *m, int dir, const char *part);

/* Ours, and no such copy unless a record says that one `is_expected`. */
bool part_is_unfinished(const struct manifest *m, int dir, const char *part,
                        bool is_expected);

/* Make it: -1 with errno, EEXIST when something has its name. */
int part_make(const struct manifest *m, int dir, const char *part,
              enum part_stage stage);

/* Make that of a folder again, if it is gone. False when a copy has its name.
 */
bool part_make_directory(const uint8_t hash[32], int dir, const char *part);

/* Take one that is there: when it is ours and at this stage, or nobody else's
 * and empty. */
bool part_adopt(const struct manifest *m, int dir, const char *part,
                enum part_stage stage);

/* The first path at or below `path` that is neither `known` nor a readable
 * directory, to be freed; or NULL. `depth` begins as 0. */
char *part_find_other(int dir, const char *path, const struct map *known,
                      unsigned depth);

/* `name` has become that of this item. */
void part_mark(const struct manifest *m, int dir, const char *name,
               enum part_stage stage);

/* Of one that is ours. The guard's sign stays, but the ctime may change. */
void part_set_stage(const struct manifest *m, int dir, const char *part,
                    enum part_stage stage);

#endif /* P2P_ENGINE_PART_H */
