/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/store/store.h"

#include <errno.h>
#include <inttypes.h>
#include <sqlite3.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tracker/state/record.h"
#include "tracker/state/registry.h"
#include "tracker/store/dbformat.h"
#include "tracker/store/rowsum.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/units.h"

struct store {
    sqlite3 *db;
    int lock; /* descriptor that holds the lock */
    char *dir;
    char *path;
    sqlite3_stmt *put[RECORD_KINDS];
    sqlite3_stmt *drop[RECORD_KINDS];
    struct map *kept; /* SQL -> its statement */
    uint64_t applied;
    _Atomic uint64_t min_free;
    int step_errno; /* errno of the step that failed */
    bool is_new;
    bool failed; /* fsync failed: the file is not trusted any more */
};

/* ---- Errors ------------------------------------------------------------- */

static bool is_full_errno(int number)
{
    return number == ENOSPC || number == EDQUOT || number == EFBIG;
}

static bool found_disk_full(const struct store *s)
{
    return is_full_errno(s->step_errno) ||
           is_full_errno(sqlite3_system_errno(s->db));
}

/* What the operator is told once fsync has failed. */
static int unconfirmed(const struct store *s, struct err *e)
{
    return err_set(e, P2P_EIO,
                   "%s: the disk did not confirm a write and nothing more is "
                   "written: check the disk (its messages are in the system's "
                   "log), then restart p2p-tracker",
                   s->path);
}

static int store_code(struct store *s)
{
    int extended = sqlite3_extended_errcode(s->db);

    if (extended == SQLITE_IOERR_FSYNC || extended == SQLITE_IOERR_DIR_FSYNC) {
        s->failed = true;
        return P2P_EIO;
    }
    switch (extended & 0xff) {
    case SQLITE_FULL:
        return P2P_ENOSPC;
    case SQLITE_IOERR:
    case SQLITE_CANTOPEN:
        return found_disk_full(s) ? P2P_ENOSPC : P2P_EIO;
    case SQLITE_CORRUPT:
    case SQLITE_NOTADB:
        return P2P_EVERIFY;
    case SQLITE_BUSY:
    case SQLITE_LOCKED:
        return P2P_EBUSY;
    case SQLITE_READONLY:
    case SQLITE_PERM:
        return P2P_EIO;
    default:
        return P2P_EINTERNAL;
    }
}

int store_error(struct store *s, struct err *e)
{
    int code = store_code(s);

    if (s->failed) {
        return unconfirmed(s, e);
    }
    return err_set(e, code, "%s: %s", s->path,
                   code == P2P_ENOSPC ? "the disk is full"
                                      : sqlite3_errmsg(s->db));
}

int store_run(struct store *s, const char *sql, struct err *e)
{
    if (sqlite3_exec(s->db, sql, NULL, NULL, NULL) != SQLITE_OK) {
        return store_error(s, e);
    }
    return 0;
}

int store_prepare(struct store *s, const char *sql, sqlite3_stmt **out,
                  struct err *e)
{
    if (sqlite3_prepare_v3(s->db, sql, -1, SQLITE_PREPARE_PERSISTENT, out,
                           NULL) != SQLITE_OK) {
        return store_error(s, e);
    }
    return 0;
}

/* Run a prepared statement that returns no rows. */
int store_step(struct store *s, sqlite3_stmt *statement, struct err *e)
{
    int rv = 0;

    /* SQLite knows ENOSPC only; a quota and a limit on the size of files are
     * the same to us, and errno still tells them from a broken disk. */
    errno = 0;
    if (sqlite3_step(statement) != SQLITE_DONE) {
        s->step_errno = errno;
        rv = store_error(s, e);
        s->step_errno = 0;
    }
    sqlite3_reset(statement);
    sqlite3_clear_bindings(statement);
    return rv;
}

int store_statement(struct store *s, const char *sql, sqlite3_stmt **out,
                    struct err *e)
{
    int rv = 0;

    *out = map_get_text(s->kept, sql);
    if (*out == NULL && (rv = store_prepare(s, sql, out, e)) == 0) {
        map_put_text(s->kept, sql, *out);
    }
    return rv;
}

