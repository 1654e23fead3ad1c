/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/reuse.h"

#include <stdlib.h>

#include "engine/local/store/content.h"
#include "engine/local/store/storage.h"
#include "engine/local/store/zeros.h"
#include "engine/peers/swarm/hash_requests.h"
#include "engine/peers/swarm/swarm_parts.h"
#include "util/bitfield.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum {
    REUSE_JOBS = 4,
    /* Requests for leaves under way: few enough that a slow line answers
     * within LEAF_WAIT_MS. */
    ASKED_BYTES = 16 * 1024 * 1024, /* of their pieces */
    ASKED_LEAST = 2,
    ASKED_MOST = 32,
};

struct reuse {
    struct bitfield *held;      /* waiting, due, or with a worker */
    struct bitfield *waiting;   /* for their first twin */
    struct bitfield *due;       /* none before `first` */
    struct bitfield *differing; /* waiting for their leaves */
    struct bitfield *scratch;
    uint32_t first, jobs;
    uint64_t waiting_bytes;
    const uint32_t *twins; /* of storage_find_twins() */
    uint32_t *next_twin;   /* by file, beginning at the first; 0: no more */
};

static void make_due(struct reuse *r, uint32_t piece)
{
    (void)bitfield_set(r->held, piece);
    (void)bitfield_set(r->due, piece);
    r->first = piece < r->first ? piece : r->first;
}

static void set_waiting(struct swarm *s, uint32_t piece, bool waits)
{
    const uint32_t length = manifest_piece_size(s->m, piece);

    if (waits) {
        (void)bitfield_set(s->reuse->waiting, piece);
        s->reuse->waiting_bytes += length;
    } else {
        bitfield_clear(s->reuse->waiting, piece);
        s->reuse->waiting_bytes -= length;
    }
}

uint64_t reuse_twin_bytes(const struct swarm *s)
{
    return s->reuse != NULL ? s->reuse->waiting_bytes : 0;
}

/* The same piece of the first equal file. */
static uint32_t first_twin(const struct swarm *s, uint32_t piece)
{
    const struct manifest_file *f =
        manifest_piece(s->m, piece, &(uint64_t){0}, &(uint32_t){0});

    return s->m->files[s->reuse->twins[f - s->m->files]].first_piece +
           (piece - f->first_piece);
}

static void hold_twins(struct swarm *s)
{
    struct reuse *r = s->reuse;
    const struct bitfield *verified = content_verified(s->content);

    r->next_twin = mem_calloc(s->m->file_count, sizeof *r->next_twin);
    for (uint32_t i = 0; i < s->m->file_count; i++) {
        const struct manifest_file *f = &s->m->files[i],
                                   *first = &s->m->files[r->twins[i]];

        if (f != first) {
            r->next_twin[i] = r->next_twin[r->twins[i]];
            r->next_twin[r->twins[i]] = i;
        }
        for (uint32_t k = 0; f != first && k < f->piece_count; k++) {
            if (!bitfield_test(verified, first->first_piece + k) &&
                bitfield_test(r->due, f->first_piece + k)) {
                bitfield_clear(r->due, f->first_piece + k);
                set_waiting(s, f->first_piece + k, true);
            }
        }
    }
}

void reuse_start(struct swarm *s)
{
    struct storage *storage = content_storage(s->content);
    const uint32_t *twins = storage_find_twins(storage);
    struct bitfield *held = bitfield_new(s->m->piece_count);
    struct reuse *r;

    for (size_t i = 0; i < s->m->file_count; i++) {
        const struct manifest_file *f = &s->m->files[i];

        for (uint32_t k = 0; k < f->piece_count; k++) {
            if (storage_has_source(storage, i) ||
                (twins != NULL && twins[i] != i) ||
                zeros_is_near(s->m, f, f->first_piece + k)) {
                (void)bitfield_set(held, f->first_piece + k);
            }
        }
    }
    if (bitfield_count(held) == 0) {
        bitfield_free(held);
        return;
    }
    r = s->reuse = mem_calloc(1, sizeof *r);
    r->held = held;
    r->twins = twins;
    r->waiting = bitfield_new(s->m->piece_count);
    r->due = bitfield_new(s->m->piece_count);
    r->differing = bitfield_new(s->m->piece_count);
    r->scratch = bitfield_new(s->m->piece_count);
    bitfield_subtract(r->held, content_verified(s->content));
    if (storage_skipped(storage) != NULL) {
        bitfield_subtract(r->held, storage_skipped(storage));
    }
    bitfield_copy(r->due, r->held);
    if (twins != NULL) {
        hold_twins(s);
    }
}

void reuse_free(struct swarm *s)
{
    if (s->reuse != NULL) {
        bitfield_free(s->reuse->held);
        bitfield_free(s->reuse->due);
        bitfield_free(s->reuse->waiting);
        free(s->reuse->next_twin);
        bitfield_free(s->reuse->differing);
        bitfield_free(s->reuse->scratch);
        free(s->reuse);
        s->reuse = NULL;
    }
}

