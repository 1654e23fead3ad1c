/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/history/group.h"

#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/cert.h"
#include "crypto/tlsctx.h"
#include "engine/core/session/entries.h"
#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/group/history/act.h"
#include "engine/group/history/chores.h"
#include "engine/group/history/formertracker.h"
#include "engine/group/history/groupdamage.h"
#include "engine/group/history/groupplace.h"
#include "engine/group/history/groupstate.h"
#include "engine/group/history/groupsync.h"
#include "engine/group/history/route.h"
#include "engine/group/history/survey.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/groupfile.h"
#include "engine/local/profile/profile.h"
#include "net/loop.h"
#include "trust/lines.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/twin.h"

enum { GROUP_LOOKUPS_MAX = 4096 /* that a tracker can make us line up */ };

/* A history that is asked for from its beginning. */
struct group_lookup {
    STAILQ_ENTRY(group_lookup) link;
    struct core *core;
    char pin[SESSION_PIN_SIZE];
    bool is_by_name;
    bool asks_standing; /* not a member: does a request of mine wait? */
    char *key;          /* the name, or the id */
    struct entries *reading;
    struct history *history;
    struct groupwait waiters;
};

/* ---- Life -------------------------------------------------------------- */

static void on_chores(void *arg)
{
    chores_run(arg);
}

static struct group *known(const struct core *c, const char *id)
{
    return c->known != NULL && id != NULL
               ? map_get(c->known->by_id, id, strnlen(id, CARD_ID_SIZE - 1))
               : NULL;
}

bool group_was_known(const struct core *c, const char *name)
{
    const struct group *g;
    size_t cursor = 0;

    while (c->known != NULL &&
           (g = map_next(c->known->by_id, &cursor, NULL, NULL)) != NULL) {
        if (spelling_is_equivalent(group_roster(g)->name, name)) {
            return true;
        }
    }
    return false;
}

static struct group *add(struct core *c, struct history *h, const char *pin)
{
    struct group *g = groupstate_new(c, h, pin);

    g->sync = groupsync_new(g);
    g->chores = timer_new(c->loop, on_chores, g);
    map_put(c->known->by_id, g->id, strlen(g->id), g);
    groupstate_publish(g);
    return g;
}

static void drop(void *group)
{
    struct group *g = group;

    if (g->core->session != NULL) {
        session_forget(g->core->session, g);
    }
    act_cancel_all(g);
    groupsync_free(g->sync);
    timer_free(g->chores);
    groupstate_free(g);
}

struct group *group_adopt(struct core *c, const char *pin, struct history *h)
{
    struct group *g = known(c, h->roster->group);

    if (g == NULL) {
        g = add(c, h, pin);
        groupsync_agree(g->sync);
        return g;
    }
    (void)groupstate_take(g, NULL, 0, h->entries, h->roster->count, NULL);
    h->roster->count = 0; /* its entries were taken */
    history_free(h);
    (void)groupstate_repair(g, true);
    if (g->is_listed) {
        groupsync_start(g->sync, NULL, NULL);
    }
    return g;
}

static const char *note_in(json_t *notes, const char *key)
{
    return json_string_value(
        json_object_get(json_object_get(notes, "group"), key));
}

/* Only the tracker's word ends this, and it cannot bring the notes back. */
static void add_bad_notes(struct core *c, const struct err *why,
                          struct groupfile_check *check)
{
    check->has_bad_notes = true;
    if (check->damage.code == 0) {
        check->damage = *why;
    }
    core_warn(c, 0, "damaged_notes", NULL,
              _("The stored state of a group is damaged. Repeat each removal "
                "that has not reached its tracker yet (%s)"),
              why->text);
}

static void load(struct core *c, const char *parent, const char *id)
{
    char *dir = mem_printf("%s/%s", parent, id);
    char *key = mem_printf("%s/%s", profile_user_id(c->profile), id);
    struct err e = {0};
    json_t *notes = group_load_notes(c->profile, key, &e);
    const char *label = note_in(notes, "label"); /* written after the history */
    struct groupfile_check check;
    struct history *h = groupfile_load_history(dir, label != NULL, &check);

    if (e.code < 0) {
        add_bad_notes(c, &e, &check);
    }
    if (check.has_bad_end) { /* a crash can leave it empty */
        profiledb_report(profile_db(c->profile),
                         _("%s/end was empty or corrupt, and is rebuilt"), dir);
    }
    if (check.damage.code < 0) {
        label = label != NULL ? label : check.intact > 0 ? h->roster->name : id;
        groupdamage_add(
            c, id, note_in(notes, "abandoned") == NULL ? label : NULL, &check);
    }
    if (strncmp(h->roster->group, id, CARD_ID_SIZE - 1) == 0) {
        struct group *g = add(c, h, NULL);

        if (!check.is_sealed && g->damage == NULL) {
            g->saved--; /* the last line once more, and "end" with it */
            group_save(g);
        }
    } else {
        history_free(h);
    }
    json_decref(notes);
    free(key);
    free(dir);
}

