/* SPDX-License-Identifier: MIT */
/* shiftsearch: finds the samples of a shiftmap in the old file.
 *
 * It rolls a sum over the old file until that is a wanted sample's. The next
 * samples are then expected at the same shift, so only their places are read,
 * until one is missing. Any stretch that both files share has a sample in each
 * "gap", the distance between two samples. So after many gaps without a match
 * it is enough to try every few, and an unrelated file is hardly read.
 *
 * If a long stretch is still missing from a related file, a few more passes
 * look for it everywhere, since it may be a copy of other data.
 *
 * Each match uses up a wanted sample, so no sums can cause more than linear
 * work.
 */
#ifndef P2P_ENGINE_SHIFTSEARCH_H
#define P2P_ENGINE_SHIFTSEARCH_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct shiftmap;
struct shiftsearch;

/* Reads from the old file. Returning false ends the search. */
typedef bool (*shiftsearch_read_cb)(void *arg, uint8_t *out, size_t size,
                                    uint64_t offset);

/* `map` is borrowed, and gets the results. Unless `is_everywhere`, the data of
 * samples without a sum is taken to lie in place, or shifted by the change in
 * size, and the first pass leaves out those parts of the old file. */
struct shiftsearch *shiftsearch_new(struct shiftmap *map, uint64_t old_size,
                                    bool is_everywhere);
void shiftsearch_free(struct shiftsearch *k); /* NULL is allowed */

/* Go on for some megabytes. Returns true when the search is over. */
bool shiftsearch_step(struct shiftsearch *k, shiftsearch_read_cb read_old,
                      void *arg);

/* Whether a sample has a shift other than 0 and the change in size. */
bool shiftsearch_has_moved(const struct shiftsearch *k);

#endif /* P2P_ENGINE_SHIFTSEARCH_H */
