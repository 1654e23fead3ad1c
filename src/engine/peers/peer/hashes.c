/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/peer/hashes.h"

#include <assert.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/uio.h>
#include <unistd.h>

#include "crypto/merkle.h"
#include "crypto/sha256.h"
#include "engine/local/store/content.h"
#include "engine/local/store/leaves.h"
#include "engine/local/store/storage.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/mem.h"
#include "wire/manifest.h"
#include "wire/peermsg.h"

struct hashes {
    atomic_uint refs;
    struct content *content;
    const struct manifest *m;
    struct map *by_root; /* 32 bytes -> struct manifest_file; read-only */
    /* The leaves, for hashes_answer_now(); -1: no worker opened them yet. Only
     * the loop reads from it and closes it. */
    atomic_int leaves;
};

/* The tree of one file: `height` layers above the leaves in all, the piece
 * layer at `piece_height` (0 for a file of one piece: nothing lies above). */
struct hash_tree {
    const struct manifest_file *file;
    unsigned height, piece_height;
    bool is_small; /* at most one piece */
};

/* Leaves of one piece at a time, while an answer is made. */
struct cache {
    const struct hashes *h;
    int fd;
    bool is_now; /* never wait */
    uint8_t (*leaves)[32];
    uint32_t piece; /* UINT32_MAX: none yet */
    uint32_t count;
};

static unsigned log2_of(uint64_t n)
{
    return merkle_log2(merkle_width(n));
}

static uint64_t blocks_of(uint64_t bytes)
{
    return (bytes + MANIFEST_BLOCK - 1) / MANIFEST_BLOCK;
}

static struct hash_tree tree_of(const struct manifest *m,
                                const struct manifest_file *f)
{
    struct hash_tree t = {.file = f};

    t.is_small = f->piece_count <= 1;
    if (t.is_small) {
        t.height = log2_of(blocks_of(f->size));
        t.piece_height = t.height;
    } else {
        t.piece_height = log2_of(m->piece_length / MANIFEST_BLOCK);
        t.height = t.piece_height + log2_of(f->piece_count);
    }
    return t;
}

uint32_t hashes_block_count(const struct manifest *m, uint32_t piece)
{
    return (uint32_t)blocks_of(manifest_piece_size(m, piece));
}

uint32_t hashes_request_count(const struct manifest *m, uint32_t piece)
{
    uint64_t offset;
    uint32_t length;
    struct hash_tree t = tree_of(m, manifest_piece(m, piece, &offset, &length));
    uint32_t blocks = (uint32_t)blocks_of(length);

    if (t.piece_height == 0) {
        return 0;
    }
    return (blocks + HASHES_CHUNK - 1) / HASHES_CHUNK;
}

void hashes_request(const struct manifest *m, uint32_t piece, uint32_t part,
                    struct peermsg_hash_request *out)
{
    uint64_t offset;
    uint32_t length;
    const struct manifest_file *f = manifest_piece(m, piece, &offset, &length);
    struct hash_tree t = tree_of(m, f);
    uint32_t width = UINT32_C(1) << t.piece_height;
    uint32_t chunk = width < HASHES_CHUNK ? width : HASHES_CHUNK;

    memset(out, 0, sizeof *out);
    memcpy(out->root, f->root, sizeof out->root);
    out->base = 0;
    out->index = (piece - f->first_piece) * width + part * chunk;
    out->length = chunk;
    /* BEP 52: enough layers of proof to end at the piece's hash. */
    out->proof_layers = t.piece_height - 1;
}

static struct merkle_request shape_of(const struct peermsg_hash_request *r)
{
    return (struct merkle_request){.base = r->base,
                                   .index = r->index,
                                   .length = r->length,
                                   .proof_layers = r->proof_layers};
}

bool hashes_are_proved(const struct manifest *m, uint32_t piece,
                       const struct peermsg_hash_request *r,
                       const uint8_t *data, uint32_t count)
{
    struct merkle_request shape = shape_of(r);
    const uint8_t *expected = manifest_piece_hash(m, piece);
    const merkle_hash *hashes = (const void *)data;

    if (count != r->length + merkle_uncle_count(&shape)) {
        return false;
    }
    return merkle_verify(&shape, hashes, hashes + r->length, expected);
}

struct hashes *hashes_new(struct content *c)
{
    struct hashes *h = mem_calloc(1, sizeof *h);

