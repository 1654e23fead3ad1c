/* SPDX-License-Identifier: MIT */
/* placesource: which other items may give their blocks to a download. What is
 * downloaded is served, so without these bounds whoever knew a root could have
 * a private or withdrawn file served.
 */
#ifndef P2P_ENGINE_PLACESOURCE_H
#define P2P_ENGINE_PLACESOURCE_H

#include <stdbool.h>

struct index_row;
struct item_record;

/* A siblings_judge. Both are signed by their authors, in one group; `row` is
 * listed now or has the same author; and the user has not stopped it. */
bool placesource_is_allowed(void *core, const struct index_row *row,
                            const struct item_record *wanted);

#endif /* P2P_ENGINE_PLACESOURCE_H */
