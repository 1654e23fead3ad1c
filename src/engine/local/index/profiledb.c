/* SPDX-License-Identifier: MIT */
/* The lock order is write_lock, read_lock, lock. The first two are held during
 * I/O, `lock` never is. A change leaves the queue only after its commit, so a
 * reader looks in the queue first, and then in the file. */
#include "config.h"

#include "engine/local/index/profiledb.h"

#include <pthread.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>
#include <time.h>

#include "engine/local/disk/disk.h"
#include "engine/local/index/dbfile.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"

enum {
    FORMAT_FILE_MAX = 256 * 1024,
    LINGER_MS = 200, /* delay of a commit that nobody waits for */
    /* The longer delay after a commit of BURST_ROWS rows or more. A download
     * changes its rows three times, and in a large table each committed row
     * costs a page write, so merging those changes saves writes. */
    BURST_MS = 1500,
    BURST_ROWS = 200,
    RETRY_MS = 2000,
    REPORTS_TOLD = 3,      /* reports in one message; the log has all */
    QUEUE_BYTES = 2 << 20, /* a queue this large is committed at once */
    PAGE_ROWS = 512,       /* read at once by profiledb_each() */
    PAGE_BYTES = 256 << 10,
};

/* A queued change, or a copy of a row that was read from the file. Reference
 * counted. */
struct db_change {
    TAILQ_ENTRY(db_change) link;
    atomic_uint users;
    uint64_t number; /* sequence number, from 1 */
    enum profiledb_table table;
    enum dbfile_action action;
    struct profiledb_row row;
    struct profiledb_insert *insert; /* or NULL */
    uint8_t bytes[];
};
TAILQ_HEAD(changes, db_change);

struct profiledb_batch {
    struct changes changes;
    enum profiledb_table table; /* for delete_row() */
};

struct profiledb {
    char *dir, *path;
    pthread_t thread;
    bool has_thread;

    pthread_mutex_t write_lock, read_lock;
    struct dbfile *writer, *reader; /* NULL after a repair that failed */
    bool is_checked;
    int count_state; /* result of dbfile_start_count() */

    pthread_mutex_t lock;
    pthread_cond_t work, committed;
    struct changes queue;
    struct map *latest[PROFILEDB_TABLES]; /* key -> its last queued change */
    size_t queued_bytes;
    _Atomic uint64_t changes, durable;
    uint64_t begun, ended; /* counts of commits, including failed ones */
    bool is_awaited, is_closing, is_burst;
    struct err failure;
    char *damage;
    unsigned reports; /* since `damage` was taken */
    void (*on_news)(void *arg);
    void *news_arg;
};

/* ---- The queue ---------------------------------------------------------- */

static size_t change_size(const struct profiledb_row *row)
{
    return (sizeof(struct db_change) + row->key_size + row->size + 2 + 7) &
           ~(size_t)7;
}

/* Copy `row` into a new change. If `room` is not NULL, the change is built
 * there, with an extra reference so that change_unref() never frees it. */
static struct db_change *change_new(void *room, enum profiledb_table table,
                                    enum dbfile_action action,
                                    const struct profiledb_row *row)
{
    struct db_change *c = room != NULL ? room : mem_alloc(change_size(row));
    uint8_t *value = c->bytes + row->key_size + 1;

    atomic_init(&c->users, 1 + (room != NULL));
    c->number = 0;
    c->insert = NULL;
    c->table = table;
    c->action = action;
    c->row = *row;
    c->row.key = c->bytes;
    c->row.value = value;
    if (row->key_size > 0) {
        memcpy(c->bytes, row->key, row->key_size);
    }
    if (row->size > 0) {
        memcpy(value, row->value, row->size);
    }
    c->bytes[row->key_size] = 0;
    value[row->size] = 0;
    return c;
}

static struct db_change *change_ref(struct db_change *c)
{
    atomic_fetch_add(&c->users, 1);
    return c;
}

static void change_unref(struct db_change *c)
{
    if (c != NULL && atomic_fetch_sub(&c->users, 1) == 1) {
        if (c->insert != NULL) {
            c->insert->release(c->insert->owner);
            free(c->insert);
        }
        free(c);
    }
}

static size_t value_size(const struct db_change *c)
{
    return c->row.size + (c->insert != NULL ? c->insert->size : 0);
}

