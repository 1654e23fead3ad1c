/* SPDX-License-Identifier: MIT */
/* dbformat: the version of tracker.db, and the copy that a migration keeps. */
#ifndef P2P_TRACKER_DBFORMAT_H
#define P2P_TRACKER_DBFORMAT_H

#include <stdbool.h>
#include <stdint.h>

struct err;
struct sqlite3;

enum {
    DBFORMAT_VERSION = 10, /* PRAGMA user_version */
    DBFORMAT_PATCHED = 11, /* since an item had patches on its parts */
    DBFORMAT_APPLICATION = 0x50325054 /* "P2PT" */
};

/* P2P_ENOTSUP when `version`, that of the database `path`, is a newer one. */
int dbformat_check(const char *path, int64_t version, struct err *e);

/* Where SQLite keeps the database `path` and its "-wal" file: at the end of its
 * symbolic links, even if nothing is there yet. free() it. */
char *dbformat_real_path(const char *path);

/* The version of a database, without writing; 0 when it cannot be read. */
int64_t dbformat_peek(const char *path);

/* dbformat_check() for DIR/tracker.db, without writing to `dir`. A database
 * that is missing or unreadable passes. */
int dbformat_check_dir(const char *dir, struct err *e);

/* Have SQLite make its temporary files in `dir`, while no database is open. */
void dbformat_set_temp_dir(const char *dir);

/* Copy `db` to DIR/tracker.db.before-upgrade, which appears whole or not at
 * all. An earlier copy stays unless `replaces`. P2P_ENOSPC or P2P_EIO. */
int dbformat_keep_copy(struct sqlite3 *db, const char *dir, bool replaces,
                       struct err *e);

#endif /* P2P_TRACKER_DBFORMAT_H */
