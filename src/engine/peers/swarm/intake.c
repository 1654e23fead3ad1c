/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/intake.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/merkle.h"
#include "crypto/sha256.h"
#include "engine/local/disk/disk.h"
#include "engine/local/store/content.h"
#include "engine/local/store/storage.h"
#include "engine/peers/peer/hashes.h"
#include "engine/peers/peer/runpool.h"
#include "engine/peers/swarm/intake_parts.h"
#include "engine/peers/swarm/logbook.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum {
    CACHE_LINE = 64,   /* runs begin at one */
    GATHER_MS = 1,     /* how long a short run waits for others */
    IDLE_PIECES = 256, /* that keep their leaves until they are requested */
};

static void on_logbook_finished(void *arg, int code, const char *why)
{
    struct intake *in = arg;

    in->ops->on_finished(in->arg, code, why);
}

static void on_logbook_closed(void *arg)
{
    struct intake *in = arg;

    in->ops->on_flushed(in->arg);
}

static void on_logbook_failed(void *arg, int code, const char *why)
{
    struct intake *in = arg;

    in->ops->on_write_failed(in->arg, code, why);
}

static void on_logbook_lost(void *arg, const struct bitfield *pieces)
{
    struct intake *in = arg;
    struct intake_piece *ld;
    size_t cursor = 0;

    while ((ld = map_next(in->loads, &cursor, NULL, NULL)) != NULL) {
        ld->is_lost |= ld->whole_busy;
        for (uint32_t i = 0; i < ld->run_count; i++) {
            ld->is_lost |= (ld->runs[i].good | ld->runs[i].busy) != 0;
        }
    }
    for (uint32_t i = bitfield_next_set(pieces, 0); i != BITFIELD_NONE;
         i = bitfield_next_set(pieces, i + 1)) {
        if (bitfield_test(content_verified(in->content), i)) {
            in->ops->on_lost(in->arg, i);
        }
    }
}

static const struct logbook_ops logbook_calls = {
    .on_lost = on_logbook_lost,
    .on_failed = on_logbook_failed,
    .on_finished = on_logbook_finished,
    .on_closed = on_logbook_closed,
};

static void submit_gathered(void *arg);

struct intake *intake_new(const struct intake_setup *setup)
{
    struct intake *in = mem_calloc(1, sizeof *in);
    struct logbook_setup logbook = {.loop = setup->loop,
                                    .port = setup->port,
                                    .content = setup->content,
                                    .ops = &logbook_calls,
                                    .arg = in};

    in->loop = setup->loop;
    in->port = setup->port;
    in->content = content_ref(setup->content);
    in->m = content_manifest(in->content);
    in->pool = setup->pool;
    in->ops = setup->ops;
    in->arg = setup->arg;
    in->loads = map_new();
    in->timer = timer_new(in->loop, submit_gathered, in);
    in->logbook = logbook_new(&logbook);
    return in;
}

/* ---- Buffers ----------------------------------------------------------- */

static size_t buffer_size(const struct intake *in)
{
    return in->m->size <= RUN_BLOCK && in->m->piece_count == 1 ? RUN_BLOCK
                                                               : RUN_BYTES;
}

static void buffer_release(struct intake *in, struct intake_buffer *b)
{
    if (b == NULL) {
        return;
    }
    b->holders--;
    if (b->holders == 1 && b == in->open) {
        in->open = NULL;
        b->holders = 0;
    }
    if (b->holders == 0) {
        runpool_give(in->pool, b->data, buffer_size(in));
        free(b);
        in->buffers--;
    }
}

/* Room for `size` bytes, in *out, which is held for the caller. */
static uint8_t *take_room(struct intake *in, size_t size,
                          struct intake_buffer **out)
{
    struct intake_buffer *b = in->open;
    uint8_t *at;

