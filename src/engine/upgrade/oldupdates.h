/* SPDX-License-Identifier: MIT */
/* oldupdates: unfinished downloads of the releases up to 0.2 get a base
 * (store/item_base.h). They go on in their NAME.part, as their records say.
 */
#ifndef P2P_ENGINE_OLDUPDATES_H
#define P2P_ENGINE_OLDUPDATES_H

struct profiledb;

/* Before the rows are loaded. It blocks, and may be repeated after a kill.
 * After P2P_EIO it has to be: no row may be loaded before. */
int oldupdates_convert(struct profiledb *db);

#endif /* P2P_ENGINE_OLDUPDATES_H */
