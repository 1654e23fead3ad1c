/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "util/hex.h"

#include <stdlib.h>
#include <string.h>

#include "util/err.h"
#include "util/mem.h"

void hex_encode(const void *data, size_t size, char *out)
{
    static const char digits[] = "0123456789abcdef";
    const uint8_t *from = data;

    for (size_t i = 0; i < size; i++) {
        *out++ = digits[from[i] >> 4];
        *out++ = digits[from[i] & 15];
    }
    *out = '\0';
}

/* One more than the value of a hexadecimal digit; 0 for other bytes. A table,
 * because trackers read hashes by the hundred thousand. */
static const uint8_t hex_values[256] = {
    ['0'] = 1,  ['1'] = 2,  ['2'] = 3,  ['3'] = 4,  ['4'] = 5,  ['5'] = 6,
    ['6'] = 7,  ['7'] = 8,  ['8'] = 9,  ['9'] = 10, ['a'] = 11, ['b'] = 12,
    ['c'] = 13, ['d'] = 14, ['e'] = 15, ['f'] = 16, ['A'] = 11, ['B'] = 12,
    ['C'] = 13, ['D'] = 14, ['E'] = 15, ['F'] = 16,
};

int hex_byte(const char *text)
{
    int high = hex_values[(uint8_t)text[0]];
    int low = high == 0 ? 0 : hex_values[(uint8_t)text[1]];

    return low == 0 ? -1 : (high - 1) << 4 | (low - 1);
}

int hex_decode(const char *text, void *out, size_t size)
{
    const uint8_t *from = (const uint8_t *)text;
    size_t length = strlen(text);
    uint8_t *to = out;

    if (length / 2 != size || length % 2 != 0) {
        return P2P_EINVAL;
    }
    for (size_t i = 0; i < length; i++) {
        if (hex_values[from[i]] == 0) {
            return P2P_EINVAL;
        }
    }
    for (size_t i = 0; i < size; i++) {
        to[i] = (uint8_t)((hex_values[from[2 * i]] - 1) << 4 |
                          (hex_values[from[2 * i + 1]] - 1));
    }
    return 0;
}

static const char base64_digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                    "abcdefghijklmnopqrstuvwxyz0123456789+/";

static char *write_group(uint32_t group, char *to)
{
    to[0] = base64_digits[group >> 18];
    to[1] = base64_digits[group >> 12 & 63];
    to[2] = base64_digits[group >> 6 & 63];
    to[3] = base64_digits[group & 63];
    return to + 4;
}

size_t base64_write(const void *data, size_t size, char *out)
{
    const uint8_t *from = data;
    char *to = out;

    for (; size >= 3; size -= 3, from += 3) {
        to = write_group(
            (uint32_t)from[0] << 16 | (uint32_t)from[1] << 8 | from[2], to);
    }
    if (size > 0) {
        to = write_group((uint32_t)from[0] << 16 |
                             (size == 2 ? (uint32_t)from[1] << 8 : 0),
                         to);
        to[-1] = '=';
        if (size == 1) {
            to[-2] = '=';
        }
    }
    return (size_t)(to - out);
}

char *base64_encode(const void *data, size_t size)
{
    char *text = mem_alloc(BASE64_LENGTH(size) + 1);

    text[base64_write(data, size, text)] = '\0';
    return text;
}

/* The value of a base64 digit, or -1. */
static int base64_value(char c)
{
    if (c >= 'A' && c <= 'Z') {
        return c - 'A';
    }
    if (c >= 'a' && c <= 'z') {
        return c - 'a' + 26;
    }
    if (c >= '0' && c <= '9') {
        return c - '0' + 52;
    }
    if (c == '+') {
        return 62;
    }
    return c == '/' ? 63 : -1;
}

/* Decode four characters of which the last `padding` are '='. */
static int decode_group(const char *text, size_t padding, uint8_t out[3])
{
    uint32_t group = 0;

    for (size_t i = 0; i < 4; i++) {
        int value = i < 4 - padding ? base64_value(text[i]) : 0;

        if (value < 0) {
            return P2P_EINVAL;
        }
        group = group << 6 | (uint32_t)value;
    }
    /* Bits that encode to nothing must be zero, or two texts would mean the
     * same bytes. */
    if ((group & ((1u << (8 * padding)) - 1)) != 0) {
        return P2P_EINVAL;
    }
    out[0] = (uint8_t)(group >> 16);
    out[1] = (uint8_t)(group >> 8);
    out[2] = (uint8_t)group;
    return 0;
}

int base64_decode(const char *text, size_t max, uint8_t **out, size_t *size)
{
    size_t length = strlen(text);
    size_t padding = 0;
    size_t total;
    uint8_t *data;

    if (length % 4 != 0) {
        return P2P_EINVAL;
    }
    if (length > 0 && text[length - 1] == '=') {
        padding = text[length - 2] == '=' ? 2 : 1;
    }
    total = length / 4 * 3 - padding;
    if (total > max) {
        return P2P_ETOOBIG;
    }
    data = mem_alloc(length / 4 * 3);
    for (size_t i = 0; i < length / 4; i++) {
        size_t here = i == length / 4 - 1 ? padding : 0;
        int rv = decode_group(text + 4 * i, here, data + 3 * i);

        if (rv < 0) {
            free(data);
            return rv;
        }
    }
    *out = data;
    *size = total;
    return 0;
}
