/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/store/dbformat.h"

#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "util/err.h"
#include "util/fd.h"
#include "util/log.h"
#include "util/mem.h"

int dbformat_check(const char *path, int64_t version, struct err *e)
{
    if (version <= DBFORMAT_VERSION) {
        return 0;
    }
    return err_set(e, P2P_ENOTSUP,
                   "%s was written by a newer version (schema %" PRId64
                   ", this program knows %d): upgrade p2p-tracker. Nothing "
                   "was changed",
                   path, version, DBFORMAT_VERSION);
}

char *dbformat_real_path(const char *path)
{
    sqlite3_vfs *vfs = sqlite3_vfs_find(NULL);
    char real[PATH_MAX];
    const int rv = vfs->xFullPathname(vfs, path, sizeof real, real);

    /* The higher bits say that a link was followed. */
    return mem_strdup((rv & 0xff) == SQLITE_OK ? real : path);
}

/* Even a reader makes or rewrites "-wal" and "-shm", unless the file is
 * immutable, which hides a WAL, or the WAL's index is in memory, which takes
 * exclusive mode (sqlite.org/wal.html, 8). "unix-none" locks nobody out. */
static char *read_only_uri(const char *path)
{
    char *wal = mem_printf("%s-wal", path);
    sqlite3_str *uri = sqlite3_str_new(NULL);

    sqlite3_str_appendall(uri, "file:");
    for (const char *at = path; *at != '\0'; at++) {
        sqlite3_str_appendf(uri, "%%%02x", (unsigned char)*at);
    }
    sqlite3_str_appendall(uri, access(wal, F_OK) == 0 ? "?vfs=unix-none"
                                                      : "?immutable=1");
    free(wal);
    return sqlite3_str_finish(uri);
}

int64_t dbformat_peek(const char *path)
{
    char *real = dbformat_real_path(path), *uri = read_only_uri(real);
    sqlite3_stmt *q = NULL;
    sqlite3 *db = NULL;
    int64_t version = 0;

    if (sqlite3_open_v2(uri, &db, SQLITE_OPEN_READONLY | SQLITE_OPEN_URI,
                        NULL) == SQLITE_OK &&
        sqlite3_db_config(db, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, NULL) ==
            SQLITE_OK &&
        sqlite3_exec(db, "PRAGMA locking_mode = EXCLUSIVE", NULL, NULL, NULL) ==
            SQLITE_OK &&
        sqlite3_prepare_v2(db, "PRAGMA user_version", -1, &q, NULL) ==
            SQLITE_OK &&
        sqlite3_step(q) == SQLITE_ROW) {
        version = sqlite3_column_int64(q, 0);
    }
    sqlite3_finalize(q);
    sqlite3_close(db);
    sqlite3_free(uri);
    free(real);
    return version;
}

void dbformat_set_temp_dir(const char *dir)
{
    sqlite3_temp_directory = sqlite3_mprintf("%s", dir);
}

int dbformat_check_dir(const char *dir, struct err *e)
{
    char *path = mem_printf("%s/tracker.db", dir);
    int rv;

    /* Counting takes a lock for each allocation. Only the first call counts. */
    (void)sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
    rv = dbformat_check(path, dbformat_peek(path), e);
    free(path);
    return rv;
}

/* Page by page, so that damage is copied as it is. */
static int copy_pages(sqlite3 *db, const char *to, struct err *e)
{
    sqlite3 *copy = NULL;
    int rv = sqlite3_open(to, &copy);

    if (rv == SQLITE_OK) {
        rv = sqlite3_exec(
            copy, "PRAGMA journal_mode = OFF; PRAGMA synchronous = FULL", NULL,
            NULL, NULL);
    }
    if (rv == SQLITE_OK) {
        sqlite3_backup *backup = sqlite3_backup_init(copy, "main", db, "main");

        rv = backup != NULL ? sqlite3_backup_step(backup, -1) : SQLITE_ERROR;
        sqlite3_backup_finish(backup);
    }
    sqlite3_close(copy);
    return rv == SQLITE_DONE
               ? 0
               : err_set(e, rv == SQLITE_FULL ? P2P_ENOSPC : P2P_EIO,
                         "cannot write %s: %s", to, sqlite3_errstr(rv));
}

static int replace_copy(sqlite3 *db, const char *path, struct err *e)
{
    char *fresh = mem_printf("%s.new", path);
    int rv;

    (void)unlink(fresh); /* of a start that was killed */
    rv = copy_pages(db, fresh, e);
    if (rv == 0 && rename(fresh, path) != 0) {
        (void)err_set_errno(e, errno, "cannot write %s", path);
        rv = P2P_EIO;
    }
    (void)unlink(fresh);
    free(fresh);
    return rv;
}

int dbformat_keep_copy(sqlite3 *db, const char *dir, bool replaces,
                       struct err *e)
{
    char *path = mem_printf("%s/tracker.db.before-upgrade", dir);
    int rv = 0;

    if (replaces) { /* also on a full disk: it must not pass for this one */
        (void)unlink(path);
    }
    if (access(path, F_OK) != 0) {
        rv = replace_copy(db, path, e);
        if (rv == 0 && fd_sync_dir(dir) < 0) {
            rv = err_set(e, P2P_EIO, "cannot sync %s", dir);
        } else if (rv == 0) {
            log_info("store",
                     "the database before the upgrade is kept as %s; delete "
                     "that file when you no longer need it",
                     path);
        }
    }
    free(path);
    return rv;
}
