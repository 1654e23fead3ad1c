/* SPDX-License-Identifier: MIT */
/* jsonrow: rows of profile.db with a text as their key and JSON as their value,
 * for records of which there are few.
 */
#ifndef P2P_ENGINE_JSONROW_H
#define P2P_ENGINE_JSONROW_H

#include <jansson.h>

#include "engine/local/index/profiledb.h"

/* NULL without a usable row. `code` (NULL allowed) is that of profiledb_get(),
 * and P2P_EVERIFY also for a value that is no JSON. */
json_t *jsonrow_get(struct profiledb *db, enum profiledb_table table,
                    const char *key, int *code);

/* Takes `value`. */
void jsonrow_put(struct profiledb *db, enum profiledb_table table,
                 const char *key, json_t *value);

#endif /* P2P_ENGINE_JSONROW_H */