    if (b == NULL || size > buffer_size(in) - b->used) {
        b = mem_calloc(1, sizeof *b);
        in->buffers++;
        b->data = runpool_take(in->pool, buffer_size(in));
        if (size < buffer_size(in)) {
            struct intake_buffer *old = in->open;

            in->open = b;
            b->holders = 1;
            buffer_release(in, old);
        }
    }
    at = b->data + b->used;
    b->used += (size + CACHE_LINE - 1) / CACHE_LINE * CACHE_LINE;
    b->holders++;
    *out = b;
    return at;
}

static uint32_t run_size(const struct intake_piece *ld, uint32_t run)
{
    uint32_t left = ld->size - run * RUN_BYTES;

    return left < RUN_BYTES ? left : RUN_BYTES;
}

static void run_take_room(struct intake *in, struct intake_piece *ld,
                          uint32_t run)
{
    struct run *r = &ld->runs[run];

    r->data = take_room(in, run_size(ld, run), &r->buffer);
}

static void piece_free(struct intake *in, struct intake_piece *ld)
{
    for (uint32_t i = 0; i < ld->run_count; i++) {
        buffer_release(in, ld->runs[i].buffer);
    }
    free(ld->leaves);
    free(ld);
}

static void check_drop(void *arg)
{
    struct check *c = arg;

    bitfield_free(c->reused);
    content_unref(c->content);
    free(c);
}

static void room_unref(void *arg)
{
    struct room_wait *w = arg;

    if (atomic_fetch_sub(&w->refs, 1) == 1) {
        free(w);
    }
}

void intake_free(struct intake *in)
{
    size_t cursor = 0;
    struct intake_piece *ld;

    if (in == NULL) {
        return;
    }
    timer_free(in->timer);
    if (in->room_wait != NULL) {
        in->room_wait->in = NULL;
        room_unref(in->room_wait);
    }
    if (in->gathered != NULL) {
        check_drop(in->gathered);
    }
    ld = map_next(in->loads, &cursor, NULL, NULL);
    while (ld != NULL) {
        piece_free(in, ld);
        ld = map_next(in->loads, &cursor, NULL, NULL);
    }
    map_free(in->loads, NULL);
    logbook_free(in->logbook);
    content_unref(in->content);
    free(in);
}

/* ---- Pieces ------------------------------------------------------------ */

static struct intake_piece *find(const struct intake *in, uint32_t piece)
{
    return map_get(in->loads, &piece, sizeof piece);
}

bool intake_has(const struct intake *in, uint32_t piece)
{
    return find(in, piece) != NULL;
}

bool intake_start(struct intake *in, uint32_t piece)
{
    struct intake_piece *ld = find(in, piece);
    uint32_t blocks, runs;

    if (ld != NULL) {
        return false;
    }
    blocks = hashes_block_count(in->m, piece);
    runs = (blocks + RUN_BLOCKS - 1) / RUN_BLOCKS;
    ld = mem_calloc(1, sizeof *ld + runs * sizeof ld->runs[0]);
    ld->piece = piece;
    ld->size = manifest_piece_size(in->m, piece);
    ld->blocks = blocks;
    ld->run_count = runs;
    for (uint32_t i = 0; i < runs; i++) {
        uint32_t n = blocks - i * RUN_BLOCKS;

        ld->runs[i].all = n >= RUN_BLOCKS ? 0xffff : (UINT32_C(1) << n) - 1;
    }
    ld->leaves = mem_calloc(blocks, sizeof *ld->leaves);
    ld->parts = hashes_request_count(in->m, piece);
    if (ld->parts == 0) {
        memcpy(ld->leaves[0], manifest_piece_hash(in->m, piece), 32);
        ld->knows_leaves = true;
    }
    (void)map_put(in->loads, &piece, sizeof piece, ld);
    return true;
}

static bool is_busy(const struct intake_piece *ld)
{
    uint32_t busy = ld->whole_busy;

    for (uint32_t i = 0; i < ld->run_count; i++) {
        busy |= ld->runs[i].busy;
    }
    return busy != 0;
}