void reuse_work(struct swarm *s)
{
    struct reuse *r = s->reuse;

    while (r->jobs < REUSE_JOBS && bitfield_count(r->due) > 0) {
        r->first = bitfield_next_set(r->due, r->first);
        bitfield_clear(r->due, r->first);
        r->jobs++;
        intake_reuse(s->intake, r->first);
    }
}

void reuse_done(struct swarm *s, uint32_t piece, enum intake_reuse result)
{
    struct reuse *r = s->reuse;

    r->jobs--;
    bitfield_clear(r->held, piece);
    if (result == INTAKE_REUSE_LEAVES) {
        (void)bitfield_set(r->differing, piece);
    } else if (result == INTAKE_REUSE_FAILED) {
        make_due(r, piece);
    }
}

void reuse_verified(struct swarm *s, uint32_t piece)
{
    struct reuse *r = s->reuse;
    const struct manifest_file *f;

    if (bitfield_count(r->waiting) == 0 || first_twin(s, piece) != piece) {
        return;
    }
    f = manifest_piece(s->m, piece, &(uint64_t){0}, &(uint32_t){0});
    for (uint32_t i = r->next_twin[f - s->m->files]; i != 0;
         i = r->next_twin[i]) {
        const uint32_t twin =
            s->m->files[i].first_piece + (piece - f->first_piece);

        if (bitfield_test(r->waiting, twin)) {
            set_waiting(s, twin, false);
            make_due(r, twin);
        }
    }
}

uint32_t reuse_piece_to_request(const struct swarm *s, uint32_t piece)
{
    return s->reuse != NULL && bitfield_test(s->reuse->waiting, piece)
               ? first_twin(s, piece)
               : piece;
}

void reuse_release_range(struct swarm *s, uint32_t from, uint32_t end)
{
    struct reuse *r = s->reuse;

    for (uint32_t k = from; k < end && k < s->m->piece_count; k++) {
        if (bitfield_test(r->waiting, k)) {
            set_waiting(s, k, false);
            bitfield_clear(r->held, k);
        }
    }
}

void reuse_release_twins(struct swarm *s)
{
    struct reuse *r = s->reuse;

    for (uint32_t i = 0; bitfield_count(r->waiting) > 0 && i < s->slots; i++) {
        const struct member *m = s->members[i];
        const struct bitfield *have =
            m != NULL && m->in_picker ? peer_have(m->peer) : NULL;

        if (have == NULL || bitfield_is_full(have)) {
            continue;
        }
        for (uint32_t k = bitfield_next_set(r->waiting, 0); k != BITFIELD_NONE;
             k = bitfield_next_set(r->waiting, k + 1)) {
            if (bitfield_test(have, k) &&
                !bitfield_test(have, first_twin(s, k))) {
                reuse_release_range(s, k, k + 1);
            }
        }
    }
}

static bool may_ask(const struct swarm *s)
{
    return s->leaf_count < ASKED_LEAST ||
           (s->leaf_count < ASKED_MOST &&
            s->leaf_count * s->m->piece_length < ASKED_BYTES);
}

void reuse_ask_leaves(struct swarm *s, struct member *m)
{
    struct reuse *r = s->reuse;
    const struct bitfield *have = peer_have(m->peer);

    if (m->refuses_hashes || bitfield_count(r->differing) == 0 || !may_ask(s)) {
        return;
    }
    bitfield_copy(r->scratch, have);
    bitfield_subtract(r->scratch, r->differing);
    for (uint32_t i = bitfield_next_missing(r->scratch, have, 0);
         i != BITFIELD_NONE && may_ask(s);
         i = bitfield_next_missing(r->scratch, have, i + 1)) {
        (void)intake_start(s->intake, i);
        if (!hash_requests_send(s, m, i)) {
            return;
        }
    }
}

const struct bitfield *reuse_mask(struct swarm *s, const struct member *m,
                                  const struct bitfield *offer)
{
    struct reuse *r = s->reuse;

    if (bitfield_count(r->held) + bitfield_count(r->differing) == 0) {
        return offer;
    }
    bitfield_copy(r->scratch, offer);
    bitfield_subtract(r->scratch, r->held);
    if (!m->refuses_hashes) {
        bitfield_subtract(r->scratch, r->differing);
    }
    return r->scratch;
}

void reuse_give_up(struct swarm *s, uint32_t piece)
{
    bitfield_clear(s->reuse->differing, piece);
}

bool reuse_take_leaves(struct swarm *s, uint32_t piece)
{
    if (!bitfield_test(s->reuse->differing, piece)) {
        return false;
    }
    bitfield_clear(s->reuse->differing, piece);
    make_due(s->reuse, piece);
    return true;
}
