/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/lan/trackerless_dial.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/core/state/limits.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/peers/member/introduce.h"
#include "engine/peers/member/membership.h"
#include "engine/sync/lan/addressbook.h"
#include "engine/sync/lan/trackerless_dht.h"
#include "engine/sync/lan/trackerless_conn.h"
#include "engine/sync/lan/talk.h"
#include "net/loop.h"
#include "trust/history.h"
#include "trust/roster.h"
#include "util/contact.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"

enum {
    TARGETS_MAX = 4096, /* above this, all targets are forgotten */
    /* After this, an attempt counts as unanswered: its SYN was resent once. */
    UNANSWERED_MS = 1200,
};

static int64_t now_of(const struct lan *l)
{
    return loop_now_ms(l->core->loop);
}

static bool is_away(const struct lan *l, const struct group *g)
{
    return !route_is_writable(l->core, group_name(g));
}

static bool is_silent(const struct lan *l, const struct group *g)
{
    return now_of(l) < l->silent_until_ms &&
           strcmp(l->silent_pin, group_pin(g)) == 0;
}

/* ---- One address -------------------------------------------------------- */

static struct lan_target *target_of(struct lan *l, const char *key,
                                    const char *address)
{
    char *name = mem_printf("%s %s", key, address);
    struct lan_target *t = map_get_text(l->targets, name);

    if (t == NULL) {
        t = mem_calloc(1, sizeof *t);
        map_put_text(l->targets, name, t);
    }
    free(name);
    return t;
}

/* Find the connection that dialled this address, or an established one with the
 * computer that is there. NULL if there is none. */
static struct trackerless_conn *line_to(const struct lan *l, const char *key,
                                        const char *address,
                                        const struct lan_target *t)
{
    struct trackerless_conn *k;

    TAILQ_FOREACH(k, &l->lines, link)
    {
        if (k->target == t ||
            (k->neighbour != NULL && strcmp(k->key, key) == 0 &&
             (strcmp(k->other.id, t->id) == 0 ||
              strcmp(k->other.address, address) == 0))) {
            break;
        }
    }
    return k;
}

/* Return the connection to this address, and dial it if there is none. NULL if
 * it cannot be dialled, as when it was tried in this round or is our own. */
static struct trackerless_conn *reach(struct lan *l, const char *key,
                                      const char *address)
{
    struct lan_target *t = target_of(l, key, address);
    struct trackerless_conn *k = line_to(l, key, address, t);
    struct contact at;

    if (k != NULL || t->round == l->round || strcmp(t->id, l->id) == 0 ||
        map_get_text(l->ring.people, key) == NULL ||
        contact_parse(address, &at, NULL) < 0) {
        return k;
    }
    t->round = l->round;
    l->calls++;
    log_trace("lan", "calling %s", address);
    return trackerless_conn_dial(l, key, at.host, at.port, t);
}

static bool is_promising(const struct trackerless_conn *k)
{
    return talk_is_connected(k->other.talk) ||
           now_of(k->lan) - k->begun_ms < TRACKERLESS_HEAD_START_MS;
}

/* Dial a member's addresses. Returns whether one of them is connected, or was
 * dialled too recently to tell. */
static bool call_member(struct lan *l, const struct card *who,
                        const struct endpoint *at, bool is_kept)
{
    bool is_there = false;

    for (size_t i = 0; i < at->count; i++) {
        struct trackerless_conn *k = reach(l, who->key, at->addresses[i]);

        if (k != NULL) {
            k->is_wanted |= is_kept;
            is_there |= is_promising(k);
        }
    }
    return is_there;
}

void trackerless_dial_call(struct lan *l, const struct card *who,
                           const struct endpoint *at)
{
    (void)call_member(l, who, at, false);
}

/* ---- One group ---------------------------------------------------------- */

static int compare_ids(const void *left, const void *right)
{
    const struct roster_member *const *a = left, *const *b = right;

    return strcmp((*a)->card.id, (*b)->card.id);
}

/* If we are an admin and the group has moved within TRACKERLESS_NEWS_S, return
 * how many log entries a member needs to know the new tracker; else 0. Admins
 * spread this news because the old tracker cannot. */