size_t intake_keep_only(struct intake *in, uint32_t piece, uint32_t giver)
{
    struct intake_piece *ld = find(in, piece);
    size_t dropped = 0;

    if (ld == NULL || ld->knows_leaves || is_busy(ld)) {
        return 0;
    }
    for (uint32_t i = 0; i < ld->blocks; i++) {
        struct run *r = &ld->runs[i / RUN_BLOCKS];
        uint32_t bit = UINT32_C(1) << (i % RUN_BLOCKS);

        if ((r->here & bit) != 0 && r->giver[i % RUN_BLOCKS] != giver) {
            r->here &= ~bit;
            dropped += RUN_BLOCK;
        }
    }
    return dropped;
}

uint32_t intake_main_giver(const struct intake *in, uint32_t piece)
{
    const struct intake_piece *ld = find(in, piece);
    uint32_t best = INTAKE_NOBODY;
    int votes = 0;

    if (ld == NULL) {
        return best;
    }
    /* The majority by the vote of Boyer and Moore; good enough for a letter. */
    for (uint32_t i = 0; i < ld->blocks; i++) {
        uint32_t g = ld->runs[i / RUN_BLOCKS].giver[i % RUN_BLOCKS];

        if (g == INTAKE_NOBODY) {
            continue; /* reused */
        }
        if (votes == 0) {
            best = g;
        }
        votes += g == best ? 1 : -1;
    }
    return best;
}

/* ---- Landing ----------------------------------------------------------- */

uint8_t *intake_land(struct intake *in, struct intake_landing *l,
                     uint32_t piece, uint32_t offset, uint32_t length)
{
    struct intake_piece *ld = find(in, piece);
    uint32_t block = offset / RUN_BLOCK;
    uint32_t bit = UINT32_C(1) << (block % RUN_BLOCKS);
    struct run *r = NULL;

    assert(l->buffer == NULL && length <= RUN_BLOCK);
    l->piece = piece;
    l->offset = offset;
    l->length = length;
    if (ld != NULL) {
        assert(offset + length <= ld->size);
        r = &ld->runs[block / RUN_BLOCKS];
    }
    if (r == NULL || ((r->taken | r->here | r->good) & bit) != 0) {
        l->at = take_room(in, RUN_BLOCK, &l->buffer); /* the place is taken */
        return l->at;
    }
    if (r->buffer == NULL) {
        run_take_room(in, ld, block / RUN_BLOCKS);
    }
    r->taken |= bit;
    r->buffer->holders++;
    l->buffer = r->buffer;
    l->at = r->data + (size_t)(block % RUN_BLOCKS) * RUN_BLOCK;
    return l->at;
}

/* Is the landing in its own place of the run's present room? */
static bool is_in_place(const struct run *r, const struct intake_landing *l)
{
    size_t at = (size_t)(l->offset / RUN_BLOCK % RUN_BLOCKS) * RUN_BLOCK;

    return r->buffer == l->buffer && l->at == r->data + at;
}

/* Another connection is writing the wanted place: leave it the old room and go
 * on in a new one with everything that is complete. */
static void evict_writers(struct intake *in, struct intake_piece *ld,
                          uint32_t run)
{
    struct run *r = &ld->runs[run];
    struct intake_buffer *old = r->buffer;
    const uint8_t *data = r->data;

    run_take_room(in, ld, run);
    memcpy(r->data, data, run_size(ld, run));
    buffer_release(in, old);
    r->taken = 0;
}

static void check_ready(struct intake *in, struct intake_piece *ld,
                        uint32_t run);

