/* SPDX-License-Identifier: MIT */
/* webvalve: the speed limits of guests. All guests of an item take turns at one
 * valve, so that many connections get no more than one member's swarm. On
 * p2p-web. */
#ifndef P2P_ENGINE_WEBVALVE_H
#define P2P_ENGINE_WEBVALVE_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/queue.h>

#include "util/speed.h"

struct budget;
struct gate_sender;
struct httpd_exchange;
struct listing;
struct loop;
struct webvalves;

enum { WEBVALVE_PORTION = 64 * 1024 /* bytes that are allowed at once */ };

struct webvalve_user {
    void (*on_turn)(void *arg);
    void *arg;
    bool is_near;                 /* in our own network */
    struct httpd_exchange *paced; /* passes the yield gate too; or NULL */

    /* Set by the functions below. */
    struct webvalve *valve;
    TAILQ_ENTRY(webvalve_user) turn;
    bool is_queued, has_begun;
    struct gate_sender *pacing; /* NULL in the local network */
};

struct webvalves *webvalves_new(struct loop *loop, enum speed_direction d);
void webvalves_free(struct webvalves *all); /* after all users have left */

/* Takes `budget`; NULL: no limits. */
void webvalves_set_budget(struct webvalves *all, struct budget *budget);

/* Is this guest in our own network, and do the limits spare such? */
bool webvalves_is_near(const struct webvalves *all, const char *host);

/* The address of `item` identifies the valve; it is borrowed until leaving. */
void webvalve_join(struct webvalves *all, struct webvalve_user *u,
                   const char *group, const struct listing *item);
void webvalve_leave(struct webvalve_user *u); /* also if it never joined */
void webvalve_end(struct webvalve_user *u);   /* at last, if it is `paced` */

/* Bytes that may go now. With 0 the user waits, and on_turn follows. */
size_t webvalve_allow(struct webvalve_user *u);
void webvalve_spend(const struct webvalve_user *u, size_t bytes);

#endif /* P2P_ENGINE_WEBVALVE_H */
