/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/peer/upload.h"

#include <assert.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/uio.h>

#include "engine/local/disk/disk.h"
#include "engine/local/store/content.h"
#include "engine/local/store/storage.h"
#include "engine/peers/peer/hashes.h"
#include "engine/peers/peer/runpool.h"
#include "engine/peers/peer/sums.h"
#include "msgq/rows.h"
#include "net/conn.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"
#include "util/ratelimit.h"
#include "wire/manifest.h"
#include "wire/peermsg.h"
#include "wire/peermsg_sums.h"
#include "wire/peermsg_zstd.h"

struct upload_ask {
    uint32_t piece, begin, length;
};

/* A run being read, then sent. `upload` is NULL once nobody waits for it. */
struct send {
    struct upload *upload;
    struct content *content; /* referenced */
    struct hashes *hashes;   /* referenced */
    uint8_t *buffer;
    int dir; /* for storage_read_next() */
    struct upload_ask asks[RUN_PARTS];
    unsigned count;
    size_t size;    /* bytes with headers */
    size_t bytes;   /* bytes of payload */
    size_t saved;   /* bytes of both that compression has saved */
    uint32_t piece; /* read last, in vain when there is a code */
    int code;
    bool is_bad;    /* it was hashed, and does not fit */
    struct err err; /* also when the blocks of a changed file did fit */
};

struct hash_ask {
    union {
        struct peermsg_hash_request request;
        struct peermsg_sums_range sums;
    };
    uint8_t sums_id;   /* 0: it asks for hashes */
    uint32_t cost;     /* of hashes; see hashes_can_answer() */
    int64_t reject_ms; /* 0: can be answered */
};

struct hash_job {
    struct upload *upload; /* NULL once nobody waits */
    struct hashes *hashes; /* referenced */
    struct hash_ask ask;
    struct buf answer;
    int64_t work_us;
    int code;
    struct err err;
};

struct upload {
    struct loop *loop;
    struct conn *conn;
    struct disk_port *port;
    struct content *content;
    struct hashes *hashes;
    struct runpool *pool;
    const struct upload_ops *ops;
    void *arg;
    const struct upload_gate *gate; /* or NULL */
    void *gate_arg;
    const struct upload_compression *compression;
    void *compression_arg;
    uint8_t zstd_id; /* 0: the peer takes no compressed blocks */
    struct compression_history history;
    bool fast, choked;
    unsigned head, count;
    size_t queued_bytes;
    struct upload_ask last; /* of those taken out of it; length 0: none yet */
    struct send *runs[UPLOAD_RUNS];
    unsigned run_blocks; /* most blocks of the next run */
    int64_t since_ms;    /* and what was sent since then, to judge by */
    size_t sent;
    int64_t moved_ms; /* when the last run ended, or began */
    unsigned waiting_count;
    struct hash_job *hash_job; /* one at a time keeps answers in order */
    struct ratelimit bad_limit;
    unsigned hash_rejects;
    struct bitfield *refused; /* pieces that were taken back; or NULL */
    int64_t now_ms;
    uint64_t total;
    struct upload_given {
        uint32_t piece;
        int64_t ms;
    } given[ROWS_GIVEN]; /* a ring */
    uint64_t given_count;
    struct buf out;
    /* Large and mostly unused, so not cleared. */
    struct upload_ask queue[UPLOAD_QUEUE];      /* a ring */
    struct hash_ask waiting[UPLOAD_HASH_QUEUE]; /* in order */
};

struct upload *upload_new(const struct upload_setup *setup)
{
    struct upload *u = mem_alloc(sizeof *u);

    memset(u, 0, offsetof(struct upload, queue));
    u->loop = setup->loop;
    u->conn = setup->conn;
    u->port = setup->port;
    u->content = content_ref(setup->content);
    u->hashes = hashes_ref(setup->hashes);
    u->pool = setup->pool;
    u->ops = setup->ops;
    u->arg = setup->arg;
    u->fast = setup->fast;
    u->choked = true;
    u->run_blocks = 1; /* until the line is known */
    conn_set_unsent(u->conn, UPLOAD_UNSENT);
    u->now_ms = setup->now_ms;
    u->since_ms = loop_now_ms(u->loop);
    ratelimit_init(&u->bad_limit, UPLOAD_BAD_PER_MINUTE / 60.0,
                   UPLOAD_BAD_PER_MINUTE, setup->now_ms);
    buf_init(&u->out, 64 * 1024);
    return u;
}

