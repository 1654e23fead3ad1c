/* SPDX-License-Identifier: MIT */
/* step_lock: grants a copy's lock (copy_lock.h) once its transfer has given
 * way. local_copies.h has its public functions. */
#ifndef P2P_ENGINE_STEP_LOCK_H
#define P2P_ENGINE_STEP_LOCK_H

#include "engine/sync/transfer/transfer_events.h"

struct copylocks;

/* For copylocks_free(). */
struct copylocks *step_lock_new_table(struct core *c);

/* `find_locks` and `awaits_share` of struct transfer_events. */
struct transfer_locks step_lock_find(const struct core *c,
                                     const struct index_row *row);
bool step_lock_awaits_share(struct core *c, const struct index_row *row,
                            uint64_t request);

#endif /* P2P_ENGINE_STEP_LOCK_H */
