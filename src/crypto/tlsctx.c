/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "crypto/tlsctx.h"

#include <assert.h>
#include <ctype.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509_vfy.h>

#include "crypto/cert.h"
#include "crypto/cert_internal.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"

/* In its ex_data an SSL holds a reference to the tlsctx it was made from. So a
 * context that its owner has dropped stays until its last connection is freed:
 * its callback may still run, for the second ClientHello after a retry request.
 */

enum kind {
    CONTROL_SERVER,
    CONTROL_CLIENT,
    GROUP,       /* peers, both roles */
    PEER_SERVER, /* has no group yet; SNI will choose one */
    WEB_SERVER,
};

struct tlsctx {
    atomic_uint references;
    enum kind kind;
    SSL_CTX *ssl_ctx;
    tlsctx_find_cb find; /* PEER_SERVER only */
    void *find_arg;
    bool allows_trunks;
    tlsctx_key_cb ask; /* CONTROL_CLIENT only */
    void *ask_arg;
};

enum {
    /* Bytes of certificates the other side may send: one leaf of ours has
     * about 600, and the limit bounds what a stranger can make us hold. */
    CERTIFICATES_MAX = 16 * 1024,
    SNI_DIGITS = 40,
};

static pthread_once_t index_once = PTHREAD_ONCE_INIT;
static int origin_index = -1; /* of that reference in the ex_data */

static void must(bool ok)
{
    if (!ok) {
        ERR_print_errors_fp(stderr);
        fprintf(stderr, "OpenSSL cannot make a TLS context\n");
        abort();
    }
}

static void free_reference(void *parent, void *ptr, CRYPTO_EX_DATA *ad, int idx,
                           long argl, void *argp)
{
    (void)parent;
    (void)ad;
    (void)idx;
    (void)argl;
    (void)argp;
    tlsctx_unref(ptr);
}

static void make_index(void)
{
    origin_index = SSL_get_ex_new_index(0, NULL, NULL, NULL, free_reference);
    must(origin_index >= 0);
}

/* ---- What all contexts share ------------------------------------------- */

#define AES_SUITES "TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384"
#define CHACHA_SUITE "TLS_CHACHA20_POLY1305_SHA256"

/* OpenSSL has the post-quantum key exchange from 3.5 on, and refuses a list
 * with it before. A star sends a key share at once: older peers need no second
 * try. */
static bool set_groups(SSL_CTX *c, const char *classic)
{
    static const char hybrid[] = "*X25519MLKEM768:*";
    char *list = mem_printf("%s%s", hybrid, classic);
    const bool is_set = SSL_CTX_set1_groups_list(c, list) == 1 ||
                        SSL_CTX_set1_groups_list(c, list + strlen(hybrid)) == 1;

    ERR_clear_error();
    free(list);
    return is_set;
}

/* By what OpenSSL has found and will use. True on processors that it does not
 * describe in one of these two ways. */
static bool has_aes_instructions(void)
{
    static const struct {
        const char *name;
        unsigned bit;
    } vectors[] = {{"OPENSSL_ia32cap=", 57}, {"OPENSSL_armcap=", 2}};
    const char *settings = OPENSSL_info(OPENSSL_INFO_CPU_SETTINGS);

    for (size_t i = 0; settings != NULL && i < sizeof vectors / sizeof *vectors;
         i++) {
        const char *at = strstr(settings, vectors[i].name);

        if (at != NULL) {
            return (strtoull(at + strlen(vectors[i].name), NULL, 16) >>
                        vectors[i].bit &
                    1) != 0;
        }
    }
    return true;
}