void group_load_all(struct core *c)
{
    const struct dirent *one;
    char *path;
    DIR *dir;

    if (profile_user_id(c->profile) == NULL) {
        return;
    }
    c->known = mem_calloc(1, sizeof *c->known);
    c->known->by_id = map_new();
    c->known->damaged = map_new();
    STAILQ_INIT(&c->known->lookups);
    path = mem_printf("%s/groups/%s", profile_dir(c->profile),
                      profile_user_id(c->profile));
    dir = opendir(path);
    while (dir != NULL && (one = readdir(dir)) != NULL) {
        if (lines_is_hex(one->d_name, CARD_ID_SIZE - 1)) {
            load(c, path, one->d_name);
        }
    }
    if (dir != NULL) {
        closedir(dir);
    }
    free(path);
}

static void end_lookup(struct groups *all, struct group_lookup *l, int code,
                       const char *text, struct group *g)
{
    entries_cancel(l->reading);
    if (l->asks_standing) {
        session_forget(l->core->session, l);
    }
    groupwait_tell(&l->waiters, code, text, g);
    STAILQ_REMOVE(&all->lookups, l, group_lookup, link);
    history_free(l->history);
    free(l->key);
    free(l);
}

void group_forget_all(struct core *c)
{
    struct groups *all = c->known;

    if (all == NULL) {
        return;
    }
    c->known = NULL; /* who is told of the end finds none any more */
    map_free(c->groups, NULL);
    c->groups = map_new();
    while (!STAILQ_EMPTY(&all->lookups)) {
        end_lookup(all, STAILQ_FIRST(&all->lookups), P2P_ECANCELED,
                   err_text(P2P_ECANCELED), NULL);
    }
    map_free(all->by_id, drop);
    map_free(all->damaged, free);
    free(all);
}

/* ---- Groups that are not here yet -------------------------------------- */

static void begin_lookup(struct group_lookup *l);

/* The one that has its turn at this tracker, or NULL. */
static struct group_lookup *first_at(struct groups *all, const char *pin)
{
    struct group_lookup *l = STAILQ_FIRST(&all->lookups);

    while (l != NULL && strcmp(l->pin, pin) != 0) {
        l = STAILQ_NEXT(l, link);
    }
    return l;
}

static size_t count_at(struct groups *all, const char *pin)
{
    const struct group_lookup *l;
    size_t count = 0;

    STAILQ_FOREACH(l, &all->lookups, link)
    {
        count += strcmp(l->pin, pin) == 0;
    }
    return count;
}

static int take_page(void *arg, uint32_t from, struct entry **entries,
                     size_t count, struct err *e)
{
    const struct group_lookup *l = arg;

    (void)from;
    return entries_append(l->history, entries, count, e);
}

/* Only a history with my consent in it is kept: a tracker has no such one that
 * I did not ask for. */
static int conclude(struct group_lookup *l, json_t *result, struct group **out)
{
    struct core *c = l->core;
    const struct roster *r = l->history->roster;

    if (!r->is_deleted && roster_find(r, profile_user_id(c->profile)) != NULL) {
        struct group *g =
            group_adopt(c, l->pin[0] != '\0' ? l->pin : session_pin(c->session),
                        l->history);

        l->history = NULL;
        if (json_is_true(json_object_get(result, "hidden"))) {
            group_set_note(g, "group", "hidden", "yes");
        }
    }
    *out = l->is_by_name ? route_group(c, l->pin, l->key)
                         : group_find_id(c, l->key);
    return *out != NULL ? 0 : P2P_EACCES;
}

static void finish_lookup(struct group_lookup *l, int code, const char *text,
                          struct group *g)
{
    struct groups *all = l->core->known;
    char pin[SESSION_PIN_SIZE];
    const char *damage = g != NULL && g->damage != NULL ? g->damage->text
                         : l->is_by_name && code != 0
                             ? groupdamage_text(l->core, l->key)
                             : NULL;

    memcpy(pin, l->pin, sizeof pin);
    if (damage != NULL) {
        code = P2P_EIO;
        text = damage;
    }
    end_lookup(all, l, code, text, g);
    l = first_at(all, pin);
    if (l != NULL) {
        begin_lookup(l);
    }
}

