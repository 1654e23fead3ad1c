/* SPDX-License-Identifier: MIT */
/* server_parts: struct server, private to server*.c. */
#ifndef P2P_ENGINE_SERVER_PARTS_H
#define P2P_ENGINE_SERVER_PARTS_H

#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct server {
    /* Owned by the thread p2p-dl. p2p-serve also reads `ops`, `host` and
     * `port`. */
    struct loop *loop;
    const struct server_ops *ops;
    void *arg;
    pthread_t thread;
    /* Address to listen on, and source of outgoing connections; "" means
     * all. */
    char *host;
    uint16_t port;
    struct ferry *dl_ferry;
    /* Messages between the two threads. Each has one sender and one
     * receiver. */
    struct mailbox *to_serve, *to_dl;
    /* Openings queued in `to_dl`. They are limited, since strangers can send
     * them. */
    atomic_uint openings;
    /* Owned by the thread p2p-serve. */
    struct loop *serve_loop;
    struct disk_port *disk;
    struct throttle *throttle;
    struct doorway *doorway;
    struct map *served; /* by the first 20 bytes of the hash */
    struct map *groups; /* name -> struct membership */
    struct index *index;
    /* Connections that wait for their item to be opened. */
    size_t waiting;
    struct lobby *lobby;
    struct ferry *ferry;
    /* Swarms ("shops") that are open on this thread. */
    size_t shops;
    uint8_t peer_id[20];
    bool stopping;
};

#endif /* P2P_ENGINE_SERVER_PARTS_H */
