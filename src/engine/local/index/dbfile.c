/* SPDX-License-Identifier: MIT */
/* The VFS "unix-excl" keeps the WAL index on the heap and shares it among the
 * connections of this process. So there is no "-shm" file to map, which NFS and
 * FUSE may refuse, and readers still run concurrently with the writer. This
 * works only for connections that were opened for writing, so the reader is
 * opened that way too.
 *
 * SQLite treats a damaged WAL as a short one, and silently loses commits. To
 * detect that, each commit updates a counter in the table `meta`, and
 * afterwards in the file "-commits", which needs no sync.
 */
#include "config.h"

#include "engine/local/index/dbfile.h"

#include <endian.h>
#include <errno.h>
#include <fcntl.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/local/disk/crc32c.h"
#include "engine/local/index/dbchunks.h"
#include "engine/local/index/pack.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"

enum {
    DBFILE_VERSION = 1,              /* PRAGMA user_version */
    DBFILE_APPLICATION = 0x50325043, /* "P2PC" */
    DBFILE_BUSY_MS = 10000,
    DBFILE_PAGE = 4096,
};
#define COMMITS "commits" /* key of the commit counter in the table `meta` */
/* Added to the checksum of a row that is stored empty, because its value is
 * stored in chunks (dbchunks.h). */
#define IS_CHUNKED (INT64_C(0x5a) << 32)

enum { SQL_GET = DBFILE_DELETE + 1, SQL_FROM, SQL_CHUNK, SQL_KINDS };

static const char *const sql_formats[SQL_KINDS] = {
    [DBFILE_PUT] = "INSERT OR REPLACE INTO %s VALUES (?1, ?2, ?3)",
    [DBFILE_DELETE] = "DELETE FROM %s WHERE key = ?1",
    [SQL_GET] = "SELECT key, checksum, value FROM %s WHERE key = ?1",
    [SQL_FROM] =
        "SELECT key, checksum, value FROM %s WHERE key >= ?1 ORDER BY key",
    /* A second SQL_GET, because chunks are read while SQL_GET or SQL_FROM is
     * still on a row. */
    [SQL_CHUNK] = "SELECT key, checksum, value FROM %s WHERE key = ?1",
};

static const struct {
    const char *name;
    bool is_large;
} tables[PROFILEDB_TABLES] = {
#define TABLE(constant, name, is_large) {name, is_large},
    PROFILEDB_TABLE_LIST(TABLE)
#undef TABLE
};

struct dbfile {
    sqlite3 *sql;
    char *path;
    sqlite3_stmt *statements[PROFILEDB_TABLES][SQL_KINDS];
    int count_fd; /* the writer's "-commits", or -1 */
    uint64_t commits;
    struct dbchunks chunks;
    struct err failure; /* the first error of this transaction */
};

/* ---- Statements --------------------------------------------------------- */

static int code_of(const struct dbfile *f, int status)
{
    int number = sqlite3_system_errno(f->sql);

    switch (status) {
    case SQLITE_NOMEM:
        return err_from_errno(ENOMEM);
    case SQLITE_CORRUPT: /* SQLite also reports a failed read this way */
        return errno == EIO ? P2P_EIO : P2P_EVERIFY;
    case SQLITE_NOTADB:
    case SQLITE_CONSTRAINT:
    case SQLITE_ERROR: /* our SQL does not fit the schema */
        return P2P_EVERIFY;
    case SQLITE_FULL:
        return P2P_ENOSPC;
    case SQLITE_READONLY:
        return P2P_EROFS;
    case SQLITE_BUSY:
        return P2P_EBUSY;
    case SQLITE_TOOBIG:
        return P2P_ETOOBIG;
    default:
        return number != 0 && number != ENOENT ? err_from_errno(number)
                                               : P2P_EIO;
    }
}

/* Whether the SQLite `status` is a success. If not, the error is recorded in
 * f->failure, unless that has one already. */
static bool check(struct dbfile *f, int status)
{
    if (status == SQLITE_OK || status == SQLITE_ROW || status == SQLITE_DONE) {
        return true;
    }
    if (f->failure.code == 0) {
        int code = code_of(f, status);

        err_set(&f->failure, code, _("cannot write %s: %s"), f->path,
                _(err_text(code)));
    }
    return false;
}

static int take_failure(struct dbfile *f, struct err *e)
{
    int code = f->failure.code;

    errno = 0; /* for code_of() */
    if (code < 0 && e != NULL) {
        *e = f->failure;
    }
    f->failure.code = 0;
    return code;
}

