/* SPDX-License-Identifier: MIT */
/* cert_internal: the OpenSSL objects inside keys and certificates, for crypto
 * and its tests.
 */
#ifndef P2P_CRYPTO_CERT_INTERNAL_H
#define P2P_CRYPTO_CERT_INTERNAL_H

struct evp_pkey_st; /* OpenSSL's EVP_PKEY */
struct x509_st;     /* OpenSSL's X509 */
struct key;
struct cert;

/* The OpenSSL objects, still owned by `k` and `c`. */
struct evp_pkey_st *key_handle(const struct key *k);
struct x509_st *cert_handle(const struct cert *c);

/* A key and a cert that take over the caller's reference. */
struct key *key_wrap(struct evp_pkey_st *pkey);
struct cert *cert_wrap(struct x509_st *x);

#endif /* P2P_CRYPTO_CERT_INTERNAL_H */
