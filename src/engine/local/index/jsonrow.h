/* SPDX-License-Identifier: MIT */
/* jsonrow: reads and writes rows of profile.db that have a string as their key
 * and JSON as their value. Meant for records of which there are few. */
#ifndef P2P_ENGINE_JSONROW_H
#define P2P_ENGINE_JSONROW_H

#include <jansson.h>

#include "engine/local/index/profiledb.h"

/* Returns the parsed value (json_decref()), or NULL if the row is missing or
 * unusable. `*code` gets the result of profiledb_get(), or P2P_EVERIFY if the
 * value is not JSON. `code` may be NULL. */
json_t *jsonrow_get(struct profiledb *db, enum profiledb_table table,
                    const char *key, int *code);

/* Queue the row for writing. Takes over the reference to `value`. */
void jsonrow_put(struct profiledb *db, enum profiledb_table table,
                 const char *key, json_t *value);

#endif /* P2P_ENGINE_JSONROW_H */
