/* SPDX-License-Identifier: MIT */
/* metarow: reads and writes rows of the table meta in profile.db whose key and
 * value are strings. Each function takes `key` and frees it, so that the caller
 * can build the key in the argument. */
#ifndef P2P_ENGINE_METAROW_H
#define P2P_ENGINE_METAROW_H

#include "engine/local/index/profiledb.h"

/* Returns the value (free() it), or NULL if the row is missing or unreadable.
 */
char *metarow_get(struct profiledb *db, char *key);

/* Whether the row is stored and readable. */
bool metarow_has(struct profiledb *db, char *key);

/* Queue the row for writing, or for deletion if `value` is NULL. */
void metarow_set(struct profiledb *db, char *key, const char *value);

#endif /* P2P_ENGINE_METAROW_H */
