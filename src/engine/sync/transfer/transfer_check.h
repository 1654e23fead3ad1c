/* SPDX-License-Identifier: MIT */
/* transfer_check: the files of a complete item are looked at again, because the
 * user asks for it or because they changed.
 *
 *   transfer_check: nothing is verified -> LOOKING: stamps are taken anew ->
 *   HASHING what may have changed -> QUEUED, and `on_checked` goes on
 *
 * Or FAILED, when they cannot be looked at: `on_checked` is called then, too,
 * and the check stays due. Meanwhile uploads go on (content_doubt()).
 */
#ifndef P2P_ENGINE_TRANSFER_CHECK_H
#define P2P_ENGINE_TRANSFER_CHECK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct transfer;

/* Check all for `request`, which is answered when it is shared again; or with
 * 0 only what may have changed. */
void transfer_check(struct transfer *t, uint64_t request,
                    void (*on_checked)(struct transfer *t));

/* The same for files that were just opened, and so looked at. */
void transfer_check_opened(struct transfer *t,
                           void (*on_checked)(struct transfer *t));

/* While files are changed or gone, look now and then whether one may be back.
 * `on_look` follows each look, which counts among t->jobs. */
void transfer_check_watch(struct transfer *t,
                          void (*on_look)(struct transfer *t,
                                          bool needs_check));

/* It failed last time, and comes first. */
bool transfer_check_is_due(const struct transfer *t);

/* It checks all its files already, and for nobody: answer `request`, too. */
bool transfer_check_joined(struct transfer *t, uint64_t request);

/* Stop hashing; who asked for it is told why. */
void transfer_check_end(struct transfer *t, const char *why);

/* What of a complete copy is left, and what to do about it: a sentence, or the
 * answer to `request` (0: to all who wait). */
void transfer_describe_damage(const struct transfer *t, char *out, size_t size);
void transfer_refuse_damaged(struct transfer *t, uint64_t request);

/* The answer to a `verify` that found damage. */
void transfer_refuse_unfit(struct transfer *t, uint64_t request);

#endif /* P2P_ENGINE_TRANSFER_CHECK_H */
