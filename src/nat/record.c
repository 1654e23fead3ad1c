/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "nat/record.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "crypto/pubkey.h"
#include "util/ipscope.h"

enum {
    FIRST_PORT = 1024,
    LABEL_MAX = 64,
    TIME_SIZE = 8,
    EPOCH_SIZE = 4,
    PORT_SIZE = 2,
    NODE_SIZE = 4 + PORT_SIZE,
    ADDRESSES_SIZE = NODE_SIZE + 16 + PORT_SIZE,
    ADDRESS_RECORD_SIZE =
        TIME_SIZE + EPOCH_SIZE + ADDRESSES_SIZE + RECORD_MAILBOXES * NODE_SIZE,
    CALL_RECORD_SIZE =
        RECORD_CALLS_MAX * (EPOCH_SIZE + PATH_NONCE_SIZE + ADDRESSES_SIZE),
};

_Static_assert(CALL_RECORD_SIZE + SEAL_OVERHEAD < 900,
               "some nodes refuse an item near BEP 44's limit");

/* It names both the item's key and what its content is bound to. */
static const char *label(char out[LABEL_MAX], const char *kind, int64_t day)
{
    snprintf(out, LABEL_MAX, "p2ptui meet %s %" PRId64, kind, day);
    return out;
}

static void derive_key(const uint8_t *secret, const char *kind, int64_t day,
                       struct ed25519_key *out)
{
    char text[LABEL_MAX];

    pubkey_expand(secret, TUNNEL_SECRET_SIZE, label(text, kind, day), out->seed,
                  sizeof out->seed);
    ed25519_from_seed(out->seed, out);
}

void record_keys(const uint8_t secret[TUNNEL_SECRET_SIZE], int64_t day,
                 struct record_keys *out)
{
    out->day = day;
    pubkey_expand(secret, TUNNEL_SECRET_SIZE, "p2ptui meet box", out->box,
                  sizeof out->box);
    derive_key(secret, "address", day, &out->address);
    derive_key(secret, "calls", day, &out->calls);
}

void record_plan(const uint8_t secret[TUNNEL_SECRET_SIZE], enum path_role role,
                 const uint8_t nonce[PATH_NONCE_SIZE],
                 const struct path_addresses *own,
                 const struct path_addresses *other, struct path_plan *out)
{
    *out = (struct path_plan){
        .role = role, .has_random_ports = own->port4 == 0, .other = *other};
    pubkey_expand(secret, TUNNEL_SECRET_SIZE, "p2ptui meet path", out->secret,
                  sizeof out->secret);
    memcpy(out->nonce, nonce, sizeof out->nonce);
}

bool record_same_addresses(const struct path_addresses *a,
                           const struct path_addresses *b)
{
    return memcmp(a->ip4, b->ip4, sizeof a->ip4) == 0 && a->port4 == b->port4 &&
           memcmp(a->ip6, b->ip6, sizeof a->ip6) == 0 && a->port6 == b->port6;
}

/* ---- Fields. Each moves the cursor `at`; all sizes are fixed. ---- */

static void put_bytes(uint8_t **at, const uint8_t *bytes, size_t size)
{
    memcpy(*at, bytes, size);
    *at += size;
}

static void take_bytes(const uint8_t **at, uint8_t *bytes, size_t size)
{
    memcpy(bytes, *at, size);
    *at += size;
}

static void put_number(uint8_t **at, uint64_t number, size_t size)
{
    while (size-- > 0) {
        *(*at)++ = (uint8_t)(number >> 8 * size);
    }
}

static uint64_t take_number(const uint8_t **at, size_t size)
{
    uint64_t number = 0;

    while (size-- > 0) {
        number = number << 8 | *(*at)++;
    }
    return number;
}

static void put_addresses(uint8_t **at, const struct path_addresses *a)
{
    put_bytes(at, a->ip4, sizeof a->ip4);
    put_number(at, a->port4, PORT_SIZE);
    put_bytes(at, a->ip6, sizeof a->ip6);
    put_number(at, a->port6, PORT_SIZE);
}

/* False when neither of the two is left. */
static bool take_addresses(const uint8_t **at, struct path_addresses *a)
{
    bool has_ip4, has_ip6;

    take_bytes(at, a->ip4, sizeof a->ip4);
    a->port4 = (uint16_t)take_number(at, PORT_SIZE);
    take_bytes(at, a->ip6, sizeof a->ip6);
    a->port6 = (uint16_t)take_number(at, PORT_SIZE);
    has_ip4 = ipscope_v4(a->ip4) == IPSCOPE_FAR &&
              (a->port4 == 0 || a->port4 >= FIRST_PORT);
    has_ip6 = ipscope_v6(a->ip6) == IPSCOPE_FAR && a->port6 >= FIRST_PORT;
    if (!has_ip4) {
        memset(a->ip4, 0, sizeof a->ip4);
        a->port4 = 0;
    }
    if (!has_ip6) {
        memset(a->ip6, 0, sizeof a->ip6);
        a->port6 = 0;
    }
    return has_ip4 || has_ip6;
}

_Static_assert((int)ADDRESSES_SIZE == TUNNEL_PLACE_SIZE, "a place is these");

void record_write_place(const struct path_addresses *a,
                        uint8_t out[TUNNEL_PLACE_SIZE])
{
    put_addresses(&out, a);
}

void record_read_place(const uint8_t place[TUNNEL_PLACE_SIZE],
                       struct path_addresses *out)
{
    (void)take_addresses(&place, out);
}

