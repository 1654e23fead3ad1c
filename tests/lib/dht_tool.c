/* SPDX-License-Identifier: MIT */
/* dht_tool IP PORT [TEXT]: the DHT client on two sockets, for tests against
 * other programs. From that first node it looks up the item of the seed of all
 * zeros, and appends TEXT to it at the nearest nodes. */
#include "config.h"

#include <arpa/inet.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "dht/dht.h"
#include "util/clock.h"
#include "util/hex.h"

struct tool {
    struct pollfd sockets[2];
    struct dht *dht;
    struct ed25519_key key;
    const char *text;
};

static void on_send(void *user, enum dht_socket socket,
                    const struct dht_address *to, const uint8_t *packet,
                    size_t size)
{
    const struct tool *t = user;
    struct sockaddr_in a = {.sin_family = AF_INET, .sin_port = htons(to->port)};

    memcpy(&a.sin_addr, to->ip, sizeof to->ip);
    (void)sendto(t->sockets[socket].fd, packet, size, 0, (struct sockaddr *)&a,
                 sizeof a);
}

static void on_found(void *user, const struct dht_item *item)
{
    (void)user;
    printf("found %lld %.*s\n", (long long)item->seq, (int)item->size,
           (const char *)item->value);
}

static bool append(void *user, const struct dht_item *stored,
                   struct dht_item *next)
{
    const struct tool *t = user;
    size_t size = strlen(t->text), kept = stored != NULL ? stored->size : 0;

    if (kept + size > DHT_VALUE_MAX) {
        return false;
    }
    if (stored != NULL) {
        if (kept >= size &&
            memcmp(stored->value + kept - size, t->text, size) == 0) {
            return false;
        }
        memcpy(next->value, stored->value, kept);
    }
    memcpy(next->value + kept, t->text, size);
    next->size = kept + size;
    return true;
}

static void on_written(void *user, const struct dht_address *node,
                       enum dht_status status, const struct dht_item *item)
{
    (void)user;
    (void)node;
    (void)item;
    printf("%s\n", status == DHT_OK ? "stored" : "failed");
}

static void on_result(void *user, const struct dht_result *result)
{
    struct tool *t = user;
    struct dht_outside o = dht_outside(t->dht);
    char host[INET_ADDRSTRLEN];

    printf("outside %s %s\n",
           inet_ntop(AF_INET, o.address.ip, host, sizeof host),
           o.random_ports ? "random" : "fixed");
    for (size_t i = 0; t->text != NULL && i < result->count; i++) {
        (void)dht_update(t->dht, &result->nearest[i], &t->key, append,
                         on_written, t);
    }
}

static void receive(struct tool *t, enum dht_socket socket)
{
    uint8_t packet[DHT_PACKET_MAX];
    struct sockaddr_in a = {.sin_family = AF_INET};
    socklen_t length = sizeof a;
    ssize_t size = recvfrom(t->sockets[socket].fd, packet, sizeof packet,
                            MSG_DONTWAIT, (struct sockaddr *)&a, &length);
    struct dht_address from = {.port = ntohs(a.sin_port)};

    if (size >= 0) {
        memcpy(from.ip, &a.sin_addr, sizeof from.ip);
        (void)dht_receive(t->dht, socket, &from, packet, (size_t)size,
                          clock_now_ms());
    }
}

int main(int argc, char **argv)
{
    static const uint8_t seed[ED25519_SEED_SIZE];
    struct tool t = {.text = argc > 3 ? argv[3] : NULL};
    struct dht_address first;
    char key[2 * ED25519_PUBLIC_SIZE + 1];

    if (argc < 3 || inet_pton(AF_INET, argv[1], first.ip) != 1) {
        fprintf(stderr, "usage: dht_tool IP PORT [TEXT]\n");
        return 2;
    }
    first.port = (uint16_t)strtoul(argv[2], NULL, 10);
    for (size_t i = 0; i < 2; i++) {
        t.sockets[i].fd = socket(AF_INET, SOCK_DGRAM, 0);
        t.sockets[i].events = POLLIN;
    }
    ed25519_from_seed(seed, &t.key);
    hex_encode(t.key.public_key, sizeof t.key.public_key, key);
    printf("key %s\n", key);
    t.dht = dht_new(&(struct dht_hooks){.send = on_send, .user = &t});
    dht_add_first_node(t.dht, &first, DHT_NAMED);
    (void)dht_lookup(t.dht, t.key.public_key, on_found, on_result, &t);
    for (;;) {
        int64_t now = clock_now_ms(), due = dht_run(t.dht, now);

        if (due == INT64_MAX) {
            break;
        }
        (void)poll(t.sockets, 2, (int)(due - now));
        receive(&t, DHT_SOCKET_QUERY);
        receive(&t, DHT_SOCKET_PUT);
    }
    dht_free(t.dht);
    return 0;
}