static void run(struct dbfile *f, const char *sql)
{
    if (f->failure.code == 0) {
        check(f, sqlite3_exec(f->sql, sql, NULL, NULL, NULL));
    }
}

static int64_t ask(struct dbfile *f, const char *sql)
{
    sqlite3_stmt *q = NULL;
    int64_t answer = 0;

    if (check(f, sqlite3_prepare_v2(f->sql, sql, -1, &q, NULL)) &&
        check(f, sqlite3_step(q))) {
        answer = sqlite3_column_int64(q, 0);
    }
    sqlite3_finalize(q);
    return answer;
}

static sqlite3_stmt *prepare(struct dbfile *f, const char *format,
                             enum profiledb_table table)
{
    char *sql = sqlite3_mprintf(format, tables[table].name);
    sqlite3_stmt *q = NULL;

    check(f, sqlite3_prepare_v2(f->sql, sql, -1, &q, NULL));
    sqlite3_free(sql);
    return q;
}

static sqlite3_stmt *statement(struct dbfile *f, enum profiledb_table table,
                               int kind)
{
    if (f->statements[table][kind] == NULL) {
        f->statements[table][kind] = prepare(f, sql_formats[kind], table);
    }
    return f->statements[table][kind];
}

static bool bind_blob(struct dbfile *f, sqlite3_stmt *q, int place,
                      const void *data, size_t size)
{
    return check(f, sqlite3_bind_blob64(q, place, size > 0 ? data : "", size,
                                        SQLITE_STATIC));
}

static uint32_t checksum(enum profiledb_table table,
                         const struct profiledb_row *row)
{
    uint32_t seed = (uint32_t)table << 24 ^ (uint32_t)row->key_size;

    return crc32c(crc32c(seed, row->key, row->key_size), row->value, row->size);
}

/* ---- Writing ------------------------------------------------------------ */

void dbfile_begin(struct dbfile *f)
{
    run(f, "BEGIN IMMEDIATE");
}

static void end_chunk(struct dbfile *f)
{
    sqlite3_reset(f->statements[PROFILEDB_COPIES][SQL_CHUNK]);
}

static void change_row(struct dbfile *f, enum profiledb_table table,
                       enum dbfile_action action,
                       const struct profiledb_row *row, int64_t flags)
{
    sqlite3_stmt *q =
        f->failure.code == 0 ? statement(f, table, (int)action) : NULL;

    end_chunk(f);
    if (q == NULL) {
        return;
    }
    bind_blob(f, q, 1, row->key, row->key_size);
    if (action == DBFILE_PUT) { /* a damaged row stays marked as damaged */
        sqlite3_bind_int64(q, 2,
                           row->is_damaged ? -1 : flags + checksum(table, row));
        bind_blob(f, q, 3, row->value, row->size);
    }
    check(f, sqlite3_step(q));
    sqlite3_reset(q);
}

static void write_chunk(struct dbfile *f, const struct profiledb_row *row)
{
    change_row(f, PROFILEDB_COPIES,
               row->value != NULL ? DBFILE_PUT : DBFILE_DELETE, row, 0);
}

void dbfile_change(struct dbfile *f, enum profiledb_table table,
                   enum dbfile_action action, const struct profiledb_row *row,
                   const struct profiledb_insert *insert)
{
    const struct profiledb_row empty = {.key = row->key,
                                        .key_size = row->key_size};

    if (tables[table].is_large) {
        dbchunks_release(&f->chunks, table, row);
    }
    if (insert != NULL ||
        (tables[table].is_large && row->size >= DBCHUNKS_LEAST)) {
        dbchunks_write(&f->chunks, table, row, insert);
        change_row(f, table, action, &empty, IS_CHUNKED);
    } else {
        change_row(f, table, action, row, 0);
    }
}

static void put_meta(struct dbfile *f, const char *key, const void *value,
                     size_t size)
{
    struct profiledb_row row = {(const uint8_t *)key, value, strlen(key), size,
                                false};

    dbfile_change(f, PROFILEDB_META, DBFILE_PUT, &row, NULL);
}

static void write_count(const struct dbfile *f)
{
    uint64_t count[2] = {htole64(f->commits), ~htole64(f->commits)};

    (void)fd_pwrite_all(f->count_fd, count, sizeof count, 0);
}

