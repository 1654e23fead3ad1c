/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/reuse.h"

#include <stdlib.h>

#include "engine/local/store/content.h"
#include "engine/local/store/storage.h"
#include "engine/local/store/zeros.h"
#include "engine/peers/peer/hashes.h"
#include "engine/peers/swarm/hash_requests.h"
#include "engine/peers/swarm/search.h"
#include "engine/peers/swarm/swarm_parts.h"
#include "util/bitfield.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum {
    REUSE_JOBS = 4,
    SEARCHED_LEAST = 8 * MANIFEST_BLOCK, /* a smaller file has little to gain */
    DIFFERING_RUN = 4, /* pieces that begin a search at once */
    MISSING_LEAST = 3, /* blocks; one edit spoils two at most */
};

/* A file is searched once: NONE -> (PLANNED ->) RUNNING -> OVER. A planned
 * search begins when each piece has been hashed, to ask for few sums. */
enum reuse_search { REUSE_NONE, REUSE_PLANNED, REUSE_RUNNING, REUSE_OVER };

struct reuse_file {
    enum reuse_search search;
    struct shiftmap *shifts; /* its result, while pieces need it; or NULL */
};

struct reuse {
    struct bitfield *held;      /* waiting, due, parked, or with a worker */
    struct bitfield *waiting;   /* for their first twin */
    struct bitfield *due;       /* none before `first` */
    struct bitfield *differing; /* waiting for their leaves */
    struct bitfield *parked;    /* waiting for the search of their file */
    struct bitfield *differed;  /* a worker has found only a part, or nothing */
    struct bitfield *compared;  /* only a search could find more of them */
    struct bitfield *unguided;  /* last given to a worker without shifts */
    struct bitfield *scratch;
    struct reuse_file *files;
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
    r->parked = bitfield_new(s->m->piece_count);
    r->differed = bitfield_new(s->m->piece_count);
    r->compared = bitfield_new(s->m->piece_count);
    r->unguided = bitfield_new(s->m->piece_count);
    r->scratch = bitfield_new(s->m->piece_count);
    r->files = mem_calloc(s->m->file_count, sizeof *r->files);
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
        bitfield_free(s->reuse->parked);
        bitfield_free(s->reuse->differed);
        bitfield_free(s->reuse->compared);
        bitfield_free(s->reuse->unguided);
        bitfield_free(s->reuse->scratch);
        for (size_t i = 0; i < s->m->file_count; i++) {
            free(s->reuse->files[i].shifts);
        }
        free(s->reuse->files);
        search_free(s->search);
        s->search = NULL;
        free(s->reuse);
        s->reuse = NULL;
    }
}

static uint32_t file_of(const struct swarm *s, uint32_t piece)
{
    return (
        uint32_t)(manifest_piece(s->m, piece, &(uint64_t){0}, &(uint32_t){0}) -
                  s->m->files);
}

static uint32_t count_in(const struct bitfield *pieces,
                         const struct manifest_file *f)
{
    return bitfield_count_range(pieces, f->first_piece,
                                f->first_piece + f->piece_count);
}

static void begin_search(struct swarm *s, uint32_t file)
{
    struct reuse *r = s->reuse;
    const struct manifest_file *f = &s->m->files[file];

    if (s->search == NULL) {
        s->search = search_new(s);
    }
    for (uint32_t i = f->first_piece; i < f->first_piece + f->piece_count;
         i++) {
        if (bitfield_test(r->held, i) || bitfield_test(r->differing, i)) {
            search_want(s->search, i);
        }
    }
    r->files[file].search = REUSE_RUNNING;
    search_begin(s->search, file);
}

/* Takes `shifts`. */
static void end_search(struct swarm *s, uint32_t file, struct shiftmap *shifts)
{
    struct reuse *r = s->reuse;
    const struct manifest_file *f = &s->m->files[file];

    r->files[file] = (struct reuse_file){REUSE_OVER, shifts};
    for (uint32_t i = f->first_piece; i < f->first_piece + f->piece_count;
         i++) {
        if (!bitfield_test(r->parked, i)) {
            continue;
        }
        bitfield_clear(r->parked, i);
        if (shifts == NULL && bitfield_test(r->compared, i)) {
            bitfield_clear(r->held, i);
        } else {
            make_due(r, i);
        }
    }
}

static void work_on_searches(struct swarm *s)
{
    struct shiftmap *shifts;
    uint32_t file;

    search_ask(s->search);
    while (search_take_result(s->search, &file, &shifts)) {
        end_search(s, file, shifts);
    }
}

