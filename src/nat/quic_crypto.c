/* SPDX-License-Identifier: MIT */
/* What TLS does for other QUIC connections: packet protection, and a handshake
 * that carries the transport parameters.
 *
 *   client                                server
 *   Initial: parameters          -->
 *                                <--      Initial: empty; Handshake: parameters
 *   Handshake: empty             -->
 */
#include "config.h"

#include "nat/quic_internal.h"

#include <string.h>

#include "crypto/aes.h"
#include "crypto/hkdf.h"
#include "crypto/random.h"
#include "util/mem.h"

#define KEYS_LABEL "p2p path keys"
#define RESTART_LABEL "p2p path restart"

enum { INITIAL, HANDSHAKE, APPLICATION }; /* in struct traffic_secrets */

/* The limits are those of RFC 9001, 6.6. */
static const ngtcp2_crypto_ctx suite = {.aead.max_overhead = AES_TAG,
                                        .max_encryption = 2 * QUIC_KEY_PACKETS,
                                        .max_decryption_failure = 1ULL << 52};

/* What one secret expands to. */
struct key_material {
    uint8_t key[AES_KEY];
    uint8_t iv[AES_NONCE];
    uint8_t header_key[AES_KEY];
    uint8_t next_secret[PROBE_SECRET_SIZE];
};

struct packet_keys {
    ngtcp2_crypto_aead_ctx aead;
    ngtcp2_crypto_cipher_ctx header;
    uint8_t iv[AES_NONCE];
};

static void expand(const uint8_t *secret, struct key_material *out)
{
    hkdf(NULL, 0, secret, PROBE_SECRET_SIZE, KEYS_LABEL, sizeof KEYS_LABEL,
         (uint8_t *)out, sizeof *out);
}

static struct packet_keys make_keys(const uint8_t *secret, enum aes_use use)
{
    struct key_material m;
    struct packet_keys k;

    expand(secret, &m);
    k.aead.native_handle = aes_new(use, m.key);
    k.header.native_handle = aes_new(AES_ENCRYPT_BLOCK, m.header_key);
    memcpy(k.iv, m.iv, sizeof k.iv);
    mem_wipe(&m, sizeof m);
    return k;
}

static void free_keys(const struct packet_keys *k)
{
    aes_free(k->aead.native_handle);
    aes_free(k->header.native_handle);
}

static int install_initial(struct quic *q)
{
    const struct traffic_secrets *s = &q->config.secrets;
    struct packet_keys rx = make_keys(s->receiving[INITIAL], AES_OPEN);
    struct packet_keys tx = make_keys(s->sending[INITIAL], AES_SEAL);

    ngtcp2_conn_set_initial_crypto_ctx(q->conn, &suite);
    if (ngtcp2_conn_install_initial_key(q->conn, &rx.aead, rx.iv, &rx.header,
                                        &tx.aead, tx.iv, &tx.header,
                                        AES_NONCE) != 0) {
        free_keys(&rx);
        free_keys(&tx);
        return NGTCP2_ERR_CALLBACK_FAILURE;
    }
    return 0;
}

static bool install(struct quic *q, int level, enum aes_use use)
{
    const struct traffic_secrets *s = &q->config.secrets;
    const uint8_t *secret =
        use == AES_SEAL ? s->sending[level] : s->receiving[level];
    struct packet_keys k = make_keys(secret, use);
    int rv;

    if (level == HANDSHAKE && use == AES_SEAL) {
        rv = ngtcp2_conn_install_tx_handshake_key(q->conn, &k.aead, k.iv,
                                                  AES_NONCE, &k.header);
    } else if (level == HANDSHAKE) {
        rv = ngtcp2_conn_install_rx_handshake_key(q->conn, &k.aead, k.iv,
                                                  AES_NONCE, &k.header);
    } else if (use == AES_SEAL) {
        rv = ngtcp2_conn_install_tx_key(q->conn, secret, PROBE_SECRET_SIZE,
                                        &k.aead, k.iv, AES_NONCE, &k.header);
    } else {
        rv = ngtcp2_conn_install_rx_key(q->conn, secret, PROBE_SECRET_SIZE,
                                        &k.aead, k.iv, AES_NONCE, &k.header);
    }
    if (rv != 0) {
        free_keys(&k);
    }
    return rv == 0;
}

static bool say_nothing(struct quic *q, ngtcp2_encryption_level level)
{
    const uint8_t length = 0;

    return ngtcp2_conn_submit_crypto_data(q->conn, level, &length, 1) == 0;
}

static bool say_parameters(struct quic *q, ngtcp2_encryption_level level)
{
    uint8_t message[sizeof q->message];
    ngtcp2_ssize size = ngtcp2_conn_encode_local_transport_params(
        q->conn, message + 1, sizeof message - 1);

    message[0] = (uint8_t)size;
    return size > 0 && ngtcp2_conn_submit_crypto_data(q->conn, level, message,
                                                      1 + (size_t)size) == 0;
}

