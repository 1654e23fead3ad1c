/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "crypto/cert.h"

#include <assert.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/x509.h>
#include <openssl/x509_vfy.h>
#include <openssl/x509v3.h>

#include "crypto/cert_internal.h"
#include "crypto/random.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/mem.h"

/* Extensions are given as NID and OpenSSL's text for the value. Values with
 * names from outside never go this way: that text has a syntax of its own. */
struct extension {
    int nid;
    const char *value;
};

enum {
    SERIAL_SIZE = 16,            /* bytes; of 20 that RFC 5280 allows */
    NAME_SIZE = 65,              /* bytes of a common name with its NUL */
    YEARS_20 = 20 * 365 * 86400, /* seconds */
    WEB_LIFE = 820 * 86400,      /* seconds */
    X509_V3 = 2,                 /* the number that means version 3 */
};

#define TIME_MAX (INT64_C(1) << 37) /* seconds since 1970 */

struct key {
    EVP_PKEY *pkey;
};

struct cert {
    X509 *x509;
};

/* For steps that fail only without memory or with a broken OpenSSL. */
static void must(bool ok)
{
    if (!ok) {
        ERR_print_errors_fp(stderr);
        fprintf(stderr, "OpenSSL cannot make a key or certificate\n");
        abort();
    }
}

/* No PEM of ours is encrypted; without this OpenSSL asks on the terminal. */
static int no_passphrase(char *out, int size, int writing, void *arg)
{
    (void)out;
    (void)size;
    (void)writing;
    (void)arg;
    return -1;
}

/* A reading BIO for `pem`, or NULL when it is too long. */
static BIO *open_pem(const char *pem)
{
    size_t length = strnlen(pem, CERT_PEM_MAX);

    if (length >= CERT_PEM_MAX) {
        return NULL;
    }
    return BIO_new_mem_buf(pem, (int)length);
}

/* The content of a memory BIO as a string; the BIO is freed (OpenSSL wipes
 * its memory). */
static char *take_text(BIO *b)
{
    char *data = NULL;
    long size = BIO_get_mem_data(b, &data);
    char *text;

    must(size > 0);
    text = mem_strndup(data, (size_t)size);
    BIO_free(b);
    return text;
}

/* ---- Keys -------------------------------------------------------------- */

struct key *key_wrap(EVP_PKEY *pkey)
{
    struct key *k = mem_alloc(sizeof *k);

    k->pkey = pkey;
    return k;
}

static bool is_p256(const EVP_PKEY *pkey)
{
    char group[32];

    return EVP_PKEY_is_a(pkey, "EC") &&
           EVP_PKEY_get_group_name(pkey, group, sizeof group, NULL) == 1 &&
           strcmp(group, SN_X9_62_prime256v1) == 0;
}

struct key *key_new(void)
{
    EVP_PKEY *pkey = EVP_PKEY_Q_keygen(NULL, NULL, "EC", "P-256");

    must(pkey != NULL);
    return key_wrap(pkey);
}

struct key *key_copy(const struct key *k)
{
    must(EVP_PKEY_up_ref(k->pkey) == 1);
    return key_wrap(k->pkey);
}

void key_free(struct key *k)
{
    if (k == NULL) {
        return;
    }
    EVP_PKEY_free(k->pkey);
    free(k);
}

EVP_PKEY *key_handle(const struct key *k)
{
    return k->pkey;
}

char *key_to_pem(const struct key *k)
{
    BIO *b = BIO_new(BIO_s_mem());

    must(b != NULL &&
         PEM_write_bio_PrivateKey(b, k->pkey, NULL, NULL, 0, NULL, NULL) == 1);
    return take_text(b);
}