/* Returns the value with its insert spliced in, NUL-terminated; free(). */
static uint8_t *copy_value(const struct db_change *c)
{
    const struct profiledb_insert *in = c->insert;
    uint8_t *value = mem_alloc(value_size(c) + 1);

    memcpy(value, c->row.value, c->row.size + 1);
    if (in != NULL) {
        memmove(value + in->at + in->size, value + in->at,
                c->row.size + 1 - in->at);
        memcpy(value + in->at, in->data, in->size);
    }
    return value;
}

static void dequeue(struct profiledb *db, struct db_change *c)
{
    struct map *latest = db->latest[c->table];

    if (map_get(latest, c->row.key, c->row.key_size) == c) {
        map_remove(latest, c->row.key, c->row.key_size);
    }
    TAILQ_REMOVE(&db->queue, c, link);
    db->queued_bytes -= value_size(c) + sizeof *c;
    change_unref(c);
}

/* Queue `c`, and drop an older change of the same row. That is safe because the
 * next commit takes the whole queue. */
static void enqueue(struct profiledb *db, struct db_change *c)
{
    struct db_change *old =
        map_put(db->latest[c->table], c->row.key, c->row.key_size, c);

    c->number = ++db->changes;
    TAILQ_INSERT_TAIL(&db->queue, c, link);
    db->queued_bytes += value_size(c) + sizeof *c;
    if (old != NULL) {
        dequeue(db, old);
    }
}

struct profiledb_batch *profiledb_batch_new(void)
{
    struct profiledb_batch *b = mem_alloc(sizeof *b);

    TAILQ_INIT(&b->changes);
    return b;
}

void profiledb_batch_free(struct profiledb_batch *b)
{
    struct db_change *c, *next;

    for (c = TAILQ_FIRST(&b->changes); c != NULL; c = next) {
        next = TAILQ_NEXT(c, link);
        change_unref(c);
    }
    free(b);
}

static void add(struct profiledb_batch *b, enum profiledb_table table,
                enum dbfile_action action, const struct profiledb_row *row)
{
    struct db_change *c = change_new(NULL, table, action, row);

    TAILQ_INSERT_TAIL(&b->changes, c, link);
}

void profiledb_batch_put(struct profiledb_batch *b, enum profiledb_table table,
                         const void *key, size_t key_size, const void *value,
                         size_t size)
{
    add(b, table, DBFILE_PUT,
        &(struct profiledb_row){key, value, key_size, size, false});
}

void profiledb_batch_lend(struct profiledb_batch *b, enum profiledb_table table,
                          const struct profiledb_row *row,
                          struct profiledb_insert insert)
{
    struct db_change *c = change_new(NULL, table, DBFILE_PUT, row);

    c->insert = mem_dup(&insert, sizeof insert);
    if (insert.size >= PAGE_BYTES) {
        TAILQ_INSERT_TAIL(&b->changes, c, link);
    } else {
        uint8_t *value = copy_value(c);

        profiledb_batch_put(b, table, row->key, row->key_size, value,
                            value_size(c));
        free(value);
        change_unref(c);
    }
}

void profiledb_batch_delete(struct profiledb_batch *b,
                            enum profiledb_table table, const void *key,
                            size_t key_size)
{
    add(b, table, DBFILE_DELETE,
        &(struct profiledb_row){.key = key, .key_size = key_size});
}

static void delete_row(void *arg, const struct profiledb_row *row)
{
    struct profiledb_batch *b = arg;

    profiledb_batch_delete(b, b->table, row->key, row->key_size);
}

void profiledb_delete_prefix(struct profiledb *db, enum profiledb_table table,
                             const void *prefix, size_t prefix_size)
{
    struct profiledb_batch *b = profiledb_batch_new();

    b->table = table;
    (void)profiledb_each(db, table, prefix, prefix_size, delete_row, b);
    profiledb_submit(db, b);
}

void profiledb_submit(struct profiledb *db, struct profiledb_batch *b)
{
    struct db_change *c, *next;
    bool was_idle;

    pthread_mutex_lock(&db->lock);
    was_idle = TAILQ_EMPTY(&db->queue);
    for (c = TAILQ_FIRST(&b->changes); c != NULL; c = next) {
        next = TAILQ_NEXT(c, link);
        enqueue(db, c);
    }
    if (was_idle || db->queued_bytes >= QUEUE_BYTES) {
        pthread_cond_signal(&db->work);
    }
    pthread_mutex_unlock(&db->lock);
    free(b);
}