static SSL_CTX *new_ssl_ctx(void)
{
    SSL_CTX *c = SSL_CTX_new(TLS_method());

    must(c != NULL && SSL_CTX_set_min_proto_version(c, TLS1_3_VERSION) == 1 &&
         SSL_CTX_set_max_proto_version(c, TLS1_3_VERSION) == 1);
    /* In software ChaCha20 is much faster. A server takes it if either end puts
     * it first. */
    must(SSL_CTX_set_ciphersuites(c, has_aes_instructions()
                                         ? AES_SUITES ":" CHACHA_SUITE
                                         : CHACHA_SUITE ":" AES_SUITES) == 1);
    SSL_CTX_set_options(c, SSL_OP_PRIORITIZE_CHACHA);
    must(set_groups(c, "X25519:P-256"));

    /* A resumed session skips the proof that one has the key. In TLS 1.3
     * NO_TICKET alone still hands out tickets that point into the cache. */
    SSL_CTX_set_options(c, SSL_OP_NO_TICKET);
    must(SSL_CTX_set_num_tickets(c, 0) == 1);
    SSL_CTX_set_session_cache_mode(c, SSL_SESS_CACHE_OFF);

    SSL_CTX_set_options(
        c, SSL_OP_IGNORE_UNEXPECTED_EOF | SSL_OP_NO_RENEGOTIATION |
               SSL_OP_CIPHER_SERVER_PREFERENCE | SSL_OP_NO_COMPRESSION);
    SSL_CTX_set_mode(c, SSL_MODE_ENABLE_PARTIAL_WRITE |
                            SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER |
                            SSL_MODE_RELEASE_BUFFERS | SSL_MODE_NO_AUTO_CHAIN);
    SSL_CTX_set_max_cert_list(c, CERTIFICATES_MAX);
    return c;
}

static struct tlsctx *new_tlsctx(enum kind kind)
{
    struct tlsctx *t = mem_calloc(1, sizeof *t);

    must(pthread_once(&index_once, make_index) == 0);
    atomic_init(&t->references, 1);
    t->kind = kind;
    t->ssl_ctx = new_ssl_ctx();
    return t;
}

struct tlsctx *tlsctx_ref(struct tlsctx *t)
{
    (void)atomic_fetch_add_explicit(&t->references, 1, memory_order_relaxed);
    return t;
}

void tlsctx_unref(struct tlsctx *t)
{
    if (t == NULL || atomic_fetch_sub_explicit(&t->references, 1,
                                               memory_order_acq_rel) != 1) {
        return;
    }
    SSL_CTX_free(t->ssl_ctx);
    free(t);
}

/* Give the context its own certificate. False when the key does not fit. */
static bool use_identity(SSL_CTX *c, const struct key *k,
                         const struct cert *own)
{
    bool ok = SSL_CTX_use_certificate(c, cert_handle(own)) == 1 &&
              SSL_CTX_use_PrivateKey(c, key_handle(k)) == 1 &&
              SSL_CTX_check_private_key(c) == 1;

    ERR_clear_error();
    return ok;
}

/* Any certificate will do: TLS proves that the other side has its key, and
 * accounts or the members of a group say whose key that is. */
static int accept_any(X509_STORE_CTX *ctx, void *arg)
{
    (void)ctx;
    (void)arg;
    return 1;
}

/* ---- Control plane ----------------------------------------------------- */

struct tlsctx *tlsctx_new_tracker_server(const struct key *k,
                                         const struct cert *c)
{
    struct tlsctx *t = new_tlsctx(CONTROL_SERVER);

    SSL_CTX_set_read_ahead(t->ssl_ctx, 1); /* a short record is one read */
    SSL_CTX_set_verify(t->ssl_ctx, SSL_VERIFY_PEER, NULL);
    SSL_CTX_set_cert_verify_callback(t->ssl_ctx, accept_any, NULL);
    must(use_identity(t->ssl_ctx, k, c));
    return t;
}

struct tlsctx *tlsctx_new_tracker_client(void)
{
    struct tlsctx *t = new_tlsctx(CONTROL_CLIENT);

    /* No authority vouches for a tracker: the caller compares the pin. TLS
     * itself proves that the other side has the certificate's key. */
    SSL_CTX_set_verify(t->ssl_ctx, SSL_VERIFY_NONE, NULL);
    return t;
}

/* In TLS 1.3 this comes after the other side has signed the handshake. */
static int choose_key(SSL *ssl, void *arg)
{
    const struct tlsctx *t = arg;
    struct cert *c = tlsctx_peer_cert(ssl);
    uint8_t pin[CERT_PIN_SIZE];
    const struct key *k;
    bool ok;

    if (c == NULL) {
        return 1;
    }
    cert_pin(c, pin);
    cert_free(c);
    k = t->ask(t->ask_arg, pin);
    if (k == NULL) {
        return 1;
    }
    c = cert_make_member(k, clock_wall());
    ok = SSL_use_certificate(ssl, cert_handle(c)) == 1 &&
         SSL_use_PrivateKey(ssl, key_handle(k)) == 1;
    cert_free(c);
    return ok;
}

struct tlsctx *tlsctx_new_tracker_asking(tlsctx_key_cb ask, void *arg)
{
    struct tlsctx *t = tlsctx_new_tracker_client();

