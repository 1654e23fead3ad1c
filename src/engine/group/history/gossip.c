/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/history/gossip.h"

#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/history/groupsync.h"
#include "net/loop.h"
#include "trust/history.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/ratelimit.h"
#include "wire/peermsg.h"

_Static_assert(ENTRY_MAX + 2 <= PEERMSG_PAGE_BYTES, "every entry fits a page");

/* A user of a group who knew something that we did not. */
struct talker {
    TAILQ_ENTRY(talker) link; /* while it has one waiting */
    char group_id[CARD_ID_SIZE];
    char *user;
    struct ratelimit time; /* milliseconds */
    struct peermsg_history *page;
    struct gossip_way way;
    /* The ends of both histories when there was nothing more to learn. */
    char theirs[ENTRY_HASH_SIZE], ours[ENTRY_HASH_SIZE];
};

struct gossip {
    struct core *core;
    struct map *talkers; /* by group id and user name */
    TAILQ_HEAD(, talker) waiting;
    struct timer *timer;
};

static struct talker *talker_of(struct gossip *s, const struct group *g,
                                const char *user)
{
    char *key = mem_printf("%s%s", group_id(g), user);
    struct talker *t = map_get_text(s->talkers, key);

    if (t == NULL) {
        t = mem_calloc(1, sizeof *t);
        memcpy(t->group_id, group_id(g), sizeof t->group_id);
        t->user = mem_strdup(user);
        ratelimit_init(&t->time, GOSSIP_MS_PER_SECOND, GOSSIP_MS_BURST,
                       clock_now_ms());
        (void)map_put_text(s->talkers, key, t);
    }
    free(key);
    return t;
}

static void talker_free(void *talker)
{
    struct talker *t = talker;

    free(t->page);
    free(t->user);
    free(t);
}

/* ---- Asking and answering ---------------------------------------------- */

static void say(const struct gossip *s, const struct gossip_way *way,
                const struct history *ours, enum peermsg_history_kind kind,
                uint32_t from)
{
    struct peermsg_history h = {
        .kind = kind, .length = ours->roster->count, .from = from};

    memcpy(h.head, ours->roster->head, sizeof h.head);
    while (kind == PEERMSG_PAGE && from < h.length &&
           peermsg_add_entry(&h, ours->entries[from]->text,
                             ours->entries[from]->signature)) {
        from++;
    }
    way->send(s->core, way, &h);
}

static bool knows_end(const struct history *ours,
                      const struct peermsg_history *h)
{
    return history_has(ours, h->length - 1, h->head);
}

/* The most entries that we can have in common with somebody whose last one we
 * do not know. */
static uint32_t most_in_common(const struct history *ours,
                               const struct peermsg_history *h)
{
    return ours->roster->count < h->length ? ours->roster->count
                                           : h->length - 1;
}

/* Twice as far back as the page that did not fit. */
static uint32_t step_back(const struct history *ours,
                          const struct peermsg_history *h)
{
    uint32_t most = most_in_common(ours, h);
    uint32_t back = h->from > most ? 0 : 2 * (most - h->from) + 1;

    return back < most ? most - back : 0;
}

/* ---- Pages ------------------------------------------------------------- */

/* What the tracker or another member has brought meanwhile is not checked
 * again. */
static int offer(struct group *g, const char *user,
                 const struct peermsg_history *h)
{
    const struct history *ours = group_history(g);
    struct entry *entries[PEERMSG_PAGE_ENTRIES];
    const char *text = h->page;
    uint32_t from = h->from;
    size_t count = 0;
    int rv = 0, taken;

    for (uint32_t i = 0; i < h->count && rv == 0; i++) {
        const char *signature = text + strlen(text) + 1;

        if (count == 0 && from < ours->roster->count &&
            strcmp(ours->entries[from]->text, text) == 0) {
            from++;
        } else {
            rv = entry_read(text, signature, &entries[count], NULL);
            count += rv == 0;
        }
        text = signature + strlen(signature) + 1;
    }
    taken = count > 0 ? group_offer(g, user, from, entries, count) : 0;
    return rv < 0 ? rv : taken;
}