static uint32_t entries_of_news(const struct lan *l, const struct group *g)
{
    const struct history *h = group_history(g);
    const struct roster_member *me = group_me(g);
    uint32_t n = h->roster->count - 1;

    if (h->roster->place.pin[0] == '\0' || l->core->session == NULL ||
        me == NULL || me->role < ROSTER_ADMIN) {
        return 0;
    }
    while (h->entries[n]->act != ENTRY_MEET) {
        n--;
    }
    return h->entries[n]->time >
                   route_time(l->core, group_name(g)) - TRACKERLESS_NEWS_S
               ? n + 1
               : 0;
}

/* Dial addresses that are not known to accept connections, since a port may
 * have been opened meanwhile. Used when nobody else answers, or to spread news
 * of a move. Returns the number of members tried. */
static unsigned try_closed(struct lan *l, const struct group *g,
                           const struct roster_member *const *order,
                           unsigned hubs, uint32_t news)
{
    struct addressbook_entry e;
    unsigned tried = 0;

    for (uint32_t i = 0;
         i < group_roster(g)->member_count && tried < TRACKERLESS_CANDIDATES;
         i++) {
        if (addressbook_get(g, order[i]->card.id, &e) && e.closed.count > 0 &&
            (hubs > 0 || e.entries < news)) {
            tried++;
            hubs -= call_member(l, &order[i]->card, &e.closed, hubs > 0) &&
                    hubs > 0;
        }
    }
    return tried;
}

/* Dial the members of one group. While uploads are held, admins are dialled
 * even if they are not hubs, because removals come from them. Returns whether a
 * later round may have something to do. */
static bool plan_group(struct lan *l, const struct group *g)
{
    const struct roster *r = group_roster(g);
    const struct roster_member *order[ROSTER_MEMBERS_MAX];
    uint32_t news = entries_of_news(l, g);
    unsigned hubs = is_away(l, g) || is_silent(l, g) ? LAN_HUBS : 0;
    unsigned tried = 0;
    unsigned admins = l->synced != NULL ? hubs : 0;
    struct addressbook_entry e;

    if (hubs == 0 && news == 0) {
        return false;
    }
    for (uint32_t i = 0; i < r->member_count; i++) {
        order[i] = &r->members[i];
    }
    qsort(order, r->member_count, sizeof(struct roster_member *), compare_ids);
    for (uint32_t i = 0; i < r->member_count && tried < TRACKERLESS_CANDIDATES;
         i++) {
        const struct card *who = &order[i]->card;
        bool is_admin = admins > 0 && order[i]->role >= ROSTER_ADMIN;

        if ((hubs == 0 && news == 0 && !is_admin) ||
            !addressbook_get(g, who->id, &e) || e.at.count == 0 ||
            (hubs == 0 && e.entries >= news && !is_admin)) {
            continue;
        }
        tried++;
        if (call_member(l, who, &e.at, hubs > 0)) {
            hubs -= hubs > 0;
            admins -= is_admin;
        }
    }
    if (hubs == LAN_HUBS || news > 0) {
        tried += try_closed(l, g, order, hubs == LAN_HUBS ? hubs : 0, news);
    }
    return tried > 0;
}

/* ---- Holding uploads ---------------------------------------------------- */

static void end_hold(void *arg)
{
    struct lan *l = arg;

    timer_stop(l->hold);
    map_free(l->synced, NULL);
    l->synced = NULL;
    limits_hold_uploads(l->core->limits, false);
}

void trackerless_dial_hold(struct lan *l)
{
    map_free(l->synced, NULL);
    l->synced = map_new();
    limits_hold_uploads(l->core->limits, true);
    timer_stop(l->hold);
    l->has_called = false;
}

/* Whether all reachable members of `g` have sent their membership logs. Pending
 * attempts are waited for, because a removed member may be the first to
 * answer. */
static bool has_asked_all(const struct lan *l, const struct group *g)
{
    const struct trackerless_conn *k;
    bool has_any = false;

    TAILQ_FOREACH(k, &l->lines, link)
    {
        if (membership_find(group_membership(g), k->key) == NULL) {
            continue;
        }
        if (k->neighbour == NULL || !neighbour_is_synced(k->neighbour, g)) {
            return false;
        }
        has_any = true;
    }
    if (!addressbook_has_any(g) && l->discovery == NULL) {
        return true;
    }
    return l->has_called && is_away(l, g) && (has_any || l->discovery == NULL);
}

