/* SPDX-License-Identifier: MIT */
/* cert: P-256 keys, and the certificates of trackers, groups and members.
 *
 * tracker   self-signed, long-lived; clients pin SHA-256 of its DER form.
 * group     root, 20 years, made by its creator; it is inside every manifest.
 * member    carries a member key and names nobody; self-made, or signed by a
 *           group's root for the sake of libtorrent.
 */
#ifndef P2P_CRYPTO_CERT_H
#define P2P_CRYPTO_CERT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct key;  /* A private key; wraps EVP_PKEY. */
struct cert; /* An X.509 certificate. */
struct err;

enum {
    CERT_PEM_MAX = 8192,  /* bytes of one PEM certificate */
    CERT_PIN_SIZE = 32,   /* SHA-256 of the DER form */
    CERT_BACKDATE = 3600, /* seconds notBefore lies in the past: clock skew */
};

/* Keys. PEM strings are NUL-terminated, in new memory; free() them (private
 * ones with mem_free_secret()). */
struct key *key_new(void); /* a fresh P-256 key; never NULL */
struct key *key_copy(const struct key *k);
void key_free(struct key *k);
char *key_to_pem(const struct key *k);
int key_from_pem(const char *pem, struct key **out, struct err *e);

/* Certificates. `now` is seconds since 1970, so callers decide the clock. */
int cert_make_tracker(const struct key *k, const char *name, int64_t now,
                      struct cert **out);
/* `random`: hex digits of our own making, which tell it from other roots. */
struct cert *cert_make_root(const struct key *k, const char *random,
                            int64_t now);

/* Self-signed, for browsers; it names nobody. Apple refuses a life of more than
 * 825 days, so make a new one for the same key before cert_not_after(). */
struct cert *cert_make_web(const struct key *k, int64_t now);

/* "sha256//BASE64" of the public key, for curl --pinnedpubkey; free() it. */
char *cert_key_pin(const struct cert *c);

/* A certificate that a member makes for his own key. It says nothing but the
 * key; names come from those who know it. */
struct cert *cert_make_member(const struct key *k, int64_t now);

/* The same, signed by a group's root for `life` seconds. Of `member` the public
 * half is enough. NULL when `root_key` is not the key of `root`. */
struct cert *cert_issue(const struct key *root_key, const struct cert *root,
                        const struct key *member, int64_t now, int64_t life);

/* Did the key of `root` sign it? Dates are not looked at. */
bool cert_is_issued(const struct cert *c, const struct cert *root);

/* Has it its own valid signature, or a strong one of another issuer, which
 * cannot be checked here? */
bool cert_is_intact(const struct cert *c);
bool cert_has_key(const struct cert *c, const struct key *k);

struct cert *cert_copy(const struct cert *c); /* cheap; for any thread */
void cert_free(struct cert *c);               /* NULL is allowed. */
char *cert_to_pem(const struct cert *c);
char *cert_to_base64(const struct cert *c); /* of its DER form */
int cert_from_pem(const char *pem, struct cert **out, struct err *e);
/* The same, if it carries this key; else NULL, as for a `pem` of NULL. */
struct cert *cert_for_key(const struct key *k, const char *pem);
void cert_pin(const struct cert *c, uint8_t out[CERT_PIN_SIZE]);
int64_t cert_not_after(const struct cert *c);

#endif /* P2P_CRYPTO_CERT_H */
