/* SPDX-License-Identifier: MIT */
/* sha1: SHA-1, used only for the targets of DHT items, as BEP 44 requires. */
#ifndef P2P_CRYPTO_SHA1_H
#define P2P_CRYPTO_SHA1_H

#include <stddef.h>
#include <stdint.h>

enum { SHA1_SIZE = 20 };

void sha1_digest(const void *data, size_t size, uint8_t out[SHA1_SIZE]);

#endif /* P2P_CRYPTO_SHA1_H */
