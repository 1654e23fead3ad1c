/* SPDX-License-Identifier: MIT */
/* The messages of peermsg.h that say which pieces a peer has. */
#include "config.h"

#include "wire/peermsg.h"

#include <stdlib.h>

#include "util/bitfield.h"
#include "util/err.h"
#include "util/mem.h"
#include "wire/peermsg_bytes.h"

enum {
    RANGE = 8, /* bytes: its first piece, and the one behind its last */
    LONG_BITFIELD = 512, /* bytes */
};

static int put_lacks(struct buf *b, uint8_t id, const struct bitfield *have)
{
    uint8_t ranges[PEERMSG_EXTENDED_MAX - RANGE] = {0};
    uint32_t first, end = 0;
    size_t size = 0;

    while ((first = bitfield_next_clear(have, end)) != BITFIELD_NONE) {
        if (size == sizeof ranges || size + RANGE >= bitfield_wire_size(have)) {
            return P2P_ETOOBIG;
        }
        end = bitfield_next_set(have, first + 1);
        end = end != BITFIELD_NONE ? end : bitfield_size(have);
        peermsg_set32(ranges + size, first);
        peermsg_set32(ranges + size + RANGE / 2, end);
        size += RANGE;
    }
    return peermsg_put_extended(b, id, ranges, size);
}

bool peermsg_has_long_bitfield(const struct bitfield *have)
{
    return bitfield_wire_size(have) > LONG_BITFIELD &&
           bitfield_count(have) > 0 && !bitfield_is_full(have);
}

int peermsg_put_pieces(struct buf *b, const struct bitfield *have, bool is_fast,
                       uint8_t lacks_id)
{
    uint8_t *bits;
    int rv;

    if (is_fast && bitfield_is_full(have)) {
        return peermsg_put_simple(b, PEERMSG_HAVE_ALL);
    }
    if (bitfield_count(have) == 0) {
        return is_fast ? peermsg_put_simple(b, PEERMSG_HAVE_NONE) : 0;
    }
    if (is_fast && lacks_id != 0 && put_lacks(b, lacks_id, have) == 0) {
        return 0;
    }
    bits = mem_alloc(bitfield_wire_size(have));
    bitfield_to_wire(have, bits);
    rv = peermsg_put_bitfield(b, bits, bitfield_wire_size(have));
    free(bits);
    return rv;
}

static int read_lacks(const uint8_t *data, size_t size, struct bitfield *have)
{
    uint32_t next = 0;

    bitfield_set_all(have);
    for (; size >= RANGE; data += RANGE, size -= RANGE) {
        const uint32_t first = peermsg_get32(data);
        const uint32_t end = peermsg_get32(data + RANGE / 2);

        if (first < next || end <= first || end > bitfield_size(have)) {
            break;
        }
        for (next = first; next < end; next++) {
            bitfield_clear(have, next);
        }
    }
    if (size > 0) {
        bitfield_clear_all(have);
        return P2P_EPROTO;
    }
    return 0;
}

int peermsg_read_pieces(const struct peermsg *m, struct bitfield *have)
{
    if (m->id == PEERMSG_HAVE_ALL) {
        bitfield_set_all(have);
    }
    return m->id == PEERMSG_BITFIELD
               ? bitfield_from_wire(have, m->data, m->size)
           : m->id == PEERMSG_EXTENDED ? read_lacks(m->data, m->size, have)
                                       : 0;
}
