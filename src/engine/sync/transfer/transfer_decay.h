/* SPDX-License-Identifier: MIT */
/* transfer_decay: which of the files that a check found changed have decayed
 * (index/decay.h); for the files transfer*.c alone.
 */
#ifndef P2P_ENGINE_TRANSFER_DECAY_H
#define P2P_ENGINE_TRANSFER_DECAY_H

#include <stdbool.h>
#include <stdint.h>

struct bitfield;
struct storage_stamp;
struct transfer;

typedef void (*transfer_decay_cb)(struct transfer *t, int code, const char *why,
                                  struct bitfield *good);

/* Record the decay that the check with this result has found, before the
 * item's record takes the new stamps. `then` gets the result back, later. */
void transfer_decay_record(struct transfer *t, int code, const char *why,
                           struct bitfield *good, transfer_decay_cb then);

/* Is this file, with this stamp, recorded as decayed? */
bool transfer_decay_has(const struct transfer *t, uint32_t file,
                        const struct storage_stamp *stamp);

/* Is any, as it was last hashed? */
bool transfer_decay_has_any(const struct transfer *t);

/* A sentence that names them, and the remedy unless a repair has begun; NULL
 * without any. free(). */
char *transfer_decay_text(const struct transfer *t, bool is_repaired);

#endif /* P2P_ENGINE_TRANSFER_DECAY_H */
