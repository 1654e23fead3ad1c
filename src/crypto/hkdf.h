/* SPDX-License-Identifier: MIT */
/* hkdf: key derivation by HKDF with SHA-256 (RFC 5869). */
#ifndef P2P_CRYPTO_HKDF_H
#define P2P_CRYPTO_HKDF_H

#include <stddef.h>
#include <stdint.h>

enum { HKDF_OUT_MAX = 255 * 32 };

/* Derive `out_size` bytes, at most HKDF_OUT_MAX, from `secret`. A `salt_size`
 * of 0 means no salt. Aborts if OpenSSL fails. */
void hkdf(const void *salt, size_t salt_size, const void *secret,
          size_t secret_size, const void *info, size_t info_size, uint8_t *out,
          size_t out_size);

#endif /* P2P_CRYPTO_HKDF_H */
