/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "nat/chunkq.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/uio.h>

#include "util/mem.h"

enum { CHUNK_SIZE = 65536 };

struct chunkq_chunk {
    struct chunkq_chunk *next;
    size_t end; /* CHUNK_SIZE in all but the last */
    uint8_t bytes[CHUNK_SIZE];
};

uint8_t *chunkq_reserve(struct chunkq *q, size_t *room)
{
    if (q->last == NULL || q->last->end == CHUNK_SIZE) {
        struct chunkq_chunk *c = mem_alloc(sizeof *c);

        c->next = NULL;
        c->end = 0;
        *(q->last == NULL ? &q->first : &q->last->next) = c;
        q->last = c;
    }
    *room = CHUNK_SIZE - q->last->end;
    return q->last->bytes + q->last->end;
}

void chunkq_commit(struct chunkq *q, size_t size)
{
    q->last->end += size;
    q->size += size;
    if (q->size == 0) {
        chunkq_drop(q, 0);
    }
}

void chunkq_append(struct chunkq *q, const uint8_t *data, size_t size)
{
    while (size > 0) {
        size_t room;
        uint8_t *place = chunkq_reserve(q, &room);
        size_t part = MIN(room, size);

        memcpy(place, data, part);
        chunkq_commit(q, part);
        data += part;
        size -= part;
    }
}

size_t chunkq_peek(const struct chunkq *q, size_t offset, struct iovec *parts,
                   size_t max)
{
    size_t count = 0;

    offset += q->start;
    for (struct chunkq_chunk *c = q->first; c != NULL && count < max;
         c = c->next) {
        if (offset < c->end) {
            parts[count++] = (struct iovec){c->bytes + offset, c->end - offset};
        }
        offset -= MIN(offset, c->end);
    }
    return count;
}

void chunkq_drop(struct chunkq *q, size_t size)
{
    assert(size <= q->size);
    q->size -= size;
    q->start += size;
    while (q->first != NULL && q->start >= q->first->end) {
        struct chunkq_chunk *c = q->first;

        q->start -= c->end;
        q->first = c->next;
        free(c);
    }
    if (q->first == NULL) {
        q->last = NULL;
    }
}
