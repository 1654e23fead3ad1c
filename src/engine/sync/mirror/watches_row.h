/* SPDX-License-Identifier: MIT */
/* watches_row: shows the state of a watch in the index row of its item. */
#ifndef P2P_ENGINE_WATCHES_ROW_H
#define P2P_ENGINE_WATCHES_ROW_H

#include <stdbool.h>

struct index_row;
struct item_watch;

/* Whether the user is not in the watch's group. The watch then waits. */
bool watches_row_is_outside(const struct item_watch *w);

/* Copy the watch's state to its row, and return the row; NULL if it has none.
 * While the user is not in the group, the row at its path is not watched. */
struct index_row *watches_row_mark(const struct item_watch *w);

#endif /* P2P_ENGINE_WATCHES_ROW_H */
