/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/store/shiftsearch.h"

#include <stdlib.h>
#include <sys/param.h>

#include "engine/local/store/shiftmap.h"
#include "util/mem.h"
#include "util/rollsum.h"

enum {
    WINDOW = ROLLSUM_WINDOW,
    ROLL_MOST = 256 * 1024,       /* offsets that are tried with one read */
    STEP_BYTES = 8 * 1024 * 1024, /* read by one step, roughly */
    PATIENT_GAPS = 8,             /* without a match, before any is skipped */
    SKIP_MOST = 16,               /* gaps */
    EXTRA_PASSES = 3,             /* each finds one more copy of a stretch */
    FILTER_BITS = 64,             /* for each wanted sum, at least */
};

#define NO_SAMPLE UINT32_MAX

struct shiftsearch_entry {
    uint64_t sum;
    uint32_t sample;
    uint32_t taken; /* in the first of equal sums: so many of them are found */
};

struct shiftsearch {
    struct shiftmap *map;
    int64_t gap;    /* bytes from one sample to the next */
    int64_t change; /* the old size minus the new one */
    int64_t limit;  /* a window of the old file begins before this offset */
    bool is_everywhere, has_failed;
    /* Sorted, since a peer could choose sums that collide in a hash table. */
    struct shiftsearch_entry *index;
    uint32_t index_count;
    uint8_t *filter; /* a bit for the high bits of each sum in `index` */
    unsigned filter_shift;
    uint32_t next_run; /* the samples before it have had their range */
    int64_t at, end;   /* the offsets of the range that are left to try */
    int64_t missed;    /* offsets that were tried since the last match */
    uint32_t followed; /* the sample whose successor is expected */
    unsigned extra_passes;
    bool is_promising; /* another pass may find more */
    shiftsearch_read_cb read_old;
    void *arg;
    size_t step_bytes;
    uint8_t data[ROLL_MOST + WINDOW];
};

static int compare_entries(const void *left, const void *right)
{
    const struct shiftsearch_entry *a = left, *b = right;

    if (a->sum != b->sum) {
        return a->sum < b->sum ? -1 : 1;
    }
    return (a->sample > b->sample) - (a->sample < b->sample);
}

static void make_index(struct shiftsearch *k)
{
    unsigned bits = 16;

    k->index = mem_calloc(k->map->count + 1, sizeof *k->index);
    for (uint32_t i = 0; i < k->map->count; i++) {
        if (k->map->samples[i].state == SHIFTMAP_WANTED) {
            k->index[k->index_count++] = (struct shiftsearch_entry){
                .sum = k->map->samples[i].sum, .sample = i};
        }
    }
    qsort(k->index, k->index_count, sizeof *k->index, compare_entries);
    while (((size_t)1 << bits) / FILTER_BITS < k->index_count) {
        bits++;
    }
    k->filter = mem_calloc(((size_t)1 << bits) / 8, 1);
    k->filter_shift = ROLLSUM_BITS - bits;
    for (uint32_t i = 0; i < k->index_count; i++) {
        const uint64_t bit = k->index[i].sum >> k->filter_shift;

        k->filter[bit / 8] |= (uint8_t)(1 << bit % 8);
    }
}

struct shiftsearch *shiftsearch_new(struct shiftmap *map, uint64_t old_size,
                                    bool is_everywhere)
{
    struct shiftsearch *k = mem_calloc(1, sizeof *k);

    k->map = map;
    k->gap = (int64_t)map->stride * WINDOW;
    k->change = (int64_t)old_size - (int64_t)map->size;
    k->limit = (int64_t)old_size - WINDOW + 1;
    k->is_everywhere = is_everywhere;
    k->followed = NO_SAMPLE;
    make_index(k);
    /* Most samples need no sum, so the files are related. */
    k->is_promising = k->index_count < map->count / 2;
    return k;
}

void shiftsearch_free(struct shiftsearch *k)
{
    if (k != NULL) {
        free(k->index);
        free(k->filter);
        free(k);
    }
}