int dbfile_commit(struct dbfile *f, struct err *e)
{
    uint64_t count = htole64(f->commits + 1);

    dbchunks_sweep(&f->chunks);
    put_meta(f, COMMITS, &count, sizeof count);
    run(f, "COMMIT");
    if (f->failure.code == 0) {
        f->commits++;
        write_count(f);
    } else {
        sqlite3_exec(f->sql, "ROLLBACK", NULL, NULL, NULL);
        /* After a checkpoint, a retry on a full disk can reuse the WAL's
         * space. */
        sqlite3_wal_checkpoint(f->sql, NULL);
    }
    return take_failure(f, e);
}

/* ---- Reading ------------------------------------------------------------ */

static int64_t flags_of(sqlite3_stmt *q)
{
    return sqlite3_column_int64(q, 1) >= IS_CHUNKED ? IS_CHUNKED : 0;
}

/* Fetch the next row of `q`, and verify its checksum. Returns false at the end,
 * or after an error. */
static bool next_row(struct dbfile *f, sqlite3_stmt *q,
                     enum profiledb_table table, struct profiledb_row *row)
{
    int status = sqlite3_step(q);
    bool has_blob_key;

    if (!check(f, status) || status != SQLITE_ROW) {
        return false;
    }
    has_blob_key = sqlite3_column_type(q, 0) == SQLITE_BLOB;
    row->key = sqlite3_column_blob(q, 0);
    row->key_size = (size_t)sqlite3_column_bytes(q, 0);
    row->value = sqlite3_column_blob(q, 2);
    row->size = (size_t)sqlite3_column_bytes(q, 2);
    if (row->key == NULL || row->value == NULL) { /* empty, or no memory */
        status = sqlite3_errcode(f->sql);
    }
    row->key = row->key != NULL ? row->key : (const uint8_t *)"";
    row->value = row->value != NULL ? row->value : (const uint8_t *)"";
    row->is_damaged = !has_blob_key || sqlite3_column_int64(q, 1) !=
                                           flags_of(q) + checksum(table, row);
    return check(f, status);
}

static bool get_chunk(struct dbfile *f, struct profiledb_row *row)
{
    sqlite3_stmt *q = statement(f, PROFILEDB_COPIES, SQL_CHUNK);

    end_chunk(f);
    return f->failure.code == 0 &&
           bind_blob(f, q, 1, row->key, row->key_size) &&
           next_row(f, q, PROFILEDB_COPIES, row);
}

/* Chunks are read while `q` is still on their row, so both come from the same
 * commit. */
static void read_rows(struct dbfile *f, sqlite3_stmt *q,
                      enum profiledb_table table, dbfile_take_cb take,
                      void *arg)
{
    struct profiledb_row row;
    bool goes_on = true;

    while (goes_on && next_row(f, q, table, &row)) {
        struct buf value;

        buf_init(&value, PACK_MAX);
        if (!row.is_damaged && flags_of(q) == IS_CHUNKED) {
            row.is_damaged = !dbchunks_read(&f->chunks, table, &row, &value);
            row.size = buf_length(&value);
            row.value = row.size > 0 ? buf_head(&value) : row.value;
            end_chunk(f);
        }
        goes_on = f->failure.code == 0 && take(arg, &row);
        buf_close(&value);
    }
    sqlite3_reset(q);
}

static void scan_chunks(struct dbfile *f, uint8_t first, dbfile_take_cb take,
                        void *arg)
{
    sqlite3_stmt *q = statement(f, PROFILEDB_COPIES, SQL_FROM);

    if (q != NULL && bind_blob(f, q, 1, &first, 1)) {
        read_rows(f, q, PROFILEDB_COPIES, take, arg);
    }
}

int dbfile_read(struct dbfile *f, enum profiledb_table table, const void *from,
                size_t from_size, bool is_exact, dbfile_take_cb take, void *arg)
{
    sqlite3_stmt *q = statement(f, table, is_exact ? SQL_GET : SQL_FROM);

    errno = 0;
    if (q != NULL && bind_blob(f, q, 1, from, from_size)) {
        read_rows(f, q, table, take, arg);
    }
    return take_failure(f, NULL);
}

int dbfile_check(struct dbfile *f)
{
    errno = 0;
    if (ask(f, "SELECT integrity_check = 'ok' FROM pragma_integrity_check") !=
        1) {
        check(f, SQLITE_CORRUPT);
    }
    return take_failure(f, NULL);
}