void intake_keep(struct intake *in, struct intake_landing *l, uint32_t giver)
{
    struct intake_piece *ld = find(in, l->piece);
    uint32_t block = l->offset / RUN_BLOCK;
    uint32_t bit = UINT32_C(1) << (block % RUN_BLOCKS);
    struct run *r;

    if (ld == NULL) {
        intake_discard(in, l);
        return;
    }
    r = &ld->runs[block / RUN_BLOCKS];
    if (((r->here | r->good) & bit) != 0) {
        intake_discard(in, l);
        return;
    }
    if (r->buffer == NULL) {
        run_take_room(in, ld, block / RUN_BLOCKS);
    }
    if (!is_in_place(r, l)) {
        if ((r->taken & bit) != 0) {
            evict_writers(in, ld, block / RUN_BLOCKS);
        }
        memcpy(r->data + (size_t)(block % RUN_BLOCKS) * RUN_BLOCK, l->at,
               l->length);
    }
    r->taken &= ~bit;
    r->here |= bit;
    r->giver[block % RUN_BLOCKS] = giver;
    buffer_release(in, l->buffer);
    memset(l, 0, sizeof *l);
    check_ready(in, ld, block / RUN_BLOCKS);
}

void intake_discard(struct intake *in, struct intake_landing *l)
{
    struct intake_piece *ld;
    uint32_t block = l->offset / RUN_BLOCK;

    if (l->buffer == NULL) {
        return;
    }
    ld = find(in, l->piece);
    if (ld != NULL) {
        struct run *r = &ld->runs[block / RUN_BLOCKS];

        if (r->buffer != NULL && is_in_place(r, l)) {
            r->taken &= ~(UINT32_C(1) << (block % RUN_BLOCKS));
        }
    }
    buffer_release(in, l->buffer);
    memset(l, 0, sizeof *l);
}

/* ---- Leaves ------------------------------------------------------------ */

bool intake_knows_leaves(const struct intake *in, uint32_t piece)
{
    const struct intake_piece *ld = find(in, piece);

    return ld != NULL && ld->knows_leaves;
}

bool intake_add_leaves(struct intake *in, uint32_t piece, uint32_t part,
                       const uint8_t *data, uint32_t count)
{
    struct intake_piece *ld = find(in, piece);
    uint32_t first = part * HASHES_CHUNK;
    uint32_t bit = UINT32_C(1) << part;

    if (ld == NULL || ld->knows_leaves || ld->whole_busy || part >= ld->parts ||
        (ld->part_mask & bit) != 0) {
        return false;
    }
    if (count > ld->blocks - first) {
        count = ld->blocks - first; /* the rest is padding */
    }
    memcpy(ld->leaves[first], data, (size_t)count * 32);
    ld->part_mask |= bit;
    ld->parts_known++;
    if (ld->parts_known < ld->parts) {
        return false;
    }
    ld->knows_leaves = true;
    for (uint32_t i = 0; i < ld->run_count; i++) {
        check_ready(in, ld, i);
    }
    return true;
}

/* ---- Checks ------------------------------------------------------------ */

/* Blocks [low, high) of a run that lie together. */
static bool next_span(uint32_t mask, uint32_t *low, uint32_t *high)
{
    uint32_t i = *high;

    while (i < RUN_BLOCKS && (mask >> i & 1) == 0) {
        i++;
    }
    *low = i;
    while (i < RUN_BLOCKS && (mask >> i & 1) != 0) {
        i++;
    }
    *high = i;
    return *low < *high;
}

static size_t span_bytes(const struct intake_piece *ld, uint32_t run,
                         uint32_t low, uint32_t high)
{
    uint32_t size = run_size(ld, run);
    uint32_t end = high * RUN_BLOCK < size ? high * RUN_BLOCK : size;

    return end - low * RUN_BLOCK;
}

static int write_blocks(struct check *c, const struct intake_piece *ld,
                        uint32_t run, uint32_t mask)
{
    uint32_t low = 0, high = 0;
    const uint8_t *data = ld->runs[run].data;

    while (next_span(mask, &low, &high)) {
        int rv = storage_write_next(
            content_storage(c->content), &c->dir, ld->piece,
            run * RUN_BYTES + low * RUN_BLOCK, data + low * RUN_BLOCK,
            span_bytes(ld, run, low, high), &c->err);
        if (rv < 0) {
            return rv;
        }
    }
    return 0;
}