static bool read_data(struct shiftsearch *k, int64_t offset, size_t size)
{
    k->step_bytes += size;
    k->has_failed |= !k->read_old(k->arg, k->data, size, (uint64_t)offset);
    return !k->has_failed;
}

static void set_found(struct shiftsearch *k, uint32_t sample, int64_t offset)
{
    k->map->samples[sample].state = SHIFTMAP_FOUND;
    k->map->samples[sample].shift = offset - sample * k->gap;
}

static int64_t old_offset(const struct shiftsearch *k, uint32_t sample)
{
    return sample * k->gap + k->map->samples[sample].shift;
}

static bool lies_at(struct shiftsearch *k, uint32_t sample, int64_t offset)
{
    if (offset < 0 || offset >= k->limit || !read_data(k, offset, WINDOW)) {
        return false;
    }
    return rollsum_value(rollsum_start(k->data)) == k->map->samples[sample].sum;
}

/* The first sample with this sum that is still wanted, or NO_SAMPLE. */
static uint32_t find_wanted(struct shiftsearch *k, uint64_t sum)
{
    uint32_t low = 0, high = k->index_count;

    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;

        if (k->index[middle].sum < sum) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    for (uint32_t i = low + k->index[low].taken;
         i < k->index_count && k->index[i].sum == sum; i++) {
        if (k->map->samples[k->index[i].sample].state == SHIFTMAP_WANTED) {
            return k->index[i].sample;
        }
        k->index[low].taken++;
    }
    return NO_SAMPLE;
}

static void take_match(struct shiftsearch *k, uint32_t sample, int64_t offset)
{
    set_found(k, sample, offset);
    k->followed = sample;
    k->at = offset + WINDOW;
    k->missed = 0;
    k->is_promising = true;
}

/* The samples before a match may lie in gaps that were skipped. */
static void look_back(struct shiftsearch *k, uint32_t sample)
{
    for (int tries = 0; tries < 2 * SKIP_MOST && sample > 0; tries++) {
        const int64_t offset = old_offset(k, sample) - k->gap;

        sample--;
        if (k->map->samples[sample].state != SHIFTMAP_WANTED ||
            !lies_at(k, sample, offset)) {
            return;
        }
        set_found(k, sample, offset);
    }
}

/* This also corrects a sample that was found at an earlier copy of its data. */
static void follow(struct shiftsearch *k)
{
    const uint32_t next = k->followed + 1;
    const int64_t offset = old_offset(k, k->followed) + k->gap;

    k->followed = NO_SAMPLE;
    if (next < k->map->count &&
        k->map->samples[next].state != SHIFTMAP_NO_SUM &&
        lies_at(k, next, offset)) {
        take_match(k, next, offset);
    }
}

/* Try the first `count` offsets of `data`. Returns the first at which a wanted
 * sample lies, or `count`. */
static size_t find_in_data(struct shiftsearch *k, size_t count,
                           uint32_t *sample)
{
    const uint8_t *filter = k->filter;
    const unsigned shift = k->filter_shift;
    uint64_t state = rollsum_start(k->data);
    uint64_t unwanted = UINT64_MAX; /* spares the lookups in a run of zeros */

    for (size_t i = 0; i < count; i++) {
        const uint64_t sum = rollsum_value(state), bit = sum >> shift;

        if ((filter[bit / 8] >> bit % 8 & 1) != 0 && sum != unwanted) {
            *sample = find_wanted(k, sum);
            if (*sample != NO_SAMPLE) {
                return i;
            }
            unwanted = sum;
        }
        state = rollsum_roll(state, k->data[i], k->data[i + WINDOW]);
    }
    return count;
}

