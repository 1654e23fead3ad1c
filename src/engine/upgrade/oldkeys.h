/* SPDX-License-Identifier: MIT */
/* oldkeys: releases up to 0.3 stored an index row under the item's hash. This
 * moves each row to the key made from its item and path (store/item.h), and
 * gives each secondary copy a row of its own. */
#ifndef P2P_ENGINE_OLDKEYS_H
#define P2P_ENGINE_OLDKEYS_H

#include <stdint.h>

#include "engine/local/index/indexrow.h"

struct err;
struct profile;
struct profiledb;

/* Returns the key of a row that is not converted yet. */
struct index_key oldkeys_key(const uint8_t hash[INDEX_HASH]);

/* Make oldkeys_convert() run again, because rows with old keys are about to be
 * added. */
void oldkeys_expect(struct profiledb *db);

/* Convert the rows, before the index is loaded. Blocks, and is safe to repeat
 * after a kill. Returns 0 or an error code; after an error, no row may be
 * loaded until a repeat has succeeded. */
int oldkeys_convert(struct profile *p, struct err *e);

#endif /* P2P_ENGINE_OLDKEYS_H */
