/* SPDX-License-Identifier: MIT */
/* transfer_remove: tells an observer that a removal has been taken back, since
 * it has failed or was undone. transfer.h declares the removals themselves. */
#ifndef P2P_ENGINE_TRANSFER_REMOVE_H
#define P2P_ENGINE_TRANSFER_REMOVE_H

struct core;
struct index_row;

/* Call `cb` for each copy that is back. There is only one observer. */
void transfer_remove_observe(struct core *c,
                             void (*cb)(struct core *c,
                                        const struct index_row *row));
/* `row` may be NULL. */
void transfer_remove_tell_restored(struct core *c, const struct index_row *row);

#endif /* P2P_ENGINE_TRANSFER_REMOVE_H */
