/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/history/groupstate.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/cert.h"
#include "crypto/tlsctx.h"
#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/group/history/formertracker.h"
#include "engine/group/history/groupdamage.h"
#include "engine/group/history/groupnews.h"
#include "engine/group/history/groupplace.h"
#include "engine/local/profile/groupfile.h"
#include "engine/local/profile/identity.h"
#include "engine/local/profile/profile.h"
#include "engine/peers/member/membership.h"
#include "trust/chronicle.h"
#include "trust/root.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

enum { GROUP_QUARRELS_MAX = 32 /* other histories that are remembered */ };

/* ---- Life -------------------------------------------------------------- */

struct group *groupstate_new(struct core *c, struct history *h, const char *pin)
{
    struct group *g = mem_calloc(1, sizeof *g);

    g->core = c;
    memcpy(g->id, h->roster->group, sizeof g->id - 1);
    g->name = mem_strdup(h->roster->name);
    g->key = mem_printf("%s/%s", profile_user_id(c->profile), g->id);
    g->dir = mem_printf("%s/groups/%s", profile_dir(c->profile), g->key);
    g->root_pem = root_pem(h->roster);
    g->history = h;
    g->chronicle = chronicle_new(h);
    g->saved = pin == NULL ? h->roster->count : 0;
    g->is_kept = pin == NULL;
    g->damage = map_get_text(c->known->damaged, g->id);
    g->notes = group_load_notes(c->profile, g->key, NULL);
    if (group_note(g, "group", "label") != NULL) {
        mem_set_string(&g->name, group_note(g, "group", "label"));
    }
    pin = pin != NULL ? pin : group_note(g, "group", "tracker");
    snprintf(g->pin, sizeof g->pin, "%s",
             pin != NULL ? pin : profile_identity(c->profile)->deposits->pin);
    STAILQ_INIT(&g->acts);
    STAILQ_INIT(&g->needs);
    return g;
}

void groupstate_free(struct group *g)
{
    membership_unref(g->membership);
    tlsctx_unref(g->tls);
    chronicle_free(g->chronicle);
    history_free(g->history);
    history_free(g->of_tracker.history);
    history_free(g->of_peers.history);
    history_free(g->lost);
    json_decref(g->notes);
    free(g->root_pem);
    free(g->dir);
    free(g->key);
    free(g->name);
    free(g);
}

/* ---- What follows from the history ------------------------------------- */

struct suspension groupstate_suspension(const struct group *g)
{
    return (struct suspension){.core = g->core,
                               .group = g->name,
                               .history = g->history,
                               .chronicle = g->chronicle,
                               .notes = g->notes};
}

static struct tlsctx *make_tls(const struct group *g)
{
    const struct key *k = profile_key(g->core->profile);
    struct cert *own = cert_for_key(k, group_note(g, "group", "certificate"));
    struct tlsctx *tls;

    if (own == NULL) {
        own = cert_make_member(k, clock_wall());
    }
    tls = tlsctx_new_group(k, own);
    cert_free(own);
    return tls;
}

static void renew_membership(struct group *g)
{
    struct core *c = g->core;
    struct suspension s = groupstate_suspension(g);
    struct history shown = {g->history->entries,
                            roster_copy(g->history->roster)};

    for (uint32_t i = 0; i < shown.roster->member_count; i++) {
        struct card *card = &shown.roster->members[i].card;

        if (suspension_holds(&s, card)) {
            card->key[0] = '\0';
        }
    }
    if (g->tls == NULL) {
        g->tls = make_tls(g);
    }
    membership_unref(g->membership);
    g->membership =
        membership_new(g->name, profile_user_id(c->profile), g->tls, &shown);
    roster_free(shown.roster);
    c->on_membership(c, g->membership);
}

/* A second group of a name at one tracker may be the tracker's own, for which
 * it once got my consent. It never takes the name by itself, also not at the
 * next start. */
static void yield_to_namesake(struct group *g)
{
    const struct group *other;
    size_t cursor = 0;

    while ((other = map_next(g->core->groups, &cursor, NULL, NULL)) != NULL) {
        if (other != g && strcmp(other->pin, g->pin) == 0 &&
            strcmp(other->history->roster->name, g->history->roster->name) ==
                0) {
            group_set_note(g, "group", "abandoned", "yes");
            core_notice(g->core, NOTICE_WARNING, g->name, NULL,
                        _("You are in two groups called %s; to use the second, "
                          "leave the first and join again"),
                        g->history->roster->name);
        }
    }
}