static bool take_count(void *arg, const struct profiledb_row *row)
{
    uint64_t *count = arg;

    if (!row->is_damaged && row->size == sizeof *count) {
        memcpy(count, row->value, sizeof *count);
        *count = le64toh(*count);
    }
    return false;
}

int dbfile_start_count(struct dbfile *f, struct err *e)
{
    uint64_t count[2] = {0, UINT64_MAX};
    char *path;
    int code = dbfile_read(f, PROFILEDB_META, COMMITS, strlen(COMMITS), true,
                           take_count, &f->commits);

    if (code < 0) {
        return err_set(e, code, _("cannot read %s: %s"), f->path,
                       _(err_text(code)));
    }
    path = mem_printf("%s-commits", f->path);
    /* Create the file atomically, so that a crash cannot leave it empty. */
    if (access(path, F_OK) != 0) {
        (void)fd_replace_file(path, count, sizeof count, 0600);
    }
    f->count_fd = open(path, O_RDWR | O_CLOEXEC | O_NOFOLLOW);
    free(path);
    code = fd_pread_all(f->count_fd, count, sizeof count, 0);
    write_count(f);
    if (code == P2P_ERANGE || count[0] != ~count[1]) {
        return DBFILE_COUNT_DAMAGED;
    }
    return le64toh(count[0]) > f->commits ? DBFILE_COMMITS_LOST : 0;
}

/* ---- Opening ------------------------------------------------------------ */

static struct dbfile *connect_as(const char *path, int flags)
{
    struct dbfile *f = mem_calloc(1, sizeof *f);

    f->path = mem_strdup(path);
    f->count_fd = -1;
    f->chunks =
        (struct dbchunks){f, get_chunk, scan_chunks, write_chunk, NULL, NULL};
    /* SQLite's memory statistics take a lock for each allocation. Only the
     * first call, before SQLite is initialised, has an effect. */
    (void)sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
    if (check(f, sqlite3_open_v2(path, &f->sql, flags | SQLITE_OPEN_NOMUTEX,
                                 "unix-excl"))) {
        sqlite3_busy_timeout(f->sql, DBFILE_BUSY_MS);
        sqlite3_db_config(f->sql, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, NULL);
    }
    return f;
}

static struct dbfile *connect_to(const char *path)
{
    return connect_as(path, SQLITE_OPEN_READWRITE);
}

void dbfile_close(struct dbfile *f)
{
    if (f == NULL) {
        return;
    }
    for (int table = 0; table < PROFILEDB_TABLES; table++) {
        for (int kind = 0; kind < SQL_KINDS; kind++) {
            sqlite3_finalize(f->statements[table][kind]);
        }
    }
    sqlite3_close(f->sql);
    fd_close(f->count_fd);
    free(f->path);
    free(f);
}

static int hand_over(struct dbfile *f, struct dbfile **out, struct err *e)
{
    int code = take_failure(f, e);

    if (code < 0) {
        dbfile_close(f);
        f = NULL;
    }
    *out = f;
    return code;
}

/* Tables with large values keep their row ids, because a search in a WITHOUT
 * ROWID table reads whole rows. */
static void make_tables(struct dbfile *f)
{
    for (int table = 0; table < PROFILEDB_TABLES; table++) {
        char *sql = mem_printf("CREATE TABLE %s (key BLOB PRIMARY KEY, "
                               "checksum INTEGER, value BLOB)%s",
                               tables[table].name,
                               tables[table].is_large ? "" : " WITHOUT ROWID");

        run(f, sql);
        free(sql);
    }
}

/* Create an empty database as "PATH.new", a name that startup ignores. The
 * returned connection is in a transaction; end_fresh() installs the file. */
static struct dbfile *begin_fresh(const char *path)
{
    char *fresh = mem_printf("%s.new", path);
    char *mark =
        mem_printf("PRAGMA user_version = %d; PRAGMA application_id = %d",
                   DBFILE_VERSION, DBFILE_APPLICATION);
    struct dbfile *f;
    int code;

    (void)unlink(fresh);
    code = fd_create_file(fresh, "", 0, 0600);
    f = connect_to(fresh);
    if (code < 0) {
        err_set(&f->failure, code, _("cannot write %s: %s"), fresh,
                _(err_text(code)));
    }
    run(f, "PRAGMA journal_mode = OFF; PRAGMA synchronous = FULL; "
           "PRAGMA page_size = 4096; PRAGMA auto_vacuum = NONE; BEGIN");
    make_tables(f);
    run(f, mark);
    free(mark);
    free(fresh);
    return f;
}

