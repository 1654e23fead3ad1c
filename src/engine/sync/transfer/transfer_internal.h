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

/* Do what the user wished for, if its files are open. */
void transfer_run(struct transfer *t);
void transfer_announce(struct transfer *t, const char *event);

/* The files of a complete item are no longer what was hashed. */
void transfer_changed(struct transfer *t, const char *why);

/* The answer to a request that needs a version which is shared no more. */
void transfer_refuse_outdated(struct transfer *t, uint64_t request);

/* The callbacks for transfer_check.h. */
void transfer_on_checked(struct transfer *t);
void transfer_on_looked(struct transfer *t, bool needs_check);

/* Go on with a removal once nothing uses the item. */
void transfer_try_remove(struct transfer *t);

/* Remove the row. If it `was_update`, its base may get one again. */
void transfer_unlist(struct core *c, struct index_row *row, bool was_update);

/* Out of the index and released; nothing may be under way. */
void transfer_forget(struct transfer *t);
void transfer_drop(struct transfer *t); /* the latter only */
void transfer_forget_group_wait(struct transfer *t);

#endif /* P2P_ENGINE_TRANSFER_INTERNAL_H */
