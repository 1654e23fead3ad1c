/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "attach/backlog.h"

#include <inttypes.h>
#include <stdlib.h>
#include <sys/queue.h>

#include "msgq/event.h"
#include "util/map.h"
#include "util/mem.h"

struct backlog_entry {
    TAILQ_ENTRY(backlog_entry) link;
    void *message;
    char *place; /* a later one with the same replaces it; NULL: none does */
};

struct backlog {
    TAILQ_HEAD(, backlog_entry) entries;
    struct map *places;
    void (*drop)(void *message);
    uint64_t notices; /* so far */
    size_t replies;
};

struct backlog *backlog_new(void (*drop)(void *message))
{
    struct backlog *b = mem_calloc(1, sizeof *b);

    TAILQ_INIT(&b->entries);
    b->places = map_new();
    b->drop = drop;
    return b;
}

static void *take_out(struct backlog *b, struct backlog_entry *entry)
{
    void *message = entry->message;

    TAILQ_REMOVE(&b->entries, entry, link);
    if (entry->place != NULL) {
        map_remove_text(b->places, entry->place);
    } else {
        b->replies--;
    }
    free(entry->place);
    free(entry);
    return message;
}

void backlog_free(struct backlog *b)
{
    struct backlog_entry *entry, *next;

    for (entry = TAILQ_FIRST(&b->entries); entry != NULL; entry = next) {
        next = TAILQ_NEXT(entry, link);
        b->drop(take_out(b, entry));
    }
    map_free(b->places, NULL);
    free(b);
}

static char *place_of(struct backlog *b, const struct event *e)
{
    if (e->part != EVENT_WHOLE) {
        return NULL;
    }
    switch (e->kind) {
    case EVENT_REPLY:
        return NULL;
    case EVENT_NOTICE:
        return mem_printf("notice %" PRIu64, b->notices++ % BACKLOG_NOTICES);
    case EVENT_PROGRESS:
        return mem_printf("progress %" PRIu64, e->request);
    default:
        return mem_printf("%d %d %s", (int)e->kind, (int)e->rows.kind,
                          e->group != NULL ? e->group : "");
    }
}

void backlog_add(struct backlog *b, const struct event *e, void *message)
{
    struct backlog_entry *entry = mem_calloc(1, sizeof *entry), *old;

    entry->message = message;
    entry->place = place_of(b, e);
    TAILQ_INSERT_TAIL(&b->entries, entry, link);
    if (entry->place == NULL) {
        b->replies++;
        return;
    }
    old = map_get_text(b->places, entry->place);
    if (old != NULL) {
        b->drop(take_out(b, old));
    }
    map_put_text(b->places, entry->place, entry);
}

void *backlog_first(const struct backlog *b)
{
    return TAILQ_EMPTY(&b->entries) ? NULL : TAILQ_FIRST(&b->entries)->message;
}

void backlog_shift(struct backlog *b)
{
    take_out(b, TAILQ_FIRST(&b->entries));
}

bool backlog_is_full(const struct backlog *b)
{
    return b->replies >= BACKLOG_REPLIES;
}