static void compare(struct check_part *p, uint32_t block,
                    const uint8_t digest[32])
{
    const uint8_t *leaf = p->load->leaves[p->run * RUN_BLOCKS + block];

    if (memcmp(digest, leaf, 32) != 0) {
        p->bad |= UINT32_C(1) << block;
    }
}

/* The full blocks of all parts are hashed together: that is what the processor
 * does fastest. */
static void hash_parts(struct check *c)
{
    const uint8_t *leaves[RUN_BLOCKS] = {NULL};
    uint8_t digests[RUN_BLOCKS][32];
    struct check_part *part[RUN_BLOCKS];
    uint32_t block[RUN_BLOCKS];
    size_t count = 0;

    for (unsigned k = 0; k < c->part_count; k++) {
        struct check_part *p = &c->parts[k];

        for (uint32_t i = 0; p->mask >> i != 0; i++) {
            const uint8_t *data = p->load->runs[p->run].data + i * RUN_BLOCK;
            uint8_t digest[32];

            if ((p->mask >> i & 1) == 0) {
                continue;
            }
            if (span_bytes(p->load, p->run, i, i + 1) < RUN_BLOCK) {
                sha256_leaves(data, span_bytes(p->load, p->run, i, i + 1),
                              &digest);
                compare(p, i, digest);
                continue;
            }
            leaves[count] = data;
            part[count] = p;
            block[count] = i;
            count++;
        }
    }
    sha256_leaves_at(leaves, count, digests);
    for (size_t i = 0; i < count; i++) {
        compare(part[i], block[i], digests[i]);
    }
}

static void check_parts(struct check *c)
{
    hash_parts(c);
    for (unsigned k = 0; k < c->part_count; k++) {
        struct check_part *p = &c->parts[k];

        p->code = write_blocks(c, p->load, p->run, p->mask & ~p->bad);
        c->code = p->code < 0 ? p->code : c->code;
    }
}

static void check_whole(struct check *c)
{
    struct intake_piece *ld = c->whole;
    const struct manifest *m = content_manifest(c->content);
    const struct manifest_file *f;
    uint64_t offset;
    uint32_t length;
    merkle_hash root;

    for (uint32_t i = 0; i < ld->run_count; i++) {
        sha256_leaves(ld->runs[i].data, run_size(ld, i),
                      ld->leaves + i * RUN_BLOCKS);
    }
    f = manifest_piece(m, ld->piece, &offset, &length);
    merkle_piece_root((const merkle_hash *)ld->leaves, ld->blocks, f->size,
                      m->piece_length, root);
    c->matches =
        memcmp(root, manifest_piece_hash(m, ld->piece), sizeof root) == 0;
    for (uint32_t i = 0; c->matches && i < ld->run_count; i++) {
        c->code = write_blocks(c, ld, i, ld->runs[i].all);
        if (c->code < 0) {
            return;
        }
    }
}

static void check_work(void *arg)
{
    struct check *c = arg;

    c->dir = -1;
    if (c->reused != NULL) {
        int rv = storage_reuse_piece(
            content_storage(c->content), c->whole->piece, c->shifts,
            c->whole->leaves, c->whole->knows_leaves, c->reused, &c->err);

        c->has_old = rv > 0;
        c->code = rv < 0 ? rv : 0;
    } else if (c->whole != NULL) {
        check_whole(c);
    } else {
        check_parts(c);
    }
    fd_close(c->dir);
}

