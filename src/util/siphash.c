/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "util/siphash.h"

#include <endian.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>

static uint64_t rotate(uint64_t x, unsigned bits)
{
    return x << bits | x >> (64 - bits);
}

static inline void sip_round(uint64_t v[4])
{
    v[0] += v[1];
    v[1] = rotate(v[1], 13) ^ v[0];
    v[0] = rotate(v[0], 32);
    v[2] += v[3];
    v[3] = rotate(v[3], 16) ^ v[2];
    v[0] += v[3];
    v[3] = rotate(v[3], 21) ^ v[0];
    v[2] += v[1];
    v[1] = rotate(v[1], 17) ^ v[2];
    v[2] = rotate(v[2], 32);
}

static uint64_t load_little_endian(const uint8_t *data, size_t length)
{
    uint64_t word = 0;

    if (length == sizeof(word)) {
        memcpy(&word, data, sizeof(word));
        return le64toh(word);
    }
    for (size_t i = 0; i < length; i++) {
        word |= (uint64_t)data[i] << (8 * i);
    }
    return word;
}

/* SipHash-2-4 of Aumasson and Bernstein, 2012. */
uint64_t siphash(const uint64_t secret[2], const uint8_t *data, size_t length)
{
    uint64_t v[4] = {
        secret[0] ^ 0x736f6d6570736575u,
        secret[1] ^ 0x646f72616e646f6du,
        secret[0] ^ 0x6c7967656e657261u,
        secret[1] ^ 0x7465646279746573u,
    };
    uint64_t last = (uint64_t)(length & 0xff) << 56;
    uint64_t word;

    for (; length >= 8; data += 8, length -= 8) {
        word = load_little_endian(data, 8);
        v[3] ^= word;
        sip_round(v);
        sip_round(v);
        v[0] ^= word;
    }
    word = last | load_little_endian(data, length);
    v[3] ^= word;
    sip_round(v);
    sip_round(v);
    v[0] ^= word;
    v[2] ^= 0xff;
    for (int i = 0; i < 4; i++) {
        sip_round(v);
    }
    return v[0] ^ v[1] ^ v[2] ^ v[3];
}

/* Without random bytes there is no protection, and nothing else in the program
 * could work either. */
static void fill_secret(uint64_t secret[2])
{
    ssize_t got;

    do {
        got = getrandom(secret, 2 * sizeof(secret[0]), 0);
    } while (got < 0 && errno == EINTR);
    if (got != (ssize_t)(2 * sizeof(secret[0]))) {
        perror("getrandom");
        abort();
    }
}

/* Maps come and go too often for a system call each. Their secrets differ all
 * the same, or copying one into another would fill it cluster by cluster. */
void siphash_secret(uint64_t out[2])
{
    static _Thread_local uint64_t secret[2];

    if (secret[0] == 0) {
        fill_secret(secret);
    }
    out[0] = secret[0];
    out[1] = secret[1]++;
}
