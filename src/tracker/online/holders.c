/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/online/holders.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>

#include "util/map.h"
#include "util/mem.h"

enum { RANKS = 33 /* 0 entries, 1, 2 to 3, 4 to 7, ... */ };

struct holders {
    struct map *users; /* id -> struct holder */
    TAILQ_HEAD(, holder) ranks[RANKS];
};

struct holders *holders_new(void)
{
    struct holders *h = mem_calloc(1, sizeof(*h));

    h->users = map_new();
    for (unsigned i = 0; i < RANKS; i++) {
        TAILQ_INIT(&h->ranks[i]);
    }
    return h;
}

void holders_free(struct holders *h)
{
    map_free(h->users, free);
    free(h);
}

static unsigned rank_of(size_t count)
{
    unsigned rank = 0;

    while (count > 0 && rank < RANKS - 1) {
        count /= 2;
        rank++;
    }
    return rank;
}

struct holder *holders_find(const struct holders *h, const char *user_id)
{
    return map_get_text(h->users, user_id);
}

struct holder *holders_enter(struct holders *h, const char *user_id)
{
    struct holder *u = map_get_text(h->users, user_id);

    if (u == NULL) {
        u = mem_calloc(1, sizeof(*u));
        snprintf(u->user_id, sizeof(u->user_id), "%s", user_id);
        map_put_text(h->users, user_id, u);
        TAILQ_INSERT_TAIL(&h->ranks[0], u, equal);
    }
    u->sessions++;
    return u;
}

void holders_leave(struct holders *h, struct holder *u)
{
    u->sessions--;
    if (u->sessions == 0) {
        assert(u->count == 0);
        TAILQ_REMOVE(&h->ranks[0], u, equal);
        map_remove_text(h->users, u->user_id);
        free(u);
    }
}

void holders_set(struct holders *h, struct holder *u, size_t count)
{
    unsigned before = rank_of(u->count);
    unsigned now = rank_of(count);

    u->count = count;
    if (now != before) {
        TAILQ_REMOVE(&h->ranks[before], u, equal);
        TAILQ_INSERT_TAIL(&h->ranks[now], u, equal);
    }
}

struct holder *holders_largest(struct holders *h, const struct holder *than)
{
    for (unsigned i = RANKS - 1; i > rank_of(than->count); i--) {
        struct holder *u = TAILQ_FIRST(&h->ranks[i]);

        if (u != NULL) {
            TAILQ_REMOVE(&h->ranks[i], u, equal);
            TAILQ_INSERT_TAIL(&h->ranks[i], u, equal);
            return u;
        }
    }
    return NULL;
}
