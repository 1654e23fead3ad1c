/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/history/act.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/cert.h"
#include "engine/core/session/entries.h"
#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/group/history/groupdamage.h"
#include "engine/group/history/groupnews.h"
#include "engine/group/history/groupstate.h"
#include "engine/group/history/groupsync.h"
#include "engine/local/profile/profile.h"
#include "trust/chronicle.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum { ACT_TRIES = 1000 /* others who may be faster, one after the other */ };

struct act {
    STAILQ_ENTRY(act) link;
    struct group *group;
    enum entry_act act;
    char *argument[ENTRY_ARGUMENTS + 1];
    struct key *key;
    char *about;
    struct roster_member was; /* he, when it was decided; zeros: not in */
    struct entry *entry;      /* as it was signed last, */
    uint32_t number;          /* for this place */
    char pin[CARD_HASH_SIZE]; /* of the group when it was decided */
    char *refuge; /* pin of the tracker that the group flees to, or NULL */
    unsigned tries;
    struct err refusal; /* of the last try */
    group_ready_cb cb;
    void *arg;
};

static void attempt(struct act *a);

static void release(struct act *a)
{
    for (int i = 0; i < ENTRY_ARGUMENTS; i++) {
        free(a->argument[i]);
    }
    key_free(a->key);
    entry_free(a->entry);
    free(a->about);
    free(a->refuge);
    free(a);
}

static void end(struct act *a, int code, const char *text)
{
    struct group *g = a->group;

    if (a->cb != NULL) { /* what it starts lines up behind */
        a->cb(a->arg, code, text, g);
    }
    STAILQ_REMOVE_HEAD(&g->acts, link);
    release(a);
    if (!STAILQ_EMPTY(&g->acts) && !g->is_ending) {
        attempt(STAILQ_FIRST(&g->acts));
    }
}

/* ---- Does it still make sense? ----------------------------------------- */

static struct roster_member subject(const struct act *a)
{
    const struct roster_member *m =
        a->about != NULL ? roster_find(a->group->history->roster, a->about)
                         : NULL;

    return m != NULL ? *m : (struct roster_member){0};
}

static bool lacks_my_card(const struct group *g)
{
    const struct roster_member *me = group_me(g);

    return me != NULL &&
           me->card.number < profile_card(g->core->profile)->number;
}

static bool meets_there(const struct act *a)
{
    const struct roster_place *p = &a->group->history->roster->place;
    bool is_same = strcmp(p->pin, a->argument[0]) == 0;

    for (int i = 0; i < ROSTER_ADDRESSES_MAX; i++) {
        is_same &= text_compare(p->addresses[i], a->argument[i + 1]) == 0;
    }
    return is_same;
}

/* By an earlier try whose answer was lost, or by somebody else. */
static bool is_done(const struct act *a)
{
    const struct history *h = a->group->history;
    enum roster_role role = subject(a).role;

    if (a->entry != NULL && history_has(h, a->number, a->entry->hash)) {
        return true;
    }
    switch (a->act) {
    case ENTRY_ADD:
        return role != a->was.role && role == roster_role_from(a->argument[3]);
    case ENTRY_ROLE:
        return role != a->was.role && role == roster_role_from(a->argument[1]);
    case ENTRY_REMOVE:
        return role != a->was.role && role == ROSTER_NOBODY;
    case ENTRY_UNINVITE:
        return roster_find_invite(h->roster, a->argument[0]) == NULL;
    case ENTRY_MEET:
        return meets_there(a);
    case ENTRY_CARD:
        return !lacks_my_card(a->group);
    default:
        return a->act == ENTRY_DELETE && h->roster->is_deleted;
    }
}

/* A new card does not keep anybody from being taken out: he could make one
 * each time. */
static int check_subject(const struct act *a, struct err *e)
{
    struct roster_member now = subject(a);
    const struct deed *d;
    char *what;

    if (now.role == a->was.role &&
        (now.card.number == a->was.card.number || a->act == ENTRY_REMOVE)) {
        return 0;
    }
    d = chronicle_last(a->group->chronicle, a->about);
    what = d != NULL ? groupnews_sentence(d)
                     : mem_strdup(_("the group has changed"));
    err_set(e, P2P_EAGAIN,
            _("nothing was done, because somebody else changed the group "
              "first: %s"),
            what);
    free(what);
    return P2P_EAGAIN;
}

/* ---- Signing and writing ----------------------------------------------- */

/* What the rules refuse is not sent: a tracker could use it elsewhere. */
static int sign(struct act *a, struct err *e)
{
    const struct core *c = a->group->core;
    struct roster *trial = roster_copy(a->group->history->roster);
    int rv;

    entry_free(a->entry);
    a->entry = NULL;
    a->number = trial->count;
    rv = entry_make(a->key != NULL ? a->key : profile_key(c->profile),
                    trial->head, session_time(c->session, a->group->pin),
                    a->act, (const char *const *)a->argument, &a->entry, e);
    if (rv == 0) {
        rv = roster_apply(trial, a->entry, e);
    }
    roster_free(trial);
    return rv;
}

/* Any member can make a second history. That must keep nobody in. */
static bool cannot_wait(const struct act *a)
{
    return a->act == ENTRY_SETTLE || a->act == ENTRY_REMOVE ||
           a->act == ENTRY_CARD;
}

