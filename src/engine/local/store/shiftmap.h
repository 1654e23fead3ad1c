/* SPDX-License-Identifier: MIT */
/* shiftmap: where the data of a new file probably lies in an old one. No I/O.
 *
 * Every so many full blocks of the new file, one is a "sample". shiftsearch.h
 * finds samples in the old file by their rolling sums. A sample's shift is its
 * old offset minus its new one, and the blocks around it have probably moved by
 * as much. The distance between samples grows with the square root of the
 * file's size: two edits between the same two samples cost the data between.
 */
#ifndef P2P_ENGINE_SHIFTMAP_H
#define P2P_ENGINE_SHIFTMAP_H

#include <stdbool.h>
#include <stdint.h>

enum shiftmap_state { SHIFTMAP_NO_SUM, SHIFTMAP_WANTED, SHIFTMAP_FOUND };

struct shiftmap_sample {
    uint64_t sum;
    int64_t shift; /* once it is found */
    enum shiftmap_state state;
};

struct shiftmap {
    uint64_t size;   /* of the new file */
    uint32_t stride; /* blocks from one sample to the next */
    uint32_t count;
    struct shiftmap_sample samples[];
};

uint32_t shiftmap_stride(uint64_t size);

/* How many samples of a file of `size` bytes begin before `offset`. */
uint32_t shiftmap_count_before(uint64_t size, uint32_t stride, uint64_t offset);

struct shiftmap *shiftmap_new(uint64_t size); /* without sums; free() */
void shiftmap_set_sum(struct shiftmap *map, uint32_t sample, uint64_t sum);

enum shiftmap_side { SHIFTMAP_BEFORE, SHIFTMAP_AFTER };

/* The shift of the nearest found sample at `block` or on one side of it.
 * Returns `otherwise` if none is near, or `map` is NULL. */
int64_t shiftmap_near(const struct shiftmap *map, uint64_t block,
                      enum shiftmap_side side, int64_t otherwise);

#endif /* P2P_ENGINE_SHIFTMAP_H */
