/* SPDX-License-Identifier: MIT */
/* watches_record: the stored form of a watch, in the profile's database. */
#ifndef P2P_ENGINE_WATCHES_RECORD_H
#define P2P_ENGINE_WATCHES_RECORD_H

#include <stdbool.h>

struct item_watch;
struct profiledb_row;

void watches_record_save(const struct item_watch *w);

/* Set the stored members of `out`; false if the row is damaged. The caller
 * frees `key` and `group`, and `path` points into the row. */
bool watches_record_read(const struct profiledb_row *row,
                         struct item_watch *out);

#endif /* P2P_ENGINE_WATCHES_RECORD_H */
