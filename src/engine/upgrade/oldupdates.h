/* SPDX-License-Identifier: MIT */
/* oldupdates: converts the unfinished updates and selective downloads of
 * releases up to 0.2 by giving each a base (store/item_base.h). They continue
 * in their NAME.part, as their records say. */
#ifndef P2P_ENGINE_OLDUPDATES_H
#define P2P_ENGINE_OLDUPDATES_H

struct profiledb;

/* Call this before the index is loaded. Blocks, and is safe to repeat after a
 * kill. Returns 0 or P2P_EIO; after that error, no row may be loaded until a
 * repeat has succeeded. */
int oldupdates_convert(struct profiledb *db);

#endif /* P2P_ENGINE_OLDUPDATES_H */
