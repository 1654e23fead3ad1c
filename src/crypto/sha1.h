/* SPDX-License-Identifier: MIT */
/* sha1: only to name items in the DHT, as BEP 44 demands. */
#ifndef P2P_CRYPTO_SHA1_H
#define P2P_CRYPTO_SHA1_H

#include <stddef.h>
#include <stdint.h>

enum { SHA1_SIZE = 20 };

void sha1_digest(const void *data, size_t size, uint8_t out[SHA1_SIZE]);

#endif /* P2P_CRYPTO_SHA1_H */
