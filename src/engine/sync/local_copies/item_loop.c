/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/item_loop.h"

#include "engine/sync/local_copies/item_queue.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/request_run.h"
#include "engine/sync/local_copies/schedule.h"
#include "engine/sync/local_copies/step_active.h"
#include "net/loop.h"

/* A step may end any request, so the search begins anew each time. */
static struct open_request *take_due(struct item_queue *queue)
{
    struct queue_entry *entry;

    TAILQ_FOREACH(entry, &queue->entries, link)
    {
        if (entry->is_due) {
            entry->is_due = false;
            return entry->request;
        }
    }
    return NULL;
}

static size_t count_due_requests(const struct item_queue *queue)
{
    const struct queue_entry *entry;
    size_t count = 0;

    TAILQ_FOREACH(entry, &queue->entries, link)
    {
        count += entry->is_due;
    }
    return count;
}

static void run_item(struct local_copies *all, struct item_queue *queue)
{
    struct open_request *o;

    step_active_choose(all, queue->name);
    for (size_t left = count_due_requests(queue);
         left > 0 && (o = take_due(queue)) != NULL; left--) {
        request_run_continue(o);
    }
}

/* What becomes due meanwhile waits for the next turn of the event loop. */
void item_loop_run(void *copies)
{
    struct local_copies *all = copies;
    struct item_queue *queue;
    size_t left = 0;

    TAILQ_FOREACH(queue, &all->items.due, link)
    {
        left++;
    }
    for (; left > 0 && !all->core->is_stopping; left--) {
        queue = item_queue_begin_run(&all->items);
        run_item(all, queue);
        item_queue_end_run(queue);
    }
    schedule_fill(all);
}
