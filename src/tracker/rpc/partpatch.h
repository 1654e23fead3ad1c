/* SPDX-License-Identifier: MIT */
/* partpatch: a long manifest as the parts of an earlier version, and a patch
 * for each. So a version stores little, and any part can still be read alone.
 * The patches lie one behind the other in the item's `info`. For workers.
 */
#ifndef P2P_TRACKER_PARTPATCH_H
#define P2P_TRACKER_PARTPATCH_H

#include "wire/patch.h"

struct reader;
struct record_blob;
struct record_item;

/* Those of an item in parts; empty when it has none. free() the data. */
int partpatch_load(struct reader *r, const struct record_item *item,
                   struct record_blob *out, struct err *e);

/* Part `number`, which `parts` has, as clients get it. free() the data. */
int partpatch_read(struct reader *r, const struct record_blob *parts,
                   const struct record_blob *patches, size_t number,
                   struct record_blob *out, struct err *e);

/* From the stored `parts` to `manifest`. Empty when new parts are better. */
struct record_blob partpatch_make(struct reader *r,
                                  const struct record_blob *parts,
                                  struct patch_bytes manifest);

#endif /* P2P_TRACKER_PARTPATCH_H */
