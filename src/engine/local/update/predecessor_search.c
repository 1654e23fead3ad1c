/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/update/predecessor_search.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "engine/local/selection/selection.h"
#include "engine/local/store/zeros.h"
#include "util/bitfield.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* If sizes differ by a larger factor, comparing the files gains too little. */
enum { SIZE_FACTOR_MAX = 8 };

struct match {
    uint32_t old;    /* or DIFF_NONE */
    uint32_t pieces; /* that both files have; 0 for a guess */
};

struct pairing {
    const struct predecessor_task *t;
    struct diff *diff;
    struct match *matches; /* for each new file */
};

/* Whether the update removes or replaces old file `k`, and keeps its content
 * under no other name. */
static bool is_dropped(const struct pairing *s, uint32_t k)
{
    return choice_has(s->t->available, k) &&
           s->diff->old_files[k].content == DIFF_NONE;
}

static bool is_unpaired(const struct pairing *s, uint32_t i)
{
    return bitfield_test(s->t->wanted, i) && s->matches[i].old == DIFF_NONE;
}

static void match_roots(struct pairing *s)
{
    for (uint32_t i = 0; i < s->t->new->file_count; i++) {
        const uint32_t k = s->diff->new_files[i].content;

        s->matches[i] = (struct match){DIFF_NONE, 0};
        if (k != DIFF_NONE && is_unpaired(s, i) &&
            choice_has(s->t->available, k)) {
            s->matches[i] = (struct match){k, s->t->new->files[i].piece_count};
        }
    }
}

/* ---- By pieces ---------------------------------------------------------- */

/* Returns a map from piece hashes to the struct match of the unpaired file that
 * has the piece. Zeros, and pieces of several files, identify no file and are
 * left out. */
static struct map *index_pieces(const struct pairing *s)
{
    const struct manifest *m = s->t->new;
    struct map *owners = map_new(), *ambiguous = map_new();
    const void *hash;

    for (uint32_t i = 0; i < m->file_count; i++) {
        const struct manifest_file *f = &m->files[i];
        const uint32_t count =
            is_unpaired(s, i) ? (uint32_t)(f->size / m->piece_length) : 0;

        for (uint32_t p = f->first_piece; p < f->first_piece + count; p++) {
            const struct match *other;

            if (zeros_is_near(m, f, p)) {
                continue;
            }
            hash = manifest_piece_hash(m, p);
            other = map_put(owners, hash, MANIFEST_HASH, &s->matches[i]);
            if (other != NULL && other != &s->matches[i]) {
                (void)map_put(ambiguous, hash, MANIFEST_HASH, owners);
            }
        }
    }
    for (size_t at = 0; map_next(ambiguous, &at, &hash, NULL) != NULL;) {
        (void)map_remove(owners, hash, MANIFEST_HASH);
    }
    map_free(ambiguous, NULL);
    return owners;
}

/* Offer old file `k` to the new file that has most of its pieces. `counts` has
 * a zero for each new file, also afterwards. */
static void offer_pieces(struct pairing *s, const struct map *owners,
                         uint32_t k, uint32_t *counts)
{
    const struct manifest_file *f = &s->t->old->files[k];
    uint32_t *seen = mem_calloc(f->piece_count + 1, sizeof *seen);
    uint32_t seen_count = 0, best = 0;

    for (uint32_t p = 0; p < f->piece_count; p++) {
        const struct match *owner =
            map_get(owners, manifest_piece_hash(s->t->old, f->first_piece + p),
                    MANIFEST_HASH);

        if (owner != NULL) {
            const uint32_t i = (uint32_t)(owner - s->matches);

            seen[seen_count++] = i;
            counts[i]++;
            best = counts[i] > counts[best] ? i : best;
        }
    }
    if (counts[best] > s->matches[best].pieces) {
        s->matches[best] = (struct match){k, counts[best]};
    }
    while (seen_count > 0) {
        counts[seen[--seen_count]] = 0;
    }
    free(seen);
}

