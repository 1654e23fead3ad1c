/* SPDX-License-Identifier: MIT */
/* Tests of crypto/cert. */
#include "config.h"

#include "crypto/cert.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>
#include <openssl/pem.h>
#include <openssl/rsa.h>
#include <openssl/x509v3.h>

#include "crypto/cert_internal.h"
#include "crypto/sha256.h"
#include "../lib/certcraft.h"
#include "util/err.h"
#include "util/mem.h"

#define NOW INT64_C(1790000000) /* September 2026 */
#define DAY CERTCRAFT_DAY
#define YEAR (365 * INT64_C(86400))

static int set_up(void **state)
{
    static struct certcraft_group g;

    certcraft_group_init(&g, "01", NOW);
    *state = &g;
    return 0;
}

static int tear_down(void **state)
{
    certcraft_group_close(*state);
    return 0;
}

/* ---- Keys --------------------------------------------------------------- */

/* A key survives the way through PEM: what the copy signs, the original's
 * certificate accepts. */
static void key_from_pem_round_trip(void **state)
{
    struct key *k = key_new();
    char *pem = key_to_pem(k);
    struct key *copy = NULL;
    struct cert *c = NULL;
    struct err e = {0};

    (void)state;
    assert_non_null(strstr(pem, "-----BEGIN PRIVATE KEY-----"));
    assert_int_equal(key_from_pem(pem, &copy, &e), 0);
    assert_int_equal(cert_make_tracker(copy, "t", NOW, &c), 0);
    assert_int_equal(X509_verify(cert_handle(c), key_handle(k)), 1);
    cert_free(c);
    key_free(copy);
    key_free(k);
    key_free(NULL);
    mem_free_secret(pem);
}

/* A PEM text of a key of another kind. */
static char *foreign_key(EVP_PKEY *pkey, const EVP_CIPHER *cipher)
{
    BIO *b = BIO_new(BIO_s_mem());
    char *data = NULL;
    char *text;
    long size;

    assert_non_null(pkey);
    assert_int_equal(PEM_write_bio_PrivateKey(b, pkey, cipher,
                                              (const unsigned char *)"secret",
                                              6, NULL, NULL),
                     1);
    size = BIO_get_mem_data(b, &data);
    text = mem_strndup(data, (size_t)size);
    BIO_free(b);
    EVP_PKEY_free(pkey);
    return text;
}

/* Other kinds of keys, encrypted ones (without asking on the terminal), too
 * long texts and garbage are refused with a reason. */
static void key_from_pem_refuses_what_is_no_key_of_ours(void **state)
{
    char *texts[7];
    struct key *k = NULL;

    (void)state;
    texts[0] = foreign_key(EVP_EC_gen("P-384"), NULL);
    texts[1] = foreign_key(EVP_RSA_gen(2048), NULL);
    texts[2] = foreign_key(EVP_EC_gen("P-256"), EVP_aes_128_cbc());
    texts[3] = mem_strdup("");
    texts[4] = mem_strdup("-----BEGIN PRIVATE KEY-----\nAAAA\n"
                          "-----END PRIVATE KEY-----\n");
    texts[5] = mem_alloc(CERT_PEM_MAX + 1);
    memset(texts[5], '\n', CERT_PEM_MAX);
    texts[5][CERT_PEM_MAX] = '\0';
    texts[6] = foreign_key(EVP_PKEY_Q_keygen(NULL, NULL, "ED25519"), NULL);
    for (size_t i = 0; i < 7; i++) {
        struct err e = {0};

        assert_int_equal(key_from_pem(texts[i], &k, &e), P2P_EINVAL);
        assert_null(k);
        assert_int_equal(e.code, P2P_EINVAL);
        assert_string_not_equal(e.text, "");
        assert_int_equal(key_from_pem(texts[i], &k, NULL), P2P_EINVAL);
        free(texts[i]);
    }
}

/* ---- Trackers and roots ------------------------------------------------- */

/* A tracker's certificate signs itself, lives 20 years from an hour ago, and
 * its pin is SHA-256 of the DER form. */
static void cert_make_tracker_self_signed(void **state)
{
    struct key *k = key_new();
    struct cert *c = NULL;
    unsigned char *der = NULL;
    uint8_t expected[SHA256_SIZE];
    uint8_t pin[CERT_PIN_SIZE];
    int size;

    (void)state;
    assert_int_equal(cert_make_tracker(k, "tracker.example", NOW, &c), 0);
    assert_int_equal(X509_self_signed(cert_handle(c), 1), 1);
    assert_int_equal(X509_check_ca(cert_handle(c)), 0);
    assert_int_equal(ASN1_TIME_cmp_time_t(X509_get0_notBefore(cert_handle(c)),
                                          NOW - CERT_BACKDATE),
                     0);
    assert_int_equal(cert_not_after(c), NOW + 20 * YEAR);
    size = i2d_X509(cert_handle(c), &der);
    assert_true(size > 0);
    sha256_digest(der, (size_t)size, expected);
    cert_pin(c, pin);
    assert_memory_equal(pin, expected, sizeof pin);
    OPENSSL_free(der);
    cert_free(c);
    cert_free(NULL);
    key_free(k);
}

