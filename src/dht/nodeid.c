/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "dht/nodeid.h"

#include <string.h>

static uint32_t crc32c_of_word(uint32_t word)
{
    uint32_t crc = UINT32_MAX;

    for (int shift = 24; shift >= 0; shift -= 8) {
        crc ^= (word >> shift) & 0xff;
        for (int bit = 0; bit < 8; bit++) {
            crc = (crc >> 1) ^ (crc & 1 ? UINT32_C(0x82f63b78) : 0);
        }
    }
    return ~crc;
}

void nodeid_secure(struct nodeid *id, const uint8_t ip[4])
{
    uint32_t address = (uint32_t)ip[0] << 24 | (uint32_t)ip[1] << 16 |
                       (uint32_t)ip[2] << 8 | ip[3];
    uint32_t r = id->bytes[NODEID_SIZE - 1] & 7;
    uint32_t crc = crc32c_of_word((address & 0x030f3fff) | r << 29);

    id->bytes[0] = (uint8_t)(crc >> 24);
    id->bytes[1] = (uint8_t)(crc >> 16);
    id->bytes[2] = (uint8_t)(((crc >> 8) & 0xf8) | (id->bytes[2] & 7));
}

bool nodeid_is_secure(const struct nodeid *id, const uint8_t ip[4])
{
    struct nodeid secure = *id;

    nodeid_secure(&secure, ip);
    return memcmp(secure.bytes, id->bytes, NODEID_SIZE) == 0;
}

bool nodeid_is_nearer(const struct nodeid *target, const struct nodeid *a,
                      const struct nodeid *b)
{
    for (int i = 0; i < NODEID_SIZE; i++) {
        if (a->bytes[i] != b->bytes[i]) {
            return (a->bytes[i] ^ target->bytes[i]) <
                   (b->bytes[i] ^ target->bytes[i]);
        }
    }
    return false;
}

int nodeid_common_bits(const struct nodeid *a, const struct nodeid *b)
{
    int bit = 0;

    while (bit < NODEID_BITS &&
           ((a->bytes[bit / 8] ^ b->bytes[bit / 8]) & (0x80 >> bit % 8)) == 0) {
        bit++;
    }
    return bit;
}
