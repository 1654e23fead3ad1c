/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/history/chores.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/group/history/act.h"
#include "engine/group/history/groupnews.h"
#include "engine/group/history/groupstate.h"
#include "engine/group/history/headcheck.h"
#include "engine/group/history/route.h"
#include "engine/group/history/suspension.h"
#include "engine/local/profile/profile.h"
#include "net/loop.h"
#include "trust/chronicle.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"

enum {
    CHORES_WAIT_MAX = 24 * 3600 /* seconds; timers need not reach further */
};

/* No rule looks at a clock, so an invitation is open until somebody says that
 * it is over. */
static void end_old_invitations(struct group *g)
{
    const struct roster *r = g->history->roster;
    int64_t now = session_time(g->core->session, g->pin),
            wait = CHORES_WAIT_MAX;

    for (int i = 0; i < r->invite_count; i++) {
        const struct roster_invite *invite = &r->invites[i];

        if (invite->end <= now) { /* the change brings us back for the next */
            act_start(g,
                      &(struct act_order){.act = ENTRY_UNINVITE,
                                          .argument = {invite->key}},
                      NULL, NULL);
            return;
        }
        wait = invite->end - now < wait ? invite->end - now : wait;
    }
    if (r->invite_count > 0) {
        timer_start(g->chores, wait * 1000);
    }
}

/* ---- After a settle ---------------------------------------------------- */

static void on_redone(void *arg, int code, const char *text, struct group *g)
{
    char *sentence = arg;

    (void)text;
    if (code != 0 && code != P2P_EEXIST && code != P2P_ENOENT) {
        core_notice(g->core, NOTICE_WARNING, g->name, NULL,
                    _("This change was lost with the other history of %s; "
                      "repeat it if you still want it: %s"),
                    g->name, sentence);
    }
    free(sentence);
}

/* A line names the very entry of its invitation, the password is not at hand,
 * and what the history that counts says of somebody stands, unless it is about
 * taking him out. */
static bool can_redo(const struct group *g, const struct deed *d,
                     const struct map *decided)
{
    return d->entry->act != ENTRY_INVITE &&
           strcmp(d->entry->signer, profile_card(g->core->profile)->key) == 0 &&
           (d->about == NULL || d->entry->act == ENTRY_REMOVE ||
            map_get_text(decided, d->about->id) == NULL);
}

static void redo(struct group *g, const struct deed *d,
                 const struct map *decided)
{
    struct act_order order = {.act = d->entry->act};

    if (order.act == ENTRY_CARD || order.act == ENTRY_SETTLE ||
        strcmp(d->by->id, profile_user_id(g->core->profile)) != 0) {
        return;
    }
    if (can_redo(g, d, decided)) {
        memcpy(order.argument, d->entry->argument, sizeof order.argument);
        act_start(g, &order, on_redone, groupnews_sentence(d));
    } else {
        on_redone(groupnews_sentence(d), P2P_EACCES, NULL, g);
    }
}

static void redo_lost(struct group *g)
{
    struct chronicle *lost = chronicle_new(g->lost);
    struct map *decided = map_new();
    uint32_t parted;

    history_compare(g->history, g->lost, &parted);
    for (uint32_t i = parted; i < g->history->roster->count; i++) {
        const struct deed *d = chronicle_deed(g->chronicle, i);

        if (d->about != NULL) {
            map_put_text(decided, d->about->id, g);
        }
    }
    for (uint32_t i = parted; i < g->lost->roster->count; i++) {
        if (!history_is_routine(g->lost, i)) { /* a meet would undo a move */
            redo(g, chronicle_deed(lost, i), decided);
        }
    }
    map_free(decided, NULL);
    chronicle_free(lost);
    history_free(g->lost);
    g->lost = NULL;
}

/* These are in the profile, so neither a restart nor a refusal loses them. The
 * change brings us back for the next. */
static void redo_removal(struct group *g, const struct roster_member *me)
{
    struct suspension s = groupstate_suspension(g);
    const struct roster *r = g->history->roster;

    for (uint32_t i = 0; i < r->member_count; i++) {
        const struct roster_member *m = &r->members[i];

        if (m->role < ROSTER_OWNER && suspension_is_by(&s, me, &m->card)) {
            act_start(g,
                      &(struct act_order){.act = ENTRY_REMOVE,
                                          .argument = {m->card.id},
                                          .about = m->card.id},
                      NULL, NULL);
            return;
        }
    }
}

/* ---- Leaving without the tracker --------------------------------------- */

/* The note "leaving" has the length of the history at that time. */
void chores_leave_later(struct group *g)
{
    char *count = mem_printf("%u", (unsigned)g->history->roster->count);

    group_set_note(g, "group", "leaving", count);
    group_set_note(g, "group", "abandoned", "yes");
    groupstate_publish(g);
    free(count);
}

static void on_left(void *arg, int code, const char *text, struct group *g)
{
    char why[ERR_TEXT_MAX];

    (void)arg;
    if (code != 0 && code != P2P_ECANCELED &&
        !route_must_defer(g->core, g->name, code)) {
        core_notice(g->core, NOTICE_WARNING, g->name, NULL,
                    _("The tracker has not taken your leave from %s: %s"),
                    g->name, core_explain(code, text, why));
    }
}

/* Any removal since then ends it: a later admission stands. */
static void finish_leaving(struct group *g, uint32_t from)
{
    const char *id = profile_user_id(g->core->profile);

    for (uint32_t i = from; i < g->history->roster->count; i++) {
        const struct entry *entry = g->history->entries[i];

        if (entry->act == ENTRY_REMOVE && strcmp(entry->argument[0], id) == 0) {
            group_set_note(g, "group", "abandoned", NULL);
            group_set_note(g, "group", "leaving", NULL);
            groupstate_publish(g);
            return;
        }
    }
    if (STAILQ_EMPTY(&g->acts) && !g->history->roster->is_deleted) {
        act_start(g,
                  &(struct act_order){
                      .act = ENTRY_REMOVE, .argument = {id}, .about = id},
                  on_left, NULL);
    }
}

void chores_run(struct group *g)
{
    const struct roster_member *me = group_me(g);
    const char *leaving = group_note(g, "group", "leaving");

    if (leaving != NULL && me == NULL) {
        finish_leaving(g, (uint32_t)strtoul(leaving, NULL, 10));
    }
    if (me == NULL || g->is_parted || g->core->session == NULL ||
        headcheck_is_due(g)) {
        return;
    }
    act_renew_card(g, NULL, NULL);
    if (g->lost != NULL) {
        redo_lost(g);
    }
    if (me->role >= ROSTER_ADMIN) {
        redo_removal(g, group_me(g));
        end_old_invitations(g);
    }
}