void profiledb_put(struct profiledb *db, enum profiledb_table table,
                   const void *key, size_t key_size, const void *value,
                   size_t size)
{
    struct profiledb_batch *b = profiledb_batch_new();

    profiledb_batch_put(b, table, key, key_size, value, size);
    profiledb_submit(db, b);
}

void profiledb_delete(struct profiledb *db, enum profiledb_table table,
                      const void *key, size_t key_size)
{
    struct profiledb_batch *b = profiledb_batch_new();

    profiledb_batch_delete(b, table, key, key_size);
    profiledb_submit(db, b);
}

/* Changes or rows that a thread holds a reference to. */
struct db_list {
    struct db_change **at;
    size_t count, room;
};

static void list_add(struct db_list *l, struct db_change *c)
{
    if (l->count == l->room) {
        l->room = 2 * l->room + 16;
        l->at = mem_resize(l->at, l->room, sizeof(struct db_change *));
    }
    l->at[l->count++] = c;
}

static void list_clear(struct db_list *l)
{
    for (size_t i = 0; i < l->count; i++) {
        change_unref(l->at[i]);
    }
    free(l->at);
    *l = (struct db_list){0};
}

/* ---- Repair ------------------------------------------------------------- */

static void tell_news(const struct profiledb *db)
{
    if (db->on_news != NULL) {
        db->on_news(db->news_arg);
    }
}

void profiledb_report(struct profiledb *db, const char *format, ...)
{
    char text[2 * ERR_TEXT_MAX];
    va_list args;

    va_start(args, format);
    vsnprintf(text, sizeof text, format, args);
    va_end(args);
    log_warn("profile", "%s", text);
    pthread_mutex_lock(&db->lock);
    if (db->reports++ < REPORTS_TOLD) {
        char *before = db->damage;

        db->damage = before == NULL ? mem_strdup(text)
                                    : mem_printf("%s. %s", before, text);
        free(before);
    }
    tell_news(db);
    pthread_mutex_unlock(&db->lock);
}

bool profiledb_take_repaired(struct profiledb *db)
{
    bool is_marked =
        profiledb_get(db, PROFILEDB_META, DBFILE_REPAIRED,
                      strlen(DBFILE_REPAIRED), NULL, NULL) != P2P_ENOENT;

    if (is_marked) {
        profiledb_delete(db, PROFILEDB_META, DBFILE_REPAIRED,
                         strlen(DBFILE_REPAIRED));
    }
    return is_marked;
}

static void disconnect(struct profiledb *db)
{
    dbfile_close(db->reader);
    dbfile_close(db->writer);
    db->reader = db->writer = NULL;
}

static int connect_both(struct profiledb *db, struct err *e)
{
    int code = dbfile_open(db->path, &db->writer, e);

    code = code < 0 ? code : dbfile_open_reader(db->path, &db->reader, e);
    code = code < 0 ? code : dbfile_start_count(db->writer, e);
    db->count_state = code;
    if (code < 0) {
        disconnect(db);
    }
    return code < 0 ? code : 0;
}

/* The caller holds write_lock and read_lock. */
static int repair(struct profiledb *db, struct err *e)
{
    uint64_t items;
    int code;

    disconnect(db);
    code = dbfile_salvage(db->path, &items, e);
    db->is_checked = code != P2P_EIO;
    if (code < 0) { /* reconnect, so that intact rows can still be read */
        (void)connect_both(db, NULL);
        return code;
    }
    profiledb_report(
        db,
        _("%s was damaged, and is kept as profile.db.damaged. Shares and "
          "downloads recovered from it: %llu. Your files are untouched. Share "
          "or download again, at its old path, whatever is no longer listed, "
          "and check your served directories and limits"),
        db->path, (unsigned long long)items);
    return connect_both(db, e);
}

/* Repair the file if `is_damaged`, or if an integrity check fails. Returns true
 * after a successful repair. Only an I/O error leads to another try, because a
 * repair that fails for lack of space would fail each time. */
static bool check(struct profiledb *db, bool is_damaged)
{
    bool is_repaired = false;

    pthread_mutex_lock(&db->write_lock);
    pthread_mutex_lock(&db->read_lock);
    if (!db->is_checked && db->writer != NULL) {
        int code = is_damaged ? P2P_EVERIFY : dbfile_check(db->writer);

        db->is_checked = code == 0;
        is_repaired = code == P2P_EVERIFY && repair(db, NULL) == 0;
    }
    pthread_mutex_unlock(&db->read_lock);
    pthread_mutex_unlock(&db->write_lock);
    return is_repaired;
}

