/* SPDX-License-Identifier: MIT */
/* The key is "GROUP\nUSER", the value a time and an address for each meeting,
 * newest first (pack.h). */
#include "config.h"

#include "engine/peers/swarm/peercache.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/mem.h"

enum { SAME_MEETING_S = 3600 };

void peercache_note(struct profiledb *db, const char *group, const char *user,
                    const char *address)
{
    char *key = mem_printf("%s\n%s", group, user);
    uint64_t now = (uint64_t)clock_wall();
    struct unpack u = {0};
    uint8_t *old = NULL;
    bool is_news = true;
    struct buf out;

    (void)profiledb_get(db, PROFILEDB_MEMBERS, key, strlen(key), &old, &u.left);
    u.at = old;
    buf_init(&out, PACK_MAX);
    pack_number(&out, now);
    pack_text(&out, address);
    for (int count = 1; u.left > 0;) {
        uint64_t time = unpack_number(&u);
        const char *other = unpack_text(&u);

        if (other != NULL && strcmp(other, address) == 0) {
            is_news = now - time >= SAME_MEETING_S;
        } else if (count++ < PEERCACHE_EACH) {
            pack_number(&out, time);
            pack_text(&out, other);
        }
    }
    if (is_news) {
        profiledb_put(db, PROFILEDB_MEMBERS, key, strlen(key), buf_head(&out),
                      buf_length(&out));
    }
    buf_close(&out);
    free(old);
    free(key);
}

void peercache_forget(struct profiledb *db, const char *group, const char *user)
{
    char *key = mem_printf("%s\n%s", group, user);

    profiledb_delete(db, PROFILEDB_MEMBERS, key, strlen(key));
    free(key);
}

struct newest {
    struct peercache *cache;
    uint64_t times[PEERCACHE_MAX];
};

static void insert(struct newest *n, uint64_t time, const char *address)
{
    struct peercache *c = n->cache;
    size_t i = c->count;

    c->count += c->count < PEERCACHE_MAX;
    for (; i > 0 && n->times[i - 1] < time; i--) {
        if (i < PEERCACHE_MAX) {
            n->times[i] = n->times[i - 1];
            memcpy(c->list[i], c->list[i - 1], sizeof c->list[i]);
        }
    }
    if (i < PEERCACHE_MAX) {
        n->times[i] = time;
        snprintf(c->list[i], sizeof c->list[i], "%s", address);
    }
}

/* A damaged row is only a hint less, and replaced at the next meeting. */
static void take_member(void *arg, const struct profiledb_row *row)
{
    struct unpack u = {.at = row->value, .left = row->size};

    while (u.left > 0 && !row->is_damaged) {
        uint64_t time = unpack_number(&u);
        const char *address = unpack_text(&u);

        if (address != NULL) {
            insert(arg, time, address);
        }
    }
}

void peercache_load(struct profiledb *db, const char *group,
                    struct peercache *out)
{
    char *prefix = mem_printf("%s\n", group);
    struct newest n = {.cache = out};

    out->count = 0;
    (void)profiledb_each(db, PROFILEDB_MEMBERS, prefix, strlen(prefix),
                         take_member, &n);
    free(prefix);
}
