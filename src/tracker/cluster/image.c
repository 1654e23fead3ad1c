/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/cluster/image.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <unistd.h>

#include "tracker/state/record.h"
#include "tracker/store/store.h"
#include "util/err.h"
#include "util/mem.h"

enum { IMAGE_BUSY_MS = 10000 };

/* sqlite3_free() it. */
static char *copying_sql(const char *dir)
{
    char *sql = sqlite3_mprintf(
        "PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF;"
        "ATTACH '%q/tracker.db' AS live; BEGIN;"
        "CREATE TABLE origin AS SELECT cluster, value AS applied FROM "
        "live.raft, live.meta WHERE name = 'applied';",
        dir);

    for (int kind = 0; kind < RECORD_KINDS; kind++) {
        const char *name = record_table(kind)->name;

        sql = sqlite3_mprintf("%z CREATE TABLE %s AS SELECT * FROM live.%s;",
                              sql, name, name);
    }
    return sqlite3_mprintf("%z COMMIT", sql);
}

int image_make(const char *dir, struct err *e)
{
    char *path = mem_printf("%s/image.out", dir);
    char *sql = copying_sql(dir);
    sqlite3 *db = NULL;
    int rv;

    unlink(path);
    if (sqlite3_open(path, &db) != SQLITE_OK ||
        sqlite3_busy_timeout(db, IMAGE_BUSY_MS) != SQLITE_OK ||
        sqlite3_exec(db, sql, NULL, NULL, NULL) != SQLITE_OK) {
        rv = err_set(e, P2P_EIO, "%s: %s", path, sqlite3_errmsg(db));
    } else if ((rv = open(path, O_RDONLY | O_CLOEXEC)) < 0) {
        rv = err_set_errno(e, errno, "%s", path);
    }
    sqlite3_close(db);
    sqlite3_free(sql);
    unlink(path);
    free(path);
    return rv;
}

char *image_path(const char *dir)
{
    return mem_printf("%s/image.in", dir);
}

int image_attach(struct store *s, const char *dir, struct err *e)
{
    char *path = image_path(dir);
    char *sql = sqlite3_mprintf("ATTACH %Q AS image", path);
    int rv = store_run(s, sql, e);

    sqlite3_free(sql);
    free(path);
    return rv;
}

void image_detach(struct store *s, const char *dir)
{
    char *path = image_path(dir);

    (void)store_run(s, "DETACH image", NULL);
    unlink(path);
    free(path);
}

int image_install(struct store *s, uint64_t cluster, uint64_t *applied,
                  struct registry *r, struct err *e)
{
    char *sql = mem_printf(
        "SELECT max(applied) FROM image.origin WHERE cluster = %" PRIu64,
        cluster);
    int64_t index = 0;
    int rv = store_integer(s, sql, &index, e);

    free(sql);
    if (rv == 0 && (uint64_t)index < *applied) {
        rv = err_set(e, P2P_EVERIFY,
                     "the copy of the state is not the one that was announced");
    }
    for (int kind = 0; rv == 0 && kind < RECORD_KINDS; kind++) {
        const char *name = record_table(kind)->name;

        sql = mem_printf(
            "DELETE FROM main.%s; INSERT INTO main.%s SELECT * FROM image.%s",
            name, name, name);
        rv = store_run(s, sql, e);
        free(sql);
    }
    *applied = (uint64_t)index;
    rv = rv < 0 ? rv : store_check_rows(s, e);
    return rv < 0 ? rv : store_load(s, r, e);
}