bool profiledb_check(struct profiledb *db)
{
    return check(db, false);
}

char *profiledb_take_damage(struct profiledb *db)
{
    char *text;

    pthread_mutex_lock(&db->lock);
    text = db->damage;
    if (db->reports > REPORTS_TOLD) {
        text = mem_printf(_("%s. The log names %u more"), db->damage,
                          db->reports - REPORTS_TOLD);
        free(db->damage);
    }
    db->damage = NULL;
    db->reports = 0;
    pthread_mutex_unlock(&db->lock);
    return text;
}

void profiledb_watch(struct profiledb *db, void (*cb)(void *arg), void *arg)
{
    pthread_mutex_lock(&db->lock);
    db->on_news = cb;
    db->news_arg = arg;
    pthread_mutex_unlock(&db->lock);
}

/* ---- The profile's format ----------------------------------------------- */

long profiledb_read_format(const char *dir)
{
    char *path = mem_join(dir, "format"), *end = NULL;
    uint8_t *text = NULL;
    const int rv = fd_read_file(path, FORMAT_FILE_MAX, &text, NULL);
    long format = rv == 0 ? strtol((char *)text, &end, 10) : 0;

    if (end != NULL &&
        (format < 1 || (format <= PROFILE_FORMAT && *end != '\n'))) {
        format = -1;
    }
    free(text);
    free(path);
    return rv == 0 || rv == P2P_ENOENT || rv == P2P_ETOOBIG ? format : rv;
}

int profiledb_write_format(struct profiledb *db, struct err *e)
{
    char *path = mem_join(db->dir, "format"),
         *text = mem_printf("%d\n", PROFILE_FORMAT);
    long format = profiledb_read_format(db->dir);
    int rv = format < -1 ? (int)format
             : format >= PROFILE_FORMAT
                 ? 0
                 : fd_replace_file(path, text, strlen(text), 0600);

    if (rv < 0) {
        (void)err_set(e, rv, _("cannot write %s: %s"), path, _(err_text(rv)));
    } else if (format < 0) {
        profiledb_report(db, _("%s was damaged, and is rebuilt"), path);
    }
    free(text);
    free(path);
    return rv;
}

/* ---- The writer --------------------------------------------------------- */

static bool is_before(const struct profiledb_row *a,
                      const struct profiledb_row *b)
{
    int order = memcmp(a->key, b->key,
                       a->key_size < b->key_size ? a->key_size : b->key_size);

    return order != 0 ? order < 0 : a->key_size < b->key_size;
}

static int by_table_and_key(const void *x, const void *y)
{
    const struct db_change *a = *(struct db_change *const *)x;
    const struct db_change *b = *(struct db_change *const *)y;

    if (a->table != b->table) {
        return a->table < b->table ? -1 : 1;
    }
    return is_before(&a->row, &b->row) ? -1 : is_before(&b->row, &a->row);
}

static int write_once(struct profiledb *db, const struct db_list *l,
                      struct err *e)
{
    dbfile_begin(db->writer);
    for (size_t i = 0; i < l->count; i++) {
        dbfile_change(db->writer, l->at[i]->table, l->at[i]->action,
                      &l->at[i]->row, l->at[i]->insert);
    }
    return dbfile_commit(db->writer, e);
}

static int write_changes(struct profiledb *db, const struct db_list *l,
                         struct err *e)
{
    int code;

    pthread_mutex_lock(&db->write_lock);
    code = db->writer != NULL ? write_once(db, l, e) : P2P_EVERIFY;
    if (code == P2P_EVERIFY) {
        pthread_mutex_lock(&db->read_lock);
        code = db->writer != NULL ? repair(db, e) : connect_both(db, e);
        pthread_mutex_unlock(&db->read_lock);
        code = code < 0 ? code : write_once(db, l, e);
    }
    pthread_mutex_unlock(&db->write_lock);
    return code;
}

/* Commit the whole queue. Called with `lock` held, which is released during the
 * I/O. */
