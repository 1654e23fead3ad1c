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
    struct bitfield *held;      /* due, or with a worker */
    struct bitfield *due;       /* none before `first` */
    struct bitfield *differing; /* waiting for their leaves */
    struct bitfield *scratch;
    uint32_t first, jobs;
};

void reuse_start(struct swarm *s)
{
    const struct storage *storage = content_storage(s->content);
    struct bitfield *held = bitfield_new(s->m->piece_count);
    struct reuse *r;

    for (size_t i = 0; i < s->m->file_count; i++) {
        const struct manifest_file *f = &s->m->files[i];

        for (uint32_t k = 0; k < f->piece_count; k++) {
            if (storage_has_source(storage, i) ||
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
    r->due = bitfield_new(s->m->piece_count);
    r->differing = bitfield_new(s->m->piece_count);
    r->scratch = bitfield_new(s->m->piece_count);
    bitfield_subtract(r->held, content_verified(s->content));
    if (storage_skipped(storage) != NULL) {
        bitfield_subtract(r->held, storage_skipped(storage));
    }
    bitfield_copy(r->due, r->held);
}

void reuse_free(struct swarm *s)
{
    if (s->reuse != NULL) {
        bitfield_free(s->reuse->held);
        bitfield_free(s->reuse->due);
        bitfield_free(s->reuse->differing);
        bitfield_free(s->reuse->scratch);
        free(s->reuse);
        s->reuse = NULL;
    }
}

static void make_due(struct reuse *r, uint32_t piece)
{
    (void)bitfield_set(r->held, piece);
    (void)bitfield_set(r->due, piece);
    r->first = piece < r->first ? piece : r->first;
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
