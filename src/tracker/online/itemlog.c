/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/online/itemlog.h"

#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "util/map.h"
#include "util/mem.h"

struct changed {
    TAILQ_ENTRY(changed) link;
    uint64_t revision;
    char hash[];
};

TAILQ_HEAD(changes, changed);

struct itemlog_group {
    struct changes list; /* the last change comes last */
    struct map *hashes;  /* -> struct changed, of the list */
    uint64_t floor;      /* what changed up to here is forgotten */
};

struct itemlog {
    struct map *groups; /* id -> struct itemlog_group */
    uint64_t first;
    uint64_t last; /* of all groups */
};

struct itemlog *itemlog_new(uint64_t first)
{
    struct itemlog *l = mem_calloc(1, sizeof(*l));

    l->groups = map_new();
    l->first = first;
    l->last = first;
    return l;
}

static void history_free(void *value)
{
    struct itemlog_group *h = value;

    map_free(h->hashes, free);
    free(h);
}

void itemlog_free(struct itemlog *l)
{
    if (l != NULL) {
        map_free(l->groups, history_free);
        free(l);
    }
}

uint64_t itemlog_revision(const struct itemlog *l, const char *group_id)
{
    const struct itemlog_group *h = map_get_text(l->groups, group_id);

    return h == NULL ? l->first : TAILQ_LAST(&h->list, changes)->revision;
}

static struct itemlog_group *history_of(struct itemlog *l, const char *group_id)
{
    struct itemlog_group *h = map_get_text(l->groups, group_id);

    if (h == NULL) {
        h = mem_calloc(1, sizeof(*h));
        h->hashes = map_new();
        h->floor = l->first;
        TAILQ_INIT(&h->list);
        map_put_text(l->groups, group_id, h);
    }
    return h;
}

static void forget_oldest(struct itemlog_group *h)
{
    struct changed *c = TAILQ_FIRST(&h->list);

    h->floor = c->revision;
    TAILQ_REMOVE(&h->list, c, link);
    free(map_remove_text(h->hashes, c->hash));
}

uint64_t itemlog_note(struct itemlog *l, const char *group_id, const char *hash)
{
    struct itemlog_group *h = history_of(l, group_id);
    struct changed *c = map_get_text(h->hashes, hash);
    size_t size = strlen(hash) + 1;

    if (c != NULL) {
        TAILQ_REMOVE(&h->list, c, link);
    } else {
        c = mem_alloc(sizeof(*c) + size);
        memcpy(c->hash, hash, size);
        map_put_text(h->hashes, hash, c);
    }
    c->revision = ++l->last;
    TAILQ_INSERT_TAIL(&h->list, c, link);
    if (map_count(h->hashes) > ITEMLOG_MAX) {
        forget_oldest(h);
    }
    return c->revision;
}

void itemlog_drop_group(struct itemlog *l, const char *group_id)
{
    struct itemlog_group *h = map_remove_text(l->groups, group_id);

    if (h != NULL) {
        history_free(h);
    }
}

bool itemlog_since(const struct itemlog *l, const char *group_id,
                   uint64_t since, void (*cb)(void *arg, const char *hash),
                   void *arg)
{
    const struct itemlog_group *h = map_get_text(l->groups, group_id);
    const struct changed *c;

    if (since < (h == NULL ? l->first : h->floor) ||
        since > itemlog_revision(l, group_id)) {
        return false;
    }
    for (c = h == NULL ? NULL : TAILQ_LAST(&h->list, changes);
         c != NULL && c->revision > since; c = TAILQ_PREV(c, changes, link)) {
        cb(arg, c->hash);
    }
    return true;
}
