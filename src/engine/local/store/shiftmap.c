/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/store/shiftmap.h"

#include <sys/param.h>

#include "util/mem.h"
#include "util/rollsum.h"

enum {
    /* Blocks of the largest file in which each is a sample. Then 16 MiB have a
     * stride of 2, 256 MiB of 8, and 16 GiB of 58. */
    DENSE_BLOCKS = 320,
    /* Samples; beyond them a chance match causes no further hashing. */
    REACH = 8,
};

uint32_t shiftmap_stride(uint64_t size)
{
    uint32_t stride = 1;

    while ((uint64_t)stride * stride * DENSE_BLOCKS < size / ROLLSUM_WINDOW) {
        stride++;
    }
    return stride;
}

uint32_t shiftmap_count_before(uint64_t size, uint32_t stride, uint64_t offset)
{
    const uint64_t gap = (uint64_t)stride * ROLLSUM_WINDOW;
    const uint64_t end = MIN(offset, size - size % ROLLSUM_WINDOW);

    return (uint32_t)((end + gap - 1) / gap);
}

struct shiftmap *shiftmap_new(uint64_t size)
{
    const uint32_t stride = shiftmap_stride(size);
    const uint32_t count = shiftmap_count_before(size, stride, size);
    struct shiftmap *map =
        mem_calloc(1, sizeof *map + count * sizeof map->samples[0]);

    map->size = size;
    map->stride = stride;
    map->count = count;
    return map;
}

void shiftmap_set_sum(struct shiftmap *map, uint32_t sample, uint64_t sum)
{
    map->samples[sample] =
        (struct shiftmap_sample){.sum = sum, .state = SHIFTMAP_WANTED};
}

int64_t shiftmap_near(const struct shiftmap *map, uint64_t block,
                      enum shiftmap_side side, int64_t otherwise)
{
    const int64_t step = side == SHIFTMAP_AFTER ? 1 : -1;
    int64_t i;

    if (map == NULL) {
        return otherwise;
    }
    i = (int64_t)(block / map->stride);
    if (side == SHIFTMAP_AFTER && block % map->stride != 0) {
        i++;
    }
    for (int tries = 0; tries < REACH && i >= 0; tries++, i += step) {
        if (i < map->count && map->samples[i].state == SHIFTMAP_FOUND) {
            return map->samples[i].shift;
        }
    }
    return otherwise;
}
