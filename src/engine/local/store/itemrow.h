/* SPDX-License-Identifier: MIT */
/* itemrow: derives a copy's index row from its record. */
#ifndef P2P_ENGINE_ITEMROW_H
#define P2P_ENGINE_ITEMROW_H

struct index_row;
struct item_record;

/* Fill `out` from `r`, whose strings it borrows. A record lacks the progress
 * and the receipt, so `needs_details` is set, except for an intact original
 * that is a single file. */
void itemrow_of(const struct item_record *r, struct index_row *out);

#endif /* P2P_ENGINE_ITEMROW_H */
