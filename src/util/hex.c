/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "util/hex.h"

#include <limits.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include <openssl/evp.h>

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

/* OpenSSL counts in int, so data is encoded in parts of whole groups. */
enum { BASE64_PART = 3 * 1024 };

size_t base64_write(const void *data, size_t size, char *out)
{
    const uint8_t *from = data;

    *out = '\0';
    for (size_t at = 0; at < size; at += BASE64_PART) {
        (void)EVP_EncodeBlock((uint8_t *)out + BASE64_LENGTH(at), from + at,
                              (int)MIN(size - at, BASE64_PART));
    }
    return BASE64_LENGTH(size);
}

char *base64_encode(const void *data, size_t size)
{
    char *text = mem_alloc(BASE64_LENGTH(size) + 1);

    (void)base64_write(data, size, text);
    return text;
}

/* OpenSSL accepts spare bits, and '=' in any place. Two texts must not mean the
 * same bytes, so only the one that encoding gives is valid. */
static bool encodes_to(const uint8_t *data, size_t size, const char *text)
{
    char again[BASE64_LENGTH(BASE64_PART) + 1];
    bool is_same = true;

    for (size_t at = 0; is_same && at < size; at += BASE64_PART) {
        const size_t length =
            base64_write(data + at, MIN(size - at, BASE64_PART), again);

        is_same = memcmp(again, text + BASE64_LENGTH(at), length) == 0;
    }
    mem_wipe(again, BASE64_LENGTH(MIN(size, BASE64_PART))); /* perhaps a key */
    return is_same;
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
    if (total > max || length > INT_MAX) {
        return P2P_ETOOBIG;
    }
    data = mem_alloc(length / 4 * 3);
    if (EVP_DecodeBlock(data, (const uint8_t *)text, (int)length) <
            (int)total ||
        !encodes_to(data, total, text)) {
        free(data);
        return P2P_EINVAL;
    }
    *out = data;
    *size = total;
    return 0;
}