void upload_stop(struct upload *u)
{
    u->conn = NULL;
    for (unsigned i = 0; i < UPLOAD_RUNS; i++) {
        if (u->runs[i] != NULL) {
            u->runs[i]->upload = NULL;
            u->runs[i] = NULL; /* it frees itself, maybe before we go */
        }
    }
    if (u->hash_job != NULL) {
        u->hash_job->upload = NULL;
        u->hash_job = NULL;
    }
}

void upload_free(struct upload *u)
{
    if (u == NULL) {
        return;
    }
    upload_stop(u);
    content_unref(u->content);
    hashes_unref(u->hashes);
    bitfield_free(u->refused);
    buf_close(&u->out);
    free(u);
}

static void flush(struct upload *u)
{
    conn_write(u->conn, buf_head(&u->out), buf_length(&u->out));
    buf_clear(&u->out);
}

static void reject(struct upload *u, const struct upload_ask *a)
{
    if (u->fast) {
        peermsg_put_block(&u->out, PEERMSG_REJECT, a->piece, a->begin,
                          a->length);
        flush(u);
    }
}

static struct upload_ask *queued(struct upload *u, unsigned i)
{
    return &u->queue[(u->head + i) % UPLOAD_QUEUE];
}

static void enqueue(struct upload *u, const struct upload_ask *a)
{
    *queued(u, u->count) = *a;
    u->count++;
    u->queued_bytes += a->length;
}

static struct upload_ask dequeue(struct upload *u)
{
    const struct upload_ask a = *queued(u, 0);

    u->count--;
    u->queued_bytes -= a.length;
    u->head = u->count > 0 ? (u->head + 1) % UPLOAD_QUEUE : 0;
    return a;
}

static void start_hashes(struct upload *u);

/* ---- Runs -------------------------------------------------------------- */

static void send_free(struct send *s)
{
    content_unref(s->content);
    hashes_unref(s->hashes);
    free(s);
}

static void forget_run(struct upload *u, const struct send *s)
{
    u->moved_ms = loop_now_ms(u->loop);
    for (unsigned i = 0; i < UPLOAD_RUNS; i++) {
        if (u->runs[i] == s) {
            u->runs[i] = NULL;
        }
    }
}

static bool is_next(const struct upload_ask *a, const struct upload_ask *b)
{
    return b->piece == a->piece && b->begin == a->begin + a->length;
}

/* How many blocks from `first` on follow each other. */
static unsigned stretch(const struct upload_ask *asks, unsigned first,
                        unsigned count)
{
    unsigned i = first + 1;

    while (i < count && i - first < RUN_BLOCKS &&
           is_next(&asks[i - 1], &asks[i])) {
        i++;
    }
    return i - first;
}

static bool is_verified(const struct content *c, uint32_t piece)
{
    return bitfield_test(content_verified(c), piece);
}

/* Stamps vouch only for verified pieces, and a check may begin during the read.
 * Others, and those of a changed file, are hashed before they leave. */
static int read_blocks(struct send *s, uint32_t begin, struct iovec *parts,
                       int count, bool may_wait)
{
    struct storage *from = content_storage(s->content);
    struct err e = {0};
    int rv = P2P_EVERIFY;

    if (is_verified(s->content, s->piece)) {
        rv = may_wait
                 ? storage_read_next(from, &s->dir, s->piece, begin, parts,
                                     count, &e)
                 : storage_read_cached(from, s->piece, begin, parts, count);
    }
    if (rv == 0) {
        rv = is_verified(s->content, s->piece) ? 0 : P2P_EVERIFY;
    } else if (e.code != 0) {
        s->err = e;
    }
    if (rv != P2P_EVERIFY || !may_wait || !storage_is_complete(from)) {
        return rv;
    }
    s->is_bad = begin % PEERMSG_BLOCK != 0 ||
                !hashes_read_proved(s->hashes, s->piece, begin / PEERMSG_BLOCK,
                                    parts, count);
    return s->is_bad ? rv : 0;
}

