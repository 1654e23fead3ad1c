/* SPDX-License-Identifier: MIT */
/* sources: finds for each missing file of a download a file on this computer
 * that may have its blocks. These are verified just as a peer's blocks are. In
 * order of preference:
 *
 *    a file with the same Merkle root in one of the given copies
 *    such a file in the item's trash
 *    such a file in another item of the group, or its trash (dedup_sources.h)
 *    the file at the same path in another program's plain NAME.part
 *    the file that it was probably made from (predecessor_search.h)
 *    the file that it replaces
 */
#ifndef P2P_ENGINE_SOURCES_H
#define P2P_ENGINE_SOURCES_H

#include <stddef.h>

struct filejob_wish;
struct item_record;
struct profiledb;
struct storage;

/* Set the sources of `s`, the storage of the download `r`. `base` is the
 * version that it replaces, or NULL. `copies` are in order of preference. `dir`
 * is the storage's open directory. Worker. */
void sources_find(struct storage *s, int dir, struct profiledb *db,
                  const struct item_record *r, const struct filejob_wish *w,
                  const struct item_record *base,
                  const struct item_record *const *copies, size_t count);

#endif /* P2P_ENGINE_SOURCES_H */
