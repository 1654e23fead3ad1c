/* SPDX-License-Identifier: MIT */
/* transfer_heal: repairs a copy after a hash check has found damage. A repair
 * that the user asks for replaces every file of a download that does not match.
 * An automatic repair, and the repair of an original, only replace files with
 * bit rot (transfer_bitrot.h). */
#ifndef P2P_ENGINE_TRANSFER_HEAL_H
#define P2P_ENGINE_TRANSFER_HEAL_H

#include <stdint.h>

#include "engine/sync/transfer/transfer_ask.h"

/* `verify --repair`: check all files, repair them, and answer `request`. Bit
 * rot in an original is passed on to `repair_original`. */
void transfer_repair(struct transfer *t, uint64_t request,
                     transfer_repair_fn repair_original);

/* Check the files that have changed on disk, and answer `request` (0: none)
 * with whether the copy is intact. */
void transfer_confirm(struct transfer *t, uint64_t request);

/* Steps for transfer_reconcile(); each handles the first waiting command.
 * transfer_heal() starts or refuses a repair after the check.
 * transfer_heal_unchecked() handles a check that cannot run because the copy is
 * unavailable or unfinished. */
void transfer_heal(struct transfer *t);
void transfer_heal_unchecked(struct transfer *t);

#endif /* P2P_ENGINE_TRANSFER_HEAL_H */