static bool take_parameters(struct quic *q)
{
    return ngtcp2_conn_decode_and_set_remote_transport_params(
               q->conn, q->message + 1, q->message[0]) == 0;
}

static bool take_initial(struct quic *q)
{
    ngtcp2_conn_set_crypto_ctx(q->conn, &suite);
    q->level = NGTCP2_ENCRYPTION_LEVEL_HANDSHAKE;
    if (!q->config.is_server) {
        /* We send no early data. While ngtcp2 expects some, it forgets to send
         * a RESET_STREAM or STOP_SENDING with the end of the handshake. */
        return ngtcp2_conn_tls_early_data_rejected(q->conn) == 0 &&
               install(q, HANDSHAKE, AES_OPEN) &&
               install(q, HANDSHAKE, AES_SEAL);
    }
    return take_parameters(q) && install(q, HANDSHAKE, AES_OPEN) &&
           install(q, HANDSHAKE, AES_SEAL) &&
           say_nothing(q, NGTCP2_ENCRYPTION_LEVEL_INITIAL) &&
           say_parameters(q, NGTCP2_ENCRYPTION_LEVEL_HANDSHAKE) &&
           install(q, APPLICATION, AES_SEAL);
}

static bool take_handshake(struct quic *q)
{
    q->level = NGTCP2_ENCRYPTION_LEVEL_1RTT;
    if (!q->config.is_server &&
        !(take_parameters(q) &&
          say_nothing(q, NGTCP2_ENCRYPTION_LEVEL_HANDSHAKE) &&
          install(q, APPLICATION, AES_SEAL))) {
        return false;
    }
    if (!install(q, APPLICATION, AES_OPEN)) {
        return false;
    }
    mem_wipe(&q->config.secrets, sizeof q->config.secrets);
    ngtcp2_conn_tls_handshake_completed(q->conn);
    q->is_confirmed = q->config.is_server;
    return true;
}

/* Each level has one message: a length byte, and so many bytes. */
static int on_crypto_data(ngtcp2_conn *conn, ngtcp2_encryption_level level,
                          uint64_t offset, const uint8_t *data, size_t size,
                          void *arg)
{
    struct quic *q = arg;
    bool ok;

    (void)conn, (void)offset;
    if (level != q->level || level == NGTCP2_ENCRYPTION_LEVEL_1RTT ||
        size > sizeof q->message - q->message_size) {
        return NGTCP2_ERR_PROTO;
    }
    memcpy(q->message + q->message_size, data, size);
    q->message_size += size;
    if (q->message_size <= q->message[0]) {
        return 0;
    }
    q->message_size = 0;
    ok = level == NGTCP2_ENCRYPTION_LEVEL_INITIAL ? take_initial(q)
                                                  : take_handshake(q);
    return ok ? 0 : NGTCP2_ERR_PROTO;
}

static int on_client_start(ngtcp2_conn *conn, void *arg)
{
    (void)conn;
    return install_initial(arg) == 0 &&
                   say_parameters(arg, NGTCP2_ENCRYPTION_LEVEL_INITIAL)
               ? 0
               : NGTCP2_ERR_CALLBACK_FAILURE;
}

static int on_server_start(ngtcp2_conn *conn, const ngtcp2_cid *id, void *arg)
{
    (void)conn, (void)id;
    return install_initial(arg);
}

static int on_confirmed(ngtcp2_conn *conn, void *arg)
{
    struct quic *q = arg;

    (void)conn;
    q->is_confirmed = true;
    return 0;
}

/* ngtcp2 also calls it without a key, to check a Retry packet. */
static int on_encrypt(uint8_t *out, const ngtcp2_crypto_aead *aead,
                      const ngtcp2_crypto_aead_ctx *key, const uint8_t *in,
                      size_t size, const uint8_t *nonce, size_t nonce_size,
                      const uint8_t *header, size_t header_size)
{
    bool ok =
        key->native_handle != NULL &&
        aes_seal(key->native_handle, nonce, header, header_size, in, size, out);

    (void)aead, (void)nonce_size;
    return ok ? 0 : NGTCP2_ERR_CALLBACK_FAILURE;
}

static int on_decrypt(uint8_t *out, const ngtcp2_crypto_aead *aead,
                      const ngtcp2_crypto_aead_ctx *key, const uint8_t *in,
                      size_t size, const uint8_t *nonce, size_t nonce_size,
                      const uint8_t *header, size_t header_size)
{
    bool ok =
        aes_open(key->native_handle, nonce, header, header_size, in, size, out);

    (void)aead, (void)nonce_size;
    return ok ? 0 : NGTCP2_ERR_DECRYPT;
}

static int on_header_mask(uint8_t *out, const ngtcp2_crypto_cipher *cipher,
                          const ngtcp2_crypto_cipher_ctx *key,
                          const uint8_t *sample)
{
    (void)cipher;
    return aes_encrypt_block(key->native_handle, sample, out)
               ? 0
               : NGTCP2_ERR_CALLBACK_FAILURE;
}

