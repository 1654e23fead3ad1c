/* SPDX-License-Identifier: MIT */
/* Every node gives the input as its reply. All jobs end all the same, nothing
 * goes to an address that is not public, and no forged item is shown. */
#include "config.h"

#include <string.h>

#include "dht/dht.h"
#include "dht/krpc.h"
#include "tests/fuzz/fuzz.h"

enum { SENT_MAX = 1024, END_MS = 40000 };

struct run {
    struct ed25519_key key;
    struct krpc_reply reply;
    size_t sent, ended;
    struct {
        enum dht_socket socket;
        struct dht_address to;
    } queries[SENT_MAX];
};

static void on_send(void *user, enum dht_socket socket,
                    const struct dht_address *to, const uint8_t *packet,
                    size_t size)
{
    struct run *r = user;

    REQUIRE(dht_address_is_public(to) && r->sent < SENT_MAX);
    REQUIRE(packet[size - 1] == 'e' && size < 1400);
    r->queries[r->sent].socket = socket;
    r->queries[r->sent++].to = *to;
}

/* So the input can guess the transaction id. */
static void on_random(void *user, void *out, size_t size)
{
    (void)user;
    memset(out, 0, size);
}

static void on_found(void *user, const struct dht_item *item)
{
    struct run *r = user;

    REQUIRE(item->seq >= 0 && item->size <= DHT_VALUE_MAX);
    REQUIRE(krpc_verify(&r->reply.record, r->key.public_key));
}

static void on_result(void *user, const struct dht_result *result)
{
    REQUIRE(result->count <= result->answered);
    ((struct run *)user)->ended++;
}

static void on_status(void *user, const struct dht_address *node,
                      enum dht_status status, const struct dht_item *item)
{
    (void)node;
    if (item != NULL && item->seq != DHT_NO_SEQ) {
        REQUIRE(status != DHT_SILENT);
        on_found(user, item);
    }
    ((struct run *)user)->ended++;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const struct dht_address first = {{198, 18, 0, 1}, 6881};
    static const struct dht_item item = {3, 2, "hi"};
    static const uint8_t seed[ED25519_SEED_SIZE];
    struct run r = {.sent = 0};
    struct dht *d;
    size_t answered = 0;
    int64_t now = 0, due;

    if (!krpc_read(data, size, &r.reply)) {
        return 0;
    }
    REQUIRE(r.reply.node_count <= KRPC_NODES_MAX &&
            r.reply.token.size <= KRPC_TOKEN_MAX);
    ed25519_from_seed(seed, &r.key);
    d = dht_new(&(struct dht_hooks){on_send, NULL, on_random, &r});
    dht_add_first_node(d, &first, DHT_BUILT_IN);
    (void)dht_locate(d, on_result, &r);
    (void)dht_lookup(d, r.key.public_key, on_found, on_result, &r);
    (void)dht_get(d, &first, r.key.public_key, 2, on_status, &r);
    (void)dht_put(d, &first, &r.key, &item, on_status, &r);
    while ((due = dht_run(d, now)) != INT64_MAX) {
        if (answered < r.sent) {
            (void)dht_receive(d, r.queries[answered].socket,
                              &r.queries[answered].to, data, size, ++now);
            answered++;
        } else {
            now = due;
        }
        REQUIRE(now < END_MS);
    }
    REQUIRE(r.ended == 4);
    dht_free(d);
    return 0;
}
