/* SPDX-License-Identifier: MIT */
/* pending_store: the lists that hold the pending downloads, and their rows in
 * the index and in profile.db. Private to this folder. A "twin" is another
 * pending download for the same copy. */
#ifndef P2P_ENGINE_PENDING_STORE_H
#define P2P_ENGINE_PENDING_STORE_H

#include "engine/sync/pending/pending_item.h"

struct pending_set *pending_store_of(const struct core *c);

/* Creates a download of the item that the user calls `words`. It begins in
 * PENDING_STARTING, and is not stored. `group` may be NULL. */
struct pending_item *pending_store_new(struct pending_set *all,
                                       const char *group, const char *words,
                                       const char *directory);
/* Moves `o` to the end of `list`. That ends its attempt, unless the list is
 * PENDING_STARTING or PENDING_RUNNING. */
void pending_store_move(struct pending_item *o, enum pending_list list);
/* Moves `o` to PENDING_SMALL or PENDING_LARGE, and clears its cause. */
void pending_store_make_ready(struct pending_item *o);

/* Sets the item and version of `o` to those of `l`. A stored download is stored
 * again, with a new row. Does nothing if the hash is unchanged. */
void pending_store_bind(struct pending_item *o, const struct listing *l);

/* Returns the twin of `o`, or NULL: another pending download that has a row,
 * and wants either the same version as the main copy, or the same item at the
 * same path. */
struct pending_item *pending_store_twin(const struct pending_item *o);

/* If the user named no destination for `o`, gives it that of its twin, unless
 * the twin has failed or belongs to a follow rule. */
void pending_store_inherit_place(struct pending_item *o);

/* Stores `o` and gives it a row in the index. It replaces its twin, which may
 * be freed. Returns false if a copy of this version already exists, or if the
 * index is full. Only the latter sets `e`, which may be NULL. */
bool pending_store_keep(struct pending_item *o, struct err *e);

/* Records why `o` cannot start, moves it to PENDING_HELD (PENDING_ASIDE for
 * OBSTACLE_FAILED), and makes sure that it is stored. Returns false if
 * pending_store_keep() does. */
bool pending_store_hold(struct pending_item *o, enum obstacle cause,
                        const char *detail);

bool pending_store_is_paused(const struct pending_item *o);
void pending_store_set_paused(struct pending_item *o, bool is_paused);

/* Iterates over the pending downloads of this version that have a row. Begin
 * with `after` NULL; returns NULL at the end. */
struct pending_item *pending_store_next(const struct pending_set *all,
                                        const uint8_t hash[INDEX_HASH],
                                        const struct pending_item *after);

/* Returns the index row that stands for `o` until its transfer begins, or
 * NULL. */
struct index_row *pending_store_row(const struct pending_item *o);
/* Removes that row from the index. The entry in profile.db stays. */
void pending_store_hide(struct pending_item *o);

/* Cancels `o` for good: tells its follower, deletes its row and its entry in
 * profile.db, and frees it. */
void pending_store_drop(struct pending_item *o);
/* Frees `o`, and tells an owner that still waits. It touches neither the index
 * nor profile.db. */
void pending_store_free(struct pending_item *o);
void pending_store_free_attempt(struct pending_attempt *a);

/* Records the result of a download that no command waits for: tells its
 * follower, or else counts it for the next summary notice. `code` is 0 on
 * success. */
void pending_store_tally(struct pending_item *o, int code, const char *why);

/* Restores the downloads that are stored in profile.db. */
void pending_store_load(struct pending_set *all);
/* Returns the message for a download that waits for the tracker: `why`,
 * followed by what will happen next. The caller frees it. */
char *pending_store_awaits(const struct pending_item *o, const char *why);
/* The hook core->pending->describe. */
int pending_store_describe(const struct pending_item *o, char **reason);

#endif /* P2P_ENGINE_PENDING_STORE_H */