/* Rename PATH + `suffix` to PATH.damaged + `suffix`. With `stays` it is
 * hard-linked instead, if possible, so that the old name exists until the
 * caller replaces it. */
static void move_aside(const char *path, const char *suffix, bool stays)
{
    char *from = mem_printf("%s%s", path, suffix);
    char *to = mem_printf("%s.damaged%s", path, suffix);

    if (access(from, F_OK) == 0) {
        (void)unlink(to);
    }
    if (!stays || link(from, to) != 0) {
        (void)rename(from, to);
    }
    free(to);
    free(from);
}

/* If "PATH.ready" exists, rename it to `path`. The old database and its WAL
 * must be moved aside first, and the two cannot move atomically. So every start
 * calls this, to finish a replacement that a crash interrupted. */
static int install_ready(const char *path, struct err *e)
{
    char *ready = mem_printf("%s.ready", path);
    char *dir = mem_strndup(path, (size_t)(strrchr(path, '/') - path));
    int code = 0;

    if (access(ready, F_OK) == 0) {
        (void)fd_sync_dir(dir);
        move_aside(path, "", true);
        move_aside(path, "-wal", false);
        if (rename(ready, path) != 0 || fd_sync_dir(dir) < 0) {
            code = err_set_errno(e, errno, _("cannot write %s"), path);
        }
    }
    free(dir);
    free(ready);
    return code;
}

static int end_fresh(struct dbfile *f, const char *path, struct err *e)
{
    char *fresh = mem_strdup(f->path);
    char *ready = mem_printf("%s.ready", path);
    int code;

    run(f, "COMMIT; PRAGMA journal_mode = WAL");
    code = take_failure(f, e);
    sqlite3_db_config(f->sql, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 0, NULL);
    dbfile_close(f);
    if (code == 0 && rename(fresh, ready) != 0) {
        code = err_set_errno(e, errno, _("cannot write %s"), path);
    }
    (void)unlink(fresh);
    free(ready);
    free(fresh);
    return code < 0 ? code : install_ready(path, e);
}

int dbfile_open(const char *path, struct dbfile **out, struct err *e)
{
    struct stat status = {.st_size = 1};
    struct dbfile *f;
    int64_t version;
    int code = install_ready(path, e);

    if (code == 0 && stat(path, &status) != 0 && errno == ENOENT) {
        code = end_fresh(begin_fresh(path), path, e);
    }
    /* SQLite would delete the WAL of an empty database file. */
    if (code < 0 || status.st_size == 0) {
        return code < 0 ? code : err_set(e, P2P_EVERIFY, "%s is empty", path);
    }
    f = connect_to(path);
    version = ask(f, "PRAGMA user_version");
    if (version > DBFILE_VERSION) {
        err_set(&f->failure, P2P_ENOTSUP,
                _("%s was written by a newer version: upgrade p2ptui. Nothing "
                  "was changed"),
                path);
    } else if (version < 1 ||
               ask(f, "PRAGMA application_id") != DBFILE_APPLICATION) {
        check(f, SQLITE_NOTADB);
    }
    run(f, "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; "
           "PRAGMA cache_size = -1024; PRAGMA journal_size_limit = 2097152; "
           "PRAGMA wal_autocheckpoint = 448; "
           "PRAGMA cell_size_check = ON; PRAGMA secure_delete = OFF; "
           "PRAGMA temp_store = MEMORY");
    if (f->failure.code == 0) {
        sqlite3_db_config(f->sql, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 0, NULL);
    }
    return hand_over(f, out, e);
}

int dbfile_open_reader(const char *path, struct dbfile **out, struct err *e)
{
    struct dbfile *f = connect_to(path);

    run(f, "PRAGMA query_only = ON; PRAGMA cache_size = -512; "
           "PRAGMA cell_size_check = ON");
    for (int table = 0; table < PROFILEDB_TABLES; table++) {
        (void)statement(f, table, SQL_GET); /* tests the schema */
    }
    return hand_over(f, out, e);
}

int dbfile_open_snapshot(const char *path, struct dbfile **out)
{
    struct dbfile *f;
    struct buf uri;

    buf_init(&uri, PACK_MAX);
    (void)buf_append_text(&uri, "file:");
    for (const char *at = path; *at != '\0'; at++) {
        (void)buf_printf(&uri, "%%%02x", (unsigned char)*at);
    }
    (void)buf_append(&uri, "?immutable=1", sizeof "?immutable=1");
    f = connect_as((char *)buf_head(&uri),
                   SQLITE_OPEN_READONLY | SQLITE_OPEN_URI);
    buf_close(&uri);
    return hand_over(f, out, NULL);
}