static void commit(struct profiledb *db)
{
    uint64_t last = db->changes;
    struct db_list taken = {0};
    struct err e = {0};
    struct db_change *c;

    TAILQ_FOREACH(c, &db->queue, link)
    {
        list_add(&taken, change_ref(c));
    }
    db->is_awaited = false;
    db->is_burst = taken.count >= BURST_ROWS;
    db->begun++;
    pthread_mutex_unlock(&db->lock);
    /* No row occurs twice, so the changes can be reordered. In key order, each
     * database page is read and written only once. */
    qsort(taken.at, taken.count, sizeof(struct db_change *), by_table_and_key);
    e.code = write_changes(db, &taken, &e);
    list_clear(&taken);
    pthread_mutex_lock(&db->lock);
    if (e.code == 0) {
        db->durable = last;
        while ((c = TAILQ_FIRST(&db->queue)) != NULL && c->number <= last) {
            dequeue(db, c);
        }
    }
    if ((e.code < 0) != (db->failure.code < 0)) {
        tell_news(db);
    }
    db->failure = e;
    db->ended++;
    pthread_cond_broadcast(&db->committed);
}

static void linger(struct profiledb *db)
{
    bool has_failed = db->failure.code < 0;
    struct timespec until;

    clock_deadline(has_failed     ? RETRY_MS
                   : db->is_burst ? BURST_MS
                                  : LINGER_MS,
                   &until);
    while (!db->is_awaited && !db->is_closing &&
           (has_failed || db->queued_bytes < QUEUE_BYTES) &&
           pthread_cond_timedwait(&db->work, &db->lock, &until) == 0) {
    }
}

static void *run_writer(void *arg)
{
    struct profiledb *db = arg;
    bool is_last = false;

    pthread_mutex_lock(&db->lock);
    while (!is_last) {
        while (TAILQ_EMPTY(&db->queue) && !db->is_closing) {
            db->is_awaited = false;
            pthread_cond_wait(&db->work, &db->lock);
        }
        linger(db);
        is_last = db->is_closing;
        if (!TAILQ_EMPTY(&db->queue)) {
            commit(db);
        }
    }
    pthread_mutex_unlock(&db->lock);
    return NULL;
}

/* ---- Waiting ------------------------------------------------------------ */

static int copy_failure(const struct profiledb *db, struct err *e)
{
    if (db->failure.code < 0 && e != NULL) {
        *e = db->failure;
    }
    return db->failure.code;
}

int profiledb_flush(struct profiledb *db, struct err *e)
{
    uint64_t last, next_commit;
    int code;

    disk_step_aside();
    pthread_mutex_lock(&db->lock);
    last = db->changes;
    next_commit = db->begun + 1;
    while (db->durable < last && db->ended < next_commit) {
        if (db->begun == db->ended) {
            db->is_awaited = true;
            pthread_cond_signal(&db->work);
        }
        pthread_cond_wait(&db->committed, &db->lock);
    }
    code = db->durable < last ? copy_failure(db, e) : 0;
    pthread_mutex_unlock(&db->lock);
    disk_step_back();
    return code;
}

uint64_t profiledb_changes(struct profiledb *db)
{
    return db->changes;
}

uint64_t profiledb_durable(struct profiledb *db)
{
    return db->durable;
}

int profiledb_failure(struct profiledb *db, struct err *e)
{
    int code;

    pthread_mutex_lock(&db->lock);
    code = copy_failure(db, e);
    pthread_mutex_unlock(&db->lock);
    return code;
}

/* ---- Reading ------------------------------------------------------------ */

static bool has_prefix(const struct profiledb_row *row,
                       const struct profiledb_row *prefix)
{
    return row->key_size >= prefix->key_size &&
           memcmp(row->key, prefix->key, prefix->key_size) == 0;
}

/* A batch of rows read from the file. They are copied, so that no lock is held
 * while the caller uses them. */
struct db_page {
    enum profiledb_table table;
    const struct profiledb_row *prefix;
    struct profiledb_row from;
    bool is_exact, has_more, is_disordered, has_damage;
    struct db_list rows;
    size_t bytes;
    uint8_t *room; /* buffer of PAGE_BYTES, reused from the second page on */
};