static void on_synced(void *arg, int code, const char *text, struct group *g)
{
    struct act *a = arg;
    bool is_parted = code == P2P_EVERIFY && g->is_parted && a->refuge == NULL;

    if (is_parted && a->entry != NULL && cannot_wait(a)) {
        attempt(a);
    } else if (is_parted && a->act == ENTRY_REMOVE) {
        end(a, code,
            _("Removed on this computer, and for the members that it connects "
              "to. The tracker shows another history; an owner can resolve "
              "this with 'settle'."));
    } else if (code != 0 || a->entry == NULL) {
        end(a, code, text);
    } else if (strcmp(a->entry->previous, g->history->roster->head) == 0 ||
               ++a->tries == ACT_TRIES) {
        end(a, a->refusal.code, a->refusal.text);
    } else {
        attempt(a);
    }
}

static void on_written(void *arg, int code, const char *text, json_t *result)
{
    struct act *a = arg;
    struct entry *entry = a->entry;

    (void)result;
    if (code == 0) {
        a->entry = NULL;
        groupsync_take(a->group->sync, a->number, entry);
        end(a, 0, NULL);
    } else if (code == P2P_EAGAIN || code == P2P_ETIMEDOUT ||
               code == P2P_ECLOSED) {
        err_set(&a->refusal, code, "%s", text != NULL ? text : err_text(code));
        groupsync_start(a->group->sync, on_synced, a);
    } else {
        end(a, code, text);
    }
}

/* A tracker with another history has no place for a single entry: it counts
 * here first, and all that we have is handed over with the settle. */
static void take_here(struct act *a)
{
    struct entry *entry = a->entry;

    a->entry = NULL;
    (void)groupstate_take(a->group, NULL, a->number, &entry, 1, NULL);
    groupsync_start(a->group->sync, on_synced, a);
}

static int check_tracker(const struct act *a, struct err *e)
{
    const struct group *g = a->group;
    int rv = g->core->is_stopping       ? P2P_ECANCELED
             : g->core->session == NULL ? P2P_ENOTRACKER
                                        : 0;

    if (rv < 0) {
        return err_set(e, rv, "%s", err_text(rv));
    }
    if (g->damage != NULL) {
        return err_set(e, P2P_EIO, "%s", g->damage->text);
    }
    if (a->act == ENTRY_MEET && strcmp(a->pin, g->pin) != 0) {
        return err_set(e, P2P_EAGAIN, _("the group has changed"));
    }
    if (g->is_parted && !cannot_wait(a) && a->refuge == NULL) {
        return err_set(e, P2P_EVERIFY,
                       _("%s shows another history of %s than you know; an "
                         "owner can resolve this with 'settle'"),
                       session_address_at(g->core->session, g->pin), g->name);
    }
    return 0;
}

static void attempt(struct act *a)
{
    struct group *g = a->group;
    struct err e = {0};
    uint32_t one = 1;

    if (is_done(a)) {
        end(a, 0, NULL);
    } else if (check_tracker(a, &e) < 0 || check_subject(a, &e) < 0 ||
               sign(a, &e) < 0) {
        end(a, e.code, e.text);
    } else if (g->is_parted && a->refuge == NULL) {
        take_here(a);
    } else {
        session_write(g->core->session, a->refuge != NULL ? a->refuge : g->pin,
                      "group.write",
                      entries_pack(g->id, a->number, &a->entry, &one),
                      on_written, a);
    }
}

/* ---- The queue --------------------------------------------------------- */

static void line_up(struct group *g, const struct act_order *order,
                    group_ready_cb cb, void *arg)
{
    struct act *a = mem_calloc(1, sizeof *a);

    a->group = g;
    a->act = order->act;
    for (int i = 0; i < ENTRY_ARGUMENTS; i++) {
        a->argument[i] = mem_strdup(order->argument[i]);
    }
    a->key = order->key != NULL ? key_copy(order->key) : NULL;
    a->about = mem_strdup(order->about);
    memcpy(a->pin, g->pin, sizeof a->pin);
    a->refuge = mem_strdup(order->refuge);
    a->was = subject(a);
    a->cb = cb;
    a->arg = arg;
    STAILQ_INSERT_TAIL(&g->acts, a, link);
    if (STAILQ_FIRST(&g->acts) != a) {
        return;
    }
    if (g->is_ending) {
        end(a, P2P_ECANCELED, NULL);
    } else {
        attempt(a);
    }
}

static void renew_card(struct group *g, const char *refuge, group_ready_cb cb,
                       void *arg)
{
    const struct profile *p = g->core->profile;
    char *card;

    if (lacks_my_card(g)) {
        card = card_pack(profile_card(p));
        line_up(
            g,
            &(struct act_order){.act = ENTRY_CARD,
                                .argument = {card, profile_card_signature(p)},
                                .refuge = refuge},
            cb, arg);
        free(card);
    } else if (cb != NULL) {
        cb(arg, 0, NULL, g);
    }
}

void act_renew_card(struct group *g, group_ready_cb cb, void *arg)
{
    renew_card(g, NULL, cb, arg);
}

void act_start(struct group *g, const struct act_order *order,
               group_ready_cb cb, void *arg)
{
    snprintf(g->invitation, sizeof g->invitation, "%s",
             order->invitation != NULL ? order->invitation : "");
    renew_card(g, order->refuge, NULL,
               NULL); /* else my key is nobody's there */
    line_up(g, order, cb, arg);
}

void act_cancel_all(struct group *g)
{
    struct act *a;

    g->is_ending = true;
    while ((a = STAILQ_FIRST(&g->acts)) != NULL) {
        groupsync_forget(g->sync, a);
        if (g->core->session != NULL) {
            session_forget(g->core->session, a);
        }
        end(a, P2P_ECANCELED, NULL);
    }
}
