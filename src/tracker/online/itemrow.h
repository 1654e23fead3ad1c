/* SPDX-License-Identifier: MIT */
/* itemrow: an item as a row of a list, written as JSON text: lists have ten
 * thousand of them.
 */
#ifndef P2P_TRACKER_ITEMROW_H
#define P2P_TRACKER_ITEMROW_H

#include <stdbool.h>

struct buf;
struct record_item;
struct registry;
struct swarmdb;

/* Add a string in quotes. */
void itemrow_write_text(const char *text, struct buf *out);

/* Add "hash":[seeders,leechers] to the members of an object, and
 * "hash":[online,off,recent] to another unless the copies are the seeders. */
void itemrow_write_counts(const struct swarmdb *db, const struct record_item *i,
                          struct buf *out, struct buf *copies);

/* Add the second as a further member "copies", if it is not empty. */
void itemrow_write_copies(const struct buf *copies, struct buf *out);

/* Add the members "name" to "leechers", without braces. */
void itemrow_write(const struct registry *r, const struct swarmdb *db,
                   const struct record_item *i, bool has_copies,
                   struct buf *out);

#endif /* P2P_TRACKER_ITEMROW_H */