/* A whole piece is verified and written. */
static void piece_done(struct intake *in, struct intake_piece *ld)
{
    uint32_t piece = ld->piece;
    uint8_t(*leaves)[32] = ld->leaves;

    if (ld->is_lost) {
        (void)map_remove(in->loads, &piece, sizeof piece);
        piece_free(in, ld);
        in->ops->on_lost(in->arg, piece);
        return;
    }
    ld->leaves = NULL;
    logbook_add(in->logbook, piece, leaves, ld->blocks, ld->size);
    in->ops->on_piece(in->arg, piece);
    (void)map_remove(in->loads, &piece, sizeof piece);
    piece_free(in, ld);
}

static void release_when_verified(struct intake *in, struct intake_piece *ld,
                                  struct run *r)
{
    if (r->good == r->all || (r->here | r->taken) == 0) {
        buffer_release(in, r->buffer);
        r->buffer = NULL;
        r->taken = 0;
    }
    for (uint32_t i = 0; i < ld->run_count; i++) {
        if (ld->runs[i].good != ld->runs[i].all) {
            return;
        }
    }
    piece_done(in, ld);
}

static void run_checked(struct intake *in, const struct check_part *p)
{
    struct intake_piece *ld = p->load;
    struct run *r = &ld->runs[p->run];
    uint32_t piece = ld->piece;
    uint32_t givers[RUN_BLOCKS];

    memcpy(givers, r->giver, sizeof givers);
    r->busy = 0;
    if (p->code < 0) {
        r->here &= ~p->bad; /* the good ones wait for the disk */
        ld->failed = true;
    } else {
        r->here &= ~p->mask;
        r->good |= p->mask & ~p->bad;
        release_when_verified(in, ld, r); /* may end the piece */
    }
    for (uint32_t i = 0; i < RUN_BLOCKS; i++) {
        if ((p->bad >> i & 1) != 0) {
            in->ops->on_bad_block(in->arg, piece, p->run * RUN_BLOCKS + i,
                                  givers[i]);
        }
    }
}

/* Who gave all blocks, or nobody when they came from several. */
static uint32_t only_giver(const struct intake_piece *ld)
{
    uint32_t giver = ld->runs[0].giver[0];

    for (uint32_t i = 0; i < ld->blocks; i++) {
        if (ld->runs[i / RUN_BLOCKS].giver[i % RUN_BLOCKS] != giver) {
            return INTAKE_NOBODY;
        }
    }
    return giver;
}

/* A whole piece does not match: who gave it is told, and it is forgotten. */
static void whole_failed(struct intake *in, struct intake_piece *ld)
{
    uint32_t piece = ld->piece;
    uint32_t giver = only_giver(ld);

    (void)map_remove(in->loads, &piece, sizeof piece);
    piece_free(in, ld);
    in->ops->on_bad_piece(in->arg, piece, giver);
}

static void whole_checked(struct intake *in, const struct check *c)
{
    struct intake_piece *ld = c->whole;

    ld->whole_busy = false;
    if (c->code < 0) {
        ld->failed = true;
        return;
    }
    if (!c->matches) {
        whole_failed(in, ld);
        return;
    }
    for (uint32_t i = 0; i < ld->run_count; i++) {
        ld->runs[i].good = ld->runs[i].all;
    }
    piece_done(in, ld);
}

static void reuse_checked(struct intake *in, const struct check *c)
{
    struct intake_piece *ld = c->whole;
    uint32_t piece = ld->piece,
             count = c->code < 0 ? 0 : bitfield_count(c->reused);
    enum intake_reuse result = c->code < 0 ? INTAKE_REUSE_FAILED
                               : c->has_old && count == 0 && !ld->knows_leaves
                                   ? INTAKE_REUSE_LEAVES
                                   : INTAKE_REUSE_DONE;

    ld->whole_busy = false;
    for (uint32_t i = 0; i < ld->blocks && count > 0; i++) {
        uint32_t run = i / RUN_BLOCKS, block = i % RUN_BLOCKS;

        if (bitfield_test(c->reused, i)) {
            ld->runs[run].good |= UINT32_C(1) << block;
            ld->runs[run].giver[block] = INTAKE_NOBODY;
            ld->reused += (uint32_t)span_bytes(ld, run, block, block + 1);
        }
    }
    if (count == ld->blocks) {
        piece_done(in, ld);
    } else if (count == 0 && (!ld->knows_leaves || ld->is_lost ||
                              map_count(in->loads) > IDLE_PIECES)) {
        (void)map_remove(in->loads, &piece, sizeof piece);
        piece_free(in, ld);
    }
    in->ops->on_reused(in->arg, piece, result);
}

