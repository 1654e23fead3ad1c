/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "crypto/pubkey.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <openssl/bn.h>
#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/kdf.h>
#include <openssl/obj_mac.h>
#include <openssl/param_build.h>
#include <openssl/x509.h>

#include "crypto/cert.h"
#include "crypto/cert_internal.h"
#include "crypto/sha256.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/map.h"
#include "util/mem.h"

enum {
    POINT = 33,      /* bytes of a compressed point */
    LONG_POINT = 65, /* of one that is not */
    SCALAR = 32,
    VERIFIERS = 128, /* that a thread keeps, of 3 KiB each */
    SIGN_MAX = 80,   /* bytes of a signature; P-256 needs 72 */
    SPREAD = 48, /* bytes that are reduced to a private key: no visible bias */
};

/* For steps that fail only without memory or with a broken OpenSSL. */
static void must(bool ok)
{
    if (!ok) {
        ERR_print_errors_fp(stderr);
        fprintf(stderr, "OpenSSL cannot make a key\n");
        abort();
    }
}

/* False for the point at infinity, which a stranger's certificate may hold. */
static bool write_point(const uint8_t *point, size_t size,
                        char out[PUBKEY_SIZE])
{
    if (size < POINT) {
        return false;
    }
    hex_encode(point, POINT, out);
    if (size == LONG_POINT) { /* 4, x, y -> 2 or 3, x */
        out[1] = (char)('2' + (point[LONG_POINT - 1] & 1));
    }
    return true;
}

void pubkey_of(const struct key *k, char out[PUBKEY_SIZE])
{
    uint8_t point[LONG_POINT];
    size_t size = 0;

    must(EVP_PKEY_get_octet_string_param(key_handle(k), OSSL_PKEY_PARAM_PUB_KEY,
                                         point, sizeof point, &size) == 1 &&
         write_point(point, size, out));
}

bool pubkey_of_cert(const struct cert *c, char out[PUBKEY_SIZE])
{
    const EVP_PKEY *pkey = X509_get0_pubkey(cert_handle(c));
    char curve[sizeof SN_X9_62_prime256v1] = "";
    bool ok = pkey != NULL && EVP_PKEY_is_a(pkey, "EC") == 1 &&
              EVP_PKEY_get_group_name(pkey, curve, sizeof curve, NULL) == 1 &&
              strcmp(curve, SN_X9_62_prime256v1) == 0;
    const ASN1_BIT_STRING *bits = X509_get0_pubkey_bitstr(cert_handle(c));

    /* `pkey` was decoded from these bytes, and is slow to encode again. */
    ok = ok && write_point(ASN1_STRING_get0_data(bits),
                           (size_t)ASN1_STRING_length(bits), out);
    ERR_clear_error();
    return ok;
}

bool pubkey_is_valid(const char *pubkey)
{
    return strlen(pubkey) == PUBKEY_SIZE - 1 && pubkey[0] == '0' &&
           (pubkey[1] == '2' || pubkey[1] == '3') &&
           strspn(pubkey, "0123456789abcdef") == PUBKEY_SIZE - 1;
}

void pubkey_sign(const struct key *k, const void *data, size_t size,
                 char out[PUBKEY_SIGNATURE_MAX])
{
    uint8_t signature[SIGN_MAX];
    size_t length = sizeof signature;
    EVP_MD_CTX *ctx = EVP_MD_CTX_new();

    must(ctx != NULL &&
         EVP_DigestSignInit(ctx, NULL, EVP_sha256(), NULL, key_handle(k)) ==
             1 &&
         EVP_DigestSign(ctx, signature, &length, data, size) == 1);
    EVP_MD_CTX_free(ctx);
    (void)base64_write(signature, length, out);
}

