/* SPDX-License-Identifier: MIT */
/* pubkey: keys that stand for people: their short public form, signatures by
 * them, and keys that are derived from a secret.
 *
 * A public key is a point of P-256 in its compressed form, as 66 lower-case hex
 * digits. Signatures are ECDSA with SHA-256, DER, in base64. Anybody can turn
 * one valid signature into a second, so never hash or compare signatures.
 */
#ifndef P2P_CRYPTO_PUBKEY_H
#define P2P_CRYPTO_PUBKEY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct cert;
struct key;

enum {
    PUBKEY_SIZE = 67,           /* bytes of the text with its NUL */
    PUBKEY_SIGNATURE_MAX = 100, /* bytes of a signature's text with its NUL */
};

/* The public half of a key. */
void pubkey_of(const struct key *k, char out[PUBKEY_SIZE]);

/* The same of a certificate's key; false when that is of another kind. */
bool pubkey_of_cert(const struct cert *c, char out[PUBKEY_SIZE]);

/* Has it the right form? Whether the point lies on the curve is seen when a
 * signature is checked. */
bool pubkey_is_valid(const char *pubkey);

/* A key without its private half, to make a certificate for; key_free() it.
 * NULL when it is none. */
struct key *pubkey_read(const char *pubkey);

void pubkey_sign(const struct key *k, const void *data, size_t size,
                 char out[PUBKEY_SIGNATURE_MAX]);

/* Did the holder of `pubkey` sign this? False for anything malformed, too. */
bool pubkey_check(const char *pubkey, const void *data, size_t size,
                  const char *signature);

/* The same key each time from the same secret and `info`, which says what the
 * key is for. key_free() it. */
struct key *pubkey_derive(const void *secret, size_t size, const char *info);

/* The private number of a key, to derive others from it. Wipe it. */
void pubkey_secret(const struct key *k, uint8_t out[32]);

/* HKDF with SHA-256 and without salt: `out_size` bytes for one purpose. */
void pubkey_expand(const void *secret, size_t size, const char *info, void *out,
                   size_t out_size);

#endif /* P2P_CRYPTO_PUBKEY_H */
