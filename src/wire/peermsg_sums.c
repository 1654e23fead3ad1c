/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "wire/peermsg_sums.h"

#include <assert.h>

#include "util/err.h"
#include "wire/peermsg.h"
#include "wire/peermsg_bytes.h"

enum { HEAD = 17 }; /* bytes */

static size_t count_sums(const struct peermsg_sums *s)
{
    return s->kind == PEERMSG_SUMS_ANSWER ? s->range.count : 0;
}

int peermsg_put_sums(struct buf *b, uint8_t id, const struct peermsg_sums *s)
{
    uint8_t body[HEAD + PEERMSG_SUM * PEERMSG_SUMS_MAX];

    assert(s->range.count <= PEERMSG_SUMS_MAX);
    body[0] = (uint8_t)s->kind;
    peermsg_set32(body + 1, s->range.piece);
    peermsg_set32(body + 5, s->range.block);
    peermsg_set32(body + 9, s->range.stride);
    peermsg_set32(body + 13, s->range.count);
    for (size_t i = 0; i < count_sums(s); i++) {
        uint8_t *at = body + HEAD + PEERMSG_SUM * i;

        peermsg_set32(at, (uint32_t)(s->sums[i] >> 16));
        at[4] = (uint8_t)(s->sums[i] >> 8);
        at[5] = (uint8_t)s->sums[i];
    }
    return peermsg_put_extended(b, id, body,
                                HEAD + PEERMSG_SUM * count_sums(s));
}

int peermsg_read_sums(const uint8_t *data, size_t size,
                      struct peermsg_sums *out)
{
    if (size < HEAD || data[0] > PEERMSG_SUMS_REJECT) {
        return P2P_EPROTO;
    }
    out->kind = (enum peermsg_sums_kind)data[0];
    out->range.piece = peermsg_get32(data + 1);
    out->range.block = peermsg_get32(data + 5);
    out->range.stride = peermsg_get32(data + 9);
    out->range.count = peermsg_get32(data + 13);
    if (out->range.stride == 0 || out->range.count == 0 ||
        out->range.count > PEERMSG_SUMS_MAX ||
        size != HEAD + PEERMSG_SUM * count_sums(out)) {
        return P2P_EPROTO;
    }
    for (size_t i = 0; i < count_sums(out); i++) {
        const uint8_t *at = data + HEAD + PEERMSG_SUM * i;

        out->sums[i] =
            (uint64_t)peermsg_get32(at) << 16 | (uint64_t)at[4] << 8 | at[5];
    }
    return 0;
}