/* Read blocks that follow each other to `at`, without waiting for the disk or
 * with. Returns where they end. */
static uint8_t *read_stretch(struct send *s, const struct upload_ask *asks,
                             unsigned count, uint8_t *at, bool may_wait)
{
    struct iovec parts[RUN_BLOCKS];

    for (unsigned i = 0; i < count; i++) {
        peermsg_write_piece_header(at, asks[i].piece, asks[i].begin,
                                   asks[i].length);
        at += PEERMSG_PIECE_HEADER;
        parts[i].iov_base = at;
        parts[i].iov_len = asks[i].length;
        at += asks[i].length;
    }
    s->piece = asks[0].piece;
    s->code = read_blocks(s, asks[0].begin, parts, (int)count, may_wait);
    return at;
}

static void read_run(struct send *s, bool may_wait)
{
    uint8_t *at = s->buffer;
    unsigned count;

    s->code = 0;
    s->dir = -1;
    for (unsigned i = 0; i < s->count && s->code == 0; i += count) {
        count = stretch(s->asks, i, s->count);
        at = read_stretch(s, s->asks + i, count, at, may_wait);
    }
    fd_close(s->dir);
}

static void run_work(void *arg)
{
    read_run(arg, true);
}

static void run_drop(void *arg)
{
    struct send *s = arg;

    free(s->buffer);
    send_free(s);
}

/* Long runs cost least; those of a slow line are short, and little waits in the
 * kernel, where it would hold up our messages and could not be canceled. */
static void fit_runs(struct upload *u, size_t sent)
{
    int64_t span = loop_now_ms(u->loop) - u->since_ms;
    unsigned before = u->run_blocks;
    size_t blocks;

    u->sent += sent;
    if (span < UPLOAD_SAMPLE_MS && u->sent < 2 * (size_t)RUN_BYTES * before) {
        return;
    }
    span = span < 1 ? 1 : span;
    blocks = u->sent * UPLOAD_RUN_MS / (size_t)span / PEERMSG_BLOCK;
    u->run_blocks = blocks < 1            ? 1
                    : blocks < RUN_BLOCKS ? (unsigned)blocks
                                          : RUN_BLOCKS;
    if (u->run_blocks != before) {
        conn_set_unsent(u->conn, u->run_blocks < RUN_BLOCKS
                                     ? u->run_blocks * UPLOAD_UNSENT
                                     : 0);
    }
    u->since_ms = loop_now_ms(u->loop);
    u->sent = 0;
}

static void note_given(struct upload *u, const struct send *s)
{
    for (unsigned i = 0; i < s->count; i++) {
        if (u->given_count == 0 ||
            u->given[(u->given_count - 1) % ROWS_GIVEN].piece !=
                s->asks[i].piece) {
            u->given_count++;
        }
        u->given[(u->given_count - 1) % ROWS_GIVEN] =
            (struct upload_given){s->asks[i].piece, loop_now_ms(u->loop)};
    }
}

void upload_fill_given(const struct upload *u, struct row_peer *row)
{
    for (uint64_t i = 0; i < ROWS_GIVEN && i < u->given_count; i++) {
        const struct upload_given *g =
            &u->given[(u->given_count - 1 - i) % ROWS_GIVEN];
        int64_t ago = loop_now_ms(u->loop) - g->ms;

        if (ago < ROWS_GIVEN_MS) {
            row->given[i] = g->piece + 1;
            row->given_ago[i] = (uint32_t)ago;
        }
    }
}

/* The connection is done with the bytes, sent or not. */
static void run_released(void *arg)
{
    struct send *s = arg;
    struct upload *u = s->upload;
    size_t bytes = s->bytes;

    if (u == NULL) {
        run_drop(s); /* the pool may be gone too */
        return;
    }
    runpool_give(u->pool, s->buffer, s->size);
    forget_run(u, s);
    fit_runs(u, bytes - s->saved);
    note_given(u, s);
    send_free(s);
    u->total += bytes;
    u->ops->on_sent(u->arg, bytes);
    upload_pump(u);
}

/* A bad piece is taken back first, so that its rejections are no surprise. The
 * other pieces of its run get another turn. */
