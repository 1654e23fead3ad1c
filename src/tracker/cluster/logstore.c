/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/cluster/logstore.h"

#include <inttypes.h>
#include <sqlite3.h>
#include <string.h>

#include "crypto/sha256.h"
#include "tracker/cluster/packet.h"
#include "tracker/store/store.h"
#include "util/err.h"

/* The columns of the table raft, before address, servers and checksum. */
static const size_t numbers[] = {
    offsetof(struct raftlog_head, id),
    offsetof(struct raftlog_head, cluster),
    offsetof(struct raftlog_head, parent),
    offsetof(struct raftlog_head, standing),
    offsetof(struct raftlog_head, term),
    offsetof(struct raftlog_head, vote),
    offsetof(struct raftlog_head, first),
    offsetof(struct raftlog_head, last),
    offsetof(struct raftlog_head, snapshot.index),
    offsetof(struct raftlog_head, snapshot.term),
    offsetof(struct raftlog_head, snapshot.servers.index),
};

enum { NUMBERS = sizeof(numbers) / sizeof(numbers[0]) };

static const char schema[] = LOGSTORE_DROP
    "CREATE TABLE raft (id, cluster, parent, standing, term, vote, first, "
    "last, snapshot, snapshot_term, servers_index, address, servers, checksum);"
    "CREATE TABLE log (i INTEGER PRIMARY KEY, term, type, checksum, data);";

/* ---- Checksums ---------------------------------------------------------- */

static uint64_t digest(const void *data, size_t size)
{
    uint8_t hash[SHA256_SIZE];

    sha256_digest(data, size, hash);
    return packet_number(hash);
}

/* With an odd factor, any change of one number changes the sum. */
static uint64_t mix(uint64_t sum, uint64_t number)
{
    return (sum ^ number) * UINT64_C(0x9e3779b97f4a7c15);
}

static uint64_t number_of(const struct raftlog_head *h, int n)
{
    uint64_t number;

    memcpy(&number, (const char *)h + numbers[n], sizeof(number));
    return number;
}

static int64_t head_sum(const struct raftlog_head *h)
{
    uint64_t sum =
        mix(digest(h->address, strlen(h->address)),
            digest(h->snapshot.servers.data, h->snapshot.servers.size));

    for (int i = 0; i < NUMBERS; i++) {
        sum = mix(sum, number_of(h, i));
    }
    return (int64_t)sum;
}

/* ---- Reading ------------------------------------------------------------ */

static size_t copy_column(sqlite3_stmt *q, int n, void *to, size_t room)
{
    const void *data = sqlite3_column_blob(q, n);
    size_t size = (size_t)sqlite3_column_bytes(q, n);

    if (data == NULL || size > room) {
        return 0;
    }
    memcpy(to, data, size);
    return size;
}

static bool take_head(sqlite3_stmt *q, struct raftlog_head *h)
{
    struct raftlog_servers *s = &h->snapshot.servers;

    for (int i = 0; i < NUMBERS; i++) {
        int64_t number = sqlite3_column_int64(q, i);

        memcpy((char *)h + numbers[i], &number, sizeof(number));
    }
    copy_column(q, NUMBERS, h->address, sizeof(h->address) - 1);
    s->size = copy_column(q, NUMBERS + 1, s->data, sizeof(s->data));
    return head_sum(h) == sqlite3_column_int64(q, NUMBERS + 2);
}

static bool take_row(sqlite3_stmt *q, struct raftlog *l)
{
    uint64_t index = (uint64_t)sqlite3_column_int64(q, 0);
    uint64_t term = (uint64_t)sqlite3_column_int64(q, 1);
    uint64_t type = (uint64_t)sqlite3_column_int64(q, 2);
    const void *data = sqlite3_column_blob(q, 4);
    size_t size = (size_t)sqlite3_column_bytes(q, 4);

    if (data == NULL || index != l->head.last + 1 ||
        sqlite3_column_int64(q, 5) != sqlite3_column_int64(q, 3)) {
        return false;
    }
    raftlog_append(l, term, (enum raftlog_type)type, data, size);
    return true;
}

static int load_rows(struct store *s, const struct raftlog_head *h,
                     struct raftlog *out, struct err *e)
{
    sqlite3_stmt *q = NULL;
    int rv = store_prepare(
        s, "SELECT *, rowsum(i, term, type, data) FROM log ORDER BY i", &q, e);

