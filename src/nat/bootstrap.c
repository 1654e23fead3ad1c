/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "nat/bootstrap.h"

#include <netdb.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#include "dht/dht.h"
#include "net/address.h"
#include "net/readable.h"
#include "tunnel/name.h"
#include "util/mem.h"
#include "util/log.h"

#define BUILT_IN                                            \
    "dht.libtorrent.org:25401,dht.transmissionbt.com:6881," \
    "router.bt.ouinet.work:6881,relay.pkarr.org:6881"

enum {
    ADDRESSES_MAX = 8, /* of one name */
    STACK_SIZE = 512 << 10,
};

struct bootstrap_name {
    struct contact contact;
    int results; /* takes a struct dht_address for each address */
    atomic_bool is_busy;
};

struct bootstrap {
    struct dht *dht;
    enum dht_origin origin;
    void (*added)(void *arg);
    void *arg;
    int pair[2];
    struct readable *readable;
    bool has_address; /* of any bootstrap node */
    size_t count;
    struct bootstrap_name names[TUNNEL_FIRST_NODES_MAX];
};

bool bootstrap_convert(const struct sockaddr *address, struct dht_address *out)
{
    struct sockaddr_in v4;

    if (address->sa_family != AF_INET) {
        return false;
    }
    memcpy(&v4, address, sizeof v4);
    memcpy(out->ip, &v4.sin_addr, sizeof out->ip);
    out->port = ntohs(v4.sin_port);
    return true;
}

/* On its own thread. */
static void *resolve(void *arg)
{
    static const struct addrinfo hints = {.ai_family = AF_INET,
                                          .ai_socktype = SOCK_DGRAM};
    struct bootstrap_name *name = arg;
    struct addrinfo *list;
    const int rv = getaddrinfo(name->contact.host, NULL, &hints, &list);

    log_trace("meet", "DNS lookup of %s: %s", name->contact.host,
              rv == 0 ? "resolved" : gai_strerror(rv));
    if (rv == 0) {
        const struct addrinfo *at = list;

        for (int i = 0; i < ADDRESSES_MAX && at != NULL; i++) {
            struct dht_address node;

            if (bootstrap_convert(at->ai_addr, &node)) {
                node.port = name->contact.port;
                (void)send(name->results, &node, sizeof node, MSG_NOSIGNAL);
            }
            at = at->ai_next;
        }
        freeaddrinfo(list);
    }
    atomic_store(&name->is_busy, false);
    return NULL;
}

static void start_thread(struct bootstrap_name *name)
{
    pthread_attr_t how;
    pthread_t thread;

    if (atomic_exchange(&name->is_busy, true)) {
        return;
    }
    log_trace("meet", "resolving the bootstrap node %s", name->contact.host);
    pthread_attr_init(&how);
    pthread_attr_setdetachstate(&how, PTHREAD_CREATE_DETACHED);
    pthread_attr_setstacksize(&how, STACK_SIZE);
    if (pthread_create(&thread, &how, resolve, name) != 0) {
        atomic_store(&name->is_busy, false);
    }
    pthread_attr_destroy(&how);
}

/* A DNS filter answers with 0.0.0.0 or a private address. */
static void add_node(struct bootstrap *f, const struct dht_address *node)
{
    log_trace("meet", "bootstrap node: " DHT_ADDRESS_FORMAT,
              DHT_ADDRESS_ARGS(node));
    f->has_address |=
        f->origin == DHT_NAMED ? node->ip[0] != 0 : dht_address_is_public(node);
    dht_add_first_node(f->dht, node, f->origin);
}

enum tunnel_cause bootstrap_diagnose(const struct bootstrap *f)
{
    if (!f->has_address) {
        return TUNNEL_CAUSE_DNS;
    }
    return f->origin == DHT_NAMED ? TUNNEL_CAUSE_BOOTSTRAP
                                  : TUNNEL_CAUSE_NO_REPLY;
}

void bootstrap_resolve(struct bootstrap *f)
{
    for (size_t i = 0; i < f->count; i++) {
        const struct contact *c = &f->names[i].contact;
        struct sockaddr_storage address;
        struct dht_address node;

        if (!address_from_host(c->host, c->port, &address)) {
            start_thread(&f->names[i]);
        } else if (bootstrap_convert((struct sockaddr *)&address, &node)) {
            add_node(f, &node);
        }
    }
}

static void on_resolved(void *arg)
{
    struct bootstrap *f = arg;
    struct dht_address node;

    if (recv(f->pair[0], &node, sizeof node, MSG_DONTWAIT) ==
        (ssize_t)sizeof node) {
        add_node(f, &node);
        f->added(f->arg);
    }
}

struct bootstrap *bootstrap_new(struct loop *l, struct dht *d,
                                const char *setting, void (*added)(void *arg),
                                void *arg)
{
    struct bootstrap *f = mem_calloc(1, sizeof *f);
    struct contact contacts[TUNNEL_FIRST_NODES_MAX];

    if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, f->pair) != 0 ||
        readable_new(l, f->pair[0], on_resolved, f, &f->readable) < 0) {
        free(f);
        return NULL;
    }
    f->dht = d;
    f->added = added;
    f->arg = arg;
    f->origin = DHT_NAMED;
    f->count = tunnel_setting_nodes(setting, contacts);
    if (f->count == 0) {
        f->origin = DHT_BUILT_IN;
        f->count = tunnel_setting_nodes(BUILT_IN, contacts);
    }
    for (size_t i = 0; i < f->count; i++) {
        f->names[i].contact = contacts[i];
        f->names[i].results = f->pair[1];
    }
    return f;
}
