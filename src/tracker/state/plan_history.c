/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/state/plan_history.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tracker/state/mutation.h"
#include "tracker/state/quota.h"
#include "tracker/state/registry.h"
#include "trust/entry.h"
#include "trust/history.h"
#include "trust/root.h"
#include "trust/roster.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"

enum { CLOCKS_DIFFER = 60 /* seconds, of a client that has asked for ours */ };

/* Entries on their way into a group. */
struct plan_act {
    const struct registry *r;
    const struct mutation *c;
    struct effects *out;
    struct err *e;
    const char *group_id;
    const struct record_group *group; /* NULL: the entries make it */
    struct roster *after;             /* those that have acted until now */
    int64_t made; /* the time in the first entry, if that is one of them */
    struct map *counts; /* user id -> int: his entries of the last hour */
    /* What speaks against an entry, unless an admin has built on it: then it is
     * one that the tracker had lost. */
    struct err doubt;
};

/* ---- What the tracker refuses besides the rules of a roster -------------- */

static enum roster_role role_of(const struct plan_act *a, const char *user_id)
{
    const struct roster_member *m = roster_find(a->after, user_id);

    return m == NULL ? ROSTER_NOBODY : m->role;
}

/* Admins are trusted with what others wrote, and so is who is just bringing a
 * whole group back. */
static bool is_believed(const struct plan_act *a)
{
    return a->group == NULL || role_of(a, a->c->actor_id) >= ROSTER_ADMIN ||
           (strcmp(a->group->brought_by, a->c->actor_id) == 0 &&
            a->group->created > a->c->time - PLAN_HISTORY_TIME);
}

static int count_one(struct map *counts, const char *user_id)
{
    int *count = map_get_text(counts, user_id);

    if (count == NULL) {
        count = mem_calloc(1, sizeof(*count));
        map_put_text(counts, user_id, count);
    }
    return ++*count;
}

/* Members and the invited may write a little, and not fill the history. */
static void check_rate(struct plan_act *a, const char *by_id)
{
    if (a->counts == NULL) {
        int64_t number = a->group->roster->count;
        const struct record_entry *n;

        a->counts = map_new();
        while ((n = registry_entry(a->r, a->group_id, --number)) != NULL &&
               n->time > a->c->time - PLAN_HISTORY_TIME) {
            count_one(a->counts, n->by_id);
        }
    }
    if (count_one(a->counts, by_id) > PLAN_HISTORY_ENTRIES) {
        err_set(&a->doubt, P2P_EBUSY,
                "you have changed this group %d times within an hour; try "
                "again later",
                PLAN_HISTORY_ENTRIES);
    }
}

/* An invitation that is over lets nobody in. But the tracker may have lost the
 * entry of somebody who came in time: an older member brings it, or the
 * invitation was lost with it. */
static void check_invitation(struct plan_act *a, const struct entry *entry,
                             const struct roster_invite *i)
{
    bool was_lost = entry->time < i->end &&
                    (role_of(a, a->c->actor_id) != ROSTER_NOBODY ||
                     roster_find_invite(a->group->roster, i->key) == NULL);

    if (i->end <= a->c->time && !was_lost) {
        err_set(&a->doubt, P2P_EACCES, "this invitation is over");
    }
}

/* Who takes the name of a group that the tracker has lost does not keep it
 * out. To lie about its age gains nothing: a namesake is not listed. */
static int check_new_group(const struct plan_act *a)
{
    const struct record_group *twin = registry_group_twin(a->r, a->after->name);
    size_t count = registry_user_count(a->r, a->c->actor_id, RECORD_GROUP);
    const int most =
        a->c->has_raised_limits ? PLAN_HISTORY_GROUPS : PLAN_OLD_GROUPS;

    if (registry_ban(a->r, a->group_id) != NULL) {
        return err_set(a->e, P2P_EACCES,
                       "the operator of this tracker has deleted the group");
    }
    if (twin != NULL && a->after->past_count == 1 &&
        a->made > twin->created - CLOCKS_DIFFER) {
        return err_set(a->e, P2P_EEXIST, "there is a group of this name");
    }
    if (count >= (size_t)most) {
        return err_set(a->e, P2P_EFULL, "you have brought %d groups already",
                       most);
    }
    return 0;
}

/* ---- Effects ------------------------------------------------------------ */

static void drop_waiting(const struct plan_act *a, const char *user_id)
{
    const void *request = registry_request(a->r, a->group_id, user_id);
    const void *rejection = registry_rejection(a->r, a->group_id, user_id);

    if (request != NULL) {
        effects_drop(a->out, RECORD_REQUEST, request);
    }
    if (rejection != NULL) {
        effects_drop(a->out, RECORD_REJECTION, rejection);
    }
}

