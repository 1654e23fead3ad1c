/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/peer/runpool.h"

#include <stddef.h>
#include <stdlib.h>

#include "util/mem.h"

/* Hundreds of tiny items at once would take a whole run each. */
enum { UNPOOLED = RUN_BLOCK + RUN_GAP };

struct runpool {
    uint8_t *free[RUNPOOL_KEPT];
    size_t count;
};

struct runpool *runpool_new(void)
{
    return mem_calloc(1, sizeof(struct runpool));
}

void runpool_free(struct runpool *p)
{
    if (p == NULL) {
        return;
    }
    runpool_trim(p);
    free(p);
}

uint8_t *runpool_take(struct runpool *p, size_t size)
{
    if (size <= UNPOOLED) {
        return mem_alloc(size);
    }
    if (p->count > 0) {
        p->count--;
        return p->free[p->count];
    }
    return mem_alloc(RUN_ROOM);
}

void runpool_give(struct runpool *p, uint8_t *buffer, size_t size)
{
    if (buffer != NULL && size > UNPOOLED && p->count < RUNPOOL_KEPT) {
        p->free[p->count] = buffer;
        p->count++;
        return;
    }
    free(buffer);
}

void runpool_trim(struct runpool *p)
{
    while (p->count > 0) {
        p->count--;
        free(p->free[p->count]);
    }
}
