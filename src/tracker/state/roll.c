/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/state/roll.h"

#include <stdint.h>
#include <stdlib.h>

#include "util/hex.h"
#include "util/mem.h"

struct roll_part {
    const void **records;
    uint32_t count;
    uint32_t capacity;
};

struct roll {
    struct roll_part parts[ROLL_PARTS];
};

struct roll *roll_new(void)
{
    return mem_calloc(1, sizeof(struct roll));
}

void roll_free(struct roll *r)
{
    for (unsigned i = 0; i < ROLL_PARTS; i++) {
        free(r->parts[i].records);
    }
    free(r);
}

/* By the first three digits. */
static struct roll_part *part_of(struct roll *r, const char *id)
{
    uint8_t start[2] = {0, 0};

    (void)hex_decode((const char[]){id[0], id[1], id[2], '0', '\0'}, start,
                     sizeof(start));
    return &r->parts[start[0] << 4 | start[1] >> 4];
}

void roll_put(struct roll *r, const char *id, const void *record)
{
    struct roll_part *p = part_of(r, id);

    if (p->count == p->capacity) {
        p->capacity += p->capacity / 2 + 1;
        p->records = mem_resize(p->records, p->capacity, sizeof(*p->records));
    }
    p->records[p->count++] = record;
}

void roll_remove(struct roll *r, const char *id, const void *record)
{
    struct roll_part *p = part_of(r, id);
    uint32_t i = 0;

    while (p->records[i] != record) {
        i++;
    }
    p->records[i] = p->records[--p->count];
}

unsigned roll_page(const struct roll *r, unsigned part, size_t least,
                   void (*cb)(void *arg, const void *record), void *arg)
{
    size_t shown = 0;

    for (; part < ROLL_PARTS && shown < least; part++) {
        const struct roll_part *p = &r->parts[part];

        for (uint32_t i = 0; i < p->count; i++) {
            cb(arg, p->records[i]);
        }
        shown += p->count;
    }
    return part;
}
