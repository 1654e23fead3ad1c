/* SPDX-License-Identifier: MIT */
/* dbfile: one SQLite connection to profile.db, for one thread at a time. Its
 * schema, checksums and repair. P2P_EVERIFY: the file is damaged.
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
/* A further connection, while that one is open. */
int dbfile_open_reader(const char *path, struct dbfile **out, struct err *e);
void dbfile_close(struct dbfile *f); /* NULL is allowed. */

/* A transaction. Its first error is kept for dbfile_commit(), which then rolls
 * it back. */
void dbfile_begin(struct dbfile *f);
void dbfile_change(struct dbfile *f, enum profiledb_table table,
                   enum dbfile_action action, const struct profiledb_row *row,
                   const struct profiledb_insert *insert /* or NULL */);
int dbfile_commit(struct dbfile *f, struct err *e);

/* Rows from the key `from` on, until `take` returns false; without the NULs
 * of profiledb_each(). `is_exact`: only the row with that key. */
typedef bool (*dbfile_take_cb)(void *arg, const struct profiledb_row *row);
int dbfile_read(struct dbfile *f, enum profiledb_table table, const void *from,
                size_t from_size, bool is_exact, dbfile_take_cb take,
                void *arg);

/* Reads the whole file, but no checksums. */
int dbfile_check(struct dbfile *f);

/* Once, before the first commit: compare the commits with "PATH-commits". */
enum { DBFILE_COMMITS_LOST = 1, DBFILE_COUNT_DAMAGED };
int dbfile_start_count(struct dbfile *f, struct err *e);

/* With all connections closed: rename the database to PATH.damaged, and put
 * one with all its readable rows in its place. `items` counts the items. */
int dbfile_salvage(const char *path, uint64_t *items, struct err *e);

#endif /* P2P_ENGINE_DBFILE_H */