static bool take_row(void *arg, const struct profiledb_row *row)
{
    struct db_page *p = arg;
    const struct profiledb_row *last =
        p->rows.count > 0 ? &p->rows.at[p->rows.count - 1]->row : &p->from;
    const size_t size = change_size(row);

    /* Keys out of order mean damage: a damaged key can misdirect the searches
     * for its neighbours. */
    p->is_disordered = is_before(row, last);
    p->has_damage |= row->is_damaged;
    if (p->is_disordered || !has_prefix(row, p->prefix)) {
        return false;
    }
    p->bytes += size;
    list_add(&p->rows, change_new(p->room != NULL && p->bytes <= PAGE_BYTES
                                      ? p->room + p->bytes - size
                                      : NULL,
                                  p->table, DBFILE_PUT, row));
    p->has_more = !row->is_damaged &&
                  (p->rows.count >= PAGE_ROWS || p->bytes >= PAGE_BYTES);
    return !p->has_more;
}

static int read_once(struct profiledb *db, struct db_page *p)
{
    int code = P2P_EIO;

    list_clear(&p->rows);
    p->bytes = 0;
    p->has_more = p->is_disordered = p->has_damage = false;
    pthread_mutex_lock(&db->read_lock);
    if (db->reader != NULL) {
        code = dbfile_read(db->reader, p->table, p->from.key, p->from.key_size,
                           p->is_exact, take_row, p);
    }
    pthread_mutex_unlock(&db->read_lock);
    return code == 0 && p->is_disordered ? P2P_EVERIFY : code;
}

static int read_page(struct profiledb *db, struct db_page *p)
{
    int code = read_once(db, p);

    if (code == P2P_EVERIFY || p->has_damage) {
        (void)check(db, code == P2P_EVERIFY);
    }
    if (code < 0 || p->has_damage) {
        code = read_once(db, p);
    }
    return code < 0 ? P2P_EIO : 0;
}

/* Returns the first row's value, moved to the start of that row's allocation;
 * free(). This avoids the page faults of a large copy. Only for rows that were
 * just read, and so have no other reference. */
static uint8_t *take_value(struct db_list *rows)
{
    struct db_change *c = rows->at[0];

    rows->at[0] = NULL;
    return memmove(c, c->row.value, c->row.size + 1);
}

int profiledb_get(struct profiledb *db, enum profiledb_table table,
                  const void *key, size_t key_size, uint8_t **value,
                  size_t *size)
{
    struct profiledb_row row = {.key = key, .key_size = key_size};
    struct db_page p = {
        .table = table, .prefix = &row, .from = row, .is_exact = true};
    struct db_change *c;
    bool is_queued;
    int code;

    pthread_mutex_lock(&db->lock);
    c = map_get(db->latest[table], key, key_size);
    is_queued = c != NULL;
    if (is_queued) {
        list_add(&p.rows, change_ref(c));
    }
    pthread_mutex_unlock(&db->lock);
    code = is_queued ? 0 : read_page(db, &p);
    c = code == 0 && p.rows.count > 0 ? p.rows.at[0] : NULL;
    if (c == NULL || c->action != DBFILE_PUT) {
        code = code < 0 ? code : P2P_ENOENT;
    } else if (c->row.is_damaged) {
        code = P2P_EVERIFY;
    } else if (value != NULL) {
        if (size != NULL) {
            *size = value_size(c);
        }
        *value = is_queued ? copy_value(c) : take_value(&p.rows);
    }
    list_clear(&p.rows);
    return code;
}

/* Returns a map from key to queued change for the table and prefix of `p`, with
 * a reference to each change. These override the rows in the file. */
static struct map *copy_queued(struct profiledb *db, const struct db_page *p)
{
    struct map *queued = map_new();
    struct db_change *c;
    size_t cursor = 0;

    pthread_mutex_lock(&db->lock);
    while ((c = map_next(db->latest[p->table], &cursor, NULL, NULL)) != NULL) {
        if (has_prefix(&c->row, p->prefix)) {
            map_put(queued, c->row.key, c->row.key_size, change_ref(c));
        }
    }
    pthread_mutex_unlock(&db->lock);
    return queued;
}

