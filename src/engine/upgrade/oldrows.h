/* SPDX-License-Identifier: MIT */
/* oldrows: rewrites the records of copies that releases up to 0.3 stored, in
 * the layout that store/item.h reads. Later releases left such records as they
 * were, so any profile up to format 6 may have some: of current copies, of
 * removed ones (table `aside`), and of bases (table `copies`). It also joins
 * the two parts in which releases up to 0.9 stored a selection. */
#ifndef P2P_ENGINE_OLDROWS_H
#define P2P_ENGINE_OLDROWS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/local/index/indexrow.h"

struct buf;
struct err;
struct profile;
struct profiledb;

/* A step of upgrade.c. It must precede every step that loads a record. */
int oldrows_convert(struct profile *p, struct err *e);

/* Append the stored index row `value` to `out`, in the current layout. An old
 * row has no hash, and gets `hash`. Returns false if `value` is no row. */
bool oldrows_convert_row(const uint8_t *value, size_t size,
                         const uint8_t hash[INDEX_HASH], struct buf *out);

/* Release 0.2 gave the version that an update replaces a row of its own. Read
 * its hash into `base`. Returns 0, P2P_ENOENT if the record is no such update,
 * or another error code. */
int oldrows_read_base(struct profiledb *db, struct index_key key,
                      uint8_t base[INDEX_HASH]);

#endif /* P2P_ENGINE_OLDROWS_H */
