/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/store/repair.h"

#include <fcntl.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "tracker/state/record.h"
#include "tracker/store/dbformat.h"
#include "tracker/store/rowsum.h"
#include "tracker/store/store.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    CORRECT_MAX = 8192, /* bytes of a value: the search takes quadratic time */
    /* Sizes and offsets in the WAL: sqlite.org/fileformat2.html, 4.1. */
    WAL_HEADER = 32,
    WAL_SALT_AT = 16,
    WAL_SALT = 8,
    FRAME_HEADER = 24,
    FRAME_COMMIT_AT = 4,
    FRAME_SALT_AT = 8,
};

enum table_state { TABLE_SOUND, TABLE_UNSTAMPED, TABLE_DAMAGED };

/* Both free `sql`. */
static int run(struct store *s, char *sql, struct err *e)
{
    int rv = store_run(s, sql, e);

    sqlite3_free(sql);
    return rv;
}

static int prepare(struct store *s, char *sql, sqlite3_stmt **out,
                   struct err *e)
{
    int rv = store_prepare(s, sql, out, e);

    sqlite3_free(sql);
    return rv;
}

/* ---- Rows --------------------------------------------------------------- */

/* `insert` takes only a row that matches its checksum. */
static bool is_inserted(sqlite3_stmt *insert)
{
    bool is_done = sqlite3_step(insert) == SQLITE_DONE;

    sqlite3_reset(insert);
    return is_done && sqlite3_changes(sqlite3_db_handle(insert)) == 1;
}

static bool correct_number(sqlite3_stmt *insert, int n, uint64_t number)
{
    for (int bit = 0; bit < 64; bit++) {
        sqlite3_bind_int64(insert, n, (int64_t)(number ^ UINT64_C(1) << bit));
        if (is_inserted(insert)) {
            return true;
        }
    }
    return false;
}

static bool correct_bytes(sqlite3_stmt *insert, int n, sqlite3_value *v)
{
    bool is_text = sqlite3_value_type(v) == SQLITE_TEXT;
    const uint8_t *stored = sqlite3_value_blob(v);
    int size = sqlite3_value_bytes(v);
    uint8_t data[CORRECT_MAX];
    bool is_found = false;

    if (stored == NULL || size > CORRECT_MAX) {
        return false;
    }
    for (int bit = 0; !is_found && bit < 8 * size; bit++) {
        memcpy(data, stored, (size_t)size);
        data[bit / 8] ^= (uint8_t)(1 << bit % 8);
        if (is_text) {
            sqlite3_bind_text(insert, n, (char *)data, size, SQLITE_TRANSIENT);
        } else {
            sqlite3_bind_blob(insert, n, data, size, SQLITE_TRANSIENT);
        }
        is_found = is_inserted(insert);
    }
    return is_found;
}

/* Try each bit of the row, those of its checksum too. */
static bool correct_row(sqlite3_stmt *row, sqlite3_stmt *insert)
{
    int count = sqlite3_column_count(row);
    bool is_found = false;

    for (int i = 0; i < count; i++) {
        sqlite3_bind_value(insert, i + 1, sqlite3_column_value(row, i));
    }
    for (int i = 0; !is_found && i < count; i++) {
        sqlite3_value *v = sqlite3_value_dup(sqlite3_column_value(row, i));

        is_found = sqlite3_value_type(v) == SQLITE_INTEGER
                       ? correct_number(insert, i + 1,
                                        (uint64_t)sqlite3_value_int64(v))
                       : correct_bytes(insert, i + 1, v);
        sqlite3_bind_value(insert, i + 1, v);
        sqlite3_value_free(v);
    }
    return is_found;
}

static const char *text_at(sqlite3_stmt *row, int n)
{
    const char *text = (const char *)sqlite3_column_text(row, n);

    return text != NULL ? text : "";
}

/* The key columns, fit for the log; free() it. */
static char *key_of(sqlite3_stmt *row, const struct record_table *t)
{
    char key[RECORD_KEY_MAX] = "";

    for (int i = 0; i < (int)t->key_columns; i++) {
        record_key_add(key, text_at(row, i));
    }
    return text_safe_string(key);
}

