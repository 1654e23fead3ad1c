/* SPDX-License-Identifier: MIT */
/* dbfile: one SQLite connection to profile.db, for one thread at a time, with
 * the schema, checksums and repair. P2P_EVERIFY means that the file is damaged.
 */
#ifndef P2P_ENGINE_DBFILE_H
#define P2P_ENGINE_DBFILE_H

#include "engine/local/index/dbrow.h"

struct dbfile;
struct err;

#define DBFILE_REPAIRED "repaired" /* a key in the table meta */

enum dbfile_action { DBFILE_PUT, DBFILE_DELETE };

/* Open the writing connection; make the database if it is missing. */
int dbfile_open(const char *path, struct dbfile **out, struct err *e);
/* Open a reading connection, while the writing one is open. */
int dbfile_open_reader(const char *path, struct dbfile **out, struct err *e);
/* The same without it, and without any lock or change to the files. It does not
 * see the last commits of an engine that was killed. */
int dbfile_open_snapshot(const char *path, struct dbfile **out);
void dbfile_close(struct dbfile *f); /* NULL is allowed. */

/* A transaction. Its first error is kept for dbfile_commit(), which then rolls
 * it back. */
void dbfile_begin(struct dbfile *f);
void dbfile_change(struct dbfile *f, enum profiledb_table table,
                   enum dbfile_action action, const struct profiledb_row *row,
                   const struct profiledb_insert *insert /* or NULL */);
int dbfile_commit(struct dbfile *f, struct err *e);

/* Pass the rows from the key `from` on to `take`, until it returns false.
 * Unlike in profiledb_each(), no NUL follows a key or value. `is_exact`: only
 * the row with that key. */
typedef bool (*dbfile_take_cb)(void *arg, const struct profiledb_row *row);
int dbfile_read(struct dbfile *f, enum profiledb_table table, const void *from,
                size_t from_size, bool is_exact, dbfile_take_cb take,
                void *arg);

/* Check the structure of the whole file, but not the rows' checksums. */
int dbfile_check(struct dbfile *f);

/* Call once, before the first commit. Compares the number of commits with that
 * in the file "PATH-commits", to notice lost ones. */
enum { DBFILE_COMMITS_LOST = 1, DBFILE_COUNT_DAMAGED };
int dbfile_start_count(struct dbfile *f, struct err *e);

/* With all connections closed: rename the database to PATH.damaged, and put
 * one with all its readable rows in its place. `items` counts the items. */
int dbfile_salvage(const char *path, uint64_t *items, struct err *e);

#endif /* P2P_ENGINE_DBFILE_H */
