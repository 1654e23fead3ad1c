/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/online/itemlog.h"

#include <stdlib.h>

#include "crypto/sha256.h"
#include "util/hex.h"
#include "util/map.h"
#include "util/mem.h"

struct changed {
    uint64_t row_revision; /* of the last change but for counts */
    uint32_t slot;
    bool is_gone;
    uint8_t hash[SHA256_SIZE];
};

struct itemlog_slot {
    uint64_t revision;
    struct changed *item; /* NULL: it has changed again, or is forgotten */
};

struct itemlog_group {
    struct itemlog_slot *slots; /* by revision */
    size_t count, capacity;
    struct map *hashes; /* -> struct changed */
    size_t gone;        /* of these */
    uint64_t revision;
    uint64_t floor; /* removals up to here are forgotten */
};

struct itemlog {
    struct map *groups; /* id -> struct itemlog_group */
    uint64_t last;      /* revision, of all groups */
};

struct itemlog *itemlog_new(uint64_t first)
{
    struct itemlog *l = mem_calloc(1, sizeof(*l));

    l->groups = map_new();
    l->last = first;
    return l;
}

static void history_free(void *value)
{
    struct itemlog_group *h = value;

    map_free(h->hashes, free);
    free(h->slots);
    free(h);
}

void itemlog_free(struct itemlog *l)
{
    if (l != NULL) {
        map_free(l->groups, history_free);
        free(l);
    }
}

bool itemlog_add_group(struct itemlog *l, const char *group_id)
{
    struct itemlog_group *h;

    if (map_get_text(l->groups, group_id) != NULL) {
        return false;
    }
    h = mem_calloc(1, sizeof(*h));
    h->hashes = map_new();
    h->floor = h->revision = ++l->last;
    map_put_text(l->groups, group_id, h);
    return true;
}

void itemlog_drop_group(struct itemlog *l, const char *group_id)
{
    struct itemlog_group *h = map_remove_text(l->groups, group_id);

    if (h != NULL) {
        history_free(h);
    }
}

uint64_t itemlog_revision(const struct itemlog *l, const char *group_id)
{
    const struct itemlog_group *h = map_get_text(l->groups, group_id);

    return h->revision;
}

/* Close the holes and forget the oldest removals. Room for half as many again
 * keeps the cost of a change constant. */
static void compact(struct itemlog_group *h)
{
    size_t keep = map_count(h->hashes) - h->gone + ITEMLOG_REMOVED;
    size_t count = 0;

    for (size_t i = 0; i < h->count; i++) {
        struct changed *c = h->slots[i].item;

        if (c != NULL && c->is_gone && h->gone > keep) {
            h->floor = h->slots[i].revision;
            h->gone--;
            free(map_remove(h->hashes, c->hash, sizeof(c->hash)));
        } else if (c != NULL) {
            c->slot = (uint32_t)count;
            h->slots[count++] = h->slots[i];
        }
    }
    h->count = count;
    h->capacity = count + count / 2 + 4;
    h->slots = mem_resize(h->slots, h->capacity, sizeof(*h->slots));
}

static struct changed *take_out(struct itemlog_group *h, const char *hash)
{
    struct changed fresh = {.row_revision = 0};
    struct changed *c;

    (void)hex_decode(hash, fresh.hash, sizeof(fresh.hash));
    c = map_get(h->hashes, fresh.hash, sizeof(fresh.hash));
    if (c != NULL) {
        h->slots[c->slot].item = NULL;
        return c;
    }
    c = mem_dup(&fresh, sizeof(fresh));
    map_put(h->hashes, c->hash, sizeof(c->hash), c);
    return c;
}

uint64_t itemlog_note(struct itemlog *l, const char *group_id, const char *hash,
                      enum itemlog_change change)
{
    struct itemlog_group *h = map_get_text(l->groups, group_id);
    struct changed *c = take_out(h, hash);
    size_t present;

    h->revision = ++l->last;
    if (change != ITEMLOG_COUNTS) {
        c->row_revision = h->revision;
    }
    h->gone -= c->is_gone;
    c->is_gone = change == ITEMLOG_GONE;
    h->gone += c->is_gone;
    present = map_count(h->hashes) - h->gone;
    if (h->count == h->capacity || h->gone > 2 * (present + ITEMLOG_REMOVED)) {
        compact(h);
    }
    c->slot = (uint32_t)h->count;
    h->slots[h->count++] = (struct itemlog_slot){h->revision, c};
    return h->revision;
}

bool itemlog_resume(const struct itemlog *l, const char *group_id,
                    struct itemlog_cursor *c)
{
    const struct itemlog_group *h = map_get_text(l->groups, group_id);
    /* A removal before the base concerns nothing that the reader has. */
    uint64_t known = c->at > c->base ? c->at : c->base;

    if (known >= h->floor && known <= h->revision) {
        return true;
    }
    *c = (struct itemlog_cursor){0, h->revision, true};
    return false;
}

static size_t first_after(const struct itemlog_group *h, uint64_t revision)
{
    size_t low = 0, high = h->count;

    while (low < high) {
        size_t middle = low + (high - low) / 2;

        if (h->slots[middle].revision <= revision) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

static enum itemlog_change change_for(const struct changed *item,
                                      const struct itemlog_cursor *c)
{
    if (item->is_gone) {
        return ITEMLOG_GONE;
    }
    return !c->is_whole && item->row_revision <= c->base ? ITEMLOG_COUNTS
                                                         : ITEMLOG_ROW;
}

bool itemlog_page(const struct itemlog *l, const char *group_id,
                  struct itemlog_cursor *c, size_t limit, itemlog_cb *cb,
                  void *arg)
{
    const struct itemlog_group *h = map_get_text(l->groups, group_id);

    for (size_t i = first_after(h, c->at); i < h->count; i++) {
        const struct itemlog_slot *s = &h->slots[i];
        char hash[2 * SHA256_SIZE + 1];

        if (s->item == NULL || (s->item->is_gone && s->revision <= c->base)) {
            continue;
        }
        if (limit-- == 0) {
            return true;
        }
        c->at = s->revision;
        hex_encode(s->item->hash, sizeof(s->item->hash), hash);
        cb(arg, hash, change_for(s->item, c));
    }
    return false;
}
