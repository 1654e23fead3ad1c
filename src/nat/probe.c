/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "nat/probe.h"

#include <string.h>

#include "crypto/agree.h"
#include "crypto/hkdf.h"
#include "crypto/random.h"
#include "net/address.h"
#include "util/mem.h"

enum {
    ID_AT = 1,
    KEY_AT = ID_AT + PROBE_ID_SIZE,
    COOKIE_AT = KEY_AT + X25519_SIZE,
    ECHO_AT = COOKIE_AT + PROBE_COOKIE_SIZE,
    MAC_AT = ECHO_AT + PROBE_COOKIE_SIZE,
    MAC_SIZE = 16,
};
_Static_assert(MAC_AT + MAC_SIZE == PROBE_SIZE, "the fields fill a probe");

#define SECRETS_LABEL "p2p path secrets"

void probe_keys_init(struct probe_keys *k, const struct path_plan *plan)
{
    bool is_caller = plan->role == PATH_CALLER;
    uint8_t ids[AGREE_SIZE];

    k->role = plan->role;
    memcpy(k->secret, plan->secret, sizeof k->secret);
    memcpy(k->nonce, plan->nonce, sizeof k->nonce);
    agree_mac(k->secret, "p2p path ids", k->nonce, sizeof k->nonce, ids);
    memcpy(is_caller ? k->own_id : k->other_id, ids, PROBE_ID_SIZE);
    memcpy(is_caller ? k->other_id : k->own_id, ids + PROBE_ID_SIZE,
           PROBE_ID_SIZE);
    random_fill(k->private_key, sizeof k->private_key);
    x25519_public(k->private_key, k->public_key);
    random_fill(k->cookie_key, sizeof k->cookie_key);
}

static void make_cookie(const struct probe_keys *k, const struct sockaddr *to,
                        uint8_t out[PROBE_COOKIE_SIZE])
{
    char address[ADDRESS_TEXT_MAX];
    uint8_t mac[AGREE_SIZE];

    address_format(to, address);
    agree_mac(k->cookie_key, "", address, strlen(address), mac);
    memcpy(out, mac, PROBE_COOKIE_SIZE);
}

/* The id under the MAC binds a probe to the nonce and to one direction. */
static void make_mac(const struct probe_keys *k, const uint8_t *probe,
                     uint8_t out[AGREE_SIZE])
{
    agree_mac(k->secret, "p2p path probe", probe, MAC_AT, out);
}

void probe_write(const struct probe_keys *k, const struct sockaddr *to,
                 const uint8_t *echo, uint8_t out[PROBE_SIZE])
{
    uint8_t mac[AGREE_SIZE];

    memset(out, 0, PROBE_SIZE);
    out[0] = PROBE_FIRST_BYTE;
    memcpy(out + ID_AT, k->other_id, PROBE_ID_SIZE);
    memcpy(out + KEY_AT, k->public_key, X25519_SIZE);
    make_cookie(k, to, out + COOKIE_AT);
    if (echo != NULL) {
        memcpy(out + ECHO_AT, echo, PROBE_COOKIE_SIZE);
    }
    make_mac(k, out, mac);
    memcpy(out + MAC_AT, mac, MAC_SIZE);
}

bool probe_read(const struct probe_keys *k, const uint8_t *data, size_t size,
                struct probe_fields *out)
{
    uint8_t mac[AGREE_SIZE];

    if (size != PROBE_SIZE || data[0] != PROBE_FIRST_BYTE ||
        memcmp(data + ID_AT, k->own_id, PROBE_ID_SIZE) != 0) {
        return false;
    }
    make_mac(k, data, mac);
    if (!agree_is_equal(mac, data + MAC_AT, MAC_SIZE)) {
        return false;
    }
    memcpy(out->key, data + KEY_AT, X25519_SIZE);
    memcpy(out->cookie, data + COOKIE_AT, PROBE_COOKIE_SIZE);
    memcpy(out->echo, data + ECHO_AT, PROBE_COOKIE_SIZE);
    return true;
}

bool probe_is_echo(const struct probe_keys *k, const struct sockaddr *from,
                   const uint8_t echo[PROBE_COOKIE_SIZE])
{
    uint8_t cookie[PROBE_COOKIE_SIZE];

    make_cookie(k, from, cookie);
    return agree_is_equal(cookie, echo, PROBE_COOKIE_SIZE);
}

bool probe_agree(const struct probe_keys *k,
                 const uint8_t other_key[X25519_SIZE],
                 struct traffic_secrets *out)
{
    bool is_caller = k->role == PATH_CALLER;
    struct {
        char label[sizeof SECRETS_LABEL];
        uint8_t nonce[PATH_NONCE_SIZE];
        uint8_t caller_key[X25519_SIZE], callee_key[X25519_SIZE];
    } transcript = {.label = SECRETS_LABEL};
    uint8_t shared[X25519_SIZE], both[2 * sizeof out->sending];

    if (!x25519_shared(k->private_key, other_key, shared)) {
        return false;
    }
    memcpy(transcript.nonce, k->nonce, PATH_NONCE_SIZE);
    memcpy(transcript.caller_key, is_caller ? k->public_key : other_key,
           X25519_SIZE);
    memcpy(transcript.callee_key, is_caller ? other_key : k->public_key,
           X25519_SIZE);
    hkdf(k->secret, sizeof k->secret, shared, sizeof shared, &transcript,
         sizeof transcript, both, sizeof both);
    memcpy(is_caller ? out->sending : out->receiving, both,
           sizeof out->sending);
    memcpy(is_caller ? out->receiving : out->sending,
           both + sizeof out->sending, sizeof out->sending);
    mem_wipe(shared, sizeof shared);
    mem_wipe(both, sizeof both);
    return true;
}
