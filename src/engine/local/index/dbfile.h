/* SPDX-License-Identifier: MIT */
/* dbfile: one SQLite connection to profile.db, with the schema, row checksums
 * and repair. One thread at a time may use a connection. Functions block, and
 * unless noted those with an int result return 0 or a negative error code.
 * P2P_EVERIFY means that the file is damaged. */
#ifndef P2P_ENGINE_DBFILE_H
#define P2P_ENGINE_DBFILE_H

#include "engine/local/index/dbrow.h"

struct dbfile;
struct err;

/* Key in the table `meta` that dbfile_salvage() leaves in a repaired file. */
#define DBFILE_REPAIRED "repaired"

enum dbfile_action { DBFILE_PUT, DBFILE_DELETE };

/* Open the writing connection, and create the database if it is missing.
 * Returns P2P_ENOTSUP if a newer release wrote it. */
int dbfile_open(const char *path, struct dbfile **out, struct err *e);
/* Open a reading connection. The writing one must be open. */
int dbfile_open_reader(const char *path, struct dbfile **out, struct err *e);
/* Open a reading connection that needs no writing one, takes no lock and
 * changes no file. It ignores the WAL, so it misses the last commits of an
 * engine that was killed. */
int dbfile_open_snapshot(const char *path, struct dbfile **out);
void dbfile_close(struct dbfile *f); /* NULL is allowed. */

/* Begin, fill and commit a transaction. Its first error is kept until
 * dbfile_commit(), which then rolls back and returns that error. */
void dbfile_begin(struct dbfile *f);
void dbfile_change(struct dbfile *f, enum profiledb_table table,
                   enum dbfile_action action, const struct profiledb_row *row,
                   const struct profiledb_insert *insert /* or NULL */);
int dbfile_commit(struct dbfile *f, struct err *e);

/* Pass the rows to `take` in key order, starting at the key `from`, until it
 * returns false. With `is_exact`, only the row with that key is passed. Unlike
 * in profiledb_each(), keys and values are not NUL-terminated. */
typedef bool (*dbfile_take_cb)(void *arg, const struct profiledb_row *row);
int dbfile_read(struct dbfile *f, enum profiledb_table table, const void *from,
                size_t from_size, bool is_exact, dbfile_take_cb take,
                void *arg);

/* Check the structure of the whole file, but not the rows' checksums. */
int dbfile_check(struct dbfile *f);

/* Detect lost commits, by comparing the commit counter in the database with the
 * one in the file "PATH-commits". Call once, before the first commit. Returns
 * 0, one of these positive values, or a negative error code. */
enum { DBFILE_COMMITS_LOST = 1, DBFILE_COUNT_DAMAGED };
int dbfile_start_count(struct dbfile *f, struct err *e);

/* Repair the database at `path`: keep it as PATH.damaged, and replace it with a
 * new one that has all its readable rows. `*items` gets the number of items
 * recovered. All connections must be closed. */
int dbfile_salvage(const char *path, uint64_t *items, struct err *e);

#endif /* P2P_ENGINE_DBFILE_H */
