/* SPDX-License-Identifier: MIT */
/* renamed_item: tells whether a shared file or folder was renamed, so that what
 * now has its path is another one, not an edit of it. */
#ifndef P2P_ENGINE_RENAMED_ITEM_H
#define P2P_ENGINE_RENAMED_ITEM_H

#include <stdbool.h>
#include <stdint.h>

struct item_record;

enum { RENAMED_ITEM_SAMPLE = 16 /* files */ };

/* Identifies some files of an item by their inode and mtime; 0 is no file. The
 * record itself cannot do that for long, since a check of its pieces takes the
 * metadata of whatever is at its path. */
struct renamed_item_sample {
    uint64_t files[RENAMED_ITEM_SAMPLE];
};

/* Whether `path` is where a program keeps the previous content of `file` when
 * it saves: in the same directory, under a name such as "plan.bak". Both paths
 * are relative to one directory. No I/O. */
bool renamed_item_is_backup(const char *path, const char *file);

/* Whether the data of `r` now lies under another name in its directory. The
 * backup of a single file does not count. Blocks. */
bool renamed_item_is_found(const struct item_record *r);

/* Returns a sample of the files that were hashed. If `inside` (may be NULL) is
 * a path of the item that has files, it is taken from those. No I/O. */
struct renamed_item_sample renamed_item_take_sample(const struct item_record *r,
                                                    const char *inside);

/* Whether the path of `r` has any of the very files of `sample`. Blocks. */
bool renamed_item_is_back(const struct item_record *r,
                          const struct renamed_item_sample *sample);

#endif /* P2P_ENGINE_RENAMED_ITEM_H */
