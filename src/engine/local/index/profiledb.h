/* SPDX-License-Identifier: MIT */
/* profiledb: the profile's key-value store, profile.db. Each row of its tables
 * (dbrow.h) has a checksum.
 *
 * Changes are queued in memory, where readers see them at once. The thread
 * p2p-db commits the whole queue in one transaction: after a short delay, or at
 * once when somebody waits. A commit that fails is retried. Any thread may
 * call.
 */
#ifndef P2P_ENGINE_PROFILEDB_H
#define P2P_ENGINE_PROFILEDB_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/local/index/dbrow.h"

struct err;
struct profiledb;
struct profiledb_batch;

/* Open or create DIR/profile.db, and repair it if it is found damaged. The
 * caller must hold the profile's lock. Returns 0 or a negative error code:
 * P2P_ENOTSUP, with nothing changed, if a newer release wrote the file. */
int profiledb_open(const char *dir, struct profiledb **out, struct err *e);
void profiledb_close(struct profiledb *db); /* commits; NULL is allowed */
const char *profiledb_dir(const struct profiledb *db);

/* ---- Changing: keys and values are copied, nothing blocks --------------- */

void profiledb_put(struct profiledb *db, enum profiledb_table table,
                   const void *key, size_t key_size, const void *value,
                   size_t size);
void profiledb_delete(struct profiledb *db, enum profiledb_table table,
                      const void *key, size_t key_size);
/* Delete all rows whose key begins with `prefix`. Unlike the others, this has
 * to read the database, to find the keys. */
void profiledb_delete_prefix(struct profiledb *db, enum profiledb_table table,
                             const void *prefix, size_t prefix_size);

/* A batch is a set of changes that become visible and durable atomically. It
 * belongs to one thread. profiledb_submit() queues and frees it;
 * profiledb_batch_free() discards it. */
struct profiledb_batch *profiledb_batch_new(void);
void profiledb_batch_put(struct profiledb_batch *b, enum profiledb_table table,
                         const void *key, size_t key_size, const void *value,
                         size_t size);
/* Like profiledb_batch_put(), but the bytes of `insert` are borrowed instead of
 * copied. Only for a table of large values. */
void profiledb_batch_lend(struct profiledb_batch *b, enum profiledb_table table,
                          const struct profiledb_row *row,
                          struct profiledb_insert insert);
void profiledb_batch_delete(struct profiledb_batch *b,
                            enum profiledb_table table, const void *key,
                            size_t key_size);
void profiledb_submit(struct profiledb *db, struct profiledb_batch *b);
void profiledb_batch_free(struct profiledb_batch *b);

/* ---- Waiting until all earlier changes are durable ---------------------- */

/* Wait for the commit of all changes queued so far. Returns 0, or the commit's
 * error code, after which the changes are still queued. Blocks. */
int profiledb_flush(struct profiledb *db, struct err *e);

/* The number of changes since the database was opened, and how many of them are
 * durable. */
uint64_t profiledb_changes(struct profiledb *db);
uint64_t profiledb_durable(struct profiledb *db);

/* Returns the error code of the last commit, or 0 if it succeeded. */
int profiledb_failure(struct profiledb *db, struct err *e);

/* Log a sentence about damage, and keep it for profiledb_take_damage(). */
void profiledb_report(struct profiledb *db, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Call when a row that must exist is missing. Checks the whole file and repairs
 * it if it is damaged. That is done once in a run, unless an I/O error
 * interrupts it. Returns true if the file was repaired, so that a second read
 * may succeed. Blocks. */
bool profiledb_check(struct profiledb *db);

/* Whether the file was repaired since the last call, even in an earlier run. If
 * so, rows may be missing. */
bool profiledb_take_repaired(struct profiledb *db);

/* Returns the text of the damage reports since the last call (free()), or
 * NULL. */
char *profiledb_take_damage(struct profiledb *db);

/* Set the callback that runs, on any thread, after a damage report and when
 * commits start or stop failing. It must not use `db`. NULL removes it. */
void profiledb_watch(struct profiledb *db, void (*cb)(void *arg), void *arg);

/* The number of the profile's format. A release refuses a profile with a higher
 * number than it knows, so that it cannot misread newer rows. Raise it once in
 * each release that adds a step to upgrade/upgrade.c, or stores something that
 * the previous release must not ignore. */
enum { PROFILE_FORMAT = 8 };

/* Returns the number in DIR/format, 0 if the file is missing (release 0.1 wrote
 * none) or too large, -1 if its content is damaged, or an error code below -1
 * if it cannot be read. */
long profiledb_read_format(const char *dir);
/* Raise the number in that file to PROFILE_FORMAT. Returns 0 or a negative
 * error code. */
int profiledb_write_format(struct profiledb *db, struct err *e);

/* ---- Reading: never waits for a commit ---------------------------------- */

/* Read a row. `*value` gets a NUL-terminated copy of its value; free(). `value`
 * and `size` may be NULL, and `*size` is set only together with `*value`.
 * Returns 0, P2P_ENOENT, P2P_EVERIFY for a wrong checksum, or P2P_EIO, which
 * may be temporary. */
int profiledb_get(struct profiledb *db, enum profiledb_table table,
                  const void *key, size_t key_size, uint8_t **value,
                  size_t *size);

/* Call `visit` for each row whose key begins with `prefix`, in no fixed order.
 * Damaged rows are included, with `is_damaged` set. `visit` may use `db`; a row
 * that changes meanwhile is seen in its old or its new state. Returns 0 or
 * P2P_EIO. */
typedef void (*profiledb_visit_cb)(void *arg, const struct profiledb_row *row);
int profiledb_each(struct profiledb *db, enum profiledb_table table,
                   const void *prefix, size_t prefix_size,
                   profiledb_visit_cb visit, void *arg);

#endif /* P2P_ENGINE_PROFILEDB_H */
