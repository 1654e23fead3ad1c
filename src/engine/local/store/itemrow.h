/* SPDX-License-Identifier: MIT */
/* itemrow: derives a copy's index row from its record. */
#ifndef P2P_ENGINE_ITEMROW_H
#define P2P_ENGINE_ITEMROW_H

#include "engine/local/store/storage_stamp.h"

struct index_row;
struct item_record;

/* Fill `out` from `r`, whose strings it borrows. A record lacks the progress
 * and the receipt, so `needs_details` is set, except for an intact original
 * that is a single file. */
void itemrow_of(const struct item_record *r, struct index_row *out);

/* The stamp of a complete single file when it was hashed. For any other row the
 * inode is 0. */
struct storage_stamp itemrow_stamp(const struct index_row *row);

#endif /* P2P_ENGINE_ITEMROW_H */
