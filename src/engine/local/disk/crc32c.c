/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/disk/crc32c.h"

#include <pthread.h>
#include <string.h>

#if defined(__GNUC__) && defined(__x86_64__)
#define HAS_INSTRUCTION 1

__attribute__((target("sse4.2"))) static uint32_t
add_words(uint32_t crc, const uint8_t *from, size_t count)
{
    for (uint64_t word; count-- > 0; from += sizeof word) {
        memcpy(&word, from, sizeof word);
        crc = (uint32_t)__builtin_ia32_crc32di(crc, word);
    }
    return crc;
}
#endif

/* table[n]: a byte that n more bytes follow ("slicing by 8"). */
static uint32_t table[8][256];
static pthread_once_t once = PTHREAD_ONCE_INIT;

static void make_table(void)
{
    uint32_t i;
    int bit;

    for (i = 0; i < 256; i++) {
        uint32_t value = i;

        for (bit = 0; bit < 8; bit++) {
            value = (value >> 1) ^ (value & 1 ? UINT32_C(0x82f63b78) : 0);
        }
        table[0][i] = value;
    }
    for (i = 256; i < 8 * 256; i++) {
        uint32_t before = table[i / 256 - 1][i % 256];

        table[i / 256][i % 256] = (before >> 8) ^ table[0][before & 0xff];
    }
}

uint32_t crc32c(uint32_t crc, const void *data, size_t size)
{
    const uint8_t *from = data;

    pthread_once(&once, make_table);
    crc = ~crc;
#ifdef HAS_INSTRUCTION
    if (__builtin_cpu_supports("sse4.2")) {
        crc = add_words(crc, from, size / 8);
        from += size - size % 8;
        size %= 8;
    }
#endif
    for (; size >= 8; size -= 8, from += 8) {
        crc = table[7][(crc ^ from[0]) & 0xff] ^
              table[6][((crc >> 8) ^ from[1]) & 0xff] ^
              table[5][((crc >> 16) ^ from[2]) & 0xff] ^
              table[4][(crc >> 24) ^ from[3]] ^ table[3][from[4]] ^
              table[2][from[5]] ^ table[1][from[6]] ^ table[0][from[7]];
    }
    while (size-- > 0) {
        crc = (crc >> 8) ^ table[0][(crc ^ *from++) & 0xff];
    }
    return ~crc;
}