static void refuse_run(struct upload *u, struct send *s)
{
    if (s->is_bad) {
        if (u->refused == NULL) {
            u->refused =
                bitfield_new(content_manifest(u->content)->piece_count);
        }
        if (bitfield_set(u->refused, s->piece)) {
            u->ops->on_offer(u->arg, s->piece, false);
        }
    }
    forget_run(u, s);
    for (unsigned i = 0; i < s->count; i++) {
        if (s->is_bad && s->asks[i].piece != s->piece && !u->choked &&
            u->count < UPLOAD_QUEUE) {
            enqueue(u, &s->asks[i]);
        } else {
            reject(u, &s->asks[i]);
        }
    }
    runpool_give(u->pool, s->buffer, s->size);
    send_free(s);
    upload_pump(u);
}

/* Compress the blocks in place, and close the gaps. Returns the bytes saved. */
static size_t compress_blocks(struct upload *u, const struct send *s,
                              enum compression_level level)
{
    uint8_t *from = s->buffer, *to = s->buffer;

    for (unsigned i = 0; i < s->count; i++) {
        const size_t length = s->asks[i].length;
        const size_t plain = PEERMSG_PIECE_HEADER + length;
        size_t size = plain;

        if (compression_should_try(&u->history, length)) {
            size = peermsg_zstd_compress(from, u->zstd_id, (int)level);
            compression_note_result(&u->history, length, size < plain);
        }
        if (to != from) {
            memmove(to, from, size);
        }
        from += plain;
        to += size;
    }
    return (size_t)(from - to);
}

static void send_run(struct upload *u, struct send *s)
{
    if (u->zstd_id != 0) {
        const enum compression_level level =
            u->compression->choose(u->compression_arg);

        s->saved = level != COMPRESSION_OFF ? compress_blocks(u, s, level) : 0;
        u->compression->on_run(u->compression_arg, s->bytes, s->saved);
    }
    if (s->saved > 0 && u->gate != NULL) {
        u->gate->on_saved(u->gate_arg, s->saved);
    }
    compression_note_sent(&u->history, s->bytes, s->bytes - s->saved);
    conn_write_take(u->conn, s->buffer, s->size - s->saved, run_released, s);
}

static void run_done(void *arg)
{
    struct send *s = arg;
    struct upload *u = s->upload;
    uint32_t piece = s->piece;
    struct err e = s->err;

    if (u == NULL) {
        run_drop(s);
        return;
    }
    if (s->code == 0) {
        send_run(u, s);
    } else {
        refuse_run(u, s);
    }
    if (e.code != 0) {
        u->ops->on_unreadable(u->arg, piece, e.code, e.text); /* may free `u` */
    }
}

/* Take the next requests out of the queue. Many pieces are shorter than a run,
 * so they need not belong to one; but blocks that follow each other are only
 * cut where they fill a run, or the next one would begin in their middle. */
static void gather(struct upload *u, struct send *s, unsigned most)
{
    while (u->count > 0) {
        size_t size = queued(u, 0)->length + PEERMSG_PIECE_HEADER;
        unsigned more = 1;

        while (more < most && more < u->count &&
               is_next(queued(u, more - 1), queued(u, more))) {
            size += queued(u, more)->length + PEERMSG_PIECE_HEADER;
            more++;
        }
        if (s->count + more > RUN_PARTS ||
            s->size + size > (size_t)most * (RUN_BLOCK + RUN_GAP) ||
            (s->count > 0 && !(is_verified(u->content, u->last.piece) &&
                               is_verified(u->content, queued(u, 0)->piece)))) {
            return; /* a bad piece takes no other with it */
        }
        for (unsigned i = 0; i < more; i++) {
            u->last = dequeue(u);
            s->asks[s->count] = u->last;
            s->count++;
            s->bytes += u->last.length;
            s->size += u->last.length + PEERMSG_PIECE_HEADER;
        }
    }
}

static uint64_t device_of(const struct upload *u)
{
    return storage_remote_device(content_storage(u->content));
}