int key_from_pem(const char *pem, struct key **out, struct err *e)
{
    BIO *b = open_pem(pem);
    EVP_PKEY *pkey = NULL;
    int rv;

    if (b != NULL) {
        pkey = PEM_read_bio_PrivateKey(b, NULL, no_passphrase, NULL);
    }
    if (pkey == NULL) {
        rv = err_set(e, P2P_EINVAL, "not a private key in PEM form");
        goto out;
    }
    if (!is_p256(pkey)) {
        rv = err_set(e, P2P_EINVAL, "the key is not of the kind P-256");
        goto out;
    }
    *out = key_wrap(pkey);
    pkey = NULL;
    rv = 0;

out:
    EVP_PKEY_free(pkey);
    BIO_free(b);
    ERR_clear_error();
    return rv;
}

/* ---- Certificates: form ------------------------------------------------ */

struct cert *cert_wrap(X509 *x)
{
    struct cert *c = mem_alloc(sizeof *c);

    c->x509 = x;
    return c;
}

struct cert *cert_copy(const struct cert *c)
{
    (void)X509_up_ref(c->x509);
    return cert_wrap(c->x509);
}

void cert_free(struct cert *c)
{
    if (c == NULL) {
        return;
    }
    X509_free(c->x509);
    free(c);
}

X509 *cert_handle(const struct cert *c)
{
    return c->x509;
}

char *cert_to_pem(const struct cert *c)
{
    BIO *b = BIO_new(BIO_s_mem());

    must(b != NULL && PEM_write_bio_X509(b, c->x509) == 1);
    return take_text(b);
}

char *cert_to_base64(const struct cert *c)
{
    unsigned char *der = NULL;
    int size = i2d_X509(c->x509, &der);
    char *text;

    must(size > 0);
    text = base64_encode(der, (size_t)size);
    OPENSSL_free(der);
    return text;
}

int cert_from_pem(const char *pem, struct cert **out, struct err *e)
{
    BIO *b = open_pem(pem);
    X509 *x = NULL;

    if (b != NULL) {
        x = PEM_read_bio_X509(b, NULL, no_passphrase, NULL);
    }
    BIO_free(b);
    ERR_clear_error();
    if (x == NULL) {
        return err_set(e, P2P_EINVAL, "not a certificate in PEM form");
    }
    *out = cert_wrap(x);
    return 0;
}

/* Equal, but for the two bytes that a damaged letter of PEM can change? */
static bool is_same_name(const X509_NAME *a, const X509_NAME *b)
{
    const unsigned char *one, *other;
    size_t size = 0, other_size = 0, differing = 0;

    must(X509_NAME_get0_der(a, &one, &size) == 1 &&
         X509_NAME_get0_der(b, &other, &other_size) == 1);
    for (size_t i = 0; size == other_size && i < size; i++) {
        differing += one[i] != other[i];
    }
    return size == other_size && differing <= 2;
}

bool cert_is_intact(const struct cert *c)
{
    int bits = 0;

    (void)X509_get_signature_info(c->x509, NULL, NULL, &bits, NULL);
    return cert_is_issued(c, c) ||
           (bits >= 128 && !is_same_name(X509_get_issuer_name(c->x509),
                                         X509_get_subject_name(c->x509)));
}

bool cert_has_key(const struct cert *c, const struct key *k)
{
    bool has_key = X509_check_private_key(c->x509, k->pkey) == 1;

    ERR_clear_error();
    return has_key;
}

struct cert *cert_for_key(const struct key *k, const char *pem)
{
    struct cert *c = NULL;

    if (pem == NULL || cert_from_pem(pem, &c, NULL) < 0 || c == NULL) {
        return NULL;
    }
    /* TLS would refuse to show one with a weaker signature. */
    if (X509_get_signature_nid(c->x509) != NID_ecdsa_with_SHA256 ||
        !cert_has_key(c, k)) {
        cert_free(c);
        return NULL;
    }
    return c;
}

void cert_pin(const struct cert *c, uint8_t out[CERT_PIN_SIZE])
{
    unsigned size = 0;

    must(X509_digest(c->x509, EVP_sha256(), out, &size) == 1 &&
         size == CERT_PIN_SIZE);
}