int store_run_with(struct store *s, const char *sql, uint64_t number,
                   struct err *e)
{
    sqlite3_stmt *q;
    int rv = store_statement(s, sql, &q, e);

    if (rv == 0 && sqlite3_bind_parameter_count(q) > 0) {
        sqlite3_bind_int64(q, 1, (int64_t)number);
    }
    return rv < 0 ? rv : store_step(s, q, e);
}

static void free_statement(void *statement)
{
    sqlite3_finalize(statement);
}

/* ---- SQL from the tables of columns ------------------------------------- */

static const char *sql_type(enum record_type type)
{
    return type == RECORD_T_INT    ? "INTEGER"
           : type == RECORD_T_BLOB ? "BLOB"
                                   : "TEXT";
}

/* Where the columns begin that are the key on disk, and how many they are. */
static unsigned first_key(const struct record_table *t)
{
    return t->is_queue ? t->columns - 1 : 0;
}

static unsigned count_keys(const struct record_table *t)
{
    return t->is_queue ? 1 : t->key_columns;
}

static void write_create(struct buf *b, const struct record_table *t)
{
    bool needs_rowid = t->is_queue; /* else one tree is enough for short rows */
    unsigned i;

    buf_printf(b, "CREATE TABLE %s (", t->name);
    for (i = 0; i < t->columns; i++) {
        buf_printf(b, "%s %s NOT NULL, ", t->column[i].name,
                   sql_type(t->column[i].type));
        needs_rowid |= t->column[i].type == RECORD_T_BLOB;
    }
    buf_append_text(b, "PRIMARY KEY (");
    for (i = 0; i < count_keys(t); i++) {
        buf_printf(b, "%s%s", i == 0 ? "" : ", ",
                   t->column[first_key(t) + i].name);
    }
    buf_append_text(b,
                    needs_rowid ? ")) STRICT;" : ")) STRICT, WITHOUT ROWID;");
}

static void write_values(struct buf *b, const struct record_table *t)
{
    for (unsigned i = 0; i < t->columns; i++) {
        buf_printf(b, "%s?%u", i == 0 ? "" : ", ", i + 1);
    }
}

static void write_put(struct buf *b, const struct record_table *t)
{
    buf_printf(b, "INSERT OR REPLACE INTO %s (", t->name);
    for (unsigned i = 0; i < t->columns; i++) {
        buf_printf(b, "%s%s", i == 0 ? "" : ", ", t->column[i].name);
    }
    buf_append_text(b, ", checksum) VALUES (");
    write_values(b, t);
    buf_append_text(b, ", rowsum(");
    write_values(b, t);
    buf_append_text(b, "))");
}

static void write_where_key(struct buf *b, const struct record_table *t)
{
    unsigned i;

    for (i = 0; i < count_keys(t); i++) {
        buf_printf(b, "%s%s = ?", i == 0 ? " WHERE " : " AND ",
                   t->column[first_key(t) + i].name);
    }
}

static void write_load(struct buf *b, const struct record_table *t)
{
    unsigned i;

    buf_append_text(b, "SELECT ");
    for (i = 0; i < t->columns; i++) {
        const struct record_column *c = &t->column[i];

        if (i > 0) {
            buf_append_text(b, ", ");
        }
        buf_printf(b, c->stored_only ? "length(%s)" : "%s", c->name);
    }
    if (t == record_table(RECORD_ITEM)) { /* for the served path */
        buf_append_text(b, ", CASE WHEN NOT is_directory THEN info END");
    }
    buf_printf(b, " FROM %s", t->name);
}

enum { STORE_SQL_MAX = 16 * 1024 };

static int prepare_kind(struct store *s, enum record_kind kind, struct err *e)
{
    const struct record_table *t = record_table(kind);
    struct buf sql;
    int rv;

    buf_init(&sql, STORE_SQL_MAX);
    write_put(&sql, t);
    buf_append(&sql, "", 1);
    rv = store_prepare(s, (char *)buf_head(&sql), &s->put[kind], e);
    buf_clear(&sql);
    if (rv == 0) {
        buf_printf(&sql, "DELETE FROM %s", t->name);
        write_where_key(&sql, t);
        buf_append(&sql, "", 1);
        rv = store_prepare(s, (char *)buf_head(&sql), &s->drop[kind], e);
    }
    buf_close(&sql);
    return rv;
}

