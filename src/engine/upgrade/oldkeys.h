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

/* The name of the step, as upgrade.c stores it. */
#define OLDKEYS_DONE "rows keyed by copy"

/* Returns the key of a row that is not converted yet. */
struct index_key oldkeys_key(const uint8_t hash[INDEX_HASH]);

/* Make oldkeys_convert() run again, because rows with old keys are about to be
 * added. */
void oldkeys_expect(struct profiledb *db);

/* A step of upgrade.c. */
int oldkeys_convert(struct profile *p, struct err *e);

#endif /* P2P_ENGINE_OLDKEYS_H */
