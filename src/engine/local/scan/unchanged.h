/* SPDX-License-Identifier: MIT */
/* unchanged: which files of a folder still have their stamps. It examines only
 * those for which copywatch.h cannot vouch. For workers.
 */
#ifndef P2P_ENGINE_UNCHANGED_H
#define P2P_ENGINE_UNCHANGED_H

#include <stdbool.h>

struct bitfield;
struct item_record;

enum { UNCHANGED_FILES_MIN = 1000 /* a smaller folder is cheap to examine */ };

/* True if no chosen file has changed, and an event will tell when one does.
 * `exact`, if given, gets files of which that holds and whose stamps are equal
 * in every field; of the others nothing is known. */
bool unchanged_find(const struct item_record *r, struct bitfield *exact);

#endif /* P2P_ENGINE_UNCHANGED_H */