static void review_hold(struct lan *l)
{
    const struct group *g;
    size_t cursor = 0;

    if (l->synced == NULL) {
        return;
    }
    if (!timer_is_running(l->hold)) {
        timer_start(l->hold, TRACKERLESS_HOLD_MS);
    }
    while ((g = map_next(l->core->groups, &cursor, NULL, NULL)) != NULL) {
        if (map_get_text(l->synced, group_id(g)) == NULL &&
            !has_asked_all(l, g)) {
            return;
        }
    }
    end_hold(l);
}

/* ---- Isolation ----------------------------------------------------------- */

/* Whether failing to reach `m` is evidence of isolation. That takes another
 * member with a public address. The tracker's owner does not count, since the
 * tracker's computer may simply be off. */
static bool is_witness(const struct core *c, const struct group *g,
                       const struct roster_member *m)
{
    struct addressbook_entry e;
    struct peermsg_address a;

    if (m == group_me(g) || !addressbook_get(g, m->card.id, &e) ||
        text_equal(route_owner(c, group_pin(g)), m->card.name)) {
        return false;
    }
    for (size_t i = 0; i < e.at.count; i++) {
        if (introduce_from_text(e.at.addresses[i], &a) &&
            introduce_scope(&a) == IPSCOPE_FAR) {
            return true;
        }
    }
    return false;
}

static bool has_witness(const struct core *c)
{
    const struct group *g;
    size_t cursor = 0;

    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        const struct roster *r = group_roster(g);
        const bool is_away = !route_is_open(c, group_name(g));

        for (uint32_t i = 0; is_away && i < r->member_count; i++) {
            if (is_witness(c, g, &r->members[i])) {
                return true;
            }
        }
    }
    return false;
}

/* Check whether neither the tracker nor any member is reachable, as behind a
 * firewall that allows only web traffic, and report a change to the session.
 * Returns true if some attempts are too recent to judge, so that the check must
 * be repeated. */
static bool review_isolation(struct lan *l)
{
    const int64_t now = loop_now_ms(l->core->loop);
    bool is_isolated = l->has_called, is_early = false;
    const struct trackerless_conn *k;

    TAILQ_FOREACH(k, &l->lines, link)
    {
        is_isolated &= !talk_is_connected(k->other.talk);
        is_early |= now - k->begun_ms < UNANSWERED_MS;
    }
    is_isolated = is_isolated && has_witness(l->core);
    if (is_isolated == l->is_isolated || l->core->session == NULL) {
        return false;
    }
    if (is_isolated && is_early) {
        return true;
    }
    l->is_isolated = is_isolated;
    session_set_isolated(l->core->session, is_isolated);
    return false;
}

/* ---- All groups --------------------------------------------------------- */

/* Whether to keep `k` open. */
static bool is_needed(const struct trackerless_conn *k)
{
    const struct group *g;
    size_t cursor = 0;

    if (k->is_wanted || k->neighbour == NULL || !STAILQ_EMPTY(&k->lan->polls)) {
        return true;
    }
    while ((k->port == 0 || k->is_by_beacon) &&
           (g = map_next(k->lan->core->groups, &cursor, NULL, NULL)) != NULL) {
        if (neighbour_is_away(k->neighbour, g) ||
            (is_away(k->lan, g) && neighbour_is_in(k->neighbour, g))) {
            return true;
        }
    }
    return false;
}

static void note_current(const struct trackerless_conn *k)
{
    struct group *g;
    size_t cursor = 0;

    while ((g = map_next(k->lan->core->groups, &cursor, NULL, NULL)) != NULL) {
        if (neighbour_is_current(k->neighbour, g)) {
            addressbook_set_current(
                g, membership_find(group_membership(g), k->key)->id);
        }
    }
}

/* Close the unneeded connections that are old enough. Returns the milliseconds
 * until the next check, or -1 if no timer is needed. */
