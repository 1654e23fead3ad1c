/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/item_queue.h"

#include <stdlib.h>
#include <string.h>

#include "net/loop.h"
#include "util/map.h"
#include "util/mem.h"

void item_queues_open(struct item_queues *all, struct timer *timer)
{
    all->by_name = map_new();
    TAILQ_INIT(&all->due);
    all->timer = timer;
}

void item_queues_close(struct item_queues *all)
{
    map_free(all->by_name, free);
    timer_free(all->timer);
}

static struct item_queue *find_or_add(struct item_queues *all, const char *name)
{
    struct item_queue *queue = map_get_text(all->by_name, name);

    if (queue == NULL) {
        const size_t size = strlen(name) + 1;

        queue = mem_calloc(1, sizeof *queue + size);
        queue->all = all;
        TAILQ_INIT(&queue->entries);
        memcpy(queue->name, name, size);
        (void)map_put_text(all->by_name, name, queue);
    }
    return queue;
}

static void free_if_idle(struct item_queue *queue)
{
    if (TAILQ_EMPTY(&queue->entries) && !queue->is_due && !queue->is_running) {
        (void)map_remove_text(queue->all->by_name, queue->name);
        free(queue);
    }
}

static void make_due(struct item_queue *queue, int64_t delay_ms)
{
    struct item_queues *all = queue->all;

    if (!queue->is_due) {
        queue->is_due = true;
        TAILQ_INSERT_TAIL(&all->due, queue, link);
    }
    if (delay_ms == 0 || !timer_is_running(all->timer)) {
        timer_start(all->timer, delay_ms);
    }
}

void item_queue_leave(struct queue_entry *entry)
{
    struct item_queue *queue = entry->queue;

    if (queue != NULL) {
        TAILQ_REMOVE(&queue->entries, entry, link);
        entry->queue = NULL;
        free_if_idle(queue);
    }
}

void item_queue_enter(struct item_queues *all, struct queue_entry *entry,
                      const char *name)
{
    struct item_queue *queue = find_or_add(all, name);

    if (queue == entry->queue) {
        return;
    }
    item_queue_leave(entry);
    entry->queue = queue;
    TAILQ_INSERT_TAIL(&queue->entries, entry, link);
    if (entry->is_due) {
        make_due(queue, 0);
    }
}

struct queue_entry *item_queue_first(const struct item_queues *all,
                                     const char *name)
{
    const struct item_queue *queue = map_get_text(all->by_name, name);

    return queue != NULL ? TAILQ_FIRST(&queue->entries) : NULL;
}

void item_queue_continue(struct queue_entry *entry)
{
    entry->obstacle = OBSTACLE_NONE;
    entry->is_due = true;
    make_due(entry->queue, 0);
}

static void wake_entries(struct queue_entry *first, enum obstacle_end event)
{
    for (struct queue_entry *entry = first; entry != NULL;
         entry = TAILQ_NEXT(entry, link)) {
        if ((obstacle_type(entry->obstacle)->ends & event) != 0) {
            item_queue_continue(entry);
        }
    }
}

void item_queue_wake(struct item_queues *all, const char *name,
                     enum obstacle_end event)
{
    const struct item_queue *queue;
    size_t cursor = 0;

    if (map_count(all->by_name) == 0) {
        return;
    }
    if (name != NULL) {
        wake_entries(item_queue_first(all, name), event);
        return;
    }
    while ((queue = map_next(all->by_name, &cursor, NULL, NULL)) != NULL) {
        wake_entries(TAILQ_FIRST(&queue->entries), event);
    }
}

void item_queue_schedule(struct item_queues *all, const char *name,
                         int64_t delay_ms)
{
    make_due(find_or_add(all, name), delay_ms);
}

void item_queues_run_soon(struct item_queues *all)
{
    timer_start(all->timer, 0);
}

struct item_queue *item_queue_begin_run(struct item_queues *all)
{
    struct item_queue *queue = TAILQ_FIRST(&all->due);

    TAILQ_REMOVE(&all->due, queue, link);
    queue->is_due = false;
    queue->is_running = true;
    return queue;
}

void item_queue_end_run(struct item_queue *queue)
{
    queue->is_running = false;
    free_if_idle(queue);
}
