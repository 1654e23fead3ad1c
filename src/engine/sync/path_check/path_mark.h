/* SPDX-License-Identifier: MIT */
/* path_mark: records in a copy's row that its path is missing or back, whether
 * or not it has a transfer. */
#ifndef P2P_ENGINE_PATH_MARK_H
#define P2P_ENGINE_PATH_MARK_H

#include <stdbool.h>

#include "engine/local/store/place.h"

struct core;
struct index_row;

/* The copy is not seeded until it is back. `why` may be NULL. Returns false if
 * its transfer is busy: try again later. */
bool path_mark_away(struct core *c, struct index_row *row,
                    enum place_state state, const char *why);

/* Call when the path exists again and, for a single file, is unchanged. */
void path_mark_back(struct core *c, struct index_row *row);

#endif /* P2P_ENGINE_PATH_MARK_H */