/* Only the loss of a name counts: a history without one may be behind. A former
 * tracker that is away keeps its name until it is told of the move. */
static void note_name(struct group *g)
{
    const struct session *s = g->core->session;
    const char *named = group_note(g, "group", "named"); /* a pin */
    char name[TUNNEL_NAME_SIZE];
    const bool is_named = groupplace_name(g->history->roster, name);
    const bool has_left = named != NULL && strcmp(named, g->pin) != 0;

    if (has_left ? s != NULL && session_is_in_at(s, named) : !is_named) {
        formertracker_retire_name(g->core, named);
    }
    group_set_note(g, "group", "named", is_named ? g->pin : NULL);
}

static void take_place(struct group *g)
{
    const struct roster *r = g->history->roster;

    if (r->place.pin[0] != '\0' && strcmp(r->place.pin, g->pin) != 0) {
        group_set_note(g, "group", "former", g->pin);
        group_set_note(g, "left", g->pin, "yes");
        memcpy(g->pin, r->place.pin, sizeof g->pin);
        g->has_moved = true;
    }
    if (group_me(g) != NULL && (g->has_moved || !g->is_listed)) {
        yield_to_namesake(g);
    }
    if (group_me(g) != NULL) {
        group_set_note(g, "group", "tracker", g->pin);
        note_name(g);
        groupplace_follow(g->core, r, g->name);
    }
}

/* The label stays, because files and served directories are kept under it. */
static void enlist(struct group *g)
{
    if (group_note(g, "group", "label") == NULL ||
        map_get_text(g->core->groups, g->name) != NULL) {
        free(g->name);
        g->name = groupplace_label(g->core, g->history->roster, g->pin);
        group_set_note(g, "group", "label", g->name);
    }
    map_put_text(g->core->groups, g->name, g);
    g->is_listed = true;
    renew_membership(g);
    g->core->on_group_joined(g->core, g->name);
}

void groupstate_publish(struct group *g)
{
    struct core *c = g->core;
    bool is_in;

    if (g->damage == NULL) { /* else it may name an earlier tracker */
        take_place(g);
    }
    is_in = group_me(g) != NULL;
    g->is_new = true;
    g->is_kept |= is_in;
    if (g->is_kept && g->saved != g->history->roster->count) {
        group_save(g);
    }
    if (is_in && !g->is_listed) {
        enlist(g);
    } else if (is_in) {
        renew_membership(g);
    } else if (g->is_listed) {
        g->is_listed = false;
        map_remove_text(c->groups, g->name);
        if (g->damage == NULL) {
            c->on_group_lost(c, g->name);
        }
    }
}

void groupstate_suspend(struct group *g, const struct card *whom)
{
    struct suspension s = groupstate_suspension(g);

    suspension_add(&s, &group_me(g)->card, whom);
    renew_membership(g);
    group_save_notes(g);
    g->is_new = true; /* for the chores */
}

/* ---- Two histories ----------------------------------------------------- */

static bool learn_from(struct group *g, const struct history *other,
                       uint32_t parted)
{
    struct suspension s = groupstate_suspension(g);

    suspension_learn(&s, other, parted);
    if (s.has_changed) {
        group_save_notes(g);
    }
    return s.has_changed;
}

/* True when there is news. Members cannot use up the room for the tracker's
 * history: a settle has to name it. */
static bool note_quarrel(struct group *g, struct group_rival *rival,
                         const char *who, uint32_t parted)
{
    const char *first = rival->history->entries[parted]->hash;
    size_t room =
        rival == &g->of_tracker ? GROUP_QUARRELS_MAX : GROUP_QUARRELS_MAX / 2;
    bool has_news = learn_from(g, rival->history, parted);

    if (strcmp(rival->told, first) == 0 ||
        group_count_notes(g, "quarrels") >= room) {
        return has_news;
    }
    memcpy(rival->told, first, sizeof rival->told);
    group_set_note(g, "quarrels", first, who);
    groupnews_parted(g->core, g->name, who, rival == &g->of_tracker, g->history,
                     rival->history);
    return true;
}

/* Those that the entries from `from` on have decided. */
static void end_quarrels(struct group *g, uint32_t from)
{
    struct suspension s = groupstate_suspension(g);

    for (uint32_t i = from; i < g->history->roster->count; i++) {
        const struct entry *entry = g->history->entries[i];

        group_set_note(g, "quarrels", entry->hash, NULL);
        if (entry->act == ENTRY_SETTLE) {
            group_set_note(g, "quarrels", entry->argument[0], NULL);
        }
    }
    suspension_review(&s, from, group_count_notes(g, "quarrels") > 0);
    if (s.has_changed) {
        group_save_notes(g);
    }
}

