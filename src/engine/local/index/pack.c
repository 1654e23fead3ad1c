/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/index/pack.h"

#include <stdio.h>
#include <string.h>

#include "util/bitfield.h"
#include "util/buf.h"

enum { NUMBER_MAX = 10 /* bytes */ };

void pack_numbers(struct buf *out, const uint64_t *numbers, size_t count)
{
    uint8_t bytes[8 * NUMBER_MAX];
    size_t size = 0;

    for (size_t i = 0; i < count; i++) {
        uint64_t number = numbers[i];

        for (; number >= 0x80; number >>= 7) {
            bytes[size++] = (uint8_t)(number | 0x80);
        }
        bytes[size++] = (uint8_t)number;
        if (i + 1 == count || size + NUMBER_MAX > sizeof bytes) {
            (void)buf_append(out, bytes, size);
            size = 0;
        }
    }
}

void pack_number(struct buf *out, uint64_t number)
{
    pack_numbers(out, &number, 1);
}

void pack_bytes(struct buf *out, const void *data, size_t size)
{
    pack_number(out, size);
    if (size > 0) {
        (void)buf_append(out, data, size);
    }
}

void pack_text(struct buf *out, const char *text)
{
    pack_bytes(out, text, text != NULL ? strlen(text) + 1 : 0);
}

static void fail(struct unpack *u)
{
    u->has_failed = true;
    u->left = 0;
}

uint64_t unpack_number(struct unpack *u)
{
    uint64_t number = 0;

    for (unsigned shift = 0; shift < 64 && u->left > 0; shift += 7) {
        uint8_t byte = *u->at++;

        u->left--;
        number |= (uint64_t)(byte & 0x7f) << shift;
        if (byte < 0x80) {
            return number;
        }
    }
    fail(u);
    return 0;
}

const uint8_t *unpack_bytes(struct unpack *u, size_t *size)
{
    uint64_t count = unpack_number(u);
    const uint8_t *bytes = u->at;

    if (count > u->left) {
        fail(u);
        count = 0;
    }
    *size = (size_t)count;
    if (count > 0) {
        u->at += count;
        u->left -= count;
    }
    return bytes;
}

const char *unpack_text(struct unpack *u)
{
    size_t size;
    const uint8_t *bytes = unpack_bytes(u, &size);

    if (size > 0 && bytes[size - 1] != 0) {
        fail(u);
    }
    return size > 0 && !u->has_failed ? (const char *)bytes : NULL;
}

void unpack_into(struct unpack *u, char *out, size_t size)
{
    const char *text = unpack_text(u);

    (void)snprintf(out, size, "%s", text != NULL ? text : "");
}

void pack_bits(struct buf *out, const struct bitfield *bits)
{
    size_t size = bits != NULL ? bitfield_wire_size(bits) : 0;

    pack_number(out, size);
    if (size > 0) {
        bitfield_to_wire(bits, buf_reserve(out, size));
        buf_commit(out, size);
    }
}

struct bitfield *unpack_bits(struct unpack *u, size_t count)
{
    size_t size;
    const uint8_t *wire = unpack_bytes(u, &size);
    struct bitfield *bits = size > 0 ? bitfield_new((uint32_t)count) : NULL;

    if (bits != NULL && bitfield_from_wire(bits, wire, size) < 0) {
        bitfield_free(bits);
        u->has_failed = true;
        return NULL;
    }
    return bits;
}
