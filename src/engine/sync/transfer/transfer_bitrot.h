/* SPDX-License-Identifier: MIT */
/* transfer_bitrot: tells bit rot (index/bitrot.h) from edits, among the files
 * that failed a hash check. Private to transfer*.c. */
#ifndef P2P_ENGINE_TRANSFER_BITROT_H
#define P2P_ENGINE_TRANSFER_BITROT_H

#include <stdbool.h>
#include <stdint.h>

struct bitfield;
struct storage_stamp;
struct transfer;

typedef void (*transfer_bitrot_cb)(struct transfer *t, int code,
                                   const char *why, struct bitfield *good);

/* Record the bit rot that a hash check has found; `code`, `why` and `good` (the
 * matching pieces) are its result. Call it before the item's record gets the
 * new stamps. A worker does the work, and `then` later gets the same result,
 * including the ownership of `good`. */
void transfer_bitrot_record(struct transfer *t, int code, const char *why,
                            struct bitfield *good, transfer_bitrot_cb then);

/* Whether file number `file` has bad pieces and, with this stamp, is recorded
 * as having bit rot. */
bool transfer_bitrot_has(const struct transfer *t, uint32_t file,
                         const struct storage_stamp *stamp);

/* Whether that holds for any file, with the stamp under which it was last
 * hashed. */
bool transfer_bitrot_has_any(const struct transfer *t);

/* A message with the number of files that have bit rot, the first name, and the
 * remedy; with `is_repaired` it says instead that a repair has begun. Returns
 * NULL if there are none. free() the result. */
char *transfer_bitrot_text(const struct transfer *t, bool is_repaired);

#endif /* P2P_ENGINE_TRANSFER_BITROT_H */
