/* SPDX-License-Identifier: MIT */
/* store: the tracker's durable state on disk, in one SQLite file.
 *
 * WAL with synchronous=FULL: the only setting of SQLite's usual ones that lost
 * no committed transaction at any crash point. Effects are written inside a
 * transaction together with the index of the last mutation; manifests stay here
 * (tracker/reader reads them). One process: a lock file beside the database.
 * After the start it belongs to the thread of tracker/writer.
 */
#ifndef P2P_TRACKER_STORE_H
#define P2P_TRACKER_STORE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct effects;
struct err;
struct registry;
struct sqlite3_stmt;
struct store;

/* Open (and make) DIR/tracker.db. P2P_EBUSY when another process has it,
 * P2P_ENOTSUP when another version of the program made it; reason in `e`. */
int store_open(const char *dir, struct store **out, struct err *e);
void store_close(struct store *s); /* NULL is allowed. */

/* Put all records into `r`, which is empty. 0 or a code with a reason. */
int store_load(struct store *s, struct registry *r, struct err *e);

const char *store_path(const struct store *s);

/* Whether store_open() found no database, or an empty file. */
bool store_is_new(const struct store *s);

/* Whether it has the tables of a cluster's member. */
bool store_has_log(struct store *s);

/* Read all of the file; P2P_EVERIFY when its pages do not fit together, or
 * (`with_indexes`) an index does not fit its table. */
int store_check_pages(struct store *s, bool with_indexes, struct err *e);

/* Before a migration changes rows: see to it that there is a copy (dbformat.h).
 */
int store_keep_copy(struct store *s, struct err *e);

/* Give checksums (rowsum.h) to the rows without one, inside a transaction;
 * compare those of all rows. */
int store_stamp_rows(struct store *s, struct err *e);
int store_check_rows(struct store *s, struct err *e);

/* Index of the last mutation whose effects are committed. */
uint64_t store_applied(const struct store *s);

/* Refuse to begin when the file system has less than `bytes` free: reading
 * and the check-point need room. From any thread. */
void store_set_min_free(struct store *s, uint64_t bytes);

/* Bytes that the file system has free; UINT64_MAX when it does not say. */
uint64_t store_free(const struct store *s);

/* P2P_ENOSPC, with a sentence for the operator, when there is less. From any
 * thread. */
int store_check_room(const struct store *s, struct err *e);

/* One transaction. After a failure call store_rollback(). P2P_ENOSPC when the
 * disk is full (it may work again later); P2P_EIO when fsync failed: then
 * nothing is written any more until the next start, because the file's
 * content is not known. */
int store_begin(struct store *s, struct err *e);
int store_write(struct store *s, const struct effects *effects, struct err *e);
int store_touch(struct store *s, struct err *e); /* write, change nothing */
int store_commit(struct store *s, uint64_t applied, struct err *e);
void store_rollback(struct store *s);

/* Whether the next commits wait for the disk, as they do at first. A power cut
 * takes back those that did not, but none before one that did. */
int store_set_synced(struct store *s, bool is_synced, struct err *e);

/* SQL for who keeps tables of his own in the file. store_step() is for
 * statements without rows; store_error() explains what has just failed. */
int store_run(struct store *s, const char *sql, struct err *e);
int store_prepare(struct store *s, const char *sql, struct sqlite3_stmt **out,
                  struct err *e);
int store_step(struct store *s, struct sqlite3_stmt *statement, struct err *e);
int store_integer(struct store *s, const char *sql, int64_t *out,
                  struct err *e);
int store_error(struct store *s, struct err *e);

/* For SQL that comes often: it is prepared once, and the store keeps the
 * statement. store_run_with() runs one that has at most one parameter. */
int store_statement(struct store *s, const char *sql, struct sqlite3_stmt **out,
                    struct err *e);
int store_run_with(struct store *s, const char *sql, uint64_t number,
                   struct err *e);

/* Bytes of the database with its WAL. From any thread. */
uint64_t store_size(const struct store *s);

#endif /* P2P_TRACKER_STORE_H */
