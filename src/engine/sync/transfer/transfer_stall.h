/* SPDX-License-Identifier: MIT */
/* transfer_stall: handles a download that has found no seeder for some seconds.
 * A folder's complete files get their final names, and it goes on waiting for
 * the rest. If its version has been replaced, the owner is told instead. */
#ifndef P2P_ENGINE_TRANSFER_STALL_H
#define P2P_ENGINE_TRANSFER_STALL_H

struct transfer;

/* Restart the stall detection. Call it when a download starts or gets a
 * piece. */
void transfer_stall_watch(struct transfer *t);

#endif /* P2P_ENGINE_TRANSFER_STALL_H */
