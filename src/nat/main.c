/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "nat/main.h"

#include <netinet/in.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <unistd.h>

#include "confine/confine.h"
#include "nat/bootstrap.h"
#include "nat/incoming.h"
#include "nat/peer_punch.h"
#include "nat/outgoing.h"
#include "net/loop.h"
#include "net/netwatch.h"
#include "net/readable.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"
#include "util/log.h"

enum { HELPER_MEMORY = 512 << 20 /* enough for the buffers of all paths */ };

static void on_network(void *arg)
{
    log_trace("meet", "this computer's network has changed");
    helper_look_around(arg);
    incoming_retry(arg);
}

/* When to look again. */
static int64_t check_idle(struct helper *h)
{
    if (h->told_idle || !LIST_EMPTY(&h->incoming) ||
        !LIST_EMPTY(&h->outgoing) || !LIST_EMPTY(&h->meetings) ||
        !LIST_EMPTY(&h->paths)) {
        return INT64_MAX;
    }
    if (loop_now_ms(h->loop) < h->busy_until) {
        return h->busy_until;
    }
    h->told_idle = true;
    helper_tell(&(struct tunnel_message){.type = TUNNEL_MSG_IDLE}, -1);
    return INT64_MAX;
}

static void run(void *arg)
{
    struct helper *h = arg;
    const int64_t now = loop_now_ms(h->loop);
    int64_t dues[4], due = INT64_MAX;

    incoming_run(h);
    outgoing_run(h);
    peer_punch_run(h);
    dues[0] = dht_run(h->dht, now);
    dues[1] = incoming_due(h);
    dues[2] = outgoing_due(h);
    dues[3] = check_idle(h);
    for (size_t i = 0; i < sizeof dues / sizeof *dues; i++) {
        due = MIN(due, dues[i]);
    }
    if (due != INT64_MAX && !timer_is_running(h->timer)) {
        timer_start(h->timer, MAX(due - now, 1));
    }
}

/* ---- The DHT's packets ---- */

static void send_packet(void *user, enum dht_socket socket,
                        const struct dht_address *to, const uint8_t *packet,
                        size_t size)
{
    struct helper *h = user;
    struct sockaddr_in address = {.sin_family = AF_INET,
                                  .sin_port = htons(to->port)};
    int error;

    memcpy(&address.sin_addr, to->ip, sizeof to->ip);
    h->has_sent = true;
    error = endpoint_send(h->endpoint,
                          socket == DHT_SOCKET_PUT ? ENDPOINT_PUTS
                                                   : ENDPOINT_QUERIES,
                          (struct sockaddr *)&address, packet, size);
    if (error != 0 && error != h->send_error) {
        log_trace("meet", "cannot send to " DHT_ADDRESS_FORMAT ": %s",
                  DHT_ADDRESS_ARGS(to), strerror(error));
    }
    h->send_error = error;
}

static void on_packet(void *arg, enum endpoint_socket socket,
                      const struct sockaddr *from, const uint8_t *data,
                      size_t size)
{
    struct helper *h = arg;
    struct dht_address node;

    if (bootstrap_convert(from, &node) &&
        dht_receive(h->dht,
                    socket == ENDPOINT_PUTS ? DHT_SOCKET_PUT : DHT_SOCKET_QUERY,
                    &node, data, size, loop_now_ms(h->loop))) {
        h->replied_at = loop_now_ms(h->loop);
        helper_wake(h);
    }
}

static void on_first_node(void *arg)
{
    helper_wake(arg);
}

/* ---- The parent ---- */

static void add_stored_nodes(struct helper *h, const struct tunnel_nodes *nodes)
{
    for (size_t i = 0; i < MIN(nodes->count, TUNNEL_NODES_MAX); i++) {
        struct dht_address node = {.port = nodes->list[i].port};

        memcpy(node.ip, nodes->list[i].ip, sizeof node.ip);
        dht_add_first_node(h->dht, &node, DHT_STORED);
    }
    bootstrap_resolve(h->bootstrap);
}

static void on_message(void *arg)
{
    struct helper *h = arg;
    struct tunnel_message message;
    int fd;
    const int rv = tunnel_message_receive(STDIN_FILENO, &message, &fd);

    fd_close(fd);
    if (rv < 0) {
        if (rv != P2P_EAGAIN) {
            loop_stop(h->loop);
        }
        return;
    }
    if (message.type == TUNNEL_MSG_NODES) {
        add_stored_nodes(h, &message.nodes); /* the first message */
    }
    incoming_take(h, &message);
    outgoing_take(h, &message);
    peer_punch_take(h, &message);
    mem_wipe(&message, sizeof message);
    h->told_idle = false;
    helper_wake(h);
}

static void confine(void)
{
    prctl(PR_SET_NAME, TUNNEL_PROGRAM);
    signal(SIGPIPE, SIG_IGN);
    fd_raise_limit();
    setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
#ifndef P2P_INSTRUMENTED /* sanitizers reserve terabytes */
    setrlimit(RLIMIT_DATA, &(struct rlimit){HELPER_MEMORY, HELPER_MEMORY});
#endif
    confine_files(NULL, NULL);
    confine_sockets();
}

static int serve(struct helper *h, const char *setting)
{
    const struct dht_hooks hooks = {.send = send_packet, .user = h};
    struct readable *input;

    h->loop = loop_new();
    h->timer = timer_new(h->loop, run, h);
    h->dht = dht_new(&hooks);
    h->bootstrap = bootstrap_new(h->loop, h->dht, setting, on_first_node, h);
    if (h->bootstrap == NULL ||
        endpoint_new(h->loop, on_packet, h, &h->endpoint) < 0 ||
        readable_new(h->loop, STDIN_FILENO, on_message, h, &input) < 0) {
        return EXIT_FAILURE;
    }
    (void)netwatch_new(h->loop, on_network, h);
    endpoint_own_ip6(h->endpoint, &h->own_ip6);
    loop_run(h->loop, TUNNEL_PROGRAM);
    while (!LIST_EMPTY(&h->paths)) {
        helper_path_free(LIST_FIRST(&h->paths)); /* tells the other side */
    }
    return EXIT_SUCCESS;
}

void nat_take_over(int argc, char **argv)
{
    static struct helper h;

    if (argc != 2 || strcmp(argv[0], TUNNEL_PROGRAM) != 0) {
        return;
    }
    confine();
    _exit(serve(&h, argv[1])); /* threads may still wait for the resolver */
}