static struct aes *next_key(const uint8_t *secret, enum aes_use use,
                            uint8_t *next_secret, uint8_t *iv)
{
    struct key_material m;
    struct aes *key;

    expand(secret, &m);
    memcpy(next_secret, m.next_secret, PROBE_SECRET_SIZE);
    expand(next_secret, &m);
    key = aes_new(use, m.key);
    memcpy(iv, m.iv, AES_NONCE);
    mem_wipe(&m, sizeof m);
    return key;
}

/* ngtcp2 asks for each generation of keys ahead of its use. */
static int on_next_keys(ngtcp2_conn *conn, uint8_t *rx_next, uint8_t *tx_next,
                        ngtcp2_crypto_aead_ctx *rx_key, uint8_t *rx_iv,
                        ngtcp2_crypto_aead_ctx *tx_key, uint8_t *tx_iv,
                        const uint8_t *rx_secret, const uint8_t *tx_secret,
                        size_t secret_size, void *arg)
{
    struct quic *q = arg;

    (void)conn, (void)secret_size;
    rx_key->native_handle = next_key(rx_secret, AES_OPEN, rx_next, rx_iv);
    tx_key->native_handle = next_key(tx_secret, AES_SEAL, tx_next, tx_iv);
    q->key_generations++;
    return 0;
}

/* At its own limit ngtcp2 ends the connection if the last update is too recent.
 * So we begin earlier, and try until it agrees. */
void quic_crypto_renew(struct quic *q, ngtcp2_tstamp now)
{
    if (q->is_confirmed && q->key_use >= q->config.key_packets &&
        ngtcp2_conn_initiate_key_update(q->conn, now) == 0) {
        q->key_use = 0;
    }
}

void quic_crypto_plan_restart(struct quic *q)
{
    const struct traffic_secrets *now = &q->config.secrets;
    struct traffic_secrets *next = &q->next_secrets;

    hkdf(NULL, 0, now->sending, sizeof now->sending, RESTART_LABEL,
         sizeof RESTART_LABEL, (uint8_t *)next->sending, sizeof next->sending);
    hkdf(NULL, 0, now->receiving, sizeof now->receiving, RESTART_LABEL,
         sizeof RESTART_LABEL, (uint8_t *)next->receiving,
         sizeof next->receiving);
}

static void on_free_key(ngtcp2_conn *conn, ngtcp2_crypto_aead_ctx *key,
                        void *arg)
{
    (void)conn, (void)arg;
    aes_free(key->native_handle);
}

static void on_free_header_key(ngtcp2_conn *conn, ngtcp2_crypto_cipher_ctx *key,
                               void *arg)
{
    (void)conn, (void)arg;
    aes_free(key->native_handle);
}

static void on_random(uint8_t *out, size_t size, const ngtcp2_rand_ctx *context)
{
    (void)context;
    random_fill(out, size);
}

static int on_challenge(ngtcp2_conn *conn, uint8_t *out, void *arg)
{
    (void)conn, (void)arg;
    random_fill(out, NGTCP2_PATH_CHALLENGE_DATALEN);
    return 0;
}

static int on_new_id(ngtcp2_conn *conn, ngtcp2_cid *id, uint8_t *token,
                     size_t size, void *arg)
{
    struct quic *q = arg;

    (void)conn, (void)size;
    memcpy(id->data, q->config.own_id, PROBE_ID_SIZE);
    id->data[PROBE_ID_SIZE] = ++q->id_serial;
    id->datalen = QUIC_ID_SIZE;
    random_fill(token, NGTCP2_STATELESS_RESET_TOKENLEN);
    return 0;
}

static int refuse_retry(ngtcp2_conn *conn, const ngtcp2_pkt_hd *header,
                        void *arg)
{
    (void)conn, (void)header, (void)arg;
    return NGTCP2_ERR_CALLBACK_FAILURE;
}

static int refuse_version(ngtcp2_conn *conn, uint32_t version,
                          const ngtcp2_cid *id, void *arg)
{
    (void)conn, (void)version, (void)id, (void)arg;
    return NGTCP2_ERR_CALLBACK_FAILURE;
}

void quic_crypto_set_callbacks(ngtcp2_callbacks *c)
{
    c->client_initial = on_client_start;
    c->recv_client_initial = on_server_start;
    c->recv_crypto_data = on_crypto_data;
    c->handshake_confirmed = on_confirmed;
    c->encrypt = on_encrypt;
    c->decrypt = on_decrypt;
    c->hp_mask = on_header_mask;
    c->update_key = on_next_keys;
    c->delete_crypto_aead_ctx = on_free_key;
    c->delete_crypto_cipher_ctx = on_free_header_key;
    c->rand = on_random;
    c->get_path_challenge_data = on_challenge;
    c->get_new_connection_id = on_new_id;
    c->recv_retry = refuse_retry;
    c->version_negotiation = refuse_version;
}