/* ---- Repair ------------------------------------------------------------- */

/* Overwrite page 1 of the damaged file, its header and schema, with that of the
 * empty database `fresh`. This works because every database of this version has
 * its tables at the same root pages. For the offsets, see
 * sqlite.org/fileformat.html, 1.3. */
static void replace_first_page(const char *path, const char *fresh)
{
    int from = open(fresh, O_RDONLY | O_CLOEXEC);
    int to = open(path, O_WRONLY | O_CLOEXEC);
    uint8_t page[DBFILE_PAGE];

    if (fd_pread_all(from, page, sizeof page, 0) == 0) {
        page[18] = page[19] = 2; /* WAL */
        memset(page + 28, 0, 4); /* page count: take it from the file's size */
        (void)fd_pwrite_all(to, page, sizeof page, 0);
    }
    fd_close(to);
    fd_close(from);
}

/* Copy the rows that the SQL `clause` selects. Returns false if the scan
 * stopped at damage. */
static bool copy_rows(struct dbfile *from, struct dbfile *to,
                      enum profiledb_table table, const char *clause)
{
    char *format =
        mem_printf("SELECT key, checksum, value FROM %%s %s", clause);
    sqlite3_stmt *q = prepare(from, format, table);
    struct profiledb_row row;
    struct err e = {0};

    while (q != NULL && next_row(from, q, table, &row)) {
        change_row(to, table, DBFILE_PUT, &row, flags_of(q));
    }
    sqlite3_finalize(q);
    free(format);
    /* A failed read or a lack of descriptors is no sign of damage, so the
     * repair fails instead of dropping rows. */
    if (take_failure(from, &e) < 0 && e.code != P2P_EVERIFY &&
        to->failure.code == 0) {
        to->failure = e;
    }
    return e.code != P2P_EVERIFY;
}

/* A damaged page ends a scan. To reach the rows behind it, scan the table
 * backwards too, and then the keys with each first byte from both ends. */
static void copy_table(struct dbfile *from, struct dbfile *to,
                       enum profiledb_table table)
{
    if (copy_rows(from, to, table, "")) {
        return;
    }
    copy_rows(from, to, table,
              tables[table].is_large ? "ORDER BY rowid DESC"
                                     : "ORDER BY key DESC");
    for (unsigned n = 0; n < 2 * 256; n++) {
        char *clause =
            mem_printf("WHERE key >= x'%02x' AND key < x'%02xffffffff' "
                       "ORDER BY key %s",
                       n / 2, n / 2, n % 2 ? "DESC" : "ASC");

        if (copy_rows(from, to, table, clause)) {
            n |= 1;
        }
        free(clause);
    }
}

/* Delete the chunk lists (keys that begin with 'y', 0x79) whose row is lost,
 * and then the chunks that no list refers to. */
static void drop_orphans(struct dbfile *f)
{
    for (unsigned table = 0; table < PROFILEDB_TABLES; table++) {
        char *sql = mem_printf(
            "DELETE FROM copies WHERE key >= x'79%02x' AND key < x'79%02x' AND "
            "substr(key, 3) NOT IN (SELECT key FROM %s WHERE checksum >= %lld)",
            table, table + 1, tables[table].name, (long long)IS_CHUNKED);

        run(f, sql);
        free(sql);
    }
    dbchunks_release_all(&f->chunks);
    dbchunks_sweep(&f->chunks);
}

int dbfile_salvage(const char *path, uint64_t *items, struct err *e)
{
    struct dbfile *to = begin_fresh(path);
    struct dbfile *from;

    run(to, "COMMIT; BEGIN");
    if (to->failure.code == 0) {
        replace_first_page(path, to->path);
    }
    from = connect_to(path);
    run(from, "PRAGMA cell_size_check = ON");
    for (int table = 0; table < PROFILEDB_TABLES; table++) {
        copy_table(from, to, table);
    }
    dbfile_close(from);
    drop_orphans(to);
    put_meta(to, DBFILE_REPAIRED, NULL, 0);
    *items = (uint64_t)ask(to, "SELECT count(*) FROM (SELECT key FROM items "
                               "UNION SELECT key FROM details "
                               "WHERE length(key) = 32)");
    return end_fresh(to, path, e);
}