static bool is_essential(enum record_kind kind)
{
    return kind == RECORD_USER || kind == RECORD_GROUP ||
           kind == RECORD_MEMBER || kind == RECORD_ENTRY || kind == RECORD_BAN;
}

static int repair_row(const struct store *s, enum record_kind kind,
                      sqlite3_stmt *row, sqlite3_stmt *insert, struct err *e)
{
    const struct record_table *t = record_table(kind);
    bool is_manifest = kind == RECORD_ITEM || kind == RECORD_PART;
    bool is_corrected = !is_manifest && correct_row(row, insert);
    char *key = key_of(row, t);
    int rv = 0;

    if (is_corrected || !is_essential(kind)) {
        log_warn("store", "%s: the row %s of the table %s is damaged: %s",
                 store_path(s), key, t->name,
                 is_corrected ? "one bit is corrected" : "it is removed");
    } else {
        rv = err_set(e, P2P_EVERIFY,
                     "%s: the row %.70s of the table %s is damaged",
                     store_path(s), key, t->name);
    }
    free(key);
    return rv;
}

/* ---- Tables ------------------------------------------------------------- */

static char *insert_sql(const struct record_table *t)
{
    char *values = sqlite3_mprintf("?1");

    for (unsigned i = 2; i <= t->columns; i++) {
        values = sqlite3_mprintf("%z, ?%u", values, i);
    }
    return sqlite3_mprintf(
        "INSERT INTO %s SELECT %s, ?%u WHERE ?%u = rowsum(%z)", t->name, values,
        t->columns + 1, t->columns + 1, values);
}

static int repair_rows(struct store *s, enum record_kind kind, struct err *e)
{
    const struct record_table *t = record_table(kind);
    sqlite3_stmt *row = NULL, *insert = NULL;
    int more = SQLITE_DONE;
    int rv =
        prepare(s,
                sqlite3_mprintf("SELECT * FROM salvage WHERE checksum != %z",
                                rowsum_sql(t)),
                &row, e);

    rv = rv < 0 ? rv : prepare(s, insert_sql(t), &insert, e);
    while (rv == 0 && (more = sqlite3_step(row)) == SQLITE_ROW) {
        rv = repair_row(s, kind, row, insert, e);
        /* A full disk ends the transaction; nothing may go on outside it. */
        if (sqlite3_get_autocommit(sqlite3_db_handle(row))) {
            rv = err_set(e, P2P_EIO, "%s: the repair cannot be written",
                         store_path(s));
        }
    }
    if (rv == 0 && more != SQLITE_DONE) {
        rv = store_error(s, e);
    }
    sqlite3_finalize(row);
    sqlite3_finalize(insert);
    return rv;
}

/* The table is filled anew, because a row with a damaged key cannot be found
 * and deleted by that key. */
static int repair_table(struct store *s, enum record_kind kind, struct err *e)
{
    const struct record_table *t = record_table(kind);
    int rv = run(s,
                 sqlite3_mprintf("CREATE TABLE salvage AS SELECT * FROM %s NOT "
                                 "INDEXED; DELETE FROM %s;"
                                 "INSERT INTO %s SELECT * FROM salvage WHERE "
                                 "checksum IS NULL OR checksum = %z",
                                 t->name, t->name, t->name, rowsum_sql(t)),
                 e);

    rv = rv < 0 ? rv : repair_rows(s, kind, e);
    return rv < 0 ? rv : store_run(s, "DROP TABLE salvage", e);
}

