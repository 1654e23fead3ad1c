/* SPDX-License-Identifier: MIT */
/* transfer_internal: functions of transfer.c and transfer_remove.c that other
 * transfer*.c files need. Private to those files. */
#ifndef P2P_ENGINE_TRANSFER_INTERNAL_H
#define P2P_ENGINE_TRANSFER_INTERNAL_H

#include <stdbool.h>

#include "engine/local/store/filejob.h"

struct core;
struct index_row;
struct transfer;

/* Steps for transfer_reconcile(): STEP_OPEN, STEP_FILL, STEP_START and
 * STEP_FORGET. The last may free the transfer. */
void transfer_open_again(struct transfer *t);
void transfer_fill(struct transfer *t);
void transfer_start(struct transfer *t);
void transfer_finish_removal(struct transfer *t);

/* Announce the item with `event` (may be NULL), unless the copy is on
 * standby. */
void transfer_announce(struct transfer *t, const char *event);

/* Remove an unfinished download without deleting data. If it was an update, the
 * previous version (its base) may get its row back. */
void transfer_give_up(struct transfer *t);

/* Free the transfer, but leave its row in the index. No job may hold it, unless
 * the engine is stopping. To end a transfer that may be busy, move it to
 * STAGE_REMOVING. */
void transfer_drop(struct transfer *t);

#endif /* P2P_ENGINE_TRANSFER_INTERNAL_H */