static int create_schema(struct store *s, struct err *e)
{
    struct buf sql;
    int kind;
    int rv;

    buf_init(&sql, STORE_SQL_MAX);
    buf_append_text(&sql, "BEGIN IMMEDIATE;");
    for (kind = 0; kind < RECORD_KINDS; kind++) {
        write_create(&sql, record_table(kind));
    }
    buf_printf(&sql,
               "CREATE TABLE meta (name TEXT PRIMARY KEY, value INTEGER NOT "
               "NULL) STRICT;"
               "INSERT INTO meta VALUES ('applied', 0);"
               "PRAGMA application_id = %d; PRAGMA user_version = %d; COMMIT;",
               DBFORMAT_APPLICATION, DBFORMAT_VERSION);
    buf_append(&sql, "", 1);
    rv = store_run(s, (char *)buf_head(&sql), e);
    buf_close(&sql);
    return rv;
}

/* ---- Open --------------------------------------------------------------- */

int store_integer(struct store *s, const char *sql, int64_t *out, struct err *e)
{
    sqlite3_stmt *q;
    int rv = store_prepare(s, sql, &q, e);

    if (rv < 0) {
        return rv;
    }
    if (sqlite3_step(q) == SQLITE_ROW) {
        *out = sqlite3_column_int64(q, 0);
    } else {
        rv = store_error(s, e);
    }
    sqlite3_finalize(q);
    return rv;
}

static int check_schema(struct store *s, struct err *e)
{
    int64_t version = 0;
    int64_t application = 0;
    int rv = store_integer(s, "PRAGMA user_version", &version, e);

    if (rv == 0) {
        rv = store_integer(s, "PRAGMA application_id", &application, e);
    }
    if (rv < 0) {
        return rv;
    }
    if (version == 0 && application == 0) {
        s->is_new = true;
        return create_schema(s, e);
    }
    if (application != DBFORMAT_APPLICATION) {
        return err_set(e, P2P_ENOTSUP, "%s is not a tracker's database",
                       s->path);
    }
    if (version < DBFORMAT_OLDEST) {
        return err_set(e, P2P_ENOTSUP,
                       "%s is from a version that was never released: "
                       "move it away, then make accounts and groups anew",
                       s->path);
    }
    return dbformat_check(s->path, version, e);
}

int store_keep_copy(struct store *s, struct err *e)
{
    return dbformat_keep_copy(s->db, s->dir, false, e);
}

/* An empty column changes no row, so it is added even without room for the
 * copy. The rows then wait for store_keep_copy(). */
static int add_checksum_columns(struct store *s, struct err *e)
{
    int64_t count = 0;
    int rv = store_integer(s,
                           "SELECT count(*) FROM pragma_table_info('users') "
                           "WHERE name = 'checksum'",
                           &count, e);

    if (rv == 0 && count == 0 && !s->is_new) {
        (void)dbformat_keep_copy(s->db, s->dir, true, NULL);
    }
    return rv < 0 || rowsum_add_columns(s->db) == SQLITE_OK ? rv
                                                            : store_error(s, e);
}

static int open_database(struct store *s, struct err *e)
{
    int64_t applied = 0;
    int kind;
    int rv;

    if (sqlite3_open_v2(s->path, &s->db,
                        SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE |
                            SQLITE_OPEN_NOMUTEX,
                        NULL) != SQLITE_OK) {
        return store_error(s, e);
    }
    sqlite3_extended_result_codes(s->db, 1);
    rowsum_define(s->db);
    rv = store_run(s,
                   "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL;"
                   "PRAGMA journal_size_limit = 67108864;"
                   "PRAGMA wal_autocheckpoint = 4000;"
                   "PRAGMA trusted_schema = OFF;",
                   e);
    if (rv == 0) {
        rv = check_schema(s, e);
    }
    if (rv == 0) {
        rv = add_checksum_columns(s, e);
    }
    for (kind = 0; rv == 0 && kind < RECORD_KINDS; kind++) {
        rv = prepare_kind(s, kind, e);
    }
    if (rv == 0) {
        rv = store_integer(s, "SELECT value FROM meta WHERE name = 'applied'",
                           &applied, e);
        s->applied = (uint64_t)applied;
    }
    return rv;
}

