/* SPDX-License-Identifier: MIT */
/* transfer_unavailable: handles a transfer's files vanishing and returning. */
#ifndef P2P_ENGINE_TRANSFER_UNAVAILABLE_H
#define P2P_ENGINE_TRANSFER_UNAVAILABLE_H

#include "engine/local/store/place.h"

struct item_record;
struct transfer;

/* Mark the copy as unavailable (away) because its path is missing: stop
 * offering it, and close its files. Commands that wait for it fail, unless
 * `state` is PLACE_UNMOUNTED. Returns false, and does nothing, while the
 * transfer has a job or the copy is locked. For a transfer that is being
 * removed it does nothing and returns true. */
bool transfer_go_away(struct transfer *t, enum place_state state,
                      const char *why);

/* Stop using the files and go to STAGE_LOST without marking the copy as away,
 * so that the caller may change its record. Returns the record (borrowed), or
 * NULL if the transfer has a job or is being removed. */
struct item_record *transfer_close(struct transfer *t);

/* Reopen the files after transfer_go_away() or transfer_close(). */
void transfer_come_back(struct transfer *t);

/* Enter STAGE_LOST with the error `code` and mark the row as away, after the
 * files were closed or could not be opened. */
void transfer_unavailable_mark(struct transfer *t, enum place_state state,
                               int code, const char *why);

/* After a failure, have a worker check the copy's path, since the disk may only
 * have been unplugged. The copy is then marked as away or reopened, or the
 * failure is reported. */
void transfer_unavailable_look(struct transfer *t);

/* While files of a main copy are changed or missing, poll their stamps, and
 * start a check when one may have been put back. */
void transfer_unavailable_watch(struct transfer *t);

#endif /* P2P_ENGINE_TRANSFER_UNAVAILABLE_H */