static int64_t end_needless(struct lan *l)
{
    int64_t wait = -1;
    struct trackerless_conn *next;

    for (struct trackerless_conn *k = TAILQ_FIRST(&l->lines); k != NULL;
         k = next) {
        int64_t age = now_of(l) - k->begun_ms;
        int64_t left = k->target != NULL && age < TRACKERLESS_HEAD_START_MS
                           ? TRACKERLESS_HEAD_START_MS - age
                       : is_needed(k) ? -1
                                      : TRACKERLESS_LINGER_MS - age;

        next = TAILQ_NEXT(k, link);
        if (age >= TRACKERLESS_LINGER_MS && !is_needed(k)) {
            note_current(k);
            trackerless_conn_free(k);
        } else if (left > 0 && (wait < 0 || left < wait)) {
            wait = left;
        }
    }
    return wait;
}

static void on_review(void *arg)
{
    struct lan *l = arg;
    const struct group *g;
    struct trackerless_conn *k;
    size_t cursor = 0;
    bool has_work = false;
    int64_t wait;

    TAILQ_FOREACH(k, &l->lines, link)
    {
        k->is_wanted = false;
    }
    while (l->has_called &&
           (g = map_next(l->core->groups, &cursor, NULL, NULL)) != NULL) {
        has_work |= plan_group(l, g);
    }
    if (has_work && !timer_is_running(l->next_round)) {
        int64_t most =
            (int64_t)TRACKERLESS_PAUSE_EACH_MS * (l->calls + (l->calls == 0));

        most = most < LAN_SELDOM_MS ? most : LAN_SELDOM_MS;
        l->round_pause_ms =
            2 * l->round_pause_ms < most ? 2 * l->round_pause_ms : most;
        timer_start(l->next_round, l->round_pause_ms);
    }
    trackerless_dht_review(l->dht);
    wait = end_needless(l);
    if (review_isolation(l) && wait < 0) {
        wait = TRACKERLESS_HEAD_START_MS / 2;
    }
    if (wait >= 0) {
        timer_start(l->review, wait);
    }
    review_hold(l);
    timer_start(l->poll_look, 0);
}

static void forget_targets(struct lan *l)
{
    struct trackerless_conn *next;

    for (struct trackerless_conn *k = TAILQ_FIRST(&l->lines); k != NULL;
         k = next) {
        next = TAILQ_NEXT(k, link);
        if (k->target != NULL) {
            trackerless_conn_free(k);
        }
    }
    map_free(l->targets, free);
    l->targets = map_new();
}

static void on_round(void *arg)
{
    struct lan *l = arg;

    if (map_count(l->targets) > TARGETS_MAX) {
        forget_targets(l);
    }
    l->round++;
    l->calls = 0;
    l->has_called = true;

    on_review(l);
}

void trackerless_dial_look(struct lan *l, bool is_anew)
{
    if (is_anew) {
        l->has_called = !TAILQ_EMPTY(&l->lines) && l->has_called;
        l->round_pause_ms = LAN_FIRST_MS;
        timer_start(l->next_round, LAN_FIRST_MS);
    }
    timer_start(l->review, 0);
}

void trackerless_dial_synced(struct lan *l, const struct group *g)
{
    if (l->synced != NULL) {
        map_put_text(l->synced, group_id(g), l);
    }
    trackerless_dial_look(l, entries_of_news(l, g) == group_roster(g)->count);
}

void trackerless_dial_hurry(struct lan *l)
{
    struct trackerless_conn *k;

    if (l->away == 0 || now_of(l) < l->hurried_ms) {
        return;
    }
    l->hurried_ms = now_of(l) + TRACKERLESS_HURRY_MS;
    if (l->core->session != NULL) {
        session_retry(l->core->session);
    }
    TAILQ_FOREACH(k, &l->lines, link)
    {
        if (k->is_wanted) {
            trackerless_conn_probe(k);
        }
    }
    timer_start(l->next_round, 0);
}

void trackerless_dial_open(struct lan *l)
{
    l->targets = map_new();
    l->round_pause_ms = LAN_FIRST_MS;
    l->next_round = timer_new(l->core->loop, on_round, l);
    l->review = timer_new(l->core->loop, on_review, l);
    l->hold = timer_new(l->core->loop, end_hold, l);
    trackerless_dial_hold(l);
    timer_start(l->look, 0);
}

void trackerless_dial_close(struct lan *l)
{
    map_free(l->targets, free);
    map_free(l->synced, NULL);
    timer_free(l->next_round);
    timer_free(l->review);
    timer_free(l->hold);
}
