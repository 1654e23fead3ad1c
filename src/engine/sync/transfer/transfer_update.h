/* SPDX-License-Identifier: MIT */
/* transfer_update: updates, which are downloads that replace another version at
 * the same path, and the retiring of versions that are no longer shared.
 * docs/internals/versions.md describes the steps. */
#ifndef P2P_ENGINE_TRANSFER_UPDATE_H
#define P2P_ENGINE_TRANSFER_UPDATE_H

#include <stdbool.h>

#include "engine/local/store/itemrecord.h"

struct core;
struct index_row;
struct transfer;

bool transfer_is_update(const struct transfer *t);
/* Whether this is an update in the mode of a follow rule (ITEM_FOLLOW), of a
 * copy that is not an original. */
bool transfer_is_of_rule(const struct transfer *t);

/* Prepare `older` for a new version that will take over its path and row; a
 * running download of it is stopped. Returns false, and must be called again,
 * while `older` is being opened or stored, or its download is still ending. */
bool transfer_update_prepare(struct transfer *older);

/* Turn a download into a paused update with closed files. Call it in the turn
 * of the loop in which the copy's lock (copy_lock.h) was granted.
 * transfer_come_back() reopens the files. */
void transfer_update_suspend(struct transfer *t, const char *staging);

/* Retire a copy that needs data from other computers, but whose version is no
 * longer shared. The commands that wait for it fail. */
void transfer_update_halt(struct transfer *t);

/* Stop offering and downloading a version that was withdrawn or replaced. The
 * row stays, for a later version to start from; lists show it only if
 * `is_replaced`. */
void transfer_update_retire(struct core *c, struct index_row *row,
                            bool is_replaced);

#endif /* P2P_ENGINE_TRANSFER_UPDATE_H */
