/* SPDX-License-Identifier: MIT */
/* renamed_item: tells whether a shared file or folder was renamed, so that what
 * now has its path is another one, not an edit of it. */
#ifndef P2P_ENGINE_RENAMED_ITEM_H
#define P2P_ENGINE_RENAMED_ITEM_H

#include <stdbool.h>

struct item_record;

/* Whether `path` is where a program keeps the previous content of `file` when
 * it saves: in the same directory, under a name such as "plan.bak". Both paths
 * are relative to one directory. No I/O. */
bool renamed_item_is_backup(const char *path, const char *file);

/* Whether the data of `r` now lies under another name in its directory. The
 * backup of a single file does not count. Blocks. */
bool renamed_item_is_found(const struct item_record *r);

/* Whether the path of `r` has any of the very files that were hashed there.
 * If `inside` (may be NULL) is a path of the item that has files, only those
 * count. Blocks. */
bool renamed_item_is_back(const struct item_record *r, const char *inside);

#endif /* P2P_ENGINE_RENAMED_ITEM_H */