    atomic_init(&h->refs, 1);
    h->content = content_ref(c);
    h->m = content_manifest(c);
    h->by_root = map_new();
    atomic_init(&h->leaves, -1);
    for (size_t i = 0; i < h->m->file_count; i++) {
        struct manifest_file *f = &h->m->files[i];

        if (f->size > MANIFEST_BLOCK) { /* others have no tree to ask for */
            (void)map_put(h->by_root, f->root, sizeof f->root, f);
        }
    }
    return h;
}

struct hashes *hashes_ref(struct hashes *h)
{
    atomic_fetch_add_explicit(&h->refs, 1, memory_order_relaxed);
    return h;
}

void hashes_unref(struct hashes *h)
{
    if (h == NULL ||
        atomic_fetch_sub_explicit(&h->refs, 1, memory_order_acq_rel) != 1) {
        return;
    }
    hashes_rest(h);
    map_free(h->by_root, NULL);
    content_unref(h->content);
    free(h);
}

const struct content *hashes_content(const struct hashes *h)
{
    return h->content;
}

/* Are all pieces offered whose leaves the request names? */
static bool has_pieces(const struct hashes *h, const struct hash_tree *t,
                       const struct peermsg_hash_request *r)
{
    uint32_t low, high;

    if (r->base >= t->piece_height && !t->is_small) {
        return true; /* answered from the piece layer */
    }
    low = r->index >> t->piece_height;
    high = (r->index + r->length - 1) >> t->piece_height;
    for (uint32_t i = low; i <= high && i < t->file->piece_count; i++) {
        if (!content_was_offered(h->content, t->file->first_piece + i)) {
            return false;
        }
    }
    return true;
}

bool hashes_can_answer(const struct hashes *h,
                       const struct peermsg_hash_request *r, uint32_t *cost)
{
    const struct manifest_file *f;
    struct merkle_request shape = shape_of(r);
    struct hash_tree t;

    f = map_get(h->by_root, r->root, sizeof r->root);
    if (f == NULL ||
        !merkle_request_is_valid(&shape, f->size, h->m->piece_length)) {
        return false;
    }
    t = tree_of(h->m, f);
    if (!t.is_small && f->layer == NULL) {
        return false;
    }
    /* Proofs hash the rest of the piece anew, and above the piece layer a part
     * of that layer. Who loads asks for whole pieces or large parts. */
    *cost = r->length;
    if (r->base < t.piece_height && r->length >> t.piece_height == 0) {
        *cost += ((UINT32_C(1) << t.piece_height) - r->length) / 4;
    }
    if (!t.is_small && r->base + r->proof_layers >= t.piece_height) {
        *cost += f->piece_count / 16;
    }
    return has_pieces(h, &t, r);
}

/* Read the leaves of a piece, or make them again from the data. */
static int read_leaves(struct cache *c, uint32_t piece, struct err *e)
{
    bool matches = false;
    int rv;

    if (c->is_now) {
        return leaves_read_cached(c->fd, c->h->m, piece, c->leaves) == 0
                   ? 0
                   : P2P_EAGAIN;
    }
    rv = leaves_read(c->fd, c->h->m, piece, c->leaves);
    if (rv == 0) {
        return 0;
    }
    if (rv == P2P_EVERIFY) {
        log_warn(
            "profile",
            _("The leaves file of %s was empty or corrupt, and is rebuilt"),
            c->h->m->name);
    }
    rv = storage_hash_unchecked(content_storage(c->h->content), piece,
                                c->leaves, &matches, e);
    if (rv == 0 && !matches) {
        rv = err_set(e, P2P_EVERIFY, "piece %u changed on disk", piece);
    } else if (rv == 0) {
        (void)leaves_write(c->fd, c->h->m, piece,
                           (const uint8_t(*)[32])c->leaves, c->count);
    }
    return rv;
}

/* Bring the leaves of a piece into the cache. */
static int load_leaves(struct cache *c, uint32_t piece, struct err *e)
{
    int rv;

    if (c->piece == piece) {
        return 0;
    }
    c->piece = UINT32_MAX;
    c->count = hashes_block_count(c->h->m, piece);
    rv = read_leaves(c, piece, e);
    if (rv == 0) {
        c->piece = piece;
    }
    return rv;
}