/* Names that do not fit a certificate are refused, nothing is written. */
static void cert_make_refuses_bad_names(void **state)
{
    char longest[66];
    struct key *k = key_new();
    struct cert *c = NULL;

    (void)state;
    memset(longest, 'n', sizeof longest);
    longest[65] = '\0';
    assert_int_equal(cert_make_tracker(k, "", NOW, &c), P2P_EINVAL);
    assert_int_equal(cert_make_tracker(k, longest, NOW, &c), P2P_EINVAL);
    assert_int_equal(cert_make_tracker(k, "\xff\xfe", NOW, &c), P2P_EINVAL);
    assert_null(c);
    longest[64] = '\0';
    assert_int_equal(cert_make_tracker(k, longest, NOW, &c), 0);
    cert_free(c);
    c = NULL;
    assert_int_equal(cert_make_tracker(k, "gr\xc3\xbc\xc3\x9f", NOW, &c), 0);
    cert_free(c);
    key_free(k);
}

/* A group's root may sign members only (pathlen 0), fits into the PEM limit,
 * and two roots of the same name have different serials and pins. */
static void cert_make_root_shape(void **state)
{
    struct key *k = key_new();
    struct cert *a = NULL;
    struct cert *b = NULL;
    uint8_t pin_a[CERT_PIN_SIZE];
    uint8_t pin_b[CERT_PIN_SIZE];
    char *pem;

    (void)state;
    a = cert_make_root(k, "01", NOW);
    b = cert_make_root(k, "01", NOW);
    assert_int_equal(X509_check_ca(cert_handle(a)), 1);
    assert_int_equal(X509_get_pathlen(cert_handle(a)), 0);
    assert_int_equal(X509_get_key_usage(cert_handle(a)),
                     KU_KEY_CERT_SIGN | KU_CRL_SIGN);
    assert_int_equal(cert_not_after(a), NOW + 20 * YEAR);
    cert_pin(a, pin_a);
    cert_pin(b, pin_b);
    assert_memory_not_equal(pin_a, pin_b, CERT_PIN_SIZE);
    pem = cert_to_pem(a);
    assert_true(strlen(pem) < 1024); /* it is inside every manifest */
    free(pem);
    cert_free(a);
    cert_free(b);
    key_free(k);
}

/* A certificate survives the way through PEM unchanged. */
static void cert_from_pem_round_trip(void **state)
{
    struct certcraft_group *g = *state;
    char *pem = cert_to_pem(g->root);
    struct cert *copy = NULL;
    char *again;

    assert_int_equal(cert_from_pem(pem, &copy, NULL), 0);
    again = cert_to_pem(copy);
    assert_string_equal(again, pem);
    assert_int_equal(X509_cmp(cert_handle(copy), cert_handle(g->root)), 0);
    free(again);
    cert_free(copy);

    /* Cut anywhere, it is refused and does no harm. */
    copy = NULL;
    for (size_t cut = strlen(pem) - 2; cut > 0; cut -= cut > 7 ? 7 : cut) {
        struct err e = {0};

        pem[cut] = '\0';
        assert_int_equal(cert_from_pem(pem, &copy, &e), P2P_EINVAL);
        assert_null(copy);
        assert_string_not_equal(e.text, "");
    }
    free(pem);
}

/* ---- Members ------------------------------------------------------------ */

/* It has what libtorrent looks for, and the given life. */
static void cert_issue_shape(void **state)
{
    struct certcraft_group *g = *state;
    X509 *x = cert_handle(g->member);

    assert_int_equal(cert_not_after(g->member), NOW + 3 * DAY);
    assert_int_equal(X509_check_issued(cert_handle(g->root), x), X509_V_OK);
    assert_int_equal(X509_check_host(x, "*", 0, 0, NULL), 1);
    assert_int_equal(X509_check_ca(x), 0);
    assert_int_equal(X509_get_extended_key_usage(x),
                     XKU_SSL_CLIENT | XKU_SSL_SERVER);
    assert_int_equal(EVP_PKEY_eq(X509_get0_pubkey(x), key_handle(g->key)), 1);
}

/* A root of the same name is another one. */
static void cert_is_issued_by_its_root_only(void **state)
{
    struct certcraft_group *g = *state;
    struct certcraft_group twin;

    certcraft_group_init(&twin, "01", NOW);
    assert_true(cert_is_issued(g->member, g->root));
    assert_false(cert_is_issued(twin.member, g->root));
    assert_null(cert_issue(twin.root_key, g->root, g->key, NOW, DAY));
    certcraft_group_close(&twin);
}

/* The time comes from a tracker, which may say anything. */
static void cert_issue_at_any_time(void **state)
{
    struct certcraft_group *g = *state;

    for (int i = 0; i < 2; i++) {
        struct cert *c = cert_issue(g->root_key, g->root, g->key,
                                    i == 0 ? INT64_MIN : INT64_MAX, DAY);

        assert_true(cert_is_issued(c, g->root));
        cert_free(c);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(key_from_pem_round_trip),
        cmocka_unit_test(key_from_pem_refuses_what_is_no_key_of_ours),
        cmocka_unit_test(cert_make_tracker_self_signed),
        cmocka_unit_test(cert_make_refuses_bad_names),
        cmocka_unit_test(cert_make_root_shape),
        cmocka_unit_test(cert_from_pem_round_trip),
        cmocka_unit_test(cert_issue_shape),
        cmocka_unit_test(cert_is_issued_by_its_root_only),
        cmocka_unit_test(cert_issue_at_any_time),
    };
    return cmocka_run_group_tests_name("crypto/cert", tests, set_up, tear_down);
}
