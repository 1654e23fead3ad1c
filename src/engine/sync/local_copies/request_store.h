/* SPDX-License-Identifier: MIT */
/* request_store: gives a pending download its row in the index, and stores it
 * in profile.db. A copy has one such row. */
#ifndef P2P_ENGINE_REQUEST_STORE_H
#define P2P_ENGINE_REQUEST_STORE_H

#include "engine/sync/local_copies/request_queue.h"

/* Sets the item and version of `o` to those of `l`. A stored download is stored
 * again, with a new row. Does nothing if the hash is unchanged. */
void request_store_bind(struct open_request *o, const struct listing *l);

/* Returns the earlier download of the same copy, or NULL: another pending
 * download that has a row, and wants either the same version as the main copy,
 * or the same item at the same path. */
struct open_request *request_store_find_earlier(const struct open_request *o);

/* Gives `o` the destination of that download, if plan_merge.h says so. */
void request_store_inherit_place(struct open_request *o);

/* Stores `o` and gives it a row in the index. That replaces the row of an
 * earlier download, which may be freed. Returns false if a copy of this version
 * already exists, or if the index is full. Only the latter sets `e`, which may
 * be NULL. */
bool request_store_keep(struct open_request *o, struct err *e);

/* Records why `o` cannot start, moves it to REQUESTS_HELD (REQUESTS_ASIDE for
 * OBSTACLE_FAILED), and makes sure that it is stored. Returns false if
 * request_store_keep() does. */
bool request_store_hold(struct open_request *o, enum obstacle cause,
                        const char *detail);

bool request_store_is_paused(const struct open_request *o);
void request_store_set_paused(struct open_request *o, bool is_paused);

/* Iterates over the pending downloads of this version that have a row. Begin
 * with `after` NULL; returns NULL at the end. */
struct open_request *request_store_next(const struct local_copies *all,
                                        const uint8_t hash[INDEX_HASH],
                                        const struct open_request *after);

/* Removes the row of `o` from the index. The entry in profile.db stays. */
void request_store_hide(struct open_request *o);

/* Cancels `o` for good: tells its rule, deletes its row and its entry in
 * profile.db, and frees it. */
void request_store_drop(struct open_request *o);

/* `copy` is about to enter the index.
 * Removes the rows of the pending downloads that it fulfils or makes obsolete,
 * since they would hide it. */
void request_store_note_copy(struct core *c, const struct index_row *copy);

/* Restores the downloads that are stored in profile.db. */
void request_store_load(struct local_copies *all);

#endif /* P2P_ENGINE_REQUEST_STORE_H */