void reuse_work(struct swarm *s)
{
    struct reuse *r = s->reuse;

    if (s->search != NULL) {
        work_on_searches(s);
    }
    while (r->jobs < REUSE_JOBS && bitfield_count(r->due) > 0) {
        const struct reuse_file *file;

        r->first = bitfield_next_set(r->due, r->first);
        bitfield_clear(r->due, r->first);
        file = &r->files[file_of(s, r->first)];
        if (file->search == REUSE_RUNNING) {
            (void)bitfield_set(r->parked, r->first);
            continue;
        }
        if (file->shifts == NULL) {
            (void)bitfield_set(r->unguided, r->first);
        } else {
            bitfield_clear(r->unguided, r->first);
        }
        r->jobs++;
        intake_reuse(s->intake, r->first, file->shifts);
    }
}

static bool may_search(const struct swarm *s, uint32_t file)
{
    const uint32_t *twins = s->reuse->twins;

    return s->m->files[file].size >= SEARCHED_LEAST &&
           storage_has_source(content_storage(s->content), file) &&
           (twins == NULL || twins[file] == file);
}

static bool lacks_much(const struct swarm *s, uint32_t piece)
{
    uint32_t missing = 0;

    for (uint32_t i = hashes_block_count(s->m, piece); i > 0; i--) {
        missing += !intake_has_block(s->intake, piece, i - 1);
    }
    return missing >= MISSING_LEAST;
}

static bool ends_differing_run(const struct swarm *s, uint32_t file,
                               uint32_t piece)
{
    return piece + 1 - s->m->files[file].first_piece >= DIFFERING_RUN &&
           bitfield_count_range(s->reuse->differed, piece + 1 - DIFFERING_RUN,
                                piece + 1) == DIFFERING_RUN;
}

/* A worker could not complete `piece`: decide whether to search its file. */
static void consider_search(struct swarm *s, uint32_t file, uint32_t piece)
{
    struct reuse *r = s->reuse;

    if (r->files[file].search >= REUSE_RUNNING || !may_search(s, file)) {
        return;
    }
    if (ends_differing_run(s, file, piece)) {
        begin_search(s, file);
    } else if (bitfield_test(r->compared, piece) && lacks_much(s, piece)) {
        r->files[file].search = REUSE_PLANNED;
    }
}

static void take_incomplete(struct swarm *s, uint32_t file, uint32_t piece,
                            bool needs_leaves)
{
    struct reuse *r = s->reuse;
    const struct reuse_file *state = &r->files[file];

    (void)bitfield_set(r->differed, piece);
    if (!needs_leaves) {
        (void)bitfield_set(r->compared, piece);
    }
    consider_search(s, file, piece);
    if (state->search == REUSE_RUNNING ||
        (state->search == REUSE_PLANNED && !needs_leaves)) {
        (void)bitfield_set(r->parked, piece);
    } else if (state->shifts != NULL && bitfield_test(r->unguided, piece)) {
        make_due(r, piece); /* the search was quicker than the worker */
    } else {
        bitfield_clear(r->held, piece);
        if (needs_leaves) {
            (void)bitfield_set(r->differing, piece);
        }
    }
}

void reuse_done(struct swarm *s, uint32_t piece, enum intake_reuse result)
{
    struct reuse *r = s->reuse;
    const uint32_t file = file_of(s, piece);
    const struct manifest_file *f = &s->m->files[file];
    struct reuse_file *state = &r->files[file];

    r->jobs--;
    if (result == INTAKE_REUSE_FAILED) {
        make_due(r, piece);
    } else if (bitfield_test(content_verified(s->content), piece)) {
        bitfield_clear(r->held, piece);
    } else {
        take_incomplete(s, file, piece, result == INTAKE_REUSE_LEAVES);
    }
    if (state->search == REUSE_PLANNED &&
        count_in(r->held, f) == count_in(r->parked, f)) {
        begin_search(s, file);
    } else if (state->shifts != NULL &&
               count_in(r->held, f) + count_in(r->differing, f) == 0) {
        free(state->shifts);
        state->shifts = NULL;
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

void reuse_ask_leaves(struct swarm *s, struct member *m)
{
    struct reuse *r = s->reuse;
    const struct bitfield *have = peer_have(m->peer);

    if (m->refuses_hashes || bitfield_count(r->differing) == 0 ||
        !hash_requests_has_room(s)) {
        return;
    }
    bitfield_copy(r->scratch, have);
    bitfield_subtract(r->scratch, r->differing);
    for (uint32_t i = bitfield_next_missing(r->scratch, have, 0);
         i != BITFIELD_NONE && hash_requests_has_room(s);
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