static void start_run(struct upload *u, unsigned slot, unsigned most)
{
    struct send *s = mem_calloc(1, sizeof *s);
    struct disk_job job = {.work = run_work,
                           .done = run_done,
                           .drop = run_drop,
                           .device = device_of(u),
                           .arg = s,
                           .class = DISK_URGENT};

    if (u->runs[0] == NULL && u->runs[1] == NULL) {
        u->moved_ms = loop_now_ms(u->loop);
    }
    s->upload = u;
    s->content = content_ref(u->content);
    s->hashes = hashes_ref(u->hashes);
    gather(u, s, most);
    s->buffer = runpool_take(u->pool, s->size);
    if (u->gate != NULL) {
        u->gate->spend(u->gate_arg, s->bytes);
    }
    u->runs[slot] = s;
    read_run(s, false);
    if (s->code == 0) {
        run_done(s); /* in memory: a worker would only cost */
    } else {
        disk_submit(u->port, &job);
    }
}

static unsigned allowed(struct upload *u, unsigned blocks)
{
    return u->gate != NULL ? u->gate->allow(u->gate_arg, blocks) : blocks;
}

/* Hashes first, or blocks would leave them nothing of a speed limit. */
void upload_pump(struct upload *u)
{
    start_hashes(u);
    for (unsigned i = 0; i < UPLOAD_RUNS; i++) {
        if (u->count > 0 && u->runs[i] == NULL) {
            unsigned most = allowed(u, u->run_blocks);

            if (most > 0) {
                start_run(u, i, most);
            }
        }
    }
}

void upload_set_gate(struct upload *u, const struct upload_gate *gate,
                     void *arg)
{
    u->gate = gate;
    u->gate_arg = arg;
}

void upload_set_compression(struct upload *u, uint8_t id,
                            const struct upload_compression *ops, void *arg)
{
    u->zstd_id = id;
    u->compression = ops;
    u->compression_arg = arg;
}

/* ---- Requests ---------------------------------------------------------- */

void upload_set_choked(struct upload *u, bool choked)
{
    if (choked == u->choked) {
        return;
    }
    u->choked = choked;
    peermsg_put_simple(&u->out, choked ? PEERMSG_CHOKE : PEERMSG_UNCHOKE);
    flush(u);
    /* BEP 6: a choke rejects nothing by itself; each request gets an answer. */
    while (choked && u->count > 0) {
        const struct upload_ask a = dequeue(u);

        reject(u, &a);
    }
}

bool upload_is_lossy(const struct upload *u)
{
    return u->conn != NULL && conn_is_lossy(u->conn);
}

bool upload_is_choked(const struct upload *u)
{
    return u->choked;
}

/* libtorrent before 2.0.13 asks for a whole block at the end of a file and
 * wants zeros behind the data: the limit is the piece length, not the file. */
static bool can_serve(const struct upload *u, const struct upload_ask *a)
{
    const struct manifest *m = content_manifest(u->content);

    return !u->choked && u->count < UPLOAD_QUEUE && a->piece < m->piece_count &&
           a->length > 0 && a->length <= PEERMSG_BLOCK &&
           a->begin < m->piece_length &&
           a->length <= m->piece_length - a->begin &&
           content_was_offered(u->content, a->piece);
}

int upload_request(struct upload *u, uint32_t piece, uint32_t begin,
                   uint32_t length, int64_t now_ms)
{
    struct upload_ask a = {piece, begin, length};

    if (!can_serve(u, &a)) {
        reject(u, &a);
        return ratelimit_take(&u->bad_limit, 1, now_ms) ? 0 : P2P_EPROTO;
    }
    enqueue(u, &a);
    return 0;
}

void upload_cancel(struct upload *u, uint32_t piece, uint32_t begin,
                   uint32_t length)
{
    for (unsigned i = 0; i < u->count; i++) {
        struct upload_ask a = *queued(u, i);

        if (a.piece != piece || a.begin != begin || a.length != length) {
            continue;
        }
        for (unsigned k = i; k + 1 < u->count; k++) {
            *queued(u, k) = *queued(u, k + 1);
        }
        u->count--;
        u->queued_bytes -= a.length;
        reject(u, &a);
        return;
    }
}

/* ---- Hashes ------------------------------------------------------------ */

static void hash_job_free(struct hash_job *j)
{
    hashes_unref(j->hashes);
    buf_close(&j->answer);
    free(j);
}