int store_open(const char *dir, struct store **out, struct err *e)
{
    struct store *s = mem_calloc(1, sizeof(*s));
    char *lock = mem_printf("%s/lock", dir);
    int rv;

    s->dir = mem_strdup(dir);
    s->kept = map_new();
    s->path = mem_printf("%s/tracker.db", dir);
    s->lock = fd_lock_file(lock);
    if (s->lock == P2P_EBUSY) {
        rv = err_set(e, P2P_EBUSY, "another p2p-tracker uses %s", dir);
    } else if (s->lock < 0) {
        rv = err_set(e, s->lock, "cannot lock %s: %s", lock, err_text(s->lock));
    } else {
        rv = open_database(s, e);
    }
    free(lock);
    if (rv < 0) {
        store_close(s);
        return rv;
    }
    *out = s;
    return 0;
}

void store_close(struct store *s)
{
    int kind;

    if (s == NULL) {
        return;
    }
    for (kind = 0; kind < RECORD_KINDS; kind++) {
        sqlite3_finalize(s->put[kind]);
        sqlite3_finalize(s->drop[kind]);
    }
    map_free(s->kept, free_statement);
    sqlite3_close(s->db);
    fd_close(s->lock);
    free(s->dir);
    free(s->path);
    free(s);
}

/* ---- Load --------------------------------------------------------------- */

static int load_column(struct store *s, sqlite3_stmt *q, int n,
                       const struct record_column *c, void *record,
                       struct err *e)
{
    void *at = record_at(c, record);
    size_t size;

    if (c->type == RECORD_T_INT) {
        *(int64_t *)at = sqlite3_column_int64(q, n);
        return 0;
    }
    if (c->stored_only) {
        ((struct record_blob *)at)->size = (size_t)sqlite3_column_int64(q, n);
        return 0;
    }
    if (c->type == RECORD_T_BLOB) {
        const void *data = sqlite3_column_blob(q, n);

        record_set_blob(at, data, (size_t)sqlite3_column_bytes(q, n));
        return 0;
    }
    size = (size_t)sqlite3_column_bytes(q, n);
    if (c->type == RECORD_T_TEXT) {
        *(char **)at =
            mem_strndup((const char *)sqlite3_column_text(q, n), size);
        return 0;
    }
    if (size >= (c->type == RECORD_T_ID ? RECORD_ID : RECORD_HASH)) {
        return err_set(e, P2P_EVERIFY, "%s: column %s is damaged", s->path,
                       c->name);
    }
    memcpy(at, sqlite3_column_text(q, n), size + 1);
    return 0;
}

static int load_row(struct store *s, sqlite3_stmt *q, enum record_kind kind,
                    struct registry *r, struct err *e)
{
    const struct record_table *t = record_table(kind);
    void *record = record_new(kind);
    unsigned i;

    for (i = 0; i < t->columns; i++) {
        int rv = load_column(s, q, (int)i, &t->column[i], record, e);

        if (rv < 0) {
            record_free(kind, record);
            return rv;
        }
    }
    if (kind == RECORD_ITEM) {
        const uint8_t *info = sqlite3_column_blob(q, (int)i);

        record_set_served_path(record, info,
                               (size_t)sqlite3_column_bytes(q, (int)i));
    }
    registry_load(r, kind, record);
    return 0;
}

static int load_kind(struct store *s, enum record_kind kind, struct registry *r,
                     struct err *e)
{
    struct buf sql;
    sqlite3_stmt *q = NULL;
    int rv;
    int more = SQLITE_DONE;

