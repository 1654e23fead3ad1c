/* SPDX-License-Identifier: MIT */
/* transfer_pool: creates transfers on demand and frees idle ones. An idle item
 * is only a row in the index, and is offered and announced from there. It gets
 * a transfer when a member or a command needs its files:
 *
 *   row --transfer_of()--> OPENING --> SHARING or PAUSED --idle--> row
 *
 * A transfer is freed after POOL_IDLE_MS without use, or sooner when more than
 * POOL_SPARE are idle, once the server has released it. A pointer to a transfer
 * is therefore valid only in the current turn of the loop, unless the transfer
 * has a job or somebody waits for it.
 */
#ifndef P2P_ENGINE_TRANSFER_POOL_H
#define P2P_ENGINE_TRANSFER_POOL_H

#include <stdbool.h>
#include <stdint.h>

struct core;
struct index_row;
struct item_record;
struct manifest;
struct transfer;
struct transfer_events;

/* Create and free c->pool. Closing stores the rows of the idle transfers, and
 * frees all transfers. */
void transfer_pool_open(struct core *c);
void transfer_pool_close(struct core *c);

/* `events` is borrowed. */
void transfer_pool_report_to(struct core *c,
                             const struct transfer_events *events);

/* Once the rows are loaded: start the unfinished items, and offer the complete
 * ones. */
void transfer_pool_start(struct core *c);

/* The transfer of `row`, created if the item is idle. Its record and manifest
 * are available at once, and its files are opened in the background. For a
 * large item, call one of the next two functions first, or reading the manifest
 * stalls the loop.
 *
 * Returns NULL if `row` is NULL or a pending download, if its record is
 * unreadable, or if it is idle and the engine is stopping.
 */
struct transfer *transfer_of(struct core *c, struct index_row *row);

/* Open `row`, and call `cb` (may be NULL) once when its files are open or have
 * failed to open, possibly before this call returns. `cb` must look the item up
 * again, and only clean up if the engine is stopping. A large manifest is read
 * by a worker. */
void transfer_when_open(struct core *c, struct index_row *row,
                        void (*cb)(void *arg), void *arg);

/* For callers that poll. If `row` (may be NULL) is large, idle and not damaged,
 * have a worker read its manifest, and return true while that is under way.
 * False does not mean that the row is open, or that the read succeeded. */
bool transfer_must_wait(struct core *c, struct index_row *row);

/* Read the record of an idle item without creating a transfer. Call
 * transfer_read_first() first. For a large item it returns true: a worker reads
 * the record, and `cb` is called later to repeat both calls. When it returns
 * false, transfer_read() gives the record (item_record_free()), or NULL if it
 * is unreadable. */
bool transfer_read_first(struct core *c, const struct index_row *row,
                         void (*cb)(void *arg), void *arg);
struct item_record *transfer_read(struct core *c, const struct index_row *row);

/* Like transfer_read(), but returns only the manifest, and also works for an
 * item that has a transfer. Release it with manifest_free(). */
struct manifest *transfer_read_manifest(struct core *c,
                                        const struct index_row *row);

/* Call this right after transfer_adopt(). `cb` runs later, when the record is
 * queued for writing to the profile, or the item is gone because it could not
 * be opened. */
void transfer_when_stored(struct transfer *t, void (*cb)(void *arg), void *arg);

/* Whether so many idle items are being opened that background work should wait
 * before it opens more. */
bool transfer_pool_is_busy(const struct core *c);

/* Stop offering an idle item whose row is about to be removed. */
void transfer_pool_release(struct core *c, struct index_row *row);

/* Start offering the idle items of `group` once it is ready, or stop offering
 * them for the reason `why`. NULL means every group. */
void transfer_pool_offer(struct core *c, const char *group);
void transfer_pool_withdraw(struct core *c, const char *group, const char *why);

/* Mark an idle item as unavailable (away) and stop offering it, or undo
 * that. */
void transfer_pool_set_away(struct core *c, struct index_row *row,
                            bool is_away);

/* Pause or resume an item whose files are not open, and store that. Does
 * nothing for an item that is open. */
void transfer_pool_set_running(struct core *c, struct index_row *row,
                               bool is_running);

/* Make a copy the active one of its version, or put it on standby; for
 * step_active.c. At most one row of a version is active. */
void transfer_pool_activate(struct core *c, struct index_row *row);
void transfer_pool_deactivate(struct core *c, struct index_row *row);

/* The handlers for on_wanted and on_rested in struct server_ops. */
void transfer_pool_wanted(struct core *c, const uint8_t hash[32]);
void transfer_pool_rested(struct core *c, const uint8_t hash[32], bool is_busy,
                          uint64_t total_up);

/* Set whether a `verify` command is about to check this copy. Meanwhile an
 * automatic check posts no notices, since the command will report the
 * result. */
void transfer_pool_expect(struct core *c, const uint8_t copy[32], bool is);

/* Schedule a malloc_trim(), to return the memory of freed records to the
 * system. */
void transfer_pool_trim_soon(struct core *c);

/* How many finished downloads have changed something on disk in this run. */
uint32_t transfer_pool_writes(const struct core *c);

#endif /* P2P_ENGINE_TRANSFER_POOL_H */
