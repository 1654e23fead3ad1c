/* SPDX-License-Identifier: MIT */
/* tlsctx: TLS contexts for each kind of connection.
 *
 * TLS 1.3 only, TLS_AES_128_GCM_SHA256 first, no tickets, no session cache, no
 * resumption, no early data; SSL_OP_IGNORE_UNEXPECTED_EOF because messages are
 * length-framed and libtorrent closes without close_notify.
 *
 * control  client: the tracker's certificate is compared with a pin (SHA-256 of
 *          its DER form), or accepted and reported when there is none yet. Its
 *          own, if it has one, says whose account it uses.
 *          server: the tracker's certificate; takes any from the client.
 * peers    mutual. A group context holds the certificate that we show there. A
 *          server picks the group by SNI: 40 hex digits, the first 20 bytes of
 *          the item's hash.
 */
#ifndef P2P_CRYPTO_TLSCTX_H
#define P2P_CRYPTO_TLSCTX_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct tlsctx; /* Reference-counted; may be shared by threads. */
struct key;
struct cert;
struct err;
struct ssl_st; /* OpenSSL's SSL */

struct tlsctx *tlsctx_new_tracker_server(const struct key *k,
                                         const struct cert *c);
struct tlsctx *tlsctx_new_tracker_client(void);
/* The same that asks which key to show (borrowed; NULL: none) when the tracker
 * has proved its pin: who answers in its place does not learn who called. */
typedef const struct key *(*tlsctx_key_cb)(void *arg, const uint8_t pin[32]);
struct tlsctx *tlsctx_new_tracker_asking(tlsctx_key_cb ask, void *arg);

/* For one group, in both roles; `own` carries the key `k`. The other side has
 * to show a certificate and prove that it has its key, no more: the caller
 * looks whose key that is before it reads or writes a byte. */
struct tlsctx *tlsctx_new_group(const struct key *k, const struct cert *own);

/* A listening context that finds the group for an SNI. `find` runs on the
 * thread that drives the handshake; it returns a group context (borrowed; the
 * chooser takes its own reference) or NULL for "unknown": alert
 * unrecognized_name. */
typedef struct tlsctx *(*tlsctx_find_cb)(void *arg, const char sni_hex[41]);
struct tlsctx *tlsctx_new_peer_server(tlsctx_find_cb find, void *arg);

/* For browsers: TLS 1.2 too, and no certificate is asked of them. The second
 * reads a chain (the server's own first) and its key, of any kind, from PEM
 * files; P2P_EINVAL with a reason. */
struct tlsctx *tlsctx_new_web(const struct key *k, const struct cert *c);
int tlsctx_load_web(const char *chain_path, const char *key_path,
                    struct tlsctx **out, struct err *e);

struct tlsctx *tlsctx_ref(struct tlsctx *t);
void tlsctx_unref(struct tlsctx *t); /* NULL is allowed. */

/* A new SSL for a connection (SSL_free() it). `sni` may be NULL. */
struct ssl_st *tlsctx_new_ssl(struct tlsctx *t, bool is_server,
                              const char *sni);

/* The item that an incoming connection named by SNI: 40 hex digits in lower
 * case. False when there is none. */
bool tlsctx_sni(const struct ssl_st *ssl, char out[41]);

/* ALPN (RFC 7301) settles that a connection carries all items of the group, not
 * only the one that it named: the listening context allows it, the client
 * offers it before the handshake, and afterwards both can ask. */
void tlsctx_allow_trunks(struct tlsctx *listening);
void tlsctx_offer_trunk(struct ssl_st *ssl);
bool tlsctx_is_trunk(const struct ssl_st *ssl);

/* The certificate of the other side (cert_free() it) or NULL. */
struct cert *tlsctx_peer_cert(const struct ssl_st *ssl);

/* One sentence for the last OpenSSL errors of this thread; clears them. */
void tlsctx_explain(char *out, size_t size);

/* OpenSSL stays usable during exit(). Call it before any other use. */
void tlsctx_keep_at_exit(void);

#endif /* P2P_CRYPTO_TLSCTX_H */
