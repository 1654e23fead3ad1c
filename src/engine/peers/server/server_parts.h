/* SPDX-License-Identifier: MIT */
/* server_parts: what a server is made of; for server*.c alone. */
#ifndef P2P_ENGINE_SERVER_PARTS_H
#define P2P_ENGINE_SERVER_PARTS_H

#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct server {
    /* p2p-dl's */
    struct loop *loop;
    const struct server_ops *ops;
    void *arg;
    pthread_t thread;
    char *host; /* it listens at; "" = all; calls leave from there */
    uint16_t port;
    struct ferry *dl_ferry;
    /* Each has one sender and one receiver. */
    struct mailbox *to_serve, *to_dl;
    atomic_uint openings; /* in to_dl; strangers can send them */
    /* p2p-serve's */
    struct loop *serve_loop;
    struct disk_port *disk;
    struct throttle *throttle;
    struct doorway *doorway;
    struct map *served; /* by the first 20 bytes of the hash */
    struct map *groups; /* name -> struct membership */
    struct index *index;
    size_t waiting;
    struct lobby *lobby;
    struct ferry *ferry;
    size_t shops;
    uint8_t peer_id[20];
    bool stopping;
};

#endif /* P2P_ENGINE_SERVER_PARTS_H */