/* An item, its listing and its parts come back only together. */
static int remove_incomplete_items(struct store *s, struct err *e)
{
    static const char remove_items[] =
        "DELETE FROM items WHERE NOT EXISTS (SELECT 1 FROM listings l WHERE "
        "(l.group_id, l.name, l.by_id) = (items.group_id, items.name, "
        "items.by_id)) "
        "OR length(parts) > 0 AND EXISTS (WITH RECURSIVE n(i) AS (SELECT 1 "
        "UNION ALL "
        "SELECT i + 32 FROM n WHERE i + 32 < length(items.parts)) SELECT 1 "
        "FROM n "
        "WHERE lower(hex(substr(items.parts, i, 32))) NOT IN (SELECT hash FROM "
        "parts))";
    static const char remove_listings[] =
        "DELETE FROM listings WHERE withdrawn = 0 AND NOT EXISTS (SELECT 1 "
        "FROM items i "
        "WHERE (i.group_id, i.name, i.hash) = (listings.group_id, "
        "listings.name, listings.hash)) "
        "RETURNING name, (SELECT name FROM groups WHERE id = group_id)";
    sqlite3_stmt *q = NULL;
    int more = SQLITE_DONE;
    int rv = store_run(s, remove_items, e);

    rv = rv < 0 ? rv : store_prepare(s, remove_listings, &q, e);
    while (rv == 0 && (more = sqlite3_step(q)) == SQLITE_ROW) {
        log_warn("store",
                 "the damaged item %s of group %s is unlisted until a member "
                 "who has it connects",
                 text_at(q, 0), text_at(q, 1));
    }
    if (rv == 0 && more != SQLITE_DONE) {
        rv = store_error(s, e);
    }
    sqlite3_finalize(q);
    return rv;
}

/* ---- The whole ---------------------------------------------------------- */

static int survey(struct store *s, int64_t states[RECORD_KINDS], int64_t *worst,
                  struct err *e)
{
    int rv = 0;

    for (int kind = 0; rv == 0 && kind < RECORD_KINDS; kind++) {
        const struct record_table *t = record_table(kind);
        char *sql = sqlite3_mprintf("SELECT max(iif(checksum IS NULL, %d, "
                                    "iif(checksum = %z, %d, %d))) FROM %s",
                                    TABLE_UNSTAMPED, rowsum_sql(t), TABLE_SOUND,
                                    TABLE_DAMAGED, t->name);

        rv = store_integer(s, sql, &states[kind], e);
        *worst = states[kind] > *worst ? states[kind] : *worst;
        sqlite3_free(sql);
    }
    return rv;
}

/* Commit if `rv` is 0, else roll back. */
static int finish(struct store *s, int rv, uint64_t applied, struct err *e)
{
    rv = rv < 0 ? rv : store_commit(s, applied, e);
    if (rv < 0) {
        store_rollback(s);
    }
    return rv;
}

static int rebuild(struct store *s, const int64_t states[RECORD_KINDS],
                   struct err *e)
{
    int rv = store_begin(s, e);

    for (int kind = 0; rv == 0 && kind < RECORD_KINDS; kind++) {
        rv = states[kind] == TABLE_DAMAGED ? repair_table(s, kind, e) : 0;
    }
    /* The commit fills meta again. */
    rv = rv < 0 ? rv : store_run(s, "DELETE FROM meta; REINDEX", e);
    rv = rv < 0 ? rv : remove_incomplete_items(s, e);
    rv = rv < 0 ? rv : store_check_pages(s, true, e);
    return finish(s, rv, store_applied(s), e);
}

/* Only the numbers of remembered operations depend on the applied index. */
static int check_applied(struct store *s, struct err *e)
{
    int64_t is_damaged = 0, applied = 0;
    int rv = store_integer(
        s,
        "SELECT count(*) FROM meta a, meta c WHERE a.name = 'applied' AND "
        "c.name = 'checksum' AND c.value != rowsum(a.value)",
        &is_damaged, e);

    if (rv < 0 || !is_damaged) {
        return rv;
    }
    log_warn("store", "%s: the count of changes is damaged: it is set anew",
             store_path(s));
    rv = store_integer(s, "SELECT max(seq) FROM ops", &applied, e);
    return rv < 0 ? rv : finish(s, store_begin(s, e), (uint64_t)applied, e);
}