/* NULL for what is no point of the curve. */
static EVP_PKEY *load(const char *pubkey)
{
    uint8_t point[POINT] = {0};
    OSSL_PARAM params[] = {
        OSSL_PARAM_construct_utf8_string(OSSL_PKEY_PARAM_GROUP_NAME,
                                         (char[]){SN_X9_62_prime256v1}, 0),
        OSSL_PARAM_construct_octet_string(OSSL_PKEY_PARAM_PUB_KEY, point,
                                          POINT),
        OSSL_PARAM_construct_end()};
    EVP_PKEY_CTX *ctx = EVP_PKEY_CTX_new_from_name(NULL, "EC", NULL);
    EVP_PKEY *key = NULL;

    must(ctx != NULL && EVP_PKEY_fromdata_init(ctx) == 1);
    if (!pubkey_is_valid(pubkey) || hex_decode(pubkey, point, POINT) < 0 ||
        EVP_PKEY_fromdata(ctx, &key, EVP_PKEY_PUBLIC_KEY, params) != 1) {
        key = NULL;
    }
    EVP_PKEY_CTX_free(ctx);
    return key;
}

struct key *pubkey_read(const char *pubkey)
{
    EVP_PKEY *key = load(pubkey);

    if (key == NULL) {
        ERR_clear_error();
        return NULL;
    }
    /* Not every TLS library reads the short form in a certificate. */
    must(EVP_PKEY_set_utf8_string_param(
             key, OSSL_PKEY_PARAM_EC_POINT_CONVERSION_FORMAT, "uncompressed") ==
         1);
    return key_wrap(key);
}

/* To prepare a key costs as much as to check with it, and few people sign most
 * things. So each thread keeps a map of them: key -> EVP_PKEY_CTX. */
static struct {
    pthread_once_t once;
    pthread_key_t map;
} verifiers = {.once = PTHREAD_ONCE_INIT};

static void free_verifier(void *ctx)
{
    EVP_PKEY_CTX_free(ctx);
}

static void free_verifiers(void *map)
{
    map_free(map, free_verifier);
}

static void set_up_verifiers(void)
{
    must(pthread_key_create(&verifiers.map, free_verifiers) == 0);
}

static struct map *thread_verifiers(void)
{
    struct map *known;

    must(pthread_once(&verifiers.once, set_up_verifiers) == 0);
    known = pthread_getspecific(verifiers.map);
    if (known == NULL || map_count(known) == VERIFIERS) {
        free_verifiers(known);
        known = map_new();
        must(pthread_setspecific(verifiers.map, known) == 0);
    }
    return known;
}

/* Borrowed until the next call; NULL for what is no key. */
static EVP_PKEY_CTX *verifier_of(const char *pubkey)
{
    struct map *known = thread_verifiers();
    EVP_PKEY_CTX *ctx = map_get_text(known, pubkey);
    EVP_PKEY *key = ctx == NULL ? load(pubkey) : NULL;

    if (key != NULL) {
        ctx = EVP_PKEY_CTX_new(key, NULL);
        must(ctx != NULL && EVP_PKEY_verify_init(ctx) == 1);
        map_put_text(known, pubkey, ctx);
        EVP_PKEY_free(key);
    }
    return ctx;
}

bool pubkey_check(const char *pubkey, const void *data, size_t size,
                  const char *signature)
{
    uint8_t digest[SHA256_SIZE];
    uint8_t *bytes = NULL;
    size_t length;
    EVP_PKEY_CTX *ctx;
    bool ok;

    if (base64_decode(signature, SIGN_MAX, &bytes, &length) < 0) {
        return false;
    }
    sha256_digest(data, size, digest);
    ctx = verifier_of(pubkey);
    ok = ctx != NULL &&
         EVP_PKEY_verify(ctx, bytes, length, digest, sizeof digest) == 1;
    ERR_clear_error();
    free(bytes);
    return ok;
}