static void match_pieces(struct pairing *s)
{
    uint32_t *counts = mem_calloc(s->t->new->file_count + 1, sizeof *counts);
    struct map *owners = NULL;

    for (uint32_t k = 0; k < s->t->old->file_count; k++) {
        if (is_dropped(s, k)) {
            owners = owners != NULL ? owners : index_pieces(s);
            offer_pieces(s, owners, k, counts);
        }
    }
    map_free(owners, NULL);
    free(counts);
}

/* ---- By names and sizes ------------------------------------------------- */

struct size_entry {
    const char *name; /* only files with equal names are paired */
    uint64_t size;
    uint32_t file;
    bool is_new, is_paired;
};

struct size_list {
    struct size_entry *all;
    size_t count;
};

static uint64_t distance(uint64_t a, uint64_t b)
{
    return MAX(a, b) - MIN(a, b);
}

static bool is_comparable(uint64_t a, uint64_t b)
{
    return MAX(a, b) / SIZE_FACTOR_MAX <= MIN(a, b);
}

static int compare_candidates(const void *one, const void *other)
{
    const struct size_entry *a = one, *b = other;
    const int order = strcmp(a->name, b->name);

    if (order != 0) {
        return order;
    }
    if (a->size != b->size) {
        return a->size < b->size ? -1 : 1;
    }
    return (a->file > b->file) - (a->file < b->file);
}

static void add_candidate(struct size_list *list, const struct manifest *m,
                          uint32_t file, bool is_new)
{
    const struct manifest_file *f = &m->files[file];
    const char *slash = strrchr(f->true_path, '/');

    if (f->size > MANIFEST_BLOCK) {
        list->all[list->count++] =
            (struct size_entry){slash != NULL ? slash + 1 : f->true_path,
                                f->size, file, is_new, false};
    }
}

/* Returns the first candidate from `c` on that is of the given version and
 * unpaired, or `end`. */
static struct size_entry *next_free(struct size_entry *c,
                                    const struct size_entry *end, bool is_new)
{
    while (c < end && (c->is_paired || c->is_new != is_new)) {
        c++;
    }
    return c;
}

static size_t count_free(struct size_entry *c, const struct size_entry *end,
                         bool is_new)
{
    size_t count = 0;

    for (; (c = next_free(c, end, is_new)) < end; c++) {
        count++;
    }
    return count;
}

static void pair(struct pairing *s, struct size_entry *a, struct size_entry *b)
{
    const struct size_entry *old = a->is_new ? b : a, *new = a->is_new ? a : b;

    if (is_comparable(a->size, b->size)) {
        s->matches[new->file].old = old->file;
        a->is_paired = b->is_paired = true;
    }
}

/* Pair the candidates of a run in the order of their sizes. That is right even
 * if all have grown by more than the differences between them, as photos do
 * that get a tag. If one version has more files, those of its files are passed
 * over whose successor in the run is nearer in size. */
static void pair_run(struct pairing *s, struct size_entry *first,
                     const struct size_entry *end)
{
    const size_t old_count = count_free(first, end, false),
                 new_count = count_free(first, end, true);
    const bool has_more_new = new_count > old_count;
    uint64_t surplus = distance(old_count, new_count);
    struct size_entry *other = first;

    for (struct size_entry *c = first;
         (c = next_free(c, end, !has_more_new)) < end; c++) {
        other = next_free(other, end, has_more_new);
        for (; surplus > 0 && other->size < c->size; surplus--) {
            struct size_entry *next = next_free(other + 1, end, has_more_new);

            if (distance(next->size, c->size) > c->size - other->size) {
                break;
            }
            other = next;
        }
        pair(s, c, other++);
    }
}

/* Pair the files that are close in size first, so that an unrelated file does
 * not shift the order. Each round allows larger gaps within a run. */
static void pair_by_size(struct pairing *s, const struct size_list *list)
{
    static const uint64_t gap_divisors[] = {256, 16, 1};
    const struct size_entry *end = list->all + list->count;

    qsort(list->all, list->count, sizeof *list->all, compare_candidates);
    for (size_t i = 0; i < sizeof gap_divisors / sizeof *gap_divisors; i++) {
        struct size_entry *first = list->all;

        for (struct size_entry *c = first; c < end; c++) {
            if (c + 1 == end || strcmp(c->name, c[1].name) != 0 ||
                c[1].size - c->size > c[1].size / gap_divisors[i]) {
                pair_run(s, first, c + 1);
                first = c + 1;
            }
        }
    }
}