    buf_init(&sql, STORE_SQL_MAX);
    write_load(&sql, record_table(kind));
    buf_append(&sql, "", 1);
    rv = store_prepare(s, (char *)buf_head(&sql), &q, e);
    buf_close(&sql);
    while (rv == 0 && (more = sqlite3_step(q)) == SQLITE_ROW) {
        rv = load_row(s, q, kind, r, e);
    }
    if (rv == 0 && more != SQLITE_DONE) {
        rv = store_error(s, e);
    }
    sqlite3_finalize(q);
    return rv;
}

static int check_rosters(const struct store *s, const struct registry *r,
                         struct err *e)
{
    const struct record_group *g;
    size_t cursor = 0;

    while ((g = registry_next(r, RECORD_GROUP, &cursor)) != NULL) {
        if (g->roster == NULL) {
            return err_set(e, P2P_EVERIFY,
                           "%s is damaged: group %s has no history", s->path,
                           g->id);
        }
    }
    return 0;
}

/* Who is in a group follows from its entries. */
static int load_histories(struct store *s, struct registry *r, struct err *e)
{
    sqlite3_stmt *q = NULL;
    int more = SQLITE_DONE;
    int rv =
        store_prepare(s,
                      "SELECT group_id, CAST(text AS TEXT), signature FROM "
                      "entries ORDER BY group_id, number",
                      &q, e);

    while (rv == 0 && (more = sqlite3_step(q)) == SQLITE_ROW) {
        rv = registry_replay(r, (const char *)sqlite3_column_text(q, 0),
                             (const char *)sqlite3_column_text(q, 1),
                             (const char *)sqlite3_column_text(q, 2), e);
    }
    if (rv == 0 && more != SQLITE_DONE) {
        rv = store_error(s, e);
    }
    sqlite3_finalize(q);
    return rv < 0 ? rv : check_rosters(s, r, e);
}

int store_load(struct store *s, struct registry *r, struct err *e)
{
    int kind;

    for (kind = 0; kind < RECORD_KINDS; kind++) {
        int rv = load_kind(s, kind, r, e);

        if (rv < 0) {
            return rv;
        }
    }
    return load_histories(s, r, e);
}

int store_check_pages(struct store *s, bool with_indexes, struct err *e)
{
    sqlite3_stmt *q = NULL;
    int rv = store_prepare(
        s, with_indexes ? "PRAGMA integrity_check(1)" : "PRAGMA quick_check(1)",
        &q, e);

    if (rv == 0 && sqlite3_step(q) != SQLITE_ROW) {
        rv = store_error(s, e);
    } else if (rv == 0 &&
               strcmp((const char *)sqlite3_column_text(q, 0), "ok") != 0) {
        rv = err_set(e, P2P_EVERIFY, "%s is damaged", s->path);
    }
    sqlite3_finalize(q);
    return rv;
}

const char *store_path(const struct store *s)
{
    return s->path;
}

bool store_is_new(const struct store *s)
{
    return s->is_new;
}

bool store_has_log(struct store *s)
{
    int64_t count = 0;

    (void)store_integer(
        s, "SELECT count(*) FROM sqlite_master WHERE name IN ('raft', 'log')",
        &count, NULL);
    return count > 0;
}

int store_stamp_rows(struct store *s, struct err *e)
{
    return rowsum_stamp(s->db) == SQLITE_OK ? 0 : store_error(s, e);
}

int store_check_rows(struct store *s, struct err *e)
{
    return rowsum_check_state(s->db, e);
}

uint64_t store_applied(const struct store *s)
{
    return s->applied;
}

/* ---- Transactions ------------------------------------------------------- */

void store_set_min_free(struct store *s, uint64_t bytes)
{
    s->min_free = bytes;
}

uint64_t store_free(const struct store *s)
{
    uint64_t bytes;

    return fd_free_space(s->dir, &bytes) == 0 ? bytes : UINT64_MAX;
}

int store_check_room(const struct store *s, struct err *e)
{
    uint64_t needed = s->min_free;
    char text[UNITS_TEXT];

    if (needed == 0 || store_free(s) >= needed) {
        return 0;
    }
    return err_set(e, P2P_ENOSPC,
                   "%s: the disk is full: less than %s are free (min-free)",
                   s->dir, units_size(needed, text));
}