static int put_sums(struct hash_job *j)
{
    struct peermsg_sums s = {.kind = PEERMSG_SUMS_ANSWER, .range = j->ask.sums};

    return sums_compute(j->hashes, &s.range, s.sums)
               ? peermsg_put_sums(&j->answer, j->ask.sums_id, &s)
               : P2P_EVERIFY;
}

static void hash_work(void *arg)
{
    struct hash_job *j = arg;
    const int64_t begun_us = clock_now_us();

    if (j->ask.sums_id != 0) {
        j->code = put_sums(j);
    } else {
        j->code =
            hashes_answer(j->hashes, &j->ask.request, &j->answer, &j->err);
    }
    j->work_us = clock_now_us() - begun_us;
}

static void reject_hashes(struct upload *u, const struct hash_ask *a)
{
    if (a->sums_id != 0) {
        const struct peermsg_sums s = {.kind = PEERMSG_SUMS_REJECT,
                                       .range = a->sums};

        (void)peermsg_put_sums(&u->out, a->sums_id, &s);
    } else {
        peermsg_put_hash(&u->out, PEERMSG_HASH_REJECT, &a->request);
    }
    flush(u);
}

static void hash_drop(void *arg)
{
    hash_job_free(arg);
}

static void note_answer(struct upload *u, size_t bytes, int64_t work_us)
{
    if (u->gate != NULL) {
        u->gate->on_answer(u->gate_arg, bytes, work_us);
    }
}

static void hash_done(void *arg)
{
    struct hash_job *j = arg;
    struct upload *u = j->upload;

    if (u == NULL) {
        hash_job_free(j);
        return;
    }
    u->hash_job = NULL;
    note_answer(u, buf_length(&j->answer), j->work_us);
    if (j->code == 0) {
        conn_write(u->conn, buf_head(&j->answer), buf_length(&j->answer));
    } else {
        reject_hashes(u, &j->ask);
        u->hash_rejects++;
    }
    hash_job_free(j);
    start_hashes(u);
}

static void send_hash_job(struct upload *u, const struct hash_ask *a)
{
    struct hash_job *j = mem_calloc(1, sizeof *j);
    struct disk_job job = {.work = hash_work,
                           .done = hash_done,
                           .drop = hash_drop,
                           .device = device_of(u),
                           .arg = j,
                           .class = DISK_URGENT};

    j->upload = u;
    j->hashes = hashes_ref(u->hashes);
    j->ask = *a;
    if (a->sums_id != 0) { /* it reads megabytes, so blocks go first */
        job.class = DISK_NORMAL;
    }
    buf_init(&j->answer, 64 * 1024);
    u->hash_job = j;
    disk_submit(u->port, &job);
}

/* Answer one request: at once where that takes no worker. */
static void answer(struct upload *u, const struct hash_ask *a)
{
    const int64_t begun_us = clock_now_us();

    if (a->reject_ms != 0) {
        reject_hashes(u, a);
    } else if (a->sums_id == 0 && a->cost <= HASHES_NOW_COST &&
               hashes_answer_now(u->hashes, &a->request, &u->out) == 0) {
        note_answer(u, buf_length(&u->out), clock_now_us() - begun_us);
        flush(u);
    } else {
        send_hash_job(u, a);
    }
}

static size_t answer_size(const struct hash_ask *a)
{
    return a->sums_id != 0 ? (size_t)a->sums.count * PEERMSG_SUM
                           : (size_t)a->request.length * MANIFEST_HASH;
}

static bool may_answer(struct upload *u)
{
    return u->gate == NULL ||
           (u->gate->may_answer(u->gate_arg) && allowed(u, 1) > 0);
}

/* Answer, in order, what the gate and the delay of rejections allow. */
static void start_hashes(struct upload *u)
{
    while (u->waiting_count > 0 && u->hash_job == NULL) {
        struct hash_ask a = u->waiting[0];

        if (a.reject_ms > u->now_ms || conn_queued(u->conn) >= UPLOAD_BACKLOG ||
            (a.reject_ms == 0 && !may_answer(u))) {
            return;
        }
        if (a.reject_ms == 0 && u->gate != NULL) {
            u->gate->spend(u->gate_arg, answer_size(&a));
        }
        u->waiting_count--;
        memmove(u->waiting, u->waiting + 1, u->waiting_count * sizeof a);
        answer(u, &a);
    }
}