/* `mine` is the tracker's answer to group.list, or NULL. */
static bool has_asked(json_t *mine, const char *name)
{
    json_t *one;
    size_t i;

    json_array_foreach(json_object_get(mine, "groups"), i, one)
    {
        const char *group = json_string_value(json_object_get(one, "group"));

        if (group != NULL && twin_equal(group, name) &&
            text_equal(json_string_value(json_object_get(one, "role")),
                       group_role_word(GROUP_PENDING))) {
            return true;
        }
    }
    return false;
}

static void refuse_stranger(void *arg, int code, const char *text, json_t *mine)
{
    struct group_lookup *l = arg;
    char why[ERR_TEXT_MAX];

    (void)text;
    l->asks_standing = false;
    (void)snprintf(why, sizeof why,
                   code == 0 && has_asked(mine, l->key)
                       ? _("your request to join %s waits for an answer; its "
                           "owner or an admin has to let you in")
                       : _("you are not a member of %s; ask with "
                           "'join_group', or for an invitation"),
                   l->key);
    finish_lookup(l, P2P_EACCES, why, NULL);
}

static void on_looked_up(void *arg, int code, const char *text, json_t *result)
{
    struct group_lookup *l = arg;
    struct group *g = NULL;

    l->reading = NULL;
    if (code != 0 || conclude(l, result, &g) == 0) {
        finish_lookup(l, code, text, g);
    } else if (l->is_by_name) {
        l->asks_standing = true;
        session_call_to(l->core->session, l->pin, "group.list",
                        json_pack("{s:b}", "mine", true), refuse_stranger, l);
    } else {
        refuse_stranger(l, P2P_EACCES, NULL, NULL);
    }
}

static void begin_lookup(struct group_lookup *l)
{
    l->history = history_new();
    l->reading = entries_read(&(struct entries_setup){
        .session = l->core->session,
        .pin = l->pin,
        .port = l->core->port,
        .which =
            json_pack("{s:s}", l->is_by_name ? "group" : "group_id", l->key),
        .take = take_page,
        .on_end = on_looked_up,
        .arg = l,
    });
}

static void look_up(struct core *c, const char *pin, bool is_by_name,
                    const char *key, group_ready_cb cb, void *arg)
{
    struct groups *all = c->known;
    struct group_lookup *l, *first = first_at(all, pin);

    STAILQ_FOREACH(l, &all->lookups, link)
    {
        /* One that has begun may bring what is old by now. */
        if (l != first && l->is_by_name == is_by_name &&
            strcmp(l->key, key) == 0 && strcmp(l->pin, pin) == 0) {
            groupwait_add(&l->waiters, cb, arg);
            return;
        }
    }
    l = mem_calloc(1, sizeof *l);
    l->core = c;
    snprintf(l->pin, sizeof l->pin, "%s", pin);
    l->is_by_name = is_by_name;
    l->key = mem_strdup(key);
    STAILQ_INIT(&l->waiters);
    groupwait_add(&l->waiters, cb, arg);
    STAILQ_INSERT_TAIL(&all->lookups, l, link);
    if (first == NULL) {
        begin_lookup(l);
    }
}

/* The tracker says that I am in the group with this id. */
static void look_into(struct core *c, const char *pin, const char *id,
                      group_ready_cb cb, void *arg)
{
    struct group *g = known(c, id);

    if (g != NULL && strcmp(g->pin, pin) == 0) {
        groupsync_start(g->sync, cb, arg);
    } else if (c->known != NULL && lines_is_hex(id, CARD_ID_SIZE - 1) &&
               count_at(c->known, pin) < GROUP_LOOKUPS_MAX) {
        look_up(c, pin, false, id, cb, arg);
    } else if (cb != NULL) {
        cb(arg, P2P_EPROTO, NULL, NULL);
    }
}

struct group *group_find(struct core *c, const char *name)
{
    return map_get_text(c->groups, name);
}

struct group *group_find_id(struct core *c, const char *id)
{
    struct group *g = known(c, id);

    return g != NULL && g->is_listed ? g : NULL;
}

void group_need(struct core *c, const char *name, group_ready_cb cb, void *arg)
{
    struct group *g = group_find(c, name);
    struct route to = route_of(c, name);
    char why[ERR_TEXT_MAX];

    if (g != NULL && g->damage != NULL) {
        groupwait_add(&g->needs, cb, arg);
        groupsync_start(g->sync, NULL, NULL);
    } else if (g != NULL) {
        cb(arg, 0, NULL, g);
    } else if (c->session == NULL) {
        cb(arg, P2P_ENOTRACKER,
           _("no tracker is known; accept an invitation with 'join', or "
             "name one with --tracker HOST:PORT"),
           NULL);
    } else if (c->known == NULL) {
        cb(arg, P2P_ENOTLOGIN, core_explain(P2P_ENOTLOGIN, NULL, why), NULL);
    } else if (to.name[0] == '\0') {
        cb(arg, P2P_ENOENT, core_explain(P2P_ENOENT, "no such group", why),
           NULL);
    } else {
        look_up(c, to.pin, true, to.name, cb, arg);
    }
}