/* Without room for this the tracker still runs, as release 0.1 did. */
static int stamp(struct store *s, struct err *e)
{
    int rv = store_keep_copy(s, e);

    rv = rv < 0 ? rv : store_begin(s, e);
    rv = finish(s, rv < 0 ? rv : store_stamp_rows(s, e), store_applied(s), e);
    if (rv == P2P_ENOSPC || rv == P2P_EIO) { /* a quota is P2P_EIO here */
        log_warn("store", "%s: older rows get their checksums at a later start",
                 e->text);
        (void)store_run(s, "PRAGMA wal_checkpoint(TRUNCATE)", NULL);
        return 0;
    }
    if (rv == 0) {
        log_info("store", "%s: rows without a checksum have got one",
                 store_path(s));
    }
    return rv;
}

/* Commits of the WAL's current round that follow its `valid` frames. */
static int count_lost_commits(int fd, int64_t valid, int64_t page_size)
{
    uint8_t head[WAL_HEADER + FRAME_HEADER], frame[FRAME_HEADER];
    int count = 0;

    if (fd_pread_all(fd, head, sizeof(head), 0) < 0) {
        return 0;
    }
    for (int64_t n = valid;
         fd_pread_all(
             fd, frame, sizeof(frame),
             (uint64_t)(WAL_HEADER + n * (FRAME_HEADER + page_size))) == 0;
         n++) {
        const uint8_t *salt = frame + FRAME_SALT_AT;

        /* Either copy of the salt may be the damaged one. */
        count +=
            memcmp(frame + FRAME_COMMIT_AT, "\0\0\0", 4) != 0 &&
            (memcmp(salt, head + WAL_SALT_AT, WAL_SALT) == 0 ||
             memcmp(salt, head + WAL_HEADER + FRAME_SALT_AT, WAL_SALT) == 0);
    }
    return count;
}

/* SQLite takes a damaged frame for the end of the WAL, without a word. */
static void check_wal(struct store *s)
{
    char *real = dbformat_real_path(store_path(s));
    char *path = mem_printf("%s-wal", real);
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    sqlite3_stmt *q = NULL;
    int64_t page_size = 0;
    int lost = 0;

    if (fd >= 0 &&
        store_integer(s, "PRAGMA page_size", &page_size, NULL) == 0 &&
        store_prepare(s, "PRAGMA wal_checkpoint", &q, NULL) == 0 &&
        sqlite3_step(q) == SQLITE_ROW && sqlite3_column_int(q, 0) == 0) {
        lost = count_lost_commits(fd, sqlite3_column_int64(q, 1), page_size);
    }
    if (lost > 0) {
        log_warn(
            "store",
            "%s is damaged or was cut off: the last %d transactions are lost. "
            "Members bring back their changes; repeat recent locks, deletions "
            "and quotas",
            path, lost);
    }
    sqlite3_finalize(q);
    fd_close(fd);
    free(path);
    free(real);
}

/* After damage to the trees themselves, rows may be missing unnoticed. So only
 * a file that passes the quick check is repaired. */
int repair_store(struct store *s, struct err *e)
{
    int64_t states[RECORD_KINDS] = {0}, worst = TABLE_SOUND;
    bool is_consistent;
    int rv;

    check_wal(s);
    is_consistent = store_check_pages(s, true, NULL) == 0;
    rv = is_consistent ? 0 : store_check_pages(s, false, e);
    rv = rv < 0 ? rv : survey(s, states, &worst, e);
    if (rv == 0 && worst != TABLE_UNSTAMPED) { /* 0.1 keeps no such checksum */
        rv = check_applied(s, e);
    }
    if (rv == 0 && !is_consistent) {
        log_warn("store", "%s: an index is damaged: it is rebuilt",
                 store_path(s));
    }
    if (rv == 0 && (!is_consistent || worst == TABLE_DAMAGED)) {
        rv = rebuild(s, states, e);
    }
    for (int kind = 0; rv == 0 && kind < RECORD_KINDS; kind++) {
        if (states[kind] == TABLE_UNSTAMPED) {
            return stamp(s, e);
        }
    }
    return rv;
}
