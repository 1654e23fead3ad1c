/* SPDX-License-Identifier: MIT */
/* itemrow: an item's row in the index, as far as its record tells. */
#ifndef P2P_ENGINE_ITEMROW_H
#define P2P_ENGINE_ITEMROW_H

struct index_row;
struct item_record;

/* The texts are those of `r`. Progress and receipt are not in a record, so only
 * the row of an intact original that is one file comes without needs_details.
 */
void itemrow_of(const struct item_record *r, struct index_row *out);

#endif /* P2P_ENGINE_ITEMROW_H */