    t->ask = ask;
    t->ask_arg = arg;
    SSL_CTX_set_cert_cb(t->ssl_ctx, choose_key, t);
    return t;
}

/* ---- Peers ------------------------------------------------------------- */

static const int verify_mode =
    SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT;

static const unsigned char trunk_name[] = {7,   't', 'r', 'u',
                                           'n', 'k', '/', '1'};

/* OpenSSL asks the context that the SNI chose. */
static int on_alpn(SSL *ssl, const unsigned char **out, unsigned char *length,
                   const unsigned char *offer, unsigned size, void *arg)
{
    const struct tlsctx *listening = SSL_get_ex_data(ssl, origin_index);
    unsigned char *chosen;

    (void)arg;
    if (!listening->allows_trunks ||
        SSL_select_next_proto(&chosen, length, trunk_name, sizeof trunk_name,
                              offer, size) != OPENSSL_NPN_NEGOTIATED) {
        return SSL_TLSEXT_ERR_NOACK;
    }
    *out = chosen;
    return SSL_TLSEXT_ERR_OK;
}

void tlsctx_allow_trunks(struct tlsctx *listening)
{
    listening->allows_trunks = true;
}

void tlsctx_offer_trunk(SSL *ssl)
{
    must(SSL_set_alpn_protos(ssl, trunk_name, sizeof trunk_name) == 0);
}

bool tlsctx_is_trunk(const SSL *ssl)
{
    const unsigned char *name;
    unsigned length;

    SSL_get0_alpn_selected(ssl, &name, &length);
    return length == trunk_name[0] && memcmp(name, trunk_name + 1, length) == 0;
}

struct tlsctx *tlsctx_new_group(const struct key *k, const struct cert *own)
{
    struct tlsctx *t = new_tlsctx(GROUP);

    SSL_CTX_set_alpn_select_cb(t->ssl_ctx, on_alpn, NULL);
    SSL_CTX_set_verify(t->ssl_ctx, verify_mode, NULL);
    SSL_CTX_set_cert_verify_callback(t->ssl_ctx, accept_any, NULL);
    must(use_identity(t->ssl_ctx, k, own));
    return t;
}

/* 40 hex digits at the start of the name, as libtorrent reads it: either case,
 * and what follows is ignored. */
static bool read_sni(const char *name, char out[SNI_DIGITS + 1])
{
    for (int i = 0; i < SNI_DIGITS; i++) {
        if (!isxdigit((unsigned char)name[i])) { /* also the NUL */
            return false;
        }
        out[i] = (char)tolower((unsigned char)name[i]);
    }
    out[SNI_DIGITS] = '\0';
    return true;
}

/* OpenSSL calls this for every ClientHello, also for one without SNI. */
static int on_servername(SSL *ssl, int *alert, void *arg)
{
    struct tlsctx *listening = arg;
    const char *name = SSL_get_servername(ssl, TLSEXT_NAMETYPE_host_name);
    struct tlsctx *group = NULL;
    char sni[SNI_DIGITS + 1];

    if (name != NULL && read_sni(name, sni)) {
        group = listening->find(listening->find_arg, sni);
    }
    if (group == NULL) {
        *alert = SSL_AD_UNRECOGNIZED_NAME;
        return SSL_TLSEXT_ERR_ALERT_FATAL;
    }
    assert(group->kind == GROUP);
    must(SSL_set_SSL_CTX(ssl, group->ssl_ctx) == group->ssl_ctx);
    return SSL_TLSEXT_ERR_OK;
}

struct tlsctx *tlsctx_new_peer_server(tlsctx_find_cb find, void *arg)
{
    struct tlsctx *t = new_tlsctx(PEER_SERVER);

    t->find = find;
    t->find_arg = arg;
    SSL_CTX_set_verify(t->ssl_ctx, verify_mode, NULL);
    SSL_CTX_set_tlsext_servername_callback(t->ssl_ctx, on_servername);
    SSL_CTX_set_tlsext_servername_arg(t->ssl_ctx, t);
    return t;
}

/* ---- Browsers ---------------------------------------------------------- */

static struct tlsctx *new_web(void)
{
    struct tlsctx *t = new_tlsctx(WEB_SERVER);