int store_set_synced(struct store *s, bool is_synced, struct err *e)
{
    return store_run(s,
                     is_synced ? "PRAGMA synchronous = FULL"
                               : "PRAGMA synchronous = NORMAL",
                     e);
}

int store_begin(struct store *s, struct err *e)
{
    int rv = s->failed ? unconfirmed(s, e) : store_check_room(s, e);

    return rv < 0 ? rv : store_run_with(s, "BEGIN IMMEDIATE", 0, e);
}

static int bind(sqlite3_stmt *q, int n, const struct record_column *c,
                const void *record)
{
    const void *at = record_at(c, record);
    const struct record_blob *blob;
    const char *text;

    switch (c->type) {
    case RECORD_T_INT:
        return sqlite3_bind_int64(q, n, *(const int64_t *)at);
    case RECORD_T_BLOB:
        blob = at;
        if (blob->data == NULL) {
            return sqlite3_bind_zeroblob(q, n, 0);
        }
        return sqlite3_bind_blob64(q, n, blob->data, blob->size, SQLITE_STATIC);
    case RECORD_T_TEXT:
        text = *(char *const *)at;
        return sqlite3_bind_text(q, n, text == NULL ? "" : text, -1,
                                 SQLITE_STATIC);
    case RECORD_T_ID:
    case RECORD_T_HASH:
    default:
        return sqlite3_bind_text(q, n, at, -1, SQLITE_STATIC);
    }
}

static int write_effect(struct store *s, const struct effect *f, struct err *e)
{
    const struct record_table *t = record_table(f->kind);
    bool drops = f->next == NULL;
    sqlite3_stmt *q = drops ? s->drop[f->kind] : s->put[f->kind];
    const void *record = drops ? f->previous : f->next;
    unsigned first = drops ? first_key(t) : 0;
    unsigned columns = drops ? count_keys(t) : t->columns;
    unsigned i;

    if (record == NULL) {
        return 0; /* dropping what is not there */
    }
    for (i = 0; i < columns; i++) {
        if (bind(q, (int)i + 1, &t->column[first + i], record) != SQLITE_OK) {
            sqlite3_clear_bindings(q);
            return store_error(s, e);
        }
    }
    return store_step(s, q, e);
}

int store_write(struct store *s, const struct effects *effects, struct err *e)
{
    size_t i;

    for (i = 0; i < effects->count; i++) {
        int rv = write_effect(s, &effects->list[i], e);

        if (rv < 0) {
            return rv;
        }
    }
    return 0;
}

int store_touch(struct store *s, struct err *e)
{
    /* store_commit() puts the right number there again; the page is written
     * because it was changed. */
    return store_run(
        s, "UPDATE meta SET value = value + 1 WHERE name = 'applied'", e);
}

int store_commit(struct store *s, uint64_t applied, struct err *e)
{
    int rv = store_run_with(
        s,
        "INSERT INTO meta VALUES ('applied', ?1), ('checksum', rowsum(?1)) "
        "ON CONFLICT (name) DO UPDATE SET value = excluded.value",
        applied, e);

    if (rv == 0) {
        rv = store_run_with(s, "COMMIT", 0, e);
    }
    if (rv == 0) {
        s->applied = applied;
    }
    return rv;
}

void store_rollback(struct store *s)
{
    /* SQLite has already rolled back after some errors. */
    if (sqlite3_get_autocommit(s->db) == 0 &&
        sqlite3_exec(s->db, "ROLLBACK", NULL, NULL, NULL) != SQLITE_OK) {
        log_error("store", "roll back: %s", sqlite3_errmsg(s->db));
        s->failed = true;
    }
}

static uint64_t size_of(const char *path)
{
    struct stat st;

    return stat(path, &st) == 0 ? (uint64_t)st.st_size : 0;
}

uint64_t store_size(const struct store *s)
{
    char *wal = mem_printf("%s-wal", s->path);
    uint64_t size = size_of(s->path) + size_of(wal);

    free(wal);
    return size;
}