/* ---- Records ---- */

static void close_box(const struct record_keys *keys, const char *kind,
                      const uint8_t *plain, size_t size, struct dht_item *out)
{
    char text[LABEL_MAX];

    seal_close(keys->box, label(text, kind, keys->day), plain, size,
               out->value);
    out->size = size + SEAL_OVERHEAD;
}

/* A later release may append fields, which are ignored. */
static bool open_box(const struct record_keys *keys, const char *kind,
                     const struct dht_item *item, size_t least,
                     uint8_t plain[DHT_VALUE_MAX])
{
    char text[LABEL_MAX];

    return item != NULL && item->size >= least + SEAL_OVERHEAD &&
           item->size <= DHT_VALUE_MAX &&
           seal_open(keys->box, label(text, kind, keys->day), item->value,
                     item->size, plain) == 0;
}

void record_write_address(const struct record_keys *keys,
                          const struct address_record *r, struct dht_item *out)
{
    uint8_t plain[ADDRESS_RECORD_SIZE] = {0}, *at = plain;

    put_number(&at, (uint64_t)r->time, TIME_SIZE);
    put_number(&at, r->epoch, EPOCH_SIZE);
    put_addresses(&at, &r->addresses);
    for (size_t i = 0; i < r->mailbox_count; i++) {
        put_bytes(&at, r->mailboxes[i].ip, sizeof r->mailboxes[i].ip);
        put_number(&at, r->mailboxes[i].port, PORT_SIZE);
    }
    close_box(keys, "address", plain, sizeof plain, out);
    out->seq = r->time;
}

/* So that a false record cannot aim all six mailboxes at one stranger. */
static bool has_mailbox_near(const struct address_record *r,
                             const struct dht_address *node)
{
    for (size_t i = 0; i < r->mailbox_count; i++) {
        if (dht_same_network(&r->mailboxes[i], node)) {
            return true;
        }
    }
    return false;
}

bool record_read_address(const struct record_keys *keys,
                         const struct dht_item *item,
                         struct address_record *out)
{
    uint8_t plain[DHT_VALUE_MAX];
    const uint8_t *at = plain;

    /* A day's keys are in use from shortly before it until shortly after. */
    if (!open_box(keys, "address", item, ADDRESS_RECORD_SIZE, plain) ||
        take_number(&at, TIME_SIZE) != (uint64_t)item->seq || item->seq < 0 ||
        item->seq / RECORD_DAY_S > keys->day + 1) {
        return false;
    }
    *out = (struct address_record){.time = item->seq};
    out->epoch = (uint32_t)take_number(&at, EPOCH_SIZE);
    (void)take_addresses(&at, &out->addresses);
    for (size_t i = 0; i < RECORD_MAILBOXES; i++) {
        struct dht_address node;

        take_bytes(&at, node.ip, sizeof node.ip);
        node.port = (uint16_t)take_number(&at, PORT_SIZE);
        if (dht_address_is_public(&node) && !has_mailbox_near(out, &node)) {
            out->mailboxes[out->mailbox_count++] = node;
        }
    }
    return true;
}

void record_write_calls(const struct record_keys *keys,
                        const struct call_record *r, struct dht_item *out)
{
    uint8_t plain[CALL_RECORD_SIZE] = {0}, *at = plain;

    for (size_t i = 0; i < r->count; i++) {
        put_number(&at, r->calls[i].epoch, EPOCH_SIZE);
        put_bytes(&at, r->calls[i].nonce, PATH_NONCE_SIZE);
        put_addresses(&at, &r->calls[i].addresses);
    }
    close_box(keys, "calls", plain, sizeof plain, out);
}

void record_read_calls(const struct record_keys *keys,
                       const struct dht_item *item, struct call_record *out)
{
    uint8_t plain[DHT_VALUE_MAX];
    const uint8_t *at = plain;

    out->count = 0;
    if (!open_box(keys, "calls", item, CALL_RECORD_SIZE, plain)) {
        return;
    }
    for (size_t i = 0; i < RECORD_CALLS_MAX; i++) {
        struct record_call *call = &out->calls[out->count];

        call->epoch = (uint32_t)take_number(&at, EPOCH_SIZE);
        take_bytes(&at, call->nonce, PATH_NONCE_SIZE);
        if (take_addresses(&at, &call->addresses)) {
            out->count++;
        }
    }
}

static bool is_same_nonce(const struct record_call *a,
                          const struct record_call *b)
{
    return memcmp(a->nonce, b->nonce, PATH_NONCE_SIZE) == 0;
}

/* Without a port, two callers behind one carrier look alike. */
static bool is_same_caller(const struct record_call *a,
                           const struct record_call *b)
{
    return is_same_nonce(a, b) ||
           (a->addresses.port4 != 0 &&
            record_same_addresses(&a->addresses, &b->addresses));
}

bool record_add_call(struct call_record *r, const struct record_call *call)
{
    size_t kept = 0;

    for (size_t i = 0; i < r->count; i++) {
        if (is_same_nonce(&r->calls[i], call) &&
            r->calls[i].epoch == call->epoch) {
            return false;
        }
    }
    for (size_t i = 0; i < r->count; i++) {
        if (!is_same_caller(&r->calls[i], call)) {
            r->calls[kept++] = r->calls[i];
        }
    }
    if (kept == RECORD_CALLS_MAX) {
        memmove(r->calls, r->calls + 1, --kept * sizeof *r->calls);
    }
    r->calls[kept] = *call;
    r->count = kept + 1;
    return true;
}