    /* TLS 1.2 needs the key's own curve. */
    must(SSL_CTX_set_min_proto_version(t->ssl_ctx, TLS1_2_VERSION) == 1 &&
         set_groups(t->ssl_ctx, "X25519:P-256:P-384") &&
         SSL_CTX_set_cipher_list(
             t->ssl_ctx,
             has_aes_instructions()
                 ? "ECDHE+AES128+AESGCM:ECDHE+AESGCM:ECDHE+CHACHA20"
                 : "ECDHE+CHACHA20:ECDHE+AES128+AESGCM:ECDHE+AESGCM") == 1);
    return t;
}

struct tlsctx *tlsctx_new_web(const struct key *k, const struct cert *c)
{
    struct tlsctx *t = new_web();

    must(use_identity(t->ssl_ctx, k, c));
    return t;
}

int tlsctx_load_web(const char *chain_path, const char *key_path,
                    struct tlsctx **out, struct err *e)
{
    struct tlsctx *t = new_web();
    SSL_CTX *c = t->ssl_ctx;
    char passphrase[] = ""; /* without one OpenSSL asks on the terminal */
    int rv = 0;

    SSL_CTX_set_default_passwd_cb_userdata(c, passphrase);
    if (SSL_CTX_use_certificate_chain_file(c, chain_path) != 1) {
        rv = err_set(e, P2P_EINVAL, _("%s: cannot read a PEM certificate"),
                     chain_path);
    } else if (SSL_CTX_use_PrivateKey_file(c, key_path, SSL_FILETYPE_PEM) !=
                   1 ||
               SSL_CTX_check_private_key(c) != 1) {
        rv = err_set(e, P2P_EINVAL,
                     _("%s: cannot read the certificate's unencrypted PEM key"),
                     key_path);
    }
    SSL_CTX_set_default_passwd_cb_userdata(c, NULL);
    ERR_clear_error();
    if (rv < 0) {
        tlsctx_unref(t);
        return rv;
    }
    *out = t;
    return 0;
}

/* ---- Connections ------------------------------------------------------- */

SSL *tlsctx_new_ssl(struct tlsctx *t, bool is_server, const char *sni)
{
    SSL *ssl = SSL_new(t->ssl_ctx);

    must(ssl != NULL && SSL_set_ex_data(ssl, origin_index, tlsctx_ref(t)) == 1);
    if (is_server) {
        assert(t->kind != CONTROL_CLIENT);
        SSL_set_accept_state(ssl);
    } else {
        assert(t->kind == CONTROL_CLIENT || t->kind == GROUP);
        SSL_set_connect_state(ssl);
        if (sni != NULL) {
            /* OpenSSL copies it, but its macro casts const away. */
            char *name = mem_strdup(sni);

            must(SSL_set_tlsext_host_name(ssl, name) == 1);
            free(name);
        }
    }
    return ssl;
}

bool tlsctx_sni(const SSL *ssl, char out[41])
{
    const char *name = SSL_get_servername(ssl, TLSEXT_NAMETYPE_host_name);

    return name != NULL && read_sni(name, out);
}

struct cert *tlsctx_peer_cert(const SSL *ssl)
{
    X509 *x = SSL_get1_peer_certificate(ssl);

    return x == NULL ? NULL : cert_wrap(x);
}

/* ---- Explaining failures ----------------------------------------------- */

/* The alert's name; OpenSSL 3.0 does not know the newest one by name, which
 * is the one that a member without certificate gets. */
static const char *alert_text(int alert)
{
    return alert == SSL_AD_CERTIFICATE_REQUIRED
               ? "certificate required"
               : SSL_alert_desc_string_long(alert);
}

void tlsctx_explain(char *out, size_t size)
{
    unsigned long code = ERR_peek_last_error();
    int reason = ERR_GET_REASON(code);
    const char *text;

    ERR_clear_error();
    if (code == 0) {
        snprintf(out, size, "the other side closed the connection");
    } else if (ERR_GET_LIB(code) == ERR_LIB_SSL &&
               reason > SSL_AD_REASON_OFFSET) {
        /* Reasons above the offset are alerts that the other side sent. */
        snprintf(out, size, "the other side refused: %s",
                 alert_text(reason - SSL_AD_REASON_OFFSET));
    } else {
        text = ERR_reason_error_string(code);
        snprintf(out, size, "TLS failed: %s",
                 text != NULL ? text : "unknown reason");
    }
}

void tlsctx_keep_at_exit(void)
{
    (void)OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, NULL);
}