static int queue_hashes(struct upload *u, struct hash_ask a, bool can_answer,
                        int64_t now_ms)
{
    u->now_ms = now_ms;
    if (u->waiting_count == UPLOAD_HASH_QUEUE) {
        return P2P_EPROTO;
    }
    if (!can_answer) {
        u->hash_rejects++;
        if (u->hash_rejects > UPLOAD_HASH_REJECTS) {
            return P2P_EPROTO;
        }
        a.reject_ms = now_ms + UPLOAD_REJECT_MS;
    }
    u->waiting[u->waiting_count++] = a;
    start_hashes(u);
    return 0;
}

int upload_hash_request(struct upload *u, const struct peermsg_hash_request *r,
                        int64_t now_ms)
{
    struct hash_ask a = {.request = *r};
    const bool can_answer = hashes_can_answer(u->hashes, r, &a.cost);

    return queue_hashes(u, a, can_answer, now_ms);
}

int upload_sums_request(struct upload *u, uint8_t id,
                        const struct peermsg_sums_range *r, int64_t now_ms)
{
    const struct hash_ask a = {.sums = *r, .sums_id = id};

    return queue_hashes(u, a, sums_can_answer(u->content, r), now_ms);
}

static void offer_again(struct upload *u)
{
    for (uint32_t i = bitfield_next_set(u->refused, 0); i != BITFIELD_NONE;
         i = bitfield_next_set(u->refused, i + 1)) {
        if (is_verified(u->content, i)) {
            bitfield_clear(u->refused, i);
            u->ops->on_offer(u->arg, i, true);
        }
    }
}

void upload_tick(struct upload *u, int64_t now_ms)
{
    if (u->refused != NULL) {
        offer_again(u);
    }
    u->now_ms = now_ms;
    start_hashes(u);
}

static bool has_runs(const struct upload *u)
{
    for (unsigned i = 0; i < UPLOAD_RUNS; i++) {
        if (u->runs[i] != NULL) {
            return true;
        }
    }
    return false;
}

bool upload_is_sending(const struct upload *u)
{
    return has_runs(u) || (u->conn != NULL && u->total > 0 &&
                           conn_unacked(u->conn) > RUN_BLOCK);
}

bool upload_is_lagging(const struct upload *u)
{
    return loop_now_ms(u->loop) - u->moved_ms >= UPLOAD_LAG_MS &&
           upload_is_sending(u);
}

bool upload_is_idle(const struct upload *u)
{
    return !has_runs(u) && u->count == 0 && u->waiting_count == 0 &&
           u->hash_job == NULL;
}

bool upload_is_between(const struct upload *u)
{
    if (u->last.length == 0) {
        return true;
    }
    if (u->count > 0) {
        return u->queue[u->head].piece != u->last.piece;
    }
    return u->last.begin + u->last.length >=
           manifest_piece_size(content_manifest(u->content), u->last.piece);
}

uint32_t upload_piece(const struct upload *u)
{
    return u->last.length > 0 ? u->last.piece : UINT32_MAX;
}

size_t upload_waiting(const struct upload *u)
{
    return u->count;
}

size_t upload_waiting_bytes(const struct upload *u)
{
    return u->queued_bytes;
}

uint32_t upload_waiting_piece(const struct upload *u, size_t i)
{
    return u->queue[(u->head + i) % UPLOAD_QUEUE].piece;
}

uint64_t upload_begun(const struct upload *u)
{
    uint64_t bytes = u->total;

    for (unsigned i = 0; i < UPLOAD_RUNS; i++) {
        bytes += u->runs[i] != NULL ? u->runs[i]->bytes : 0;
    }
    return bytes;
}

uint64_t upload_pending_on_wire(const struct upload *u)
{
    uint64_t bytes = 0;

    for (unsigned i = 0; i < UPLOAD_RUNS; i++) {
        bytes += u->runs[i] != NULL ? u->runs[i]->bytes - u->runs[i]->saved : 0;
    }
    return bytes;
}

uint64_t upload_file_bytes(const struct upload *u, uint64_t wire_bytes)
{
    return compression_file_bytes(&u->history, wire_bytes);
}

uint64_t upload_total(const struct upload *u)
{
    return u->total;
}