/* The node `index` at `height` layers above the leaves. */
static int node_at(struct cache *c, const struct hash_tree *t, unsigned height,
                   uint64_t index, merkle_hash out, struct err *e)
{
    uint64_t low = index << height, piece = low >> t->piece_height;
    int rv;

    if (!t->is_small && height >= t->piece_height) {
        merkle_node((const void *)t->file->layer, t->file->piece_count,
                    t->piece_height, height - t->piece_height, index, out);
        return 0;
    }
    if (piece >= t->file->piece_count) {
        merkle_pad(height, out);
        return 0;
    }
    rv = load_leaves(c, t->file->first_piece + (uint32_t)piece, e);
    if (rv == 0) {
        merkle_node((const merkle_hash *)c->leaves, c->count, 0, height,
                    (low - (piece << t->piece_height)) >> height, out);
    }
    return rv;
}

static int make_answer(struct cache *c, const struct peermsg_hash_request *r,
                       struct buf *out, struct err *e)
{
    const struct hashes *h = c->h;
    struct merkle_request shape = shape_of(r);
    uint32_t count = r->length + merkle_uncle_count(&shape);
    const struct manifest_file *f;
    merkle_hash *nodes = mem_alloc((size_t)count * sizeof *nodes);
    struct hash_tree t;
    unsigned height;
    uint64_t index;
    int rv = 0;

    assert(r->length > 0); /* hashes_can_answer() refuses others */
    c->piece = UINT32_MAX;
    c->leaves = mem_alloc((size_t)h->m->piece_length / MANIFEST_BLOCK * 32);
    f = map_get(h->by_root, r->root, sizeof r->root);
    t = tree_of(h->m, f);
    for (uint32_t i = 0; i < r->length && rv == 0; i++) {
        rv = node_at(c, &t, r->base, (uint64_t)r->index + i, nodes[i], e);
    }
    /* BEP 52: then the uncles, upwards. */
    height = r->base + merkle_log2(r->length);
    index = r->index / r->length;
    for (uint32_t i = r->length; i < count && rv == 0; i++) {
        rv = node_at(c, &t, height, index ^ 1, nodes[i], e);
        height++;
        index >>= 1;
    }
    if (rv == 0) {
        peermsg_put_hashes(out, r, (const uint8_t *)nodes, count);
    }
    free(c->leaves);
    free(nodes);
    return rv;
}

int hashes_answer(struct hashes *h, const struct peermsg_hash_request *r,
                  struct buf *out, struct err *e)
{
    struct cache c = {.h = h,
                      .fd = leaves_open(content_state_dir(h->content), h->m)};
    int rv = make_answer(&c, r, out, e);
    int none = -1;

    /* The next answers need no worker. */
    if (c.fd >= 0 && !atomic_compare_exchange_strong(&h->leaves, &none, c.fd)) {
        close(c.fd);
    }
    return rv;
}

int hashes_answer_now(struct hashes *h, const struct peermsg_hash_request *r,
                      struct buf *out)
{
    struct cache c = {.h = h, .fd = atomic_load(&h->leaves), .is_now = true};

    return c.fd < 0 ? P2P_EAGAIN : make_answer(&c, r, out, NULL);
}

/* libtorrent may ask for more than the last block has, and gets zeros. */
static bool fits_leaf(const struct cache *c, uint32_t block,
                      const struct iovec *data)
{
    uint32_t length = manifest_piece_size(c->h->m, c->piece);
    merkle_hash leaf;

    length =
        block + 1 < c->count ? MANIFEST_BLOCK : length - block * MANIFEST_BLOCK;
    if (block >= c->count || data->iov_len < length) {
        return false;
    }
    sha256_leaves(data->iov_base, length, &leaf);
    return memcmp(leaf, c->leaves[block], sizeof leaf) == 0;
}

bool hashes_read_proved(const struct hashes *h, uint32_t piece, uint32_t first,
                        struct iovec *blocks, int count)
{
    struct cache c = {.h = h,
                      .fd = leaves_open(content_state_dir(h->content), h->m),
                      .piece = UINT32_MAX,
                      .leaves =
                          mem_calloc(h->m->piece_length / MANIFEST_BLOCK, 32)};
    bool fits = load_leaves(&c, piece, NULL) == 0 &&
                storage_read_unchecked(content_storage(h->content), piece,
                                       first * MANIFEST_BLOCK, blocks, count,
                                       NULL) == 0;

    for (int i = 0; i < count && fits; i++) {
        fits = fits_leaf(&c, first + (uint32_t)i, &blocks[i]);
    }
    fd_close(c.fd);
    free(c.leaves);
    return fits;
}

void hashes_rest(struct hashes *h)
{
    fd_close(atomic_exchange(&h->leaves, -1));
}
