/* SPDX-License-Identifier: MIT */
/* transfer_internal: steps of transfer.c and transfer_remove.c that the files
 * above them take, too; for transfer*.c alone. */
#ifndef P2P_ENGINE_TRANSFER_INTERNAL_H
#define P2P_ENGINE_TRANSFER_INTERNAL_H

#include <stdbool.h>

#include "engine/local/store/filejob.h"

struct core;
struct index_row;
struct transfer;

/* Steps of the reconciler. The last may free the transfer. */
void transfer_open_again(struct transfer *t);
void transfer_fill(struct transfer *t);
void transfer_start(struct transfer *t);
void transfer_finish_removal(struct transfer *t);

void transfer_announce(struct transfer *t, const char *event);

/* End an unfinished download, whose base gets its row back. */
void transfer_give_up(struct transfer *t);

/* End one that was never complete. Its finished files get their names. */
void transfer_discard(struct transfer *t);

/* Remove the row. If it `was_update`, its base may get one again. */
void transfer_unlist(struct core *c, struct index_row *row, bool was_update);

/* Out of the index and released; nothing may be under way. */
void transfer_forget(struct transfer *t);
void transfer_drop(struct transfer *t); /* the latter only */

#endif /* P2P_ENGINE_TRANSFER_INTERNAL_H */