static void close_when_flushed(struct intake *in)
{
    if (in->flushing && in->jobs == 0) {
        logbook_close(in->logbook);
    }
}

static void check_done(void *arg)
{
    struct check *c = arg;
    struct intake *in = c->in;

    in->jobs--;
    in->backlog -= c->bytes;
    if (c->reused != NULL) {
        reuse_checked(in, c);
    } else if (c->whole != NULL) {
        whole_checked(in, c);
    }
    for (unsigned i = 0; i < c->part_count; i++) {
        run_checked(in, &c->parts[i]);
    }
    if (c->code < 0 && !in->flushing) {
        in->ops->on_write_failed(in->arg, c->code, c->err.text);
    }
    if (in->ops->on_checked != NULL) {
        in->ops->on_checked(in->arg);
    }
    check_drop(c);
    close_when_flushed(in);
}

static struct check *check_new(struct intake *in)
{
    struct check *c = mem_calloc(1, sizeof *c);

    c->in = in;
    c->content = content_ref(in->content);
    in->jobs++;
    return c;
}

static uint64_t device_of(const struct intake *in)
{
    return storage_remote_device(content_storage(in->content));
}

static void submit(struct intake *in, struct check *c)
{
    struct disk_job job = {.work = check_work,
                           .done = check_done,
                           .drop = check_drop,
                           .arg = c,
                           .class = c->reused != NULL ? DISK_BULK : DISK_NORMAL,
                           .device = device_of(in),
                           .bytes = c->bytes};

    in->backlog += c->bytes;
    disk_submit(in->port, &job);
}

static void submit_gathered(void *arg)
{
    struct intake *in = arg;
    struct check *c = in->gathered;

    if (c != NULL) {
        in->gathered = NULL;
        submit(in, c);
    }
}

static void submit_whole(struct intake *in, struct intake_piece *ld)
{
    struct check *c = check_new(in);

    c->whole = ld;
    ld->whole_busy = true;
    c->bytes = ld->size;
    submit(in, c);
}

void intake_reuse(struct intake *in, uint32_t piece,
                  const struct shiftmap *shifts)
{
    struct check *c = check_new(in);

    (void)intake_start(in, piece);
    c->whole = find(in, piece);
    c->whole->whole_busy = true;
    c->shifts = shifts;
    c->reused = bitfield_new(c->whole->blocks);
    c->whole->reused = 0; /* the blocks of an earlier try count again */
    for (uint32_t i = 0; i < c->whole->blocks; i++) {
        if (intake_has_block(in, piece, i)) {
            (void)bitfield_set(c->reused, i);
        }
    }
    submit(in, c);
}

bool intake_has_block(const struct intake *in, uint32_t piece, uint32_t block)
{
    const struct intake_piece *ld = find(in, piece);

    return ld != NULL &&
           (ld->runs[block / RUN_BLOCKS].good >> (block % RUN_BLOCKS) & 1) != 0;
}

const uint8_t *intake_leaf(const struct intake *in, uint32_t piece,
                           uint32_t block)
{
    const struct intake_piece *ld = find(in, piece);

    return ld != NULL && block < ld->blocks &&
                   intake_has_block(in, piece, block)
               ? ld->leaves[block]
               : NULL;
}

uint32_t intake_reused(const struct intake *in, uint32_t piece)
{
    return find(in, piece)->reused;
}

