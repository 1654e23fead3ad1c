/* SPDX-License-Identifier: MIT */
/* web_ratelimit: rate limits for browser links. All guests of an item share one
 * limiter, so many connections get no more than one swarm. On p2p-web. */
#ifndef P2P_ENGINE_WEB_RATELIMIT_H
#define P2P_ENGINE_WEB_RATELIMIT_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/queue.h>

#include "util/speed.h"

struct budget;
struct gate_sender;
struct httpd_exchange;
struct listing;
struct loop;
struct web_ratelimits;

enum { WEB_RATELIMIT_PORTION = 64 * 1024 /* bytes that are allowed at once */ };

struct web_ratelimit_user {
    void (*on_turn)(void *arg);
    void *arg;
    bool is_near;                 /* in our own network */
    struct httpd_exchange *paced; /* passes the yield gate too; or NULL */

    /* Set by the functions below. */
    struct web_ratelimit *valve;
    TAILQ_ENTRY(web_ratelimit_user) turn;
    bool is_queued, has_begun;
    struct gate_sender *pacing; /* NULL in the local network */
};

struct web_ratelimits *web_ratelimits_new(struct loop *loop,
                                          enum speed_direction d);
void web_ratelimits_free(
    struct web_ratelimits *all); /* after all users have left */

/* Takes `budget`; NULL: no limits. */
void web_ratelimits_set_budget(struct web_ratelimits *all,
                               struct budget *budget);

/* Is this guest in our own network, and do the limits spare such? */
bool web_ratelimits_is_near(const struct web_ratelimits *all, const char *host);

/* Whether `pause --all` or a paused limit stops the guests of this item. */
bool web_ratelimits_is_paused(const struct web_ratelimits *all,
                              const char *group, const char *name);

/* The address of `item` identifies the valve; it is borrowed until leaving. */
void web_ratelimit_join(struct web_ratelimits *all,
                        struct web_ratelimit_user *u, const char *group,
                        const struct listing *item);
void web_ratelimit_leave(
    struct web_ratelimit_user *u); /* also if it never joined */
void web_ratelimit_end(
    struct web_ratelimit_user *u); /* at last, if it is `paced` */

/* Bytes that may go now. With 0 the user waits, and on_turn follows. */
size_t web_ratelimit_allow(struct web_ratelimit_user *u);
void web_ratelimit_spend(const struct web_ratelimit_user *u, size_t bytes);

#endif /* P2P_ENGINE_WEB_RATELIMIT_H */