void pubkey_expand(const void *secret, size_t size, const char *info, void *out,
                   size_t out_size)
{
    OSSL_PARAM params[] = {
        OSSL_PARAM_construct_utf8_string(OSSL_KDF_PARAM_DIGEST,
                                         (char[]){"SHA256"}, 0),
        OSSL_PARAM_construct_octet_string(OSSL_KDF_PARAM_KEY,
                                          (void *)(uintptr_t)secret, size),
        OSSL_PARAM_construct_octet_string(
            OSSL_KDF_PARAM_INFO, (void *)(uintptr_t)info, strlen(info)),
        OSSL_PARAM_construct_end()};
    EVP_KDF *kdf = EVP_KDF_fetch(NULL, "HKDF", NULL);
    EVP_KDF_CTX *ctx = EVP_KDF_CTX_new(kdf);

    must(ctx != NULL && EVP_KDF_derive(ctx, out, out_size, params) == 1);
    EVP_KDF_CTX_free(ctx);
    EVP_KDF_free(kdf);
}

/* The key whose private number is `number`. */
static struct key *make(const EC_GROUP *group, const BIGNUM *number)
{
    uint8_t point[LONG_POINT];
    EC_POINT *public = EC_POINT_new(group);
    OSSL_PARAM_BLD *build = OSSL_PARAM_BLD_new();
    EVP_PKEY_CTX *ctx = EVP_PKEY_CTX_new_from_name(NULL, "EC", NULL);
    OSSL_PARAM *params;
    EVP_PKEY *key = NULL;

    must(public != NULL && build != NULL && ctx != NULL &&
         EC_POINT_mul(group, public, number, NULL, NULL, NULL) == 1 &&
         EC_POINT_point2oct(group, public, POINT_CONVERSION_UNCOMPRESSED, point,
                            sizeof point, NULL) == sizeof point &&
         OSSL_PARAM_BLD_push_utf8_string(build, OSSL_PKEY_PARAM_GROUP_NAME,
                                         SN_X9_62_prime256v1, 0) == 1 &&
         OSSL_PARAM_BLD_push_octet_string(build, OSSL_PKEY_PARAM_PUB_KEY, point,
                                          sizeof point) == 1 &&
         OSSL_PARAM_BLD_push_BN(build, OSSL_PKEY_PARAM_PRIV_KEY, number) == 1);
    params = OSSL_PARAM_BLD_to_param(build);
    must(params != NULL && EVP_PKEY_fromdata_init(ctx) == 1 &&
         EVP_PKEY_fromdata(ctx, &key, EVP_PKEY_KEYPAIR, params) == 1);
    OSSL_PARAM_free(params);
    OSSL_PARAM_BLD_free(build);
    EVP_PKEY_CTX_free(ctx);
    EC_POINT_free(public);
    return key_wrap(key);
}

struct key *pubkey_derive(const void *secret, size_t size, const char *info)
{
    uint8_t bytes[SPREAD];
    EC_GROUP *group = EC_GROUP_new_by_curve_name(NID_X9_62_prime256v1);
    BIGNUM *number, *range = BN_secure_new();
    BN_CTX *ctx = BN_CTX_secure_new();
    struct key *k;

    pubkey_expand(secret, size, info, bytes, sizeof bytes);
    number = BN_bin2bn(bytes, sizeof bytes, BN_secure_new());
    /* number mod (order - 1) + 1: never zero */
    must(group != NULL && number != NULL && range != NULL && ctx != NULL &&
         BN_sub(range, EC_GROUP_get0_order(group), BN_value_one()) == 1 &&
         BN_mod(number, number, range, ctx) == 1 &&
         BN_add_word(number, 1) == 1);
    k = make(group, number);
    mem_wipe(bytes, sizeof bytes);
    BN_clear_free(number);
    BN_free(range);
    BN_CTX_free(ctx);
    EC_GROUP_free(group);
    return k;
}

void pubkey_secret(const struct key *k, uint8_t out[32])
{
    BIGNUM *number = NULL;

    must(EVP_PKEY_get_bn_param(key_handle(k), OSSL_PKEY_PARAM_PRIV_KEY,
                               &number) == 1 &&
         BN_bn2binpad(number, out, SCALAR) == SCALAR);
    BN_clear_free(number);
}