/* Many pieces are shorter than RUN_BLOCKS: runs that become ready soon after
 * each other go to a worker together. */
static void gather(struct intake *in, struct intake_piece *ld, uint32_t run)
{
    uint32_t mask = ld->runs[run].here;
    unsigned blocks = (unsigned)__builtin_popcount(mask);
    unsigned full = (unsigned)__builtin_popcount(
        mask & ((UINT32_C(1) << (run_size(ld, run) / RUN_BLOCK)) - 1));
    struct check *c = in->gathered;

    if (c != NULL && c->blocks + full > RUN_BLOCKS) {
        submit_gathered(in);
        c = NULL;
    }
    if (c == NULL) {
        c = check_new(in);
        in->gathered = c;
        timer_start(in->timer, GATHER_MS);
    }
    ld->runs[run].busy = mask;
    c->parts[c->part_count] =
        (struct check_part){.load = ld, .run = run, .mask = mask};
    c->part_count++;
    c->blocks += full;
    c->bytes += (size_t)blocks * RUN_BLOCK;
    if (c->blocks == RUN_BLOCKS || c->part_count == RUN_PARTS) {
        submit_gathered(in);
    }
}

/* Submit a check when a run, or the piece without leaves, is all here. */
static void check_ready(struct intake *in, struct intake_piece *ld,
                        uint32_t run)
{
    const struct run *r = &ld->runs[run];

    if (ld->failed || ld->whole_busy || in->flushing) {
        return;
    }
    if (ld->knows_leaves) {
        if (r->here != 0 && r->busy == 0 && (r->here | r->good) == r->all) {
            gather(in, ld, run);
        }
        return;
    }
    for (uint32_t i = 0; i < ld->run_count; i++) {
        if (ld->runs[i].here != ld->runs[i].all) {
            return;
        }
    }
    submit_whole(in, ld);
}

void intake_retry(struct intake *in)
{
    size_t cursor = 0;
    struct intake_piece *ld = map_next(in->loads, &cursor, NULL, NULL);

    logbook_retry(in->logbook);
    while (ld != NULL) {
        if (ld->failed) {
            ld->failed = false;
            for (uint32_t i = 0; i < ld->run_count; i++) {
                check_ready(in, ld, i);
            }
        }
        ld = map_next(in->loads, &cursor, NULL, NULL);
    }
}

void intake_unrecord(struct intake *in, uint32_t piece)
{
    logbook_remove(in->logbook, piece);
}

size_t intake_backlog(const struct intake *in)
{
    return in->backlog;
}

size_t intake_buffers(const struct intake *in)
{
    return in->buffers;
}

bool intake_is_full(const struct intake *in)
{
    return in->room_wait != NULL ||
           disk_is_full(disk_of(in->port), device_of(in));
}

static void room_work(void *arg)
{
    (void)arg;
}

static void room_done(void *arg)
{
    struct room_wait *w = arg;
    struct intake *in = w->in;

    room_unref(w);
    if (in != NULL) {
        room_unref(in->room_wait);
        in->room_wait = NULL;
        in->ops->on_room(in->arg);
    }
}

void intake_await_room(struct intake *in)
{
    struct disk_job job = {.work = room_work,
                           .done = room_done,
                           .drop = room_unref,
                           .class = DISK_URGENT,
                           .device = device_of(in),
                           .waits_for_room = true};

    if (in->room_wait == NULL) {
        in->room_wait = mem_calloc(1, sizeof *in->room_wait);
        atomic_init(&in->room_wait->refs, 2);
        in->room_wait->in = in;
        job.arg = in->room_wait;
        disk_submit(in->port, &job);
    }
}

uint32_t intake_unrecorded(const struct intake *in)
{
    return logbook_waiting(in->logbook);
}

void intake_finish(struct intake *in)
{
    logbook_finish(in->logbook);
}

void intake_flush(struct intake *in)
{
    in->flushing = true;
    close_when_flushed(in);
}
