/* SPDX-License-Identifier: MIT */
/* transfer_unavailable: handles a transfer's files vanishing and returning. */
#ifndef P2P_ENGINE_TRANSFER_UNAVAILABLE_H
#define P2P_ENGINE_TRANSFER_UNAVAILABLE_H

#include "engine/local/store/place.h"

struct item_record;
struct transfer;

/* Its place is missing: offer nothing, and close its files. Who waits for it
 * goes on waiting only for a disk. False, and nothing happens, while a worker
 * has it. */
bool transfer_go_away(struct transfer *t, enum place_state state,
                      const char *why);

/* The same without a word, so that its record may be changed; NULL when busy.
 */
struct item_record *transfer_close(struct transfer *t);

/* Open its files again after one of these. */
void transfer_come_back(struct transfer *t);

/* Its files are closed, or could not be opened. */
void transfer_unavailable_mark(struct transfer *t, enum place_state state,
                               int code, const char *why);

/* After a failure, which may only mean that its disk was unplugged. */
void transfer_unavailable_look(struct transfer *t);

/* While files are changed or gone, look now and then whether one is back. */
void transfer_unavailable_watch(struct transfer *t);

#endif /* P2P_ENGINE_TRANSFER_UNAVAILABLE_H */
