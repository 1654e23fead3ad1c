/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/store/reader.h"

#include <sqlite3.h>
#include <stdlib.h>

#include "tracker/state/record.h"
#include "util/err.h"
#include "util/mem.h"

enum { READER_WAIT_MS = 5000 /* for the writer, when it cleans up its log */ };

struct reader {
    sqlite3 *db;
    sqlite3_stmt *manifest;
    sqlite3_stmt *part;
    sqlite3_stmt *entries;
};

static int reader_error(const struct reader *r, struct err *e)
{
    return err_set(e, P2P_EIO, "the database cannot be read: %s",
                   sqlite3_errmsg(r->db));
}

int reader_open(const char *dir, struct reader **out, struct err *e)
{
    struct reader *r = mem_calloc(1, sizeof(*r));
    char *path = mem_printf("%s/tracker.db", dir);
    int rv = 0;

    if (sqlite3_open_v2(path, &r->db,
                        SQLITE_OPEN_READONLY | SQLITE_OPEN_NOMUTEX,
                        NULL) != SQLITE_OK ||
        sqlite3_busy_timeout(r->db, READER_WAIT_MS) != SQLITE_OK ||
        sqlite3_prepare_v3(r->db,
                           "SELECT info, layers FROM items WHERE group_id = ? "
                           "AND name = ? AND hash = ?",
                           -1, SQLITE_PREPARE_PERSISTENT, &r->manifest,
                           NULL) != SQLITE_OK ||
        sqlite3_prepare_v3(r->db, "SELECT data FROM parts WHERE hash = ?", -1,
                           SQLITE_PREPARE_PERSISTENT, &r->part,
                           NULL) != SQLITE_OK ||
        sqlite3_prepare_v3(r->db,
                           "SELECT CAST(text AS TEXT), signature FROM entries "
                           "WHERE group_id = ? AND number >= ? AND number < ? "
                           "ORDER BY number",
                           -1, SQLITE_PREPARE_PERSISTENT, &r->entries,
                           NULL) != SQLITE_OK) {
        rv = reader_error(r, e);
        reader_close(r);
    } else {
        *out = r;
    }
    free(path);
    return rv;
}

void reader_close(struct reader *r)
{
    if (r != NULL) {
        sqlite3_finalize(r->manifest);
        sqlite3_finalize(r->part);
        sqlite3_finalize(r->entries);
        sqlite3_close(r->db);
        free(r);
    }
}

static void take_blob(sqlite3_stmt *q, int n, struct record_blob *out)
{
    const void *data = sqlite3_column_blob(q, n);

    out->data = NULL;
    record_set_blob(out, data, (size_t)sqlite3_column_bytes(q, n));
}

/* The one row of a question. 0, P2P_ENOENT with the text `missing`, or another
 * code. */
static int get_row(const struct reader *r, sqlite3_stmt *q, const char *missing,
                   struct err *e)
{
    int got = sqlite3_step(q);

    if (got == SQLITE_DONE) {
        return err_set(e, P2P_ENOENT, "%s", missing);
    }
    return got == SQLITE_ROW ? 0 : reader_error(r, e);
}

static void end_question(sqlite3_stmt *q)
{
    sqlite3_reset(q);
    sqlite3_clear_bindings(q);
}

int reader_item(struct reader *r, const struct record_item *item,
                struct record_blob *info, struct record_blob *layers,
                struct err *e)
{
    sqlite3_stmt *q = r->manifest;
    int rv;

    sqlite3_bind_text(q, 1, item->group_id, -1, SQLITE_STATIC);
    sqlite3_bind_text(q, 2, item->name, -1, SQLITE_STATIC);
    sqlite3_bind_text(q, 3, item->hash, -1, SQLITE_STATIC);
    rv = get_row(r, q, "no such item", e);
    if (rv == 0) {
        take_blob(q, 0, info);
        take_blob(q, 1, layers);
    }
    end_question(q);
    return rv;
}

int reader_part(struct reader *r, const char *hash, struct record_blob *out,
                struct err *e)
{
    sqlite3_stmt *q = r->part;
    int rv;

    sqlite3_bind_text(q, 1, hash, -1, SQLITE_STATIC);
    rv = get_row(r, q, "a part of the manifest is missing", e);
    if (rv == 0) {
        take_blob(q, 0, out);
    }
    end_question(q);
    return rv;
}

int reader_entries(struct reader *r, const char *group_id, int64_t from,
                   int64_t until, reader_entry_cb add, void *arg, struct err *e)
{
    sqlite3_stmt *q = r->entries;
    int got;

    sqlite3_bind_text(q, 1, group_id, -1, SQLITE_STATIC);
    sqlite3_bind_int64(q, 2, from);
    sqlite3_bind_int64(q, 3, until);
    while ((got = sqlite3_step(q)) == SQLITE_ROW) {
        add(arg, (const char *)sqlite3_column_text(q, 0),
            (const char *)sqlite3_column_text(q, 1));
    }
    if (got != SQLITE_DONE) {
        reader_error(r, e);
    }
    end_question(q);
    return got == SQLITE_DONE ? 0 : P2P_EIO;
}