void group_forget_waiter(struct core *c, const void *arg)
{
    struct group_lookup *l;
    const struct group *g;
    size_t cursor = 0;

    if (c->known == NULL) {
        return;
    }
    STAILQ_FOREACH(l, &c->known->lookups, link)
    {
        groupwait_forget(&l->waiters, arg);
    }
    while ((g = map_next(c->known->by_id, &cursor, NULL, NULL)) != NULL) {
        groupsync_forget(g->sync, arg);
    }
}

/* ---- All at once ------------------------------------------------------- */

struct group_tour {
    struct core *core;
    char pin[SESSION_PIN_SIZE]; /* the only tracker that it goes to, or "" */
    size_t open;                /* answers that it waits for */
    void (*cb)(void *arg);
    void *arg;
};

static void on_visited(void *arg, int code, const char *text, struct group *g)
{
    struct group_tour *t = arg;

    (void)code;
    (void)text;
    (void)g;
    if (--t->open == 0) {
        if (t->cb != NULL) {
            t->cb(t->arg);
        }
        free(t);
    }
}

static void on_equal(void *arg, int code, const char *text, struct group *g)
{
    if (code == 0 || (code == P2P_EVERIFY && g != NULL && g->is_parted)) {
        act_renew_card(g, on_visited, arg);
    } else {
        on_visited(arg, code, text, g);
    }
}

/* A group whose tracker is of no use may have fled to this one. */
static bool is_news(struct core *c, const char *pin, const char *id)
{
    const struct group *g = group_find_id(c, id);

    return g == NULL ||
           (strcmp(g->pin, pin) != 0 &&
            (g->is_parted || !session_is_in_at(c->session, g->pin)));
}

static void on_my_groups(void *arg, int code, const char *text, json_t *result)
{
    struct group_tour *t = arg;
    const char *id, *role, *pin = t->pin;
    json_t *one;
    size_t i;

    json_array_foreach(json_object_get(result, "groups"), i, one)
    {
        if (t->pin[0] == '\0') {
            pin = json_string_value(json_object_get(one, "pin"));
        }
        if (json_unpack(one, "{s:s,s:s}", "group_id", &id, "role", &role) ==
                0 &&
            roster_role_from(role) != ROSTER_NOBODY &&
            is_news(t->core, pin, id)) {
            t->open++;
            look_into(t->core, pin, id, on_equal, t);
        }
    }
    on_visited(t, code, text, NULL);
}

/* Trackers that are away are waited for only when there is no other. */
static void on_gathered(void *arg, int code, const char *text, json_t *result)
{
    struct group_tour *t = arg;
    struct core *c = t->core;
    struct group *g;
    size_t cursor = 0;

    (void)result;
    if (code != 0) {
        on_visited(t, code, text, NULL);
        return;
    }
    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        if (session_logins(c->session) == 0 ||
            session_is_in_at(c->session, g->pin)) {
            t->open++;
            groupsync_start(g->sync, on_equal, t);
        }
    }
    survey_start(c, "group.list", json_pack("{s:b}", "mine", 1), "groups",
                 on_my_groups, t);
}

void group_sync_all(struct core *c, void (*cb)(void *arg), void *arg)
{
    struct group_tour *t = mem_alloc(sizeof *t);

    *t = (struct group_tour){.core = c, .open = 1, .cb = cb, .arg = arg};
    if (c->known == NULL || c->session == NULL) {
        on_visited(t, 0, NULL, NULL);
    } else {
        session_gather(c->session, on_gathered, t);
    }
}

void group_session_ready(struct core *c, const char *pin)
{
    struct group_tour *t = mem_alloc(sizeof *t);
    struct group *g;
    size_t cursor = 0;

    *t = (struct group_tour){.core = c, .open = 1};
    snprintf(t->pin, sizeof t->pin, "%s", pin);
    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        if (strcmp(g->pin, pin) == 0) {
            g->is_new = true;
            t->open++;
            groupsync_start(g->sync, on_equal, t);
        } else if (text_equal(group_note(g, "group", "former"), pin)) {
            formertracker_tell(g);
        }
    }
    session_call_to(c->session, pin, "group.list",
                    json_pack("{s:b}", "mine", 1), on_my_groups, t);
}