/* Returns whether he was a member before. */
static bool put_member(const struct plan_act *a, const struct roster_member *m)
{
    const struct record_member *known =
        registry_member(a->r, a->group_id, m->card.id);
    int64_t role = (int64_t)ROLE_READER + m->role - ROSTER_READER;

    if (known == NULL || known->role != role) {
        struct record_member *n = known == NULL
                                      ? record_new(RECORD_MEMBER)
                                      : record_copy(RECORD_MEMBER, known);

        memcpy(n->group_id, a->group_id, RECORD_ID);
        memcpy(n->user_id, m->card.id, RECORD_ID);
        n->role = role;
        if (known == NULL) {
            n->since = a->c->time;
            record_set_text(&n->certificate, "");
            record_set_text(&n->certified_key, "");
        }
        effects_put(a->out, RECORD_MEMBER, n);
        drop_waiting(a, m->card.id);
    }
    return known != NULL;
}

static void put_members(const struct plan_act *a)
{
    size_t gone = registry_group_count(a->r, a->group_id, RECORD_MEMBER);
    const struct record_member *m;
    size_t cursor = 0;

    for (uint32_t i = 0; i < a->after->member_count; i++) {
        gone -= put_member(a, &a->after->members[i]);
    }
    while (gone > 0 && (m = registry_group_next(a->r, a->group_id,
                                                RECORD_MEMBER, &cursor))) {
        if (roster_find(a->after, m->user_id) == NULL) {
            effects_drop(a->out, RECORD_MEMBER, m);
            gone--;
        }
    }
}

void plan_history_drop_contents(const struct registry *r, const char *group_id,
                                struct effects *out)
{
    static const enum record_kind kinds[] = {RECORD_ITEM, RECORD_LISTING,
                                             RECORD_REQUEST, RECORD_REJECTION,
                                             RECORD_MEMBER};

    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
        const void *record;
        size_t cursor = 0;

        while ((record = registry_group_next(r, group_id, kinds[i], &cursor))) {
            effects_drop(out, kinds[i], record);
        }
    }
}

/* A deleted group keeps its history, so that members who come later see who
 * deleted it. Its name is free: no group can be called what stands there. */
static void put_group(const struct plan_act *a)
{
    const struct record_group *twin = registry_group_twin(a->r, a->after->name);
    struct record_group *g = a->group == NULL
                                 ? record_new(RECORD_GROUP)
                                 : record_copy(RECORD_GROUP, a->group);

    if (a->group == NULL) {
        memcpy(g->id, a->group_id, RECORD_ID);
        memcpy(g->brought_by, a->c->actor_id, RECORD_ID);
        g->root_pem = root_pem(a->after);
        g->created = a->c->time;
        g->is_hidden = a->c->is_hidden != 0;
    }
    record_set_text(&g->name, a->after->name);
    g->is_namesake = twin != NULL && twin != a->group;
    if (a->after->is_deleted) {
        free(g->name);
        g->name = mem_printf(" %s", g->id);
        g->brought_by[0] = '\0'; /* it counts no more */
    }
    memcpy(g->owner_id, roster_first_owner(a->after)->card.id, RECORD_ID);
    roster_free(g->roster);
    g->roster = roster_share(a->after);
    effects_put(a->out, RECORD_GROUP, g);
}

static void put_entry(const struct plan_act *a, const struct entry *entry,
                      const char *by_id, bool is_last_use)
{
    struct record_entry *n = record_new(RECORD_ENTRY);

    memcpy(n->group_id, a->group_id, RECORD_ID);
    n->number = a->after->count - 1;
    memcpy(n->hash, entry->hash, RECORD_HASH);
    memcpy(n->by_id, by_id, RECORD_ID);
    record_set_text(&n->invitation,
                    entry->act == ENTRY_INVITE ? entry->argument[0] : "");
    record_set_text(&n->used_up, is_last_use ? entry->signer : "");
    n->time = a->c->time;
    record_set_text(&n->signature, entry->signature);
    record_set_blob(&n->text, entry->text, strlen(entry->text));
    effects_put(a->out, RECORD_ENTRY, n);
}

/* What follows from all entries together. */
static void put_outcome(const struct plan_act *a)
{
    int64_t number = a->after->count;
    const struct record_entry *given_up;

    while ((given_up = registry_entry(a->r, a->group_id, number++)) != NULL) {
        effects_drop(a->out, RECORD_ENTRY, given_up);
    }
    put_group(a);
    if (a->after->is_deleted) {
        plan_history_drop_contents(a->r, a->group_id, a->out);
    } else {
        put_members(a);
    }
}

