/* SPDX-License-Identifier: MIT */
/* item_queue: the requests that are at work on one item, in their order. A
 * queue exists only while it has requests or is due. Events make it due, and
 * item_loop.c then plans it. Only an obstacle with ENDS_WITH_TICK is polled. */
#ifndef P2P_ENGINE_ITEM_QUEUE_H
#define P2P_ENGINE_ITEM_QUEUE_H

#include <stdbool.h>
#include <sys/queue.h>

#include "engine/sync/obstacle/obstacle.h"

struct map;
struct open_request;
struct timer;

/* A request's membership. All zero at first, but for `request`. */
struct queue_entry {
    TAILQ_ENTRY(queue_entry) link;
    struct item_queue *queue;
    struct open_request *request;
    enum obstacle obstacle; /* what it waits for */
    bool is_due;
};

struct item_queue {
    TAILQ_ENTRY(item_queue) link; /* while it is due */
    struct item_queues *all;
    TAILQ_HEAD(, queue_entry) entries;
    bool is_due, is_running;
    char name[];
};

struct item_queues {
    struct map *by_name;
    TAILQ_HEAD(, item_queue) due;
    struct timer *timer; /* fires when a queue is due */
};

/* Takes `timer`. */
void item_queues_open(struct item_queues *all, struct timer *timer);
void item_queues_close(struct item_queues *all);

/* Puts `entry` into the queue of the items called `name`, or moves it there. */
void item_queue_enter(struct item_queues *all, struct queue_entry *entry,
                      const char *name);
void item_queue_leave(struct queue_entry *entry);

/* The first entry for the items called `name`, or NULL. */
struct queue_entry *item_queue_first(const struct item_queues *all,
                                     const char *name);

/* Have the request planned again in a later turn of the loop. */
void item_queue_continue(struct queue_entry *entry);

/* The same for the requests whose obstacle ends with `event`: those of one
 * item, or with `name` NULL of all. */
void item_queue_wake(struct item_queues *all, const char *name,
                     enum obstacle_end event);

/* Make an item due in `delay_ms` at the latest, even if it has no requests. */
void item_queue_schedule(struct item_queues *all, const char *name,
                         int64_t delay_ms);

/* Have item_loop.c run, even if no item is due. It also fills the windows. */
void item_queues_run_soon(struct item_queues *all);

/* A run of the first due queue. The queue is not freed before its end. */
struct item_queue *item_queue_begin_run(struct item_queues *all);
void item_queue_end_run(struct item_queue *queue);

#endif /* P2P_ENGINE_ITEM_QUEUE_H */
