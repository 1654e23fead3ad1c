/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/lan/trackerless_poll.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/history/headcheck.h"
#include "engine/peers/member/membership.h"
#include "engine/sync/lan/addressbook.h"
#include "engine/sync/lan/trackerless_dial.h"
#include "net/loop.h"
#include "trust/roster.h"
#include "util/map.h"
#include "util/mem.h"

struct trackerless_poll {
    STAILQ_ENTRY(trackerless_poll) link;
    char group_id[CARD_ID_SIZE];
    int64_t due_ms;
    group_ready_cb cb;
    void *arg;
};

static bool is_synced(const struct trackerless_conn *k, const struct group *g)
{
    return k->neighbour != NULL && neighbour_is_synced(k->neighbour, g);
}

static bool is_current(const struct trackerless_conn *k, const struct group *g)
{
    return k->neighbour != NULL && neighbour_is_current(k->neighbour, g);
}

static bool
has_line(const struct lan *l, const struct group *g, const char *key,
         bool (*fits)(const struct trackerless_conn *, const struct group *))
{
    const struct trackerless_conn *k =
        l != NULL ? TAILQ_FIRST(&l->lines) : NULL;

    while (k != NULL && (strcmp(k->key, key) != 0 || !fits(k, g))) {
        k = TAILQ_NEXT(k, link);
    }
    return k != NULL;
}

bool trackerless_poll_agrees(const struct lan *l, const struct group *g,
                             const char *key)
{
    return has_line(l, g, key, is_current);
}

static void call_members(struct lan *l, const struct group *g)
{
    const struct roster *r = group_roster(g);
    struct addressbook_entry e;
    unsigned called = 0;

    for (enum roster_role role = ROSTER_OWNER; role > ROSTER_NOBODY; role--) {
        for (uint32_t i = 0;
             i < r->member_count && called < TRACKERLESS_CANDIDATES; i++) {
            const struct card *who = &r->members[i].card;

            if (r->members[i].role == role && addressbook_get(g, who->id, &e)) {
                trackerless_dial_call(l, who, &e.at);
                trackerless_dial_call(l, who, &e.closed);
                called++;
            }
        }
    }
}

/* Whether every member who is connected or being dialled has sent a log. False
 * while `l->look` is pending, because the keyring may lack members until
 * then. */
static bool has_heard_all(const struct lan *l, const struct group *g)
{
    const struct trackerless_conn *k;

    TAILQ_FOREACH(k, &l->lines, link)
    {
        if (membership_find(group_membership(g), k->key) != NULL &&
            !is_synced(k, g) &&
            (k->neighbour != NULL || !has_line(l, g, k->key, is_synced))) {
            return false;
        }
    }
    return !timer_is_running(l->look);
}

static void end(struct lan *l, struct trackerless_poll *p, int code,
                struct group *g)
{
    STAILQ_REMOVE(&l->polls, p, trackerless_poll, link);
    timer_start(l->review, 0); /* close the connections kept for the poll */
    if (p->cb != NULL) {
        p->cb(p->arg, code, NULL, g);
    } else if (g != NULL && l->wakings == loop_wakings(l->core->loop)) {
        /* Only if there was no suspend meanwhile. After one the connections are
         * stale, and lan_moved() follows. */
        headcheck_end(g);
    }
    free(p);
}

/* Start the head checks that are due (headcheck.h), as polls without a
 * callback. */
static void start_headchecks(struct lan *l)
{
    const struct group *g;
    size_t cursor = 0;

    while (l->wakings == loop_wakings(l->core->loop) &&
           (g = map_next(l->core->groups, &cursor, NULL, NULL)) != NULL) {
        const struct trackerless_poll *p = STAILQ_FIRST(&l->polls);

        while (p != NULL && strcmp(p->group_id, group_id(g)) != 0) {
            p = STAILQ_NEXT(p, link);
        }
        if (p == NULL && headcheck_is_due(g)) {
            trackerless_poll(l, g, NULL, NULL);
        }
    }
}

static void on_look(void *arg)
{
    struct lan *l = arg;
    int64_t now = loop_now_ms(l->core->loop);
    struct trackerless_poll *next;

    start_headchecks(l);
    for (struct trackerless_poll *p = STAILQ_FIRST(&l->polls); p != NULL;
         p = next) {
        struct group *g = group_find_id(l->core, p->group_id);

        next = STAILQ_NEXT(p, link);
        if (g != NULL) {
            call_members(l, g);
        }
        if (g == NULL || now >= p->due_ms || has_heard_all(l, g)) {
            end(l, p, g != NULL ? 0 : P2P_EACCES, g);
        }
    }
    if (!STAILQ_EMPTY(&l->polls) && !timer_is_running(l->poll_look)) {
        timer_start(l->poll_look, STAILQ_FIRST(&l->polls)->due_ms - now);
    }
}

void trackerless_poll(struct lan *l, const struct group *g, group_ready_cb cb,
                      void *arg)
{
    struct trackerless_poll *p;

    if (l == NULL) {
        cb(arg, P2P_ECANCELED, NULL, NULL);
        return;
    }
    p = mem_alloc(sizeof *p);
    *p = (struct trackerless_poll){.due_ms = loop_now_ms(l->core->loop) +
                                             TRACKERLESS_HOLD_MS,
                                   .cb = cb,
                                   .arg = arg};
    memcpy(p->group_id, group_id(g), sizeof p->group_id);
    STAILQ_INSERT_TAIL(&l->polls, p, link);
    l->round++; /* so that failed addresses are dialled again */
    timer_start(l->poll_look, 0);
}

void trackerless_poll_restart(struct lan *l)
{
    struct trackerless_poll *p;

    l->wakings = loop_wakings(l->core->loop);
    l->round++;
    STAILQ_FOREACH(p, &l->polls, link)
    {
        p->due_ms = loop_now_ms(l->core->loop) + TRACKERLESS_HOLD_MS;
    }
}

void trackerless_poll_open(struct lan *l)
{
    STAILQ_INIT(&l->polls);
    l->wakings = loop_wakings(l->core->loop);
    l->poll_look = timer_new(l->core->loop, on_look, l);
}

void trackerless_poll_close(struct lan *l)
{
    while (!STAILQ_EMPTY(&l->polls)) {
        end(l, STAILQ_FIRST(&l->polls), P2P_ECANCELED, NULL);
    }
    timer_free(l->poll_look);
}