    raftlog_init(out, h);
    while (rv == 0 && out->head.last < h->last) {
        if (sqlite3_step(q) != SQLITE_ROW || !take_row(q, out)) {
            rv = err_set(e, P2P_EVERIFY,
                         "entry %" PRIu64 " of the log is damaged",
                         out->head.last + 1);
            raftlog_close(out);
        }
    }
    sqlite3_finalize(q);
    return rv;
}

int logstore_load(struct store *s, struct raftlog *out, struct err *e)
{
    struct raftlog_head h = {0};
    sqlite3_stmt *q = NULL;
    int64_t tables = 0;
    int rv = store_integer(
        s, "SELECT count(*) FROM sqlite_master WHERE name IN ('raft', 'log')",
        &tables, e);

    memset(out, 0, sizeof(*out));
    if (rv < 0 || tables == 0) {
        return rv < 0 ? rv : P2P_ENOENT;
    }
    rv = store_prepare(s, "SELECT * FROM raft", &q, e);
    if (rv == 0 && (sqlite3_step(q) != SQLITE_ROW || !take_head(q, &h) ||
                    store_applied(s) < h.snapshot.index)) {
        rv = err_set(e, P2P_EVERIFY, "the head of the log is damaged");
    }
    sqlite3_finalize(q);
    return rv < 0 ? rv : load_rows(s, &h, out, e);
}

/* ---- Writing ------------------------------------------------------------ */

static int put_head(struct store *s, const struct raftlog_head *h,
                    struct err *e)
{
    sqlite3_stmt *q = NULL;
    int rv = store_statement(
        s, "INSERT INTO raft VALUES (?,?,?,?,?,?,?,?,?,?,?,?,?,?)", &q, e);

    if (rv == 0) {
        for (int i = 0; i < NUMBERS; i++) {
            sqlite3_bind_int64(q, i + 1, (int64_t)number_of(h, i));
        }
        sqlite3_bind_text(q, NUMBERS + 1, h->address, -1, SQLITE_STATIC);
        sqlite3_bind_blob64(q, NUMBERS + 2, h->snapshot.servers.data,
                            h->snapshot.servers.size, SQLITE_STATIC);
        sqlite3_bind_int64(q, NUMBERS + 3, head_sum(h));
        rv = store_step(s, q, e);
    }
    return rv;
}

static int put_rows(struct store *s, const struct raftlog_write *w,
                    struct err *e)
{
    sqlite3_stmt *q = NULL;
    int rv = store_statement(
        s, "REPLACE INTO log VALUES (?1,?2,?3,rowsum(?1,?2,?3,?4),?4)", &q, e);

    for (size_t i = 0; rv == 0 && i < w->count; i++) {
        const struct raftlog_row *r = w->rows[i];

        sqlite3_bind_int64(q, 1, (int64_t)r->index);
        sqlite3_bind_int64(q, 2, (int64_t)r->term);
        sqlite3_bind_int64(q, 3, r->type);
        sqlite3_bind_blob64(q, 4, r->data, r->size, SQLITE_STATIC);
        rv = store_step(s, q, e);
    }
    return rv;
}

int logstore_put(struct store *s, const struct raftlog_write *w, struct err *e)
{
    int rv = store_run_with(s, "DELETE FROM raft", 0, e);

    if (rv == 0) {
        rv = store_run_with(s, "DELETE FROM log WHERE i < ?", w->head.first, e);
    }
    if (rv == 0) {
        rv = store_run_with(s, "DELETE FROM log WHERE i > ?", w->head.last, e);
    }
    if (rv == 0) {
        rv = put_rows(s, w, e);
    }
    return rv < 0 ? rv : put_head(s, &w->head, e);
}

int logstore_create(struct store *s, const struct raftlog_head *head,
                    struct err *e)
{
    int rv = store_begin(s, e);

    if (rv == 0) {
        rv = store_run(s, schema, e);
    }
    if (rv == 0) {
        rv = store_stamp_rows(s, e);
    }
    if (rv == 0) {
        rv = put_head(s, head, e);
    }
    if (rv == 0) {
        rv = store_commit(s, store_applied(s), e);
    }
    if (rv < 0) {
        store_rollback(s);
    }
    return rv;
}
