/* SPDX-License-Identifier: MIT */
/* web_ratelimit: applies the user's rate limits (budget.h) to the guests of
 * browser links. All guests of an item share one limiter (valve), so that many
 * connections get no more bandwidth than one swarm. Runs on the thread
 * p2p-web. */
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

enum { WEB_RATELIMIT_PORTION = 64 * 1024 /* most bytes granted at once */ };

/* One response or upload that is limited. Its owner sets the first four fields,
 * and zeroes the rest. */
struct web_ratelimit_user {
    /* Called when web_ratelimit_allow() is worth calling again. */
    void (*on_turn)(void *arg);
    void *arg;
    bool is_near; /* in the LAN; see web_ratelimits_is_near() */
    /* If not NULL, this exchange is also subject to delay-based upload
     * throttling (upload_control_conn.h). */
    struct httpd_exchange *paced;

    /* Set by the functions below. */
    struct web_ratelimit *valve;
    TAILQ_ENTRY(web_ratelimit_user) turn;
    bool is_queued, has_begun;
    struct gate_sender *pacing; /* NULL in the local network */
};

struct web_ratelimits *web_ratelimits_new(struct loop *loop,
                                          enum speed_direction d);
/* Call this only after all users have left. */
void web_ratelimits_free(struct web_ratelimits *all);

/* Replace the limits; NULL removes them. Takes over the caller's reference to
 * `budget`. */
void web_ratelimits_set_budget(struct web_ratelimits *all,
                               struct budget *budget);

/* Whether a guest at `host` is exempt from the limits: the address is in the
 * local network, and the limits do not apply there. */
bool web_ratelimits_is_near(const struct web_ratelimits *all, const char *host);

/* Whether `pause --all` or a paused limit stops the guests of this item. */
bool web_ratelimits_is_paused(const struct web_ratelimits *all,
                              const char *group, const char *name);

/* Attach `u` to the limiter of `item`, which is created if needed. The pointer
 * `item` is the limiter's key, and must stay valid until `u` leaves. */
void web_ratelimit_join(struct web_ratelimits *all,
                        struct web_ratelimit_user *u, const char *group,
                        const struct listing *item);
/* The item that `u` has joined is complete, so its priority weighs uploads. */
void web_ratelimit_note_complete(const struct web_ratelimit_user *u);
/* Detach `u` from its limiter. It need not have joined one, and may join
 * another afterwards. */
void web_ratelimit_leave(struct web_ratelimit_user *u);
/* Free the throttling state of a user that has `paced` set. Call it once, when
 * the response is over. */
void web_ratelimit_end(struct web_ratelimit_user *u);

/* Returns how many bytes may be transferred now. After 0, wait for on_turn
 * before calling again. */
size_t web_ratelimit_allow(struct web_ratelimit_user *u);
/* Charge the bytes that were actually transferred. */
void web_ratelimit_spend(const struct web_ratelimit_user *u, size_t bytes);

#endif /* P2P_ENGINE_WEB_RATELIMIT_H */