int profiledb_each(struct profiledb *db, enum profiledb_table table,
                   const void *prefix, size_t prefix_size,
                   profiledb_visit_cb visit, void *arg)
{
    struct profiledb_row first = {.key = prefix_size > 0 ? prefix : "",
                                  .key_size = prefix_size};
    struct db_page p = {.table = table, .prefix = &first, .from = first};
    struct map *queued = copy_queued(db, &p);
    struct db_change *c, *last = NULL;
    size_t cursor = 0;
    int code;

    do {
        code = read_page(db, &p);
        for (size_t i = 0; i < p.rows.count; i++) {
            const struct profiledb_row *row = &p.rows.at[i]->row;

            if (map_count(queued) == 0 ||
                map_get(queued, row->key, row->key_size) == NULL) {
                visit(arg, row);
            }
        }
        if (p.has_more) {
            change_unref(last);
            last = change_new(NULL, table, DBFILE_PUT,
                              &p.rows.at[p.rows.count - 1]->row);
            p.room = p.room != NULL ? p.room : mem_alloc(PAGE_BYTES);
            p.from = last->row;
            p.from.key_size++; /* with its NUL: the next possible key */
        }
    } while (code == 0 && p.has_more);
    while ((c = map_next(queued, &cursor, NULL, NULL)) != NULL) {
        if (c->action == DBFILE_PUT) {
            struct profiledb_row row = c->row;
            uint8_t *value = copy_value(c);

            row.value = value;
            row.size = value_size(c);
            visit(arg, &row);
            free(value);
        }
        change_unref(c);
    }
    map_free(queued, NULL);
    change_unref(last);
    list_clear(&p.rows);
    free(p.room);
    return code;
}

/* ---- Life --------------------------------------------------------------- */

static struct profiledb *profiledb_new(const char *dir)
{
    struct profiledb *db = mem_calloc(1, sizeof *db);
    pthread_condattr_t monotonic;

    db->dir = mem_strdup(dir);
    db->path = mem_printf("%s/profile.db", dir);
    pthread_mutex_init(&db->write_lock, NULL);
    pthread_mutex_init(&db->read_lock, NULL);
    pthread_mutex_init(&db->lock, NULL);
    pthread_condattr_init(&monotonic);
    pthread_condattr_setclock(&monotonic, CLOCK_MONOTONIC);
    pthread_cond_init(&db->work, &monotonic);
    pthread_condattr_destroy(&monotonic);
    pthread_cond_init(&db->committed, NULL);
    TAILQ_INIT(&db->queue);
    for (int table = 0; table < PROFILEDB_TABLES; table++) {
        db->latest[table] = map_new();
    }
    return db;
}

int profiledb_open(const char *dir, struct profiledb **out, struct err *e)
{
    struct profiledb *db = profiledb_new(dir);
    int code = connect_both(db, e);

    if (code == P2P_EVERIFY) {
        code = repair(db, e);
    } else if (db->count_state == DBFILE_COUNT_DAMAGED) {
        profiledb_report(db, _("%s-commits was damaged, and is rebuilt"),
                         db->path);
    } else if (db->count_state == DBFILE_COMMITS_LOST) {
        profiledb_report(db,
                         _("The last changes before p2ptui ended are lost, "
                           "because %s-wal was damaged or missing. Your files "
                           "are untouched. Repeat your last commands"),
                         db->path);
        (void)profiledb_check(db);
    }
    if (code == 0) {
        db->has_thread = pthread_create(&db->thread, NULL, run_writer, db) == 0;
        code = db->has_thread
                   ? 0
                   : err_set(e, P2P_EINTERNAL, "cannot start a thread");
    }
    if (code < 0) {
        profiledb_close(db);
        return code;
    }
    pthread_setname_np(db->thread, "p2p-db");
    *out = db;
    return 0;
}

void profiledb_close(struct profiledb *db)
{
    if (db == NULL) {
        return;
    }
    if (db->has_thread) {
        pthread_mutex_lock(&db->lock);
        db->is_closing = true;
        pthread_cond_signal(&db->work);
        pthread_mutex_unlock(&db->lock);
        pthread_join(db->thread, NULL);
    }
    disconnect(db);
    while (!TAILQ_EMPTY(&db->queue)) {
        dequeue(db, TAILQ_FIRST(&db->queue));
    }
    for (int table = 0; table < PROFILEDB_TABLES; table++) {
        map_free(db->latest[table], NULL);
    }
    pthread_cond_destroy(&db->committed);
    pthread_cond_destroy(&db->work);
    pthread_mutex_destroy(&db->lock);
    pthread_mutex_destroy(&db->read_lock);
    pthread_mutex_destroy(&db->write_lock);
    free(db->damage);
    free(db->path);
    free(db->dir);
    free(db);
}

const char *profiledb_dir(const struct profiledb *db)
{
    return db->dir;
}