void group_follow_all(struct core *c)
{
    const struct group *g;
    size_t cursor = 0;

    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        if (g->damage == NULL) {
            groupplace_follow(c, g->history->roster, g->name);
        }
    }
}

/* ---- News -------------------------------------------------------------- */

static void on_let_in(void *arg, int code, const char *text, struct group *g)
{
    (void)arg;
    (void)text;
    if (code == 0 && g->is_listed) {
        core_notice(g->core, NOTICE_DONE, g->name, NULL,
                    _("You are in %s. Compare safety numbers before sharing "
                      "private files."),
                    g->name);
    }
}

void group_push(struct core *c, const char *pin, json_t *params)
{
    const char *id, *text, *signature;
    struct entry *entry;
    struct group *g;
    json_int_t number;

    if (json_unpack(params, "{s:s,s:I,s:s,s:s}", "group_id", &id, "number",
                    &number, "text", &text, "signature", &signature) < 0) {
        return;
    }
    g = known(c, id);
    if (g == NULL || (!g->is_listed && STAILQ_EMPTY(&g->acts))) {
        look_into(c, pin, id, number > 0 ? on_let_in : NULL, NULL);
    } else if (strcmp(g->pin, pin) != 0) { /* it may be moving there */
        if (number >= g->history->roster->count) {
            look_into(c, pin, id, NULL, NULL);
        }
    } else if (entry_read(text, signature, &entry, NULL) == 0) {
        groupsync_take(g->sync, (uint32_t)number, entry);
    } else {
        groupsync_doubt(g->sync);
    }
}

int group_offer(struct group *g, const char *who, uint32_t from,
                struct entry **entries, size_t count)
{
    char head[ENTRY_HASH_SIZE];
    int rv;

    memcpy(head, g->history->roster->head, sizeof head);
    rv = groupstate_take(g, who, from, entries, count, NULL);
    if (strcmp(head, g->history->roster->head) != 0) {
        groupsync_start(g->sync, NULL, NULL); /* the tracker may lack them */
        formertracker_tell(g);
    }
    return rv < 0 ? rv : 0;
}

void group_sync(struct group *g, group_ready_cb cb, void *arg)
{
    groupsync_start(g->sync, cb, arg);
}

void group_doubt(struct group *g)
{
    groupsync_doubt(g->sync);
}

/* ---- What is known of one ---------------------------------------------- */

const char *group_name(const struct group *g)
{
    return g->name;
}

const char *group_pin(const struct group *g)
{
    return g->pin;
}

const char *group_id(const struct group *g)
{
    return g->id;
}

const char *group_key(const struct group *g)
{
    return g->key;
}

const char *group_root_pem(const struct group *g)
{
    return g->root_pem;
}

const struct roster *group_roster(const struct group *g)
{
    return g->history->roster;
}

const struct history *group_history(const struct group *g)
{
    return g->history;
}

struct chronicle *group_chronicle(const struct group *g)
{
    return g->chronicle;
}

struct membership *group_membership(const struct group *g)
{
    return g->membership;
}

bool group_suspend(struct group *g, const char *name)
{
    const struct roster_member *me = group_me(g);
    const struct roster_member *m = roster_find_name(g->history->roster, name);

    if (me == NULL || m == NULL || me->role < ROSTER_ADMIN ||
        m->role >= me->role) {
        return false;
    }
    groupstate_suspend(g, &m->card);
    return true;
}

bool group_is_damaged(const struct group *g)
{
    return g->damage != NULL;
}

bool group_is_parted(const struct group *g)
{
    return g->is_parted;
}

/* The tracker's comes first: until that is settled it takes nothing. */
const char *group_quarrel(const struct group *g)
{
    if (group_note(g, "quarrels", g->of_tracker.told) != NULL) {
        return g->of_tracker.told;
    }
    return json_object_iter_key(
        json_object_iter(json_object_get(g->notes, "quarrels")));
}

bool group_is_hidden(const struct group *g)
{
    return group_note(g, "group", "hidden") != NULL;
}

void group_set_certificate(struct group *g, const struct cert *own)
{
    bool is_new = g->is_new;
    char *pem = cert_to_pem(own);

    group_set_note(g, "group", "certificate", pem);
    free(pem);
    tlsctx_unref(g->tls);
    g->tls = NULL;
    groupstate_publish(g);
    g->is_new = is_new;
}

void group_set_abandoned(struct group *g, bool is_abandoned)
{
    group_set_note(g, "group", "leaving", NULL);
    group_set_note(g, "group", "abandoned", is_abandoned ? "yes" : NULL);
    groupstate_publish(g);
}
