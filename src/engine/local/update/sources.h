/* SPDX-License-Identifier: MIT */
/* sources: for each file of a download, one on this computer that may have its
 * blocks. They are verified as a peer's are. In this order:
 *
 *   a file with the same root in one of the given copies
 *   one in the item's trash
 *   one in another item of the group (dedup_sources.h)
 *   the file at its path in a plain NAME.part, as another program leaves it
 *   the file that it replaces
 */
#ifndef P2P_ENGINE_SOURCES_H
#define P2P_ENGINE_SOURCES_H

#include <stddef.h>

struct filejob_wish;
struct item_record;
struct profiledb;
struct storage;

/* Earlier `copies` are preferred. `dir` is the storage's directory. Worker. */
void sources_find(struct storage *s, int dir, struct profiledb *db,
                  const struct item_record *r, const struct filejob_wish *w,
                  const struct item_record *const *copies, size_t count);

#endif /* P2P_ENGINE_SOURCES_H */
