/* SPDX-License-Identifier: MIT */
/* engine_internal: what engine.c and engine_hooks.c share. */
#ifndef P2P_ENGINE_ENGINE_INTERNAL_H
#define P2P_ENGINE_ENGINE_INTERNAL_H

#include <pthread.h>

#include "engine/core/state/core.h"
#include "util/contact.h"

struct engine {
    struct core core; /* first, so that core's hooks find the engine */
    pthread_t thread;
    int64_t pushed_ms;      /* for push_handle() */
    struct wake *commands;  /* the screen pushed a command */
    struct timer *stopping; /* ends a stop that takes too long */
    struct sweep *sweep;    /* closes files that nobody reads */
    struct timer *drain;    /* looks whether all is shut, in the next turn */
    struct timer *certify;
    uint64_t quit_request;
    bool is_quitting; /* a little before core.is_stopping */
    struct contact trackers[CONTACT_LIST_MAX];
    size_t tracker_count;
    struct trackernews *news;
    struct location_monitor *places;
    unsigned check_days;
    struct manifest_refetch *restore;
    struct netwatch *netwatch;
    char *status_program;
    char *user_id;    /* of who is logged in, or NULL */
    char *served_by;  /* address of the last primary, or NULL */
    bool is_finished; /* ends when the last fact is delivered */
};

/* Their `arg` is the engine. */
extern const struct session_ops engine_session_ops;
extern const struct server_ops engine_server_ops;
extern const struct announce_ops engine_announce_ops;
void engine_on_moved(void *arg);

void engine_set_hooks(struct core *c);
void engine_show_lists(struct core *c);
void engine_on_reach(struct core *c);
void engine_on_budget(struct core *c);

#endif /* P2P_ENGINE_ENGINE_INTERNAL_H */
