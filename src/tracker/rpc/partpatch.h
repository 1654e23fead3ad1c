/* SPDX-License-Identifier: MIT */
/* partpatch: stores a new version of a large manifest as the parts (fixed-size
 * chunks) of an earlier version plus one patch for each part. So a version
 * takes little space, and any part can still be read on its own. The patches
 * are concatenated in the item's `info`.
 *
 * These functions read the database, so they run on worker threads.
 */
#ifndef P2P_TRACKER_PARTPATCH_H
#define P2P_TRACKER_PARTPATCH_H

#include "wire/patch.h"

struct reader;
struct record_blob;
struct record_item;

/* Load the patches of an item that is stored in parts; `out` is empty if it has
 * none. Returns 0 or a negative error code. free() out->data. */
int partpatch_load(struct reader *r, const struct record_item *item,
                   struct record_blob *out, struct err *e);

/* Read part `number` and apply its patch, which gives the bytes that clients
 * receive. `parts` is the list of part hashes, and must include that part.
 * Returns 0 or a negative error code. free() out->data. */
int partpatch_read(struct reader *r, const struct record_blob *parts,
                   const struct record_blob *patches, size_t number,
                   struct record_blob *out, struct err *e);

/* Make the patches that turn the stored `parts` into `manifest`; free() their
 * data. The result is empty if the caller should store new parts instead: the
 * number of parts differs, a part is unreadable, or the patches are too
 * large. */
struct record_blob partpatch_make(struct reader *r,
                                  const struct record_blob *parts,
                                  struct patch_bytes manifest);

#endif /* P2P_TRACKER_PARTPATCH_H */