/* Most files are edited under their own name. So the file that is replaced is
 * the predecessor, unless another one has most of the pieces. */
static void match_paths(struct pairing *s)
{
    for (uint32_t i = 0; i < s->t->new->file_count; i++) {
        const struct manifest_file *f = &s->t->new->files[i];
        const uint32_t k = s->diff->new_files[i].at_path;

        if (k != DIFF_NONE && bitfield_test(s->t->wanted, i) &&
            is_dropped(s, k) && s->matches[i].pieces <= f->piece_count / 2 &&
            is_comparable(f->size, s->t->old->files[k].size)) {
            s->matches[i].old = k;
        }
    }
}

/* A replaced file stays a candidate: a rotated log has a successor at its old
 * path, too. */
static struct size_list list_candidates(const struct pairing *s)
{
    const struct manifest *old = s->t->old, *new = s->t->new;
    struct bitfield *used = bitfield_new((uint32_t)old->file_count);
    struct size_list list = {
        mem_calloc(old->file_count + new->file_count + 1, sizeof *list.all), 0};

    for (uint32_t i = 0; i < new->file_count; i++) {
        if (is_unpaired(s, i)) {
            add_candidate(&list, new, i, true);
        } else if (s->matches[i].pieces > 0) {
            (void)bitfield_set(used, s->matches[i].old);
        }
    }
    for (uint32_t k = 0; k < old->file_count; k++) {
        if (is_dropped(s, k) && !bitfield_test(used, k)) {
            add_candidate(&list, old, k, false);
        }
    }
    bitfield_free(used);
    return list;
}

/* The old content at a path may have got another name because the user made a
 * backup before an edit. So a guess must be nearer in size than that file. */
static void prefer_own_path(struct pairing *s, uint32_t i)
{
    const struct manifest_file *old = s->t->old->files;
    const uint64_t size = s->t->new->files[i].size;
    const uint32_t own = s->diff->new_files[i].at_path;
    const uint32_t guess = s->matches[i].old;

    if (own != DIFF_NONE && guess != DIFF_NONE &&
        choice_has(s->t->available, own) &&
        distance(old[own].size, size) <= distance(old[guess].size, size)) {
        s->matches[i].old = own;
    }
}

/* Files that kept their name in another directory are paired first. */
static void match_sizes(struct pairing *s)
{
    const struct size_list list = list_candidates(s);

    pair_by_size(s, &list);
    for (size_t i = 0; i < list.count; i++) {
        list.all[i].name = "";
    }
    pair_by_size(s, &list);
    for (size_t i = 0; i < list.count; i++) {
        if (list.all[i].is_new) {
            prefer_own_path(s, list.all[i].file);
        }
    }
    free(list.all);
}

/* ---- Results ------------------------------------------------------------ */

static struct pairing match_hashes(const struct predecessor_task *t)
{
    struct pairing s = {t, diff_new(t->old, t->new),
                        mem_calloc(t->new->file_count + 1, sizeof *s.matches)};

    match_roots(&s);
    match_pieces(&s);
    return s;
}

static uint32_t *end_search(struct pairing *s)
{
    uint32_t *result = mem_calloc(s->t->new->file_count + 1, sizeof *result);

    for (size_t i = 0; i < s->t->new->file_count; i++) {
        result[i] = s->matches[i].old;
    }
    free(s->matches);
    diff_free(s->diff);
    return result;
}

uint32_t *predecessor_find(const struct predecessor_task *t)
{
    struct pairing s = match_hashes(t);

    return end_search(&s);
}

uint32_t *predecessor_guess(const struct predecessor_task *t)
{
    struct pairing s = match_hashes(t);

    match_paths(&s);
    match_sizes(&s);
    return end_search(&s);
}
