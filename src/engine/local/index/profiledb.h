/* SPDX-License-Identifier: MIT */
/* profiledb: profile.db, tables of (key, value) with a checksum in each row.
 *
 * Changes are queued in memory, where readers see them at once. The thread
 * p2p-db commits all that are queued together: soon, or at once when somebody
 * waits. A commit that fails is repeated. Any thread may call.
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

/* Open (and make) DIR/profile.db; the caller holds the profile's lock.
 * P2P_ENOTSUP, with nothing changed, when a newer version wrote it. */
int profiledb_open(const char *dir, struct profiledb **out, struct err *e);
void profiledb_close(struct profiledb *db); /* commits; NULL is allowed */
const char *profiledb_dir(const struct profiledb *db);

/* ---- Changing: keys and values are copied, nothing blocks --------------- */

void profiledb_put(struct profiledb *db, enum profiledb_table table,
                   const void *key, size_t key_size, const void *value,
                   size_t size);
void profiledb_delete(struct profiledb *db, enum profiledb_table table,
                      const void *key, size_t key_size);
/* Unlike the others, this one has to read the database to find the keys. */
void profiledb_delete_prefix(struct profiledb *db, enum profiledb_table table,
                             const void *prefix, size_t prefix_size);

/* Changes that are seen and stored together or not at all. A batch belongs to
 * one thread; profiledb_submit() and profiledb_batch_free() end it. */
struct profiledb_batch *profiledb_batch_new(void);
void profiledb_batch_put(struct profiledb_batch *b, enum profiledb_table table,
                         const void *key, size_t key_size, const void *value,
                         size_t size);
/* The same, but the bytes of `insert` are borrowed instead of copied. Only for
 * a table of large values. */
void profiledb_batch_lend(struct profiledb_batch *b, enum profiledb_table table,
                          const struct profiledb_row *row,
                          struct profiledb_insert insert);
void profiledb_batch_delete(struct profiledb_batch *b,
                            enum profiledb_table table, const void *key,
                            size_t key_size);
void profiledb_submit(struct profiledb *db, struct profiledb_batch *b);
void profiledb_batch_free(struct profiledb_batch *b);

/* ---- Waiting until all earlier changes are durable ---------------------- */

/* Blocks. After an error the changes are still queued. */
int profiledb_flush(struct profiledb *db, struct err *e);

/* The number of changes since the start, and how many of them are durable. */
uint64_t profiledb_changes(struct profiledb *db);
uint64_t profiledb_durable(struct profiledb *db);

/* The error of the last commit, or 0. */
int profiledb_failure(struct profiledb *db, struct err *e);

/* Log a sentence about damage, and keep it for the user. */
void profiledb_report(struct profiledb *db, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Call when a row is missing that must be there. Checks and repairs the whole
 * file, at most once in a run. True if it did, so that a second read may
 * succeed. */
bool profiledb_check(struct profiledb *db);

/* True once after a repair, also one of an earlier run: rows may be missing. */
bool profiledb_take_repaired(struct profiledb *db);

/* The reports since the last call, or NULL. free() */
char *profiledb_take_damage(struct profiledb *db);

/* `cb` runs, on any thread, after a report and when commits begin or cease to
 * fail. It must not use `db`. NULL removes it. */
void profiledb_watch(struct profiledb *db, void (*cb)(void *arg), void *arg);

/* Profile formats that lock out releases which would misread a row. */
enum {
    PROFILE_FORMAT_KEEP = 5, /* 0.6 refuses it: --keep, patterns of --only */
    /* 0.7 refuses it too: exclusions, pauses, several limits in a scope. */
    PROFILE_FORMAT_CHOICES = 6,
    /* Raise it with any change to a file of the profile that the release before
     * would misread, drop or overwrite. */
    PROFILE_FORMAT = PROFILE_FORMAT_CHOICES,
};

/* The number in DIR/format: 0 without that file, as release 0.1 leaves a
 * profile, and -1 if it is damaged. Writing never lowers it. */
long profiledb_read_format(const char *dir);
int profiledb_write_format(struct profiledb *db, int least, struct err *e);

/* Call this before queueing a row that needs `format`. The row's commit writes
 * the format first, and fails if it cannot. */
void profiledb_require_format(struct profiledb *db, int format);

/* ---- Reading: never waits for a commit ---------------------------------- */

/* The value, with a NUL behind it; free() it. `value` and `size` may be NULL.
 * P2P_ENOENT, P2P_EVERIFY for a wrong checksum, or P2P_EIO, which may be
 * temporary. */
int profiledb_get(struct profiledb *db, enum profiledb_table table,
                  const void *key, size_t key_size, uint8_t **value,
                  size_t *size);

/* The rows whose key begins with `prefix`, in no fixed order. `visit`
 * may use `db`; rows that change meanwhile come in their old or new state.
 * 0 or P2P_EIO. */
typedef void (*profiledb_visit_cb)(void *arg, const struct profiledb_row *row);
int profiledb_each(struct profiledb *db, enum profiledb_table table,
                   const void *prefix, size_t prefix_size,
                   profiledb_visit_cb visit, void *arg);

#endif /* P2P_ENGINE_PROFILEDB_H */