char *cert_key_pin(const struct cert *c)
{
    unsigned char *der = NULL;
    int size = i2d_X509_PUBKEY(X509_get_X509_PUBKEY(c->x509), &der);
    uint8_t hash[CERT_PIN_SIZE];
    char *text, *pin;

    must(size > 0 &&
         EVP_Digest(der, (size_t)size, hash, NULL, EVP_sha256(), NULL) == 1);
    OPENSSL_free(der);
    text = base64_encode(hash, sizeof hash);
    pin = mem_printf("sha256//%s", text);
    free(text);
    return pin;
}

/* Seconds since 1970 of an ASN.1 time, without the C library's time zones. */
static int64_t seconds_of(const ASN1_TIME *t)
{
    ASN1_TIME *epoch = ASN1_TIME_set(NULL, 0);
    int days = 0;
    int seconds = 0;
    int ok;

    must(epoch != NULL);
    ok = ASN1_TIME_diff(&days, &seconds, epoch, t);
    ASN1_TIME_free(epoch);
    /* A time that cannot be read is over: the certificate counts as expired. */
    return ok == 1 ? (int64_t)days * 86400 + seconds : 0;
}

int64_t cert_not_after(const struct cert *c)
{
    return seconds_of(X509_get0_notAfter(c->x509));
}

/* ---- Certificates: making ---------------------------------------------- */

static bool set_common_name(X509 *x, const char *text)
{
    size_t length = strnlen(text, NAME_SIZE);
    X509_NAME *name = X509_NAME_new();
    bool ok;

    must(name != NULL);
    ok = length > 0 && length < NAME_SIZE &&
         X509_NAME_add_entry_by_NID(name, NID_commonName, MBSTRING_UTF8,
                                    (const unsigned char *)text, (int)length,
                                    -1, 0) == 1 &&
         X509_set_subject_name(x, name) == 1;
    X509_NAME_free(name);
    return ok;
}

static bool set_serial(X509 *x, const uint8_t bytes[SERIAL_SIZE])
{
    BIGNUM *number = BN_bin2bn(bytes, SERIAL_SIZE, NULL);
    bool ok;

    must(number != NULL);
    ok = !BN_is_zero(number) && /* RFC 5280, 4.1.2.2: positive */
         BN_to_ASN1_INTEGER(number, X509_get_serialNumber(x)) != NULL;
    BN_free(number);
    return ok;
}

/* As days since 1970, because a time_t of 32 bits ends in 2038. */
static bool set_time(ASN1_TIME *t, int64_t seconds)
{
    return seconds / 86400 < INT32_MAX &&
           ASN1_TIME_adj(t, 0, (int)(seconds / 86400),
                         (long)(seconds % 86400)) != NULL;
}

static bool set_life(X509 *x, int64_t not_before, int64_t not_after)
{
    return not_before < not_after &&
           set_time(X509_getm_notBefore(x), not_before) &&
           set_time(X509_getm_notAfter(x), not_after);
}

/* Add extensions up to the entry with value NULL; `issuer` for the key ids. */
static bool add_extensions(X509 *x, X509 *issuer, const struct extension *list)
{
    X509V3_CTX ctx;

    X509V3_set_ctx(&ctx, issuer, x, NULL, NULL, 0);
    for (; list->value != NULL; list++) {
        X509_EXTENSION *ext =
            X509V3_EXT_conf_nid(NULL, &ctx, list->nid, list->value);
        bool ok = ext != NULL && X509_add_ext(x, ext, -1) == 1;

        X509_EXTENSION_free(ext);
        if (!ok) {
            return false;
        }
    }
    return true;
}

/* A self-signed beginning: version, serial, names, life and key. */
static int start(const struct key *k, const char *name, int64_t now,
                 int64_t life, X509 **out)
{
    uint8_t serial[SERIAL_SIZE];
    X509 *x = X509_new();

    must(x != NULL && X509_set_version(x, X509_V3) == 1);
    /* The time may be a tracker's, and no year has five digits. */
    now = now < 0 ? 0 : now > TIME_MAX ? TIME_MAX : now;
    random_fill(serial, sizeof serial);
    serial[0] |= 1; /* not zero */
    if (!set_common_name(x, name)) {
        X509_free(x);
        ERR_clear_error();
        return P2P_EINVAL;
    }
    must(X509_set_issuer_name(x, X509_get_subject_name(x)) == 1 &&
         set_serial(x, serial) &&
         set_life(x, now - CERT_BACKDATE, now + life) &&
         X509_set_pubkey(x, k->pkey) == 1);
    *out = x;
    return 0;
}

