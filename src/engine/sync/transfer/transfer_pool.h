/* SPDX-License-Identifier: MIT */
/* transfer_pool: transfers on demand. An idle item is only its row in the
 * index, and is offered and announced from there. Its transfer is made when a
 * member or a command asks, and is dropped when it has been idle for a while:
 *
 *   row --transfer_of()--> OPENING --> SHARING or PAUSED
 *       <-- the server has let go of it <-- idle for POOL_IDLE_MS, or
 * POOL_SPARE others have become idle
 *
 * A pointer to a transfer is therefore valid only in this turn of the loop,
 * unless the transfer has a job or somebody waits for it.
 */
#ifndef P2P_ENGINE_TRANSFER_POOL_H
#define P2P_ENGINE_TRANSFER_POOL_H

#include <stdbool.h>
#include <stdint.h>

struct core;
struct index_row;
struct item_record;
struct manifest;
struct location_monitor;
struct transfer;

/* Sets c->pool. Closing stores the rows of the idle transfers, and drops all.
 */
void transfer_pool_open(struct core *c);
void transfer_pool_close(struct core *c);

/* Read the rows of the profile, and start what is unfinished. */
void transfer_pool_load(struct core *c);

/* Its record and manifest are there at once, its files a moment later; for a
 * large item one of the next two calls comes first, or the loop stands. NULL
 * for NULL, for a row that is only ordered, and when its record is unreadable.
 */
struct transfer *transfer_of(struct core *c, struct index_row *row);

/* Call `cb` (or NULL) once, perhaps inside this call, when the files of `row`
 * are open or cannot be. It looks the item up again; while the engine stops it
 * only cleans up. A large manifest is read by a worker. */
void transfer_when_open(struct core *c, struct index_row *row,
                        void (*cb)(void *arg), void *arg);

/* For who polls instead: true while a worker reads the manifest of `row` (or
 * NULL), which this starts. */
bool transfer_must_wait(struct core *c, struct index_row *row);

/* The record of an idle item, which stays closed; NULL when it is unreadable.
 * Of a large item a worker reads it first: then the first call returns true,
 * and `cb` runs later, inside which it returns false. */
bool transfer_read_first(struct core *c, const struct index_row *row,
                         void (*cb)(void *arg), void *arg);
struct item_record *transfer_read(struct core *c, const struct index_row *row);

/* The same for the manifest, also of an open item; manifest_free(). */
struct manifest *transfer_read_manifest(struct core *c,
                                        const struct index_row *row);

/* Right after transfer_adopt(): `cb` runs later, when the record is queued for
 * the profile, or the item is gone because it could not be opened. */
void transfer_when_stored(struct transfer *t, void (*cb)(void *arg), void *arg);

/* Who would open many waits while this holds. */
bool transfer_pool_is_busy(const struct core *c);

/* As transfer_remove() without the data, but it opens nothing. */
void transfer_pool_forget(struct core *c, struct index_row *row,
                          uint64_t request);

/* Offer the idle items of a group (NULL: of each) once it is ready; or no
 * longer, for the reason `why`. */
void transfer_pool_offer(struct core *c, const char *group);
void transfer_pool_withdraw(struct core *c, const char *group, const char *why);

/* An idle item is no longer offered, or again. */
void transfer_pool_set_away(struct core *c, struct index_row *row,
                            bool is_away);

/* Stop sharing a complete item whose files are not open, or go on. */
void transfer_pool_set_running(struct core *c, struct index_row *row,
                               bool is_running);

/* For location/active_copy.c. At most one row of a version is active. */
void transfer_pool_activate(struct core *c, struct index_row *row);
void transfer_pool_deactivate(struct core *c, struct index_row *row);

/* Where location/location_monitor.c keeps itself. */
struct location_monitor **transfer_pool_places(const struct core *c);

/* As in struct server_ops. */
void transfer_pool_wanted(struct core *c, const uint8_t hash[32]);
void transfer_pool_rested(struct core *c, const uint8_t hash[32], bool is_busy,
                          uint64_t total_up);

/* A `verify` of this item waits for a look at its place, and will tell what a
 * check finds meanwhile; or no longer. */
void transfer_pool_expect(struct core *c, const uint8_t copy[32], bool is);

/* Give the memory that records have left back to the system. */
void transfer_pool_trim_soon(struct core *c);

/* The locks of all copies (core/state/copylock.h). */
struct copylocks *transfer_pool_locks(const struct core *c);

#endif /* P2P_ENGINE_TRANSFER_POOL_H */
