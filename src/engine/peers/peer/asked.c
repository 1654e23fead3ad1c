/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/peer/asked.h"

#include <stdlib.h>
#include <string.h>

#include "util/mem.h"

void asked_close(struct asked *a)
{
    free(a->items);
    *a = (struct asked){0};
}

size_t asked_count(const struct asked *a)
{
    return a->end - a->first;
}

void asked_add(struct asked *a, const struct picker_block *b)
{
    size_t count = asked_count(a);

    if (a->end == a->room && a->first > 0) {
        memmove(a->items, a->items + a->first, count * sizeof *a->items);
        a->first = 0;
        a->end = count;
    }
    if (a->end == a->room) {
        a->room = a->room == 0 ? 64 : a->room * 2;
        a->items = mem_resize(a->items, a->room, sizeof *a->items);
    }
    a->items[a->end] = (struct asked_block){.block = *b};
    a->end++;
    a->expected += b->length;
}

/* Blocks mostly come in the order they were asked for, so the search ends at
 * once. */
size_t asked_find(const struct asked *a, uint32_t piece, uint32_t offset,
                  uint32_t length)
{
    for (size_t i = a->first; i < a->end; i++) {
        const struct picker_block *b = &a->items[i].block;

        if (b->offset == offset && b->piece == piece && b->length == length) {
            return i;
        }
    }
    return a->end;
}

struct asked_block asked_take(struct asked *a, size_t i)
{
    struct asked_block taken = a->items[i];

    a->expected -= taken.canceled ? 0 : taken.block.length;
    memmove(a->items + a->first + 1, a->items + a->first,
            (i - a->first) * sizeof *a->items);
    a->first++;
    if (a->first == a->end) {
        a->first = 0;
        a->end = 0;
    }
    return taken;
}