static void roll(struct shiftsearch *k)
{
    const int64_t in_gap = k->gap - k->missed % k->gap;
    const size_t count = (size_t)MIN(MIN(in_gap, k->end - k->at), ROLL_MOST);
    uint32_t sample = NO_SAMPLE;
    size_t tried;

    if (!read_data(k, k->at, count + WINDOW - 1)) {
        return;
    }
    tried = find_in_data(k, count, &sample);
    k->at += (int64_t)tried;
    k->missed += (int64_t)tried;
    if (tried < count) {
        take_match(k, sample, k->at);
        look_back(k, sample);
    } else if (k->missed % k->gap == 0 && k->missed / k->gap > PATIENT_GAPS) {
        k->at +=
            k->gap * MIN((k->missed / k->gap - PATIENT_GAPS) / 2, SKIP_MOST);
    }
}

/* The first sample from `from` on that has a sum, or that has none. */
static uint32_t next_sample(const struct shiftmap *map, uint32_t from,
                            bool has_sum)
{
    while (from < map->count &&
           (map->samples[from].state != SHIFTMAP_NO_SUM) != has_sum) {
        from++;
    }
    return from;
}

/* Go on to where the old data of the next run of samples with sums may lie.
 * Returns false if there is no further run. */
static bool begin_range(struct shiftsearch *k)
{
    const uint32_t first = next_sample(k->map, k->next_run, true);

    if (first == k->map->count) {
        return false;
    }
    k->next_run = next_sample(k->map, first, false);
    k->missed = 0;
    k->end = k->limit;
    if (!k->is_everywhere) {
        k->at = MAX(k->at, first * k->gap - k->gap + MIN(k->change, 0));
        k->end = MIN(k->end, (k->next_run + 1) * k->gap + MAX(k->change, 0));
    }
    return true;
}

/* The new file may repeat a block more often than the old one. */
static void find_repeats(struct shiftsearch *k)
{
    for (uint32_t i = 1; i < k->index_count; i++) {
        const struct shiftsearch_entry *a = &k->index[i - 1], *b = &k->index[i];

        if (a->sum == b->sum &&
            k->map->samples[a->sample].state == SHIFTMAP_FOUND &&
            k->map->samples[b->sample].state == SHIFTMAP_WANTED) {
            set_found(k, b->sample, old_offset(k, a->sample));
        }
    }
}

/* Whether enough samples in a row are wanted for a pass that skips to meet one.
 */
static bool lacks_long_stretch(const struct shiftmap *map)
{
    uint32_t run = 0;

    for (uint32_t i = 0; i < map->count && run < SKIP_MOST; i++) {
        run = map->samples[i].state == SHIFTMAP_WANTED ? run + 1 : 0;
    }
    return run == SKIP_MOST;
}

/* A pass finds old data only once, and only in its ranges, but the new file may
 * have further copies of it. Returns false if the search is over. */
static bool begin_extra_pass(struct shiftsearch *k)
{
    if (!k->is_promising || k->extra_passes == EXTRA_PASSES ||
        !lacks_long_stretch(k->map)) {
        return false;
    }
    k->extra_passes++;
    k->is_promising = false;
    k->at = 0;
    k->end = k->limit;
    k->missed = 0;
    return true;
}

bool shiftsearch_step(struct shiftsearch *k, shiftsearch_read_cb read_old,
                      void *arg)
{
    k->read_old = read_old;
    k->arg = arg;
    k->step_bytes = 0;
    while (k->step_bytes < STEP_BYTES && !k->has_failed) {
        if (k->followed != NO_SAMPLE) {
            follow(k);
        } else if (k->at < k->end) {
            roll(k);
        } else if (!begin_range(k)) {
            find_repeats(k);
            if (!begin_extra_pass(k)) {
                return true;
            }
        }
    }
    return k->has_failed;
}

bool shiftsearch_has_moved(const struct shiftsearch *k)
{
    for (uint32_t i = 0; i < k->map->count; i++) {
        const struct shiftmap_sample *s = &k->map->samples[i];

        if (s->state == SHIFTMAP_FOUND && s->shift != 0 &&
            s->shift != k->change) {
            return true;
        }
    }
    return false;
}
