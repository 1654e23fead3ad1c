/* SPDX-License-Identifier: MIT */
/* engine_internal: the engine's private state, shared by engine.c and
 * engine_hooks.c. */
#ifndef P2P_ENGINE_ENGINE_INTERNAL_H
#define P2P_ENGINE_ENGINE_INTERNAL_H

#include <pthread.h>

#include "engine/core/state/core.h"
#include "util/contact.h"

struct engine {
    struct core core; /* first, so that core's hooks find the engine */
    pthread_t thread;
    int64_t pushed_ms;      /* push_handle()'s rate limit state */
    struct wake *commands;  /* a front end has queued a command */
    struct timer *stopping; /* cuts short a slow shutdown */
    struct sweep *sweep;    /* closes idle files */
    struct timer *drain;    /* checks whether the shutdown is complete */
    /* Calls certify_all() periodically. */
    struct timer *certify;
    uint64_t quit_request;
    bool is_quitting; /* set a little before core.is_stopping */
    struct contact trackers[CONTACT_LIST_MAX];
    size_t tracker_count;
    struct trackernews *news;
    unsigned check_days;
    struct manifest_refetch *restore;
    struct netwatch *netwatch;
    char *status_program;
    char *user_id;    /* of the logged-in user, or NULL */
    char *served_by;  /* address of the last primary tracker, or NULL */
    bool is_finished; /* the loop stops once the last event is delivered */
};

/* The `arg` of these callbacks is the engine. */
extern const struct session_ops engine_session_ops;
extern const struct server_ops engine_server_ops;
extern const struct announce_ops engine_announce_ops;
/* This computer's addresses have changed, or it has woken from sleep. */
void engine_on_moved(void *arg);

/* Install the callbacks of struct core. */
void engine_set_hooks(struct core *c);
/* Send the group tables to the front ends soon (grouplist_show()). */
void engine_show_lists(struct core *c);
/* This computer's reachability has changed. */
void engine_on_reach(struct core *c);
/* The user's rate limits have changed. */
void engine_on_budget(struct core *c);

#endif /* P2P_ENGINE_ENGINE_INTERNAL_H */