static void change_over(struct group *g, struct group_rival *rival,
                        uint32_t parted)
{
    history_free(g->lost);
    g->lost = g->history;
    g->history = rival->history;
    rival->history = NULL;
    chronicle_free(g->chronicle);
    g->chronicle = chronicle_new(g->history);
    if (g->saved > parted) {
        g->saved = 0;
    }
    (void)learn_from(g, g->lost, parted);
}

/* ---- Taking entries ---------------------------------------------------- */

static void announce(struct group *g, uint32_t from, bool was_in)
{
    end_quarrels(g, from);
    groupnews_changed(g->core, g->name, g->history, g->chronicle, from, was_in);
    groupstate_publish(g);
}

bool groupstate_repair(struct group *g, bool is_of_tracker)
{
    uint32_t known;

    if (g->damage == NULL) {
        return true;
    }
    known = groupfile_covered(&g->damage->file, g->history, is_of_tracker);
    if (known == 0) {
        return false;
    }
    g->damage = NULL;
    groupdamage_remove(g->core, g->id);
    g->saved = 0;
    g->is_kept = true;
    g->has_new_notes = true;
    core_notice(g->core, NOTICE_DONE, g->name, NULL,
                _("The history of %s is restored"), g->name);
    announce(g, known, g->is_listed);
    groupwait_tell(&g->needs, g->is_listed ? 0 : P2P_EACCES, NULL, g);
    return true;
}

/* Those from `from` on are new here, unless they only restore lost ones. */
static void take_effect(struct group *g, uint32_t from, bool was_in)
{
    if (g->damage == NULL) {
        announce(g, from, was_in);
    } else if (!groupstate_repair(g, false)) {
        groupstate_publish(g);
    }
}

/* Whoever was removed in the lost entries may have put others in their place.
 */
static bool replaces_lost(const struct group *g,
                          const struct group_rival *rival, uint32_t parted)
{
    return g->damage != NULL && parted >= g->damage->file.intact &&
           (rival == &g->of_tracker ||
            groupfile_covered(&g->damage->file, rival->history, false) > 0);
}

static int weigh_rival(struct group *g, struct group_rival *rival,
                       const char *who)
{
    bool was_in = group_me(g) != NULL;
    uint32_t parted;
    enum history_relation relation =
        history_compare(g->history, rival->history, &parted);

    if (relation == HISTORY_PARTED && replaces_lost(g, rival, parted)) {
        relation = HISTORY_SETTLED;
    }
    switch (relation) {
    case HISTORY_SETTLED:
        change_over(g, rival, parted);
        take_effect(g, parted, was_in);
        return 0;
    case HISTORY_PARTED:
        /* A branch that yields to ours is no reason to warn. */
        if (history_compare(rival->history, g->history, &parted) !=
                HISTORY_SETTLED &&
            note_quarrel(g, rival, who, parted)) {
            groupstate_publish(g);
        }
        return HISTORY_PARTED;
    default: /* ours has become that one meanwhile */
        history_free(rival->history);
        rival->history = NULL;
        return P2P_EAGAIN;
    }
}

int groupstate_take(struct group *g, const char *who, uint32_t from,
                    struct entry **entries, size_t count, struct err *e)
{
    struct group_rival *rival = who != NULL ? &g->of_peers : &g->of_tracker;
    uint32_t before = g->history->roster->count;
    bool was_in = group_me(g) != NULL, is_other = false;
    int rv = 0, verdict = 0;

    for (uint32_t i = 0; i < count; i++) {
        /* A branch costs a replay, so there is one for a page at most. */
        if (rv >= 0 && is_other &&
            !history_has(rival->history, from + i - 1, entries[i]->previous)) {
            rv = err_set(e, P2P_EPROTO, "%s", err_text(P2P_EPROTO));
        }
        if (rv < 0) {
            entry_free(entries[i]);
            continue;
        }
        rv =
            history_offer(g->history, &rival->history, from + i, entries[i], e);
        is_other |= rv == HISTORY_PARTED;
    }
    if (g->history->roster->count > before) {
        take_effect(g, before, was_in);
    }
    if (is_other) {
        verdict = weigh_rival(
            g, rival,
            who != NULL ? who : session_address_at(g->core->session, g->pin));
    }
    return rv < 0 ? rv : verdict;
}