static struct cert *finish(const struct key *k, X509 *x,
                           const struct extension *extensions)
{
    must(add_extensions(x, x, extensions) &&
         X509_sign(x, k->pkey, EVP_sha256()) > 0);
    return cert_wrap(x);
}

int cert_make_tracker(const struct key *k, const char *name, int64_t now,
                      struct cert **out)
{
    /* clientAuth too: trackers of a cluster call each other. */
    static const struct extension extensions[] = {
        {NID_basic_constraints, "critical,CA:FALSE"},
        {NID_key_usage, "critical,digitalSignature"},
        {NID_ext_key_usage, "serverAuth,clientAuth"},
        {NID_subject_key_identifier, "hash"},
        {0, NULL},
    };
    X509 *x = NULL;
    int rv = start(k, name, now, YEARS_20, &x);

    if (rv == 0) {
        *out = finish(k, x, extensions);
    }
    return rv;
}

struct cert *cert_make_member(const struct key *k, int64_t now)
{
    struct cert *c = NULL;

    must(cert_make_tracker(k, "member", now, &c) == 0);
    return c;
}

struct cert *cert_make_web(const struct key *k, int64_t now)
{
    /* Browsers want some alternative name; the address changes too often. */
    static const struct extension extensions[] = {
        {NID_basic_constraints, "critical,CA:FALSE"},
        {NID_key_usage, "critical,digitalSignature"},
        {NID_ext_key_usage, "serverAuth"},
        {NID_subject_alt_name, "DNS:p2ptui.invalid"},
        {0, NULL},
    };
    X509 *x = NULL;

    must(start(k, "p2ptui", now, WEB_LIFE, &x) == 0);
    return finish(k, x, extensions);
}

struct cert *cert_make_root(const struct key *k, const char *random,
                            int64_t now)
{
    char *uri = mem_printf("URI:p2p:group:%s", random);
    /* pathlen 0: the root signs members and nothing in between. */
    const struct extension extensions[] = {
        {NID_basic_constraints, "critical,CA:TRUE,pathlen:0"},
        {NID_key_usage, "critical,keyCertSign,cRLSign"},
        {NID_subject_key_identifier, "hash"},
        {NID_subject_alt_name, uri},
        {0, NULL},
    };
    struct cert *c;
    X509 *x = NULL;

    must(start(k, "group", now, YEARS_20, &x) == 0);
    c = finish(k, x, extensions);
    free(uri);
    return c;
}

struct cert *cert_issue(const struct key *root_key, const struct cert *root,
                        const struct key *member, int64_t now, int64_t life)
{
    /* libtorrent wants the name "*", and a usage for each of its roles. */
    static const struct extension extensions[] = {
        {NID_basic_constraints, "critical,CA:FALSE"},
        {NID_key_usage, "critical,digitalSignature"},
        {NID_ext_key_usage, "serverAuth,clientAuth"},
        {NID_subject_alt_name, "DNS:*"},
        {0, NULL},
    };
    X509 *x = NULL;

    if (X509_check_private_key(root->x509, root_key->pkey) != 1 ||
        start(member, "member", now, life, &x) < 0) {
        ERR_clear_error();
        return NULL;
    }
    must(X509_set_issuer_name(x, X509_get_subject_name(root->x509)) == 1);
    return finish(root_key, x, extensions);
}

bool cert_is_issued(const struct cert *c, const struct cert *root)
{
    EVP_PKEY *pkey = X509_get0_pubkey(root->x509);
    bool ok = pkey != NULL && X509_verify(c->x509, pkey) == 1;

    ERR_clear_error();
    return ok;
}
