/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "msgq/rowfeed.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "msgq/event.h"
#include "util/buf.h"
#include "util/map.h"
#include "util/mem.h"

struct rowfeed_entry {
    STAILQ_ENTRY(rowfeed_entry) link;
    uint64_t sum; /* of the row that the screen has */
    bool is_sent, is_queued;
    char key[];
};

struct rowfeed {
    enum rows_kind kind;
    struct map *entries;                /* by key */
    STAILQ_HEAD(, rowfeed_entry) queue; /* touched, oldest first */
    unsigned unacknowledged;
    bool wants_all, has_begun;
    bool is_blocked; /* by the window */
};

struct rowfeed *rowfeed_new(enum rows_kind kind)
{
    struct rowfeed *f = mem_calloc(1, sizeof *f);

    f->kind = kind;
    f->entries = map_new();
    STAILQ_INIT(&f->queue);
    return f;
}

void rowfeed_free(struct rowfeed *f)
{
    if (f != NULL) {
        map_free(f->entries, free);
        free(f);
    }
}

static void enqueue(struct rowfeed *f, struct rowfeed_entry *entry)
{
    if (!entry->is_queued) {
        entry->is_queued = true;
        STAILQ_INSERT_TAIL(&f->queue, entry, link);
    }
}

void rowfeed_touch(struct rowfeed *f, const char *key)
{
    struct rowfeed_entry *entry;

    f->wants_all = f->wants_all || key == NULL;
    if (f->wants_all || !f->has_begun) {
        return;
    }
    entry = map_get_text(f->entries, key);
    if (entry == NULL) {
        entry = mem_calloc(1, sizeof *entry + strlen(key) + 1);
        memcpy(entry->key, key, strlen(key) + 1);
        map_put_text(f->entries, key, entry);
    }
    enqueue(f, entry);
}

static void enqueue_all(struct rowfeed *f, const struct rowfeed_source *source)
{
    struct rowfeed_entry *entry;
    size_t cursor = 0;

    f->wants_all = false;
    f->has_begun = true;
    while ((entry = map_next(f->entries, &cursor, NULL, NULL)) != NULL) {
        enqueue(f, entry);
    }
    source->list(source->arg, f);
}

static void take_first(struct rowfeed *f, const struct rowfeed_source *source,
                       struct rows *rows, struct buf *gone)
{
    struct rowfeed_entry *entry = STAILQ_FIRST(&f->queue);
    size_t n = rows->count;
    uint64_t sum;

    STAILQ_REMOVE_HEAD(&f->queue, link);
    entry->is_queued = false;
    source->add(source->arg, entry->key, rows);
    if (rows->count == n) {
        if (entry->is_sent) {
            (void)buf_printf(gone, "%s\n", entry->key); /* it has no limit */
        }
        free(map_remove_text(f->entries, entry->key));
        return;
    }
    sum = rows_fingerprint(rows, n);
    if (entry->is_sent && sum == entry->sum) {
        rows_clear_at(rows, n);
        rows->count = n;
    }
    entry->sum = sum;
    entry->is_sent = true;
}

static struct event *make_part(struct rowfeed *f,
                               const struct rowfeed_source *source)
{
    struct event *e = event_new(EVENT_ROWS);
    struct buf gone;

    e->part = f->has_begun ? EVENT_CHANGES : EVENT_FIRST;
    if (f->wants_all) {
        enqueue_all(f, source);
    }
    rows_init(&e->rows, f->kind);
    buf_init(&gone, SIZE_MAX / 2);
    for (int n = 0; n < ROWFEED_PART && !STAILQ_EMPTY(&f->queue); n++) {
        take_first(f, source, &e->rows, &gone);
    }
    if (buf_length(&gone) > 0) {
        e->gone = mem_strndup((const char *)buf_head(&gone), buf_length(&gone));
    }
    buf_close(&gone);
    return e;
}

/* An empty part is sent if more follow: its acknowledgement brings the next
 * turn, and the sender's loop does other work in between. */
struct event *rowfeed_next(struct rowfeed *f,
                           const struct rowfeed_source *source)
{
    bool is_due = f->wants_all || !STAILQ_EMPTY(&f->queue);
    struct event *e;

    f->is_blocked = is_due && f->unacknowledged >= ROWFEED_WINDOW;
    if (!is_due || f->is_blocked) {
        return NULL;
    }
    e = make_part(f, source);
    if (e->part == EVENT_CHANGES && e->rows.count == 0 && e->gone == NULL &&
        STAILQ_EMPTY(&f->queue)) {
        event_free(e);
        return NULL;
    }
    f->unacknowledged++;
    return e;
}

bool rowfeed_ack(struct rowfeed *f)
{
    /* It may be meant for the feed before this one. */
    f->unacknowledged -= f->unacknowledged > 0 ? 1 : 0;
    return f->is_blocked;
}
