/* SPDX-License-Identifier: MIT */
/* transfer_check: the files of a complete item are looked at again, because the
 * user asks for it or because they changed.
 *
 *   transfer_check: nothing is verified -> LOOKING: stamps are taken anew ->
 *   HASHING what may have changed -> QUEUED
 *
 * Or FAILED, when they cannot be looked at: the check stays due then. Meanwhile
 * uploads go on (content_doubt()).
 */
#ifndef P2P_ENGINE_TRANSFER_CHECK_H
#define P2P_ENGINE_TRANSFER_CHECK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/sync/transfer/transfer_ask.h"
#include "engine/sync/transfer/transfer_stage.h"

/* `request` (0: nobody) is answered when it is shared again. */
void transfer_check_ask(struct transfer *t, enum transfer_scope scope,
                        uint64_t request);

/* The same, but the caller completes the waiter and calls transfer_touch().
 * Returns NULL if the request was refused. */
struct waiting *transfer_check_enqueue(struct transfer *t,
                                       enum transfer_scope scope,
                                       uint64_t request);

/* Begin one for all who have asked. */
void transfer_check(struct transfer *t);

/* The same for files that were just opened, and so looked at. */
void transfer_check_opened(struct transfer *t);

/* What of a complete copy is left, and what to do about it: a sentence, or the
 * answer to `w` (NULL: to all who wait). */
void transfer_describe_damage(const struct transfer *t, char *out, size_t size);
void transfer_refuse_damaged(struct transfer *t, struct waiting *w);

#endif /* P2P_ENGINE_TRANSFER_CHECK_H */
