/* SPDX-License-Identifier: MIT */
/* transfer: one item on this computer from the engine's point of view: loading
 * (a swarm on this thread), served (by the server), paused, stopped, checked.
 *
 *   OPENING --files are open--> QUEUED --its group is known------> LOADING
 *           --they changed--> HASHING     --it is complete--> SHARING
 *   LOADING --complete--> SHARING;  either <--> PAUSED
 *   SHARING --files changed--> LOOKING --> HASHING --what fits--> QUEUED
 *   any --its place is missing--> LOST (away) --it is back--> OPENING
 *   any --transfer_remove--> REMOVING --nothing uses it--> FORGETTING --> gone
 *
 * transfer_decide.c chooses each step, and transfer_stage.c lists all moves.
 */
#ifndef P2P_ENGINE_TRANSFER_H
#define P2P_ENGINE_TRANSFER_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/local/index/indexrow.h"
#include "engine/local/store/filejob.h"
#include "engine/sync/transfer/transfer_ask.h"
#include "msgq/rows.h"

struct core;
struct endpoint;
struct err;
struct transfer;
struct index_row;
struct item_record;
struct listing;
struct membership;
struct conn;
struct server_item_stats;
struct event_pieces;

/* Take over `r` (with its manifest) for the new `row`, and start. `leaves_path`
 * (FILEJOB_SHARE only, may be NULL) is a file that becomes the item's leaves.
 * `request` (0: none) is answered when the item is shared, or complete, or
 * failed. */
void transfer_adopt(struct core *c, struct index_row *row,
                    struct item_record *r, enum filejob_origin origin,
                    const char *leaves_path, uint64_t request);
/* The same for a new download. Of `ask`, only its callback counts. */
void transfer_download(struct core *c, struct index_row *row,
                       struct item_record *r, struct transfer_ask ask,
                       uint64_t request);
/* The same for an idle row, whose stored record `r` is. */
void transfer_wake(struct core *c, struct index_row *row,
                   struct item_record *r);

/* transfer_of() the row of this listing, or of transfer_row_named(). */
struct transfer *transfer_find_listed(struct core *c, const struct listing *l);
struct transfer *transfer_find(struct core *c, const char *group,
                               const char *name);

/* The same for transfer_row_choose(). */
int transfer_find_named(struct core *c, const char *group, const char *name,
                        struct transfer **out, struct err *e);

/* The same for a row that was found. */
int transfer_find_row(struct core *c, struct index_row *row, const char *name,
                      struct transfer **out, struct err *e);

/* Mark it as served from a directory: others take it from here last. What
 * changes on the disk is then the directory's business, not the user's. */
void transfer_set_served(struct transfer *t, bool is_served);

/* Keep a signature that counts, or that the item is out of its group. */
void transfer_set_listing(struct transfer *t, const struct listing *l,
                          const char *publisher);
void transfer_set_withdrawn(struct transfer *t);

/* The files of a complete item are no longer what was hashed. */
void transfer_changed(struct transfer *t, const char *why);

/* A look has found files that are not as they were hashed. */
void transfer_recheck(struct transfer *t);

/* Files of a complete folder are missing: transfer_wait_for() brings them. */
void transfer_set_lacking(struct transfer *t, bool lacks_files);

/* What the item's owner can ask. Each writes the wish at once, and answers
 * `request` when that has its effect. */
/* Answers when `ask`, which is copied, is complete; its files are wanted from
 * now on. */
void transfer_wait_for(struct transfer *t, const struct transfer_ask *ask,
                       uint64_t request);
void transfer_pause(struct transfer *t, uint64_t request); /* or stop */
void transfer_resume(struct transfer *t, uint64_t request);
/* The same without a refusal or an answer. This also retries after a failure.
 */
void transfer_set_running(struct transfer *t, bool is_running);

/* A further copy of an original has stalled. */
void transfer_refuse_unshared(struct transfer *t);

/* Another copy of its item is back. */
void transfer_find_sources(struct transfer *t);
/* Open an unfinished one again, to build on another copy that is complete. */
void transfer_reopen(struct transfer *t);
void transfer_verify(struct transfer *t, uint64_t request);
void transfer_remove(struct transfer *t, uint64_t request);
/* Remove a download that was never complete. Its finished files get their final
 * names, and the rest is deleted. */
void transfer_discard(struct transfer *t);

/* Before the removal of a replaced version: those who wait for it to be shared
 * get the answer of `next`, if that is. Either may be NULL. */
void transfer_pass_waiters(struct transfer *t, struct transfer *next);

/* A copy whose version `remove` has moved to the trash. It has no row any more,
 * and its `request` is not answered yet. */
struct trashed_copy {
    uint64_t request;
    struct index_key key;
    char *group, *name, *bin;
    /* The answer, if another computer confirms the version, and if not. */
    char *text_if_confirmed, *text_otherwise;
};
typedef void (*transfer_trashed_cb)(struct core *c,
                                    const struct trashed_copy *copy);

/* Remove it with what was downloaded. An original that is shared from where it
 * lies is only deleted when `with_original` says so. If published files go to
 * the trash, `on_trashed` takes over the request. */
void transfer_remove_data(struct transfer *t, bool with_original,
                          uint64_t request, transfer_trashed_cb on_trashed);

/* True while the files of an item from the profile are being
 * opened: `cb` is called later, and may have to wait again. While the engine
 * stops it only cleans up. */
bool transfer_wait_opened(struct core *c, void (*cb)(void *arg), void *arg);

/* Close everything that runs (the engine ends); who waits is told so. Later
 * transfer_all_are_shut() says when it is done. */
void transfer_shut_down_all(struct core *c);
bool transfer_all_are_shut(struct core *c);

/* Events. */
void transfer_set_membership(struct core *c, struct membership *m);
void transfer_incoming(struct core *c, const uint8_t hash[32],
                       struct conn *parcel, const uint8_t handshake[68]);
void transfer_changed_on_disk(struct core *c, const uint8_t hash[32],
                              const char *why);
/* Stop all of a group (NULL: of every group); `why` is shown and answered. */
void transfer_enter_group(struct core *c, const char *group);
void transfer_leave_group(struct core *c, const char *group, const char *why);
void transfer_resume_all(struct core *c); /* after a login */
void transfer_add_peer(struct transfer *t, const struct endpoint *p);
void transfer_drop_peer(struct transfer *t, const char *key);

/* Ask the tracker for members and call those that are known; false when it is
 * not being loaded. */
bool transfer_call_peers(struct transfer *t);

/* This computer has other addresses than before. */
void transfer_moved_all(struct core *c);

/* End the connections of a user and refuse it for SWARM_REFUSED_MS. False when
 * it is surely not connected. */
bool transfer_drop_user(struct transfer *t, const char *user);

#endif /* P2P_ENGINE_TRANSFER_H */
