/* SPDX-License-Identifier: MIT */
/* renamed_item: tells whether a shared file or folder was renamed, so that what
 * now has its path is another one, not an edit of it. */
#ifndef P2P_ENGINE_RENAMED_ITEM_H
#define P2P_ENGINE_RENAMED_ITEM_H

#include <stdbool.h>

struct item_record;

/* Whether the data of `r` now lies under another name in its directory. An
 * editor's backup does not count. Blocks. */
bool renamed_item_is_found(const struct item_record *r);

#endif /* P2P_ENGINE_RENAMED_ITEM_H */
