/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/online/joined.h"

#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "util/mem.h"

enum { FIRST = 4 /* slots of the first table; a power of two */ };

/* Where the search for a swarm begins (Fibonacci hashing, Knuth 6.4). */
static uint32_t home_of(const struct joined *j, const void *swarm)
{
    uint64_t mixed = (uint64_t)(uintptr_t)swarm * UINT64_C(0x9e3779b97f4a7c15);

    return (uint32_t)(mixed >> 32) & (j->slot_count - 1);
}

/* The slot of the swarm, or the free one where it would be put. */
static struct joined_slot *find(const struct joined *j, const void *swarm)
{
    uint32_t i = home_of(j, swarm);

    while (j->slots[i].swarm != NULL && j->slots[i].swarm != swarm) {
        i = (i + 1) & (j->slot_count - 1);
    }
    return &j->slots[i];
}

void joined_close(struct joined *j)
{
    free(j->slots);
    memset(j, 0, sizeof(*j));
}

bool joined_get(const struct joined *j, const void *swarm, uint32_t *at)
{
    const struct joined_slot *s = j->count == 0 ? NULL : find(j, swarm);

    if (s == NULL || s->swarm == NULL) {
        return false;
    }
    *at = s->at;
    return true;
}

static void resize(struct joined *j, uint32_t slot_count)
{
    struct joined old = *j;

    j->slot_count = slot_count;
    j->slots = mem_calloc(j->slot_count, sizeof(*j->slots));
    for (uint32_t i = 0; i < old.slot_count; i++) {
        if (old.slots[i].swarm != NULL) {
            *find(j, old.slots[i].swarm) = old.slots[i];
        }
    }
    free(old.slots);
}

void joined_put(struct joined *j, void *swarm, uint32_t at)
{
    struct joined_slot *s;

    if ((uint64_t)(j->count + 1) * 4 > (uint64_t)j->slot_count * 3) {
        resize(j, j->slot_count == 0 ? FIRST : j->slot_count * 2);
    }
    s = find(j, swarm);
    if (s->swarm == NULL) {
        s->swarm = swarm;
        j->count++;
    }
    s->at = at;
}

/* Those behind the gap that belong before it move up, so that no search ends
 * too early. */
void joined_remove(struct joined *j, const void *swarm)
{
    uint32_t mask = j->slot_count - 1;
    struct joined_slot *s = j->count == 0 ? NULL : find(j, swarm);
    uint32_t gap;
    uint32_t i;

    if (s == NULL || s->swarm == NULL) {
        return;
    }
    gap = (uint32_t)(s - j->slots);
    for (i = (gap + 1) & mask; j->slots[i].swarm != NULL; i = (i + 1) & mask) {
        uint32_t home = home_of(j, j->slots[i].swarm);

        if (((i - home) & mask) >= ((i - gap) & mask)) {
            j->slots[gap] = j->slots[i];
            gap = i;
        }
    }
    j->slots[gap].swarm = NULL;
    j->count--;
    if (j->slot_count > FIRST && j->count < j->slot_count / 8) {
        resize(j, j->slot_count / 2);
    }
}

void *joined_next(const struct joined *j, uint32_t *cursor, uint32_t *at)
{
    while (*cursor < j->slot_count) {
        const struct joined_slot *s = &j->slots[(*cursor)++];

        if (s->swarm != NULL) {
            *at = s->at;
            return s->swarm;
        }
    }
    return NULL;
}