/* ---- An entry ------------------------------------------------------------ */

/* Who signed with a key that no member had before: it is his new one, or that
 * of the invitation with which he has just come. */
static const struct roster_member *new_signer(const struct roster *r,
                                              const char *signer)
{
    const struct roster_member *m = roster_find_signer(r, signer);

    return m != NULL ? m : &r->members[r->member_count - 1];
}

static int apply(struct plan_act *a, const struct entry *entry)
{
    const struct roster_invite *i = roster_find_invite(a->after, entry->signer);
    const struct roster_member *m = roster_find_signer(a->after, entry->signer);
    struct roster_member by = m != NULL ? *m : (struct roster_member){0};
    bool is_last_use = i != NULL && i->uses == 1;
    bool is_checked = !is_believed(a);
    int rv;

    if (i != NULL && is_checked && entry->act == ENTRY_ADD) {
        check_invitation(a, entry, i);
    }
    rv = roster_apply(a->after, entry, a->e);
    if (rv < 0) {
        return rv;
    }
    if (by.role == ROSTER_NOBODY) {
        by = *new_signer(a->after, entry->signer);
    }
    if (by.role >= ROSTER_ADMIN) {
        a->doubt.code = 0;
    } else if (is_checked) {
        check_rate(a, by.card.id);
    }
    put_entry(a, entry, by.card.id, is_last_use);
    return 0;
}

static int has_changed(const struct plan_act *a)
{
    return err_set(a->e, P2P_EAGAIN, "the group has changed");
}

/* Two members may bring the same entry at once. */
static int take(struct plan_act *a, const struct mutation_entry *n)
{
    const struct record_entry *known =
        registry_entry(a->r, a->group_id, n->number);
    struct entry *entry = NULL;
    int rv = entry_read_known(n->text, n->signature, &entry, a->e);

    if (rv < 0) {
        return rv;
    }
    if (n->number == a->after->count) {
        a->made = n->number == 0 ? entry->time : a->made;
        rv = apply(a, entry);
    } else if (known == NULL || strcmp(known->hash, entry->hash) != 0) {
        rv = has_changed(a);
    }
    memcpy(a->out->outcome, entry->hash, RECORD_HASH);
    entry_free(entry);
    return rv;
}

/* Find the roster that the entries follow. */
static int begin(struct plan_act *a)
{
    const struct mutation *c = a->c;

    a->group = registry_group(a->r, a->group_id);
    if (a->group == NULL) {
        a->after = roster_new();
        return c->from == 0 ? 0 : err_set(a->e, P2P_ENOENT, "no such group");
    }
    a->after = roster_copy(c->common != NULL ? c->common : a->group->roster);
    return c->common == NULL || strcmp(c->hash, a->group->roster->head) == 0
               ? 0
               : has_changed(a);
}

int plan_history_write(const struct registry *r, const struct mutation *c,
                       struct effects *out, struct err *e)
{
    struct plan_act a = {
        .r = r, .c = c, .out = out, .e = e, .group_id = c->group_id};
    struct mutation_entry n = {0};
    int rv = begin(&a);

    while (rv == 0 && mutation_next_entry(c, &n)) {
        rv = take(&a, &n);
    }
    if (rv == 0 && a.doubt.code < 0) {
        rv = err_set(e, a.doubt.code, "%s", a.doubt.text);
    }
    if (rv == 0 && a.group == NULL) {
        rv = check_new_group(&a);
    }
    if (rv == 0 && out->count > 0) {
        put_outcome(&a);
    }
    roster_free(a.after);
    map_free(a.counts, free);
    return rv;
}

bool plan_history_consents(const struct registry *r, const struct mutation *c,
                           const char *consent)
{
    const struct record_user *u = registry_user(r, c->actor_id);
    const struct roster *roster = registry_group(r, c->group_id)->roster;
    char *text;
    bool ok;

    text = entry_consent(roster->group, u->id);
    ok = consent != NULL && pubkey_check(u->key, text, strlen(text), consent);
    free(text);
    return ok;
}

void plan_history_drop(const struct registry *r, const struct record_group *g,
                       int64_t now, struct effects *out)
{
    int64_t number = g->roster->count;
    struct record_ban *ban = record_new(RECORD_BAN);

    memcpy(ban->id, g->id, RECORD_ID);
    ban->time = now;
    effects_put(out, RECORD_BAN, ban);
    while (number-- > 0) {
        effects_drop(out, RECORD_ENTRY, registry_entry(r, g->id, number));
    }
}
