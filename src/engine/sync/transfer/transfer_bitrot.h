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

/* Record the decay that the check with this result has found, before the
 * item's record takes the new stamps. `then` gets the result back, later. */
void transfer_bitrot_record(struct transfer *t, int code, const char *why,
                            struct bitfield *good, transfer_bitrot_cb then);

/* Is this file, with this stamp, recorded as decayed? */
bool transfer_bitrot_has(const struct transfer *t, uint32_t file,
                         const struct storage_stamp *stamp);

/* Is any, as it was last hashed? */
bool transfer_bitrot_has_any(const struct transfer *t);

/* A sentence that names them, and the remedy unless a repair has begun; NULL
 * without any. free(). */
char *transfer_bitrot_text(const struct transfer *t, bool is_repaired);

#endif /* P2P_ENGINE_TRANSFER_BITROT_H */