static void take_page(const struct gossip *s, struct talker *t, struct group *g)
{
    const struct peermsg_history *h = t->page;
    int rv = offer(g, t->user, h);
    const struct history *ours = group_history(g);

    if (knows_end(ours, h)) {
        return;
    }
    if (rv == P2P_ENOTSUP) {
        groupsync_warn_unknown(g);
    }
    if (rv == P2P_EAGAIN && h->from > 0) {
        say(s, &t->way, ours, PEERMSG_WANT, step_back(ours, h));
    } else if (rv == 0 && h->count > 0 && h->from + h->count < h->length) {
        say(s, &t->way, ours, PEERMSG_WANT, h->from + h->count);
    } else {
        log_trace("swarm", "history of %s: %s", t->user, err_word(rv));
        memcpy(t->theirs, h->head, sizeof t->theirs);
        memcpy(t->ours, ours->roster->head, sizeof t->ours);
    }
}

static void take_turn(struct gossip *s, struct talker *t)
{
    struct group *g = group_find_id(s->core, t->group_id);
    int64_t began = clock_now_ms(), ended;

    if (g != NULL && !s->core->is_stopping) {
        take_page(s, t, g);
    }
    ended = clock_now_ms();
    ratelimit_spend(&t->time, (double)(ended - began + 1), ended);
    TAILQ_REMOVE(&s->waiting, t, link);
    free(t->page);
    t->page = NULL;
}

/* One page in a turn of the loop. */
static void on_timer(void *arg)
{
    struct gossip *s = arg;
    int64_t soonest = INT64_MAX;
    struct talker *t;

    TAILQ_FOREACH(t, &s->waiting, link)
    {
        int64_t wait = ratelimit_wait_ms(&t->time, 1, clock_now_ms());

        soonest = wait < soonest ? wait : soonest;
        if (wait == 0) {
            take_turn(s, t);
            break;
        }
    }
    if (!TAILQ_EMPTY(&s->waiting)) {
        timer_start(s->timer, soonest + 1);
    }
}

void gossip_hear(struct gossip *s, const char *group, const char *user,
                 const struct gossip_way *way, const struct peermsg_history *h)
{
    const struct group *g = group_find(s->core, group);
    const struct history *ours = g != NULL ? group_history(g) : NULL;
    struct talker *t;

    /* The other thread may not know yet that he is gone. */
    if (ours == NULL || roster_find_name(ours->roster, user) == NULL) {
        return;
    }
    if (h->kind == PEERMSG_WANT) {
        say(s, way, ours, PEERMSG_PAGE, h->from);
        return;
    }
    t = knows_end(ours, h) ? NULL : talker_of(s, g, user);
    if (t == NULL || t->page != NULL) {
        return; /* his swarm reminds us while there is a difference */
    }
    if (h->kind == PEERMSG_PAGE) {
        t->page = mem_dup(h, sizeof *h);
        t->way = *way;
        TAILQ_INSERT_TAIL(&s->waiting, t, link);
        timer_start(s->timer, 0);
    } else if (strcmp(t->theirs, h->head) != 0 ||
               strcmp(t->ours, ours->roster->head) != 0) {
        say(s, way, ours, PEERMSG_WANT, most_in_common(ours, h));
    }
}

void gossip_doubt(struct gossip *s, const char *group)
{
    struct group *g = group_find(s->core, group);

    if (g != NULL && !s->core->is_stopping) {
        group_doubt(g);
    }
}

/* ---- Life -------------------------------------------------------------- */

struct gossip *gossip_new(struct core *c)
{
    struct gossip *s = mem_calloc(1, sizeof *s);

    s->core = c;
    s->talkers = map_new();
    TAILQ_INIT(&s->waiting);
    s->timer = timer_new(c->loop, on_timer, s);
    return s;
}

void gossip_free(struct gossip *s)
{
    timer_free(s->timer);
    map_free(s->talkers, talker_free);
    free(s);
}
