/* SPDX-License-Identifier: MIT */
/* dbformat: checks the schema version of tracker.db, and makes the backup copy
 * that is kept before a migration. */
#ifndef P2P_TRACKER_DBFORMAT_H
#define P2P_TRACKER_DBFORMAT_H

#include <stdbool.h>
#include <stdint.h>

struct err;
struct sqlite3;

enum {
    DBFORMAT_VERSION = 11, /* PRAGMA user_version */
    DBFORMAT_OLDEST = 10,  /* has the same tables, and opens as it is */
    DBFORMAT_APPLICATION = 0x50325054 /* "P2PT" */
};

/* Returns P2P_ENOTSUP if the schema `version` of the database `path` is newer
 * than this program knows, else 0. */
int dbformat_check(const char *path, int64_t version, struct err *e);

/* The path at which SQLite keeps the database `path` and its "-wal" file:
 * symbolic links are resolved, even if their target does not exist yet. free()
 * it. */
char *dbformat_real_path(const char *path);

/* Read a database's schema version without writing anything. Returns 0 if it
 * cannot be read. */
int64_t dbformat_peek(const char *path);

/* dbformat_check() for DIR/tracker.db, without writing to `dir`. A database
 * that is missing or unreadable passes. */
int dbformat_check_dir(const char *dir, struct err *e);

/* Make SQLite create its temporary files in `dir`. Call it only while no
 * database is open. */
void dbformat_set_temp_dir(const char *dir);

/* Copy `db` to DIR/tracker.db.before-upgrade, atomically. An existing copy is
 * kept unless `replaces` is set. Returns 0, P2P_ENOSPC or P2P_EIO. */
int dbformat_keep_copy(struct sqlite3 *db, const char *dir, bool replaces,
                       struct err *e);

#endif /* P2P_TRACKER_DBFORMAT_H */
