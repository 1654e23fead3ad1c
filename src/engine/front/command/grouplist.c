/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/grouplist.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "engine/core/diary/diary.h"
#include "engine/core/session/session.h"
#include "engine/core/session/session_dht.h"
#include "engine/core/session/uplinks.h"
#include "engine/front/command/errand.h"
#include "engine/front/command/newscmd.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/groupdamage.h"
#include "engine/group/history/groupowner.h"
#include "engine/group/history/presence.h"
#include "engine/group/history/route.h"
#include "engine/group/history/survey.h"
#include "engine/sync/follow/follows.h"
#include "engine/sync/lan/lan.h"
#include "engine/sync/transfer/filelist.h"
#include "net/loop.h"
#include "trust/chronicle.h"
#include "trust/lines.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    GROUPLIST_SOON_MS = 50, /* gathers the changes of a burst */
    GROUPLIST_NUMBERS = 32, /* made for one command; each takes 0.2 s */
};

struct grouplist {
    struct core *core;
    json_t *groups;  /* the last answers of the tracker, */
    json_t *members; /* and these by the names of the watched groups */
    struct timer *soon;
    bool is_stale; /* the tracker is asked then */
};

/* ---- Rows -------------------------------------------------------------- */

static enum group_role role_of(const struct roster_member *m)
{
    return (enum group_role)(GROUP_READER + (m->role - ROSTER_READER));
}

static const char *text_of(json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));

    return text != NULL ? text : "";
}

/* The objects of an array by one of their texts; they are borrowed. */
static struct map *index_by(json_t *array, const char *key)
{
    struct map *index = map_new();
    json_t *one;
    size_t i;

    json_array_foreach(array, i, one)
    {
        map_put_text(index, text_of(one, key), one);
    }
    return index;
}

static struct row_group *add_figures(struct rows *rows, json_t *told)
{
    struct row_group *row = rows_add(rows);

    row->online = (uint32_t)core_json_integer(told, "online");
    row->items = (uint32_t)core_json_integer(told, "items");
    row->requests = (uint32_t)core_json_integer(told, "requests");
    row->bytes = (uint64_t)core_json_integer(told, "bytes");
    row->note = mem_strdup(text_of(told, "note"));
    return row;
}

static void add_own_group(const struct core *c, struct rows *rows,
                          const struct group *g, json_t *told)
{
    struct row_group *row = add_figures(rows, told);
    const struct roster *r = group_roster(g);
    const struct catalog *k =
        told == NULL ? filelist_loaded(c->files, group_name(g)) : NULL;

    if (k != NULL) {
        row->items = catalog_totals(k)->files;
        row->bytes = catalog_totals(k)->bytes;
    }
    row->name = mem_strdup(group_name(g));
    row->owner = mem_strdup(roster_first_owner(r)->card.name);
    row->full_name = mem_printf("%s@%s", r->name, row->owner);
    row->key = mem_strdup(r->group);
    row->role = role_of(group_me(g));
    row->members = r->member_count;
    row->online =
        MIN(row->online, row->members); /* until the tracker answers */
    row->created = group_history(g)->entries[0]->time;
    newscmd_fill_group(c->news, row);
    row->owners = roster_owners(r);
    row->invites = (uint32_t)r->invite_count;
    row->is_away = !route_is_open(c, row->name);
    row->absence =
        row->is_away ? mem_strdup(route_absence(c, row->name)) : NULL;
    row->tracker =
        c->session != NULL
            ? mem_strdup(session_address_at(c->session, group_pin(g)))
            : NULL;
    if (c->session != NULL) {
        row->pinned_tracker =
            session_dht_pinned_address(c->session, group_pin(g));
    }
    row->is_hidden = group_is_hidden(g);
    row->is_followed = follows_has_group(c, g);
    row->is_damaged = groupdamage_text(c, row->name) != NULL;
    row->has_two_histories = group_is_parted(g) || group_quarrel(g) != NULL;
}

/* No tracker makes me a member by saying so. */
static void add_other_group(const struct core *c, struct rows *rows,
                            json_t *told, bool only_mine)
{
    int role = group_role_from_word(text_of(told, "role"));
    bool has_asked = role == GROUP_PENDING || role == GROUP_REJECTED;
    struct row_group *row;

    if (has_asked || !only_mine) {
        row = add_figures(rows, told);
        row->name = mem_strdup(text_of(told, "group"));
        row->owner = mem_strdup(text_of(told, "owner"));
        row->tracker =
            mem_strdup(session_address_at(c->session, text_of(told, "pin")));
        row->role = has_asked ? (enum group_role)role : GROUP_NONE;
        row->members = (uint32_t)core_json_integer(told, "members");
        row->created = core_json_integer(told, "created");
    }
}

/* Those whose damage begins before the entry that let me in. */
static void add_damaged_groups(struct core *c, struct rows *rows)
{
    const struct groupdamage *d;
    size_t cursor = 0;

    while ((d = groupdamage_next(c, &cursor)) != NULL) {
        if (group_find(c, d->label) == NULL) {
            struct row_group *row = add_figures(rows, NULL);

            row->name = mem_strdup(d->label);
            row->owner = mem_strdup("");
            row->is_damaged = true;
        }
    }
}

/* Groups of one name are shown with their owners, where that tells them apart.
 * All but the first of them have a label that is not the name. */
static void add_titles(struct core *c, struct rows *rows)
{
    struct map *shared_names = map_new();
    struct group *g;
    size_t cursor = 0;

    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        if (strcmp(group_name(g), group_roster(g)->name) != 0) {
            map_put_text(shared_names, group_roster(g)->name, g);
        }
    }
    for (size_t i = 0; i < rows->count; i++) {
        struct row_group *row = &rows->groups[i];

        g = row->full_name != NULL ? group_find(c, row->name) : NULL;
        if (g != NULL &&
            map_get_text(shared_names, group_roster(g)->name) != NULL) {
            row->title = groupowner_title(c, g);
        }
    }
    map_free(shared_names, NULL);
}

static void fill_groups(struct core *c, json_t *result, bool only_mine,
                        struct rows *rows)
{
    json_t *list = json_object_get(result, "groups"), *one;
    struct map *told = map_new();
    const struct group *g;
    size_t i, cursor = 0;

    rows_init(rows, ROWS_GROUPS);
    json_array_foreach(list, i, one)
    {
        g = group_find_id(c, text_of(one, "group_id"));
        if (g != NULL && strcmp(group_pin(g), text_of(one, "pin")) == 0) {
            map_put_text(told, group_id(g), one);
        } else if (g == NULL && group_find(c, text_of(one, "group")) == NULL &&
                   groupdamage_text(c, text_of(one, "group")) == NULL) {
            add_other_group(c, rows, one, only_mine);
        }
    }
    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        add_own_group(c, rows, g, map_get_text(told, group_id(g)));
    }
    add_damaged_groups(c, rows);
    add_titles(c, rows);
    map_free(told, NULL);
    rows_sort(rows, "name");
}

/* My groups that who asks is in, by his id; one a line, or NULL. */
static char *common_groups(struct core *c, json_t *request)
{
    const struct group *g;
    struct card card;
    char *lines = NULL, *longer;
    size_t cursor = 0;

    if (card_parse(text_of(request, "card"), &card, NULL) < 0 ||
        strcmp(card.name, text_of(request, "user")) != 0) {
        return NULL;
    }
    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        const struct roster_member *m = roster_find(group_roster(g), card.id);

        if (m != NULL && strcmp(m->card.name, card.name) == 0) {
            longer = lines == NULL ? mem_strdup(group_name(g))
                                   : mem_printf("%s\n%s", lines, group_name(g));
            free(lines);
            lines = longer;
        }
    }
    return lines;
}

static void fill_requests(struct core *c, json_t *result, struct rows *rows)
{
    json_t *one;
    size_t i;

    rows_init(rows, ROWS_REQUESTS);
    json_array_foreach(json_object_get(result, "requests"), i, one)
    {
        struct row_request *row = rows_add(rows);

        row->group = mem_strdup(text_of(one, "group"));
        row->user = mem_strdup(text_of(one, "user"));
        row->message = core_json_text(one, "message");
        row->time = core_json_integer(one, "time");
        row->created = core_json_integer(one, "created");
        row->common = common_groups(c, one);
    }
}

static void fill_members(const struct core *c, const struct group *g,
                         json_t *result, struct rows *rows)
{
    const struct roster *r = group_roster(g);
    struct map *told = index_by(json_object_get(result, "members"), "user_id");
    char key[CARD_HASH_SIZE];

    rows_init(rows, ROWS_MEMBERS);
    for (uint32_t i = 0; i < r->member_count; i++) {
        const struct card *card = &r->members[i].card;
        json_t *presence = map_get_text(told, card->id);
        struct row_member *row = rows_add(rows);

        lines_hash(card->key, key);
        row->user = mem_strdup(card->name);
        diary_fill_member(c->diary, row);
        row->id = mem_strdup(card->id);
        row->key = mem_strdup(key);
        row->role = role_of(&r->members[i]);
        row->since =
            chronicle_arrival(group_chronicle(g), card->id)->entry->time;
        row->online = result != NULL
                          ? json_is_true(json_object_get(presence, "online"))
                          : lan_is_online(c->lan, g, card->id);
        row->seen = core_json_integer(presence, "seen");
        row->numbers = mem_strdup(group_note(g, "numbers", card->id));
        row->is_compared = group_note(g, "compared", card->id) != NULL;
        row->is_unchecked =
            !row->is_compared && group_note(g, "unchecked", card->id) != NULL;
    }
    map_free(told, NULL);
}

/* ---- Commands ---------------------------------------------------------- */

static void keep_groups(struct grouplist *l, json_t *result)
{
    json_decref(l->groups);
    l->groups = json_incref(result);
}

static void on_stored(void *errand, int code, const char *text,
                      const struct catalog *k)
{
    (void)code;
    (void)text;
    (void)k;
    errand_go_on(errand);
}

/* The stored lists have the figures that no tracker told. False while a worker
 * loads one; the step is repeated then. */
static bool load_lists(struct errand *e)
{
    struct core *c = e->task.core;
    const struct group *g;
    size_t cursor = 0;

    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        if (e->result != NULL && route_is_open(c, group_name(g))) {
            continue;
        }
        if (filelist_must_wait(c->files, group_name(g))) {
            filelist_ask_stored(c->files, group_name(g), FILELIST_HELD,
                                on_stored, e);
            return false;
        }
        (void)filelist_catalog(c->files, group_name(g));
    }
    return true;
}

static void tell_groups(struct errand *e)
{
    bool only_mine = e->task.command->kind == COMMAND_LIST_MY_GROUPS;

    if (!load_lists(e)) {
        return;
    }
    if (!only_mine) {
        keep_groups(e->task.core->lists, e->result);
    }
    fill_groups(e->task.core, e->result, only_mine, &e->rows);
    for (size_t i = 0;
         i < e->rows.count &&
         !core_is_of_screen(e->task.core, e->task.command->request);
         i++) {
        const struct row_group *row = &e->rows.groups[i];

        if (row->is_damaged) {
            core_warn(e->task.core, e->task.command->request, "damaged_history",
                      row->name, "%s",
                      groupdamage_text(e->task.core, row->name));
        } else if (row->is_away &&
                   text_equal(row->tracker,
                              route_of(e->task.core, row->name).pin)) {
            core_notice(e->task.core, NOTICE_WARNING, row->name, NULL,
                        _("%s has lost its tracker. An admin can give it a new "
                          "one with 'move_group', and invite the members who "
                          "do not follow."),
                        row->name);
        } else if (row->is_away && e->result != NULL) {
            core_notice(e->task.core, NOTICE_WARNING, row->name, NULL,
                        _("%s cannot be changed now: %s"), row->name,
                        row->absence);
        }
    }
    errand_done(e);
}

static void ask_groups(struct errand *e)
{
    e->next = tell_groups;
    survey_start(e->task.core, "group.list",
                 e->task.command->kind == COMMAND_LIST_MY_GROUPS
                     ? json_pack("{s:b}", "mine", 1)
                     : json_pack("{s:i}", "from", 0),
                 "groups", errand_answered, e);
}

static void sync_groups(struct errand *e)
{
    e->next = ask_groups;
    group_sync_all(e->task.core, errand_go_on, e);
}

/* My groups are known here, though not who is online or waits. */
static void on_pinged(void *arg, int code, const char *text, json_t *result)
{
    struct errand *e = arg;

    if ((code == P2P_ENOTRACKER || code == P2P_EPIN) &&
        e->task.command->kind == COMMAND_LIST_MY_GROUPS &&
        e->task.core->known != NULL && map_count(e->task.core->groups) > 0) {
        core_warn(e->task.core, e->task.command->request, "old_list", NULL,
                  "%s",
                  code == P2P_ENOTRACKER && text != NULL
                      ? text
                      : route_absence(e->task.core, NULL));
        e->next = tell_groups;
        code = 0;
    }
    errand_answered(e, code, text, result);
}

static bool is_cut_off(const struct errand *e)
{
    const struct core *c = e->task.core;

    return e->task.command->kind == COMMAND_LIST_MY_GROUPS &&
           session_absence(c->session, e->pin) != NULL &&
           session_logins(c->session) == 0 &&
           (lan_stands_in(c->lan) ||
            (command_has(e->task.command, COMMAND_OPTION_BY_HAND) &&
             session_absent_seconds(c->session, e->pin) >= 0));
}

/* A tracker that is away is waited for once, not at each step. */
static void ping_trackers(void *arg)
{
    struct errand *e = arg;
    struct session *s = e->task.core->session;

    session_forget(s, e);
    if (is_cut_off(e)) {
        on_pinged(e, P2P_ENOTRACKER, session_absence(s, e->pin), NULL);
        session_retry(s);
    } else {
        session_probe(s);
        survey_start(e->task.core, "server.ping", json_object(), "", on_pinged,
                     e);
    }
}

/* After a start: an address that has neither answered nor failed. */
static bool has_first_attempt(const struct session *s)
{
    for (size_t i = 0; i < session_count(s); i++) {
        if (!uplinks_is_clear(session_uplink(s, i))) {
            return true;
        }
    }
    return false;
}

static void on_first_contact(void *arg, int code, const char *text,
                             json_t *result)
{
    struct errand *e = arg;

    (void)result;
    if (code == P2P_ECANCELED) {
        session_forget(e->task.core->session, e); /* the other pings */
        task_end(&e->task, code, text);
    } else if (!is_cut_off(e) || !has_first_attempt(e->task.core->session)) {
        timer_stop(e->task.timer);
        ping_trackers(e);
    }
}

void grouplist_groups(struct core *c, const struct command *command)
{
    struct session *s = c->session;
    struct errand *e;

    if (core_refuse_without_tracker(c, command->request)) {
        return;
    }
    e = errand_new(c, command);
    e->next = sync_groups;
    if (!is_cut_off(e) || !has_first_attempt(s)) {
        ping_trackers(e);
        return;
    }
    task_set_alarm(&e->task, SESSION_GATHER_MS, ping_trackers);
    for (size_t i = 0; i < session_count(s); i++) {
        const struct uplink *u = session_uplink(s, i);
        const char *pin = uplink_known_pin(u); /* NULL: never met */

        if (!uplinks_is_clear(u)) {
            session_call_to(s, pin != NULL ? pin : "", "server.ping", NULL,
                            on_first_contact, e);
        }
    }
}

static void tell_requests(struct errand *e)
{
    fill_requests(e->task.core, e->result, &e->rows);
    errand_done(e);
}

static void tell_requests_of_group(struct errand *e)
{
    json_t *one;
    size_t i;

    json_array_foreach(json_object_get(e->result, "requests"), i, one)
    {
        route_relabel(e->task.core, e->pin, one);
    }
    tell_requests(e);
}

static void ask_for_requests(struct errand *e)
{
    errand_call(e, "group.requests", json_pack("{s:s}", "group", e->name),
                tell_requests_of_group);
}

void grouplist_requests(struct core *c, const struct command *command)
{
    struct errand *e;

    if (core_refuse_without_tracker(c, command->request)) {
        return;
    }
    e = errand_new(c, command);
    if (command->group != NULL && group_find(c, command->group) == NULL) {
        errand_open(e, ask_for_requests); /* it tells a stranger why not */
    } else if (command->group != NULL) {
        ask_for_requests(e);
    } else {
        e->next = tell_requests;
        session_probe(c->session);
        survey_start(c, "group.requests", json_object(), "requests",
                     errand_answered, e);
    }
}

static void keep_members(struct grouplist *l, const char *group, json_t *result)
{
    const char *name;
    json_t *old;
    void *next;

    json_object_set(l->members, group, result != NULL ? result : json_null());
    json_object_foreach_safe(l->members, next, name, old)
    {
        if (!core_watches(l->core, name)) {
            json_object_del(l->members, name);
        }
    }
}

/* Numbers that are not known yet are made first; a screen asks for those of
 * one person when it shows them. */
static void tell_members(struct errand *e)
{
    const struct roster *r = group_roster(e->group);

    for (uint32_t i = 0;
         i < r->member_count &&
         !core_is_of_screen(e->task.core, e->task.command->request);
         i++) {
        if (group_note(e->group, "numbers", r->members[i].card.id) == NULL &&
            e->round++ < GROUPLIST_NUMBERS) {
            e->person = r->members[i].card;
            errand_numbers(e, r->group, tell_members);
            return;
        }
    }
    keep_members(e->task.core->lists, e->task.command->group, e->result);
    fill_members(e->task.core, e->group, e->result, &e->rows);
    errand_done(e);
}

/* The members are known also when the tracker does not say who is online. */
static void on_presence(void *arg, int code, const char *text, json_t *result)
{
    struct errand *e = arg;

    (void)code;
    (void)text;
    e->result = json_incref(result);
    errand_go_on(e);
}

static void ask_members(struct errand *e)
{
    e->next = tell_members;
    if (e->trouble.code != 0) {
        tell_members(e);
    } else {
        route_call(e->task.core, e->task.command->group, "group.members",
                   json_pack("{s:s}", "group", e->task.command->group),
                   on_presence, e);
    }
}

void grouplist_members(struct core *c, const struct command *command)
{
    errand_glance(errand_about_group(c, command), ask_members);
}

/* ---- The screen -------------------------------------------------------- */

static void on_groups(void *arg, int code, const char *text, json_t *result)
{
    (void)text;
    if (code == 0) {
        keep_groups(arg, result);
    }
    grouplist_show(arg);
}

static void on_requests(void *arg, int code, const char *text, json_t *result)
{
    const struct grouplist *l = arg;
    struct rows rows;

    (void)text;
    if (code == 0) {
        fill_requests(l->core, result, &rows);
        core_post_rows(l->core, NULL, NULL, &rows);
    }
}

/* A call to the tracker about a group. */
struct presence_call {
    struct core *core;
    char *group;
};

static void on_members(void *arg, int code, const char *text, json_t *result)
{
    struct presence_call *r = arg;

    (void)text;
    if (code == 0) {
        keep_members(r->core->lists, r->group, result);
        grouplist_show(r->core->lists);
    }
    free(r->group);
    free(r);
}

static void ask_presence(struct core *c, const char *group)
{
    const struct presence_call call = {c, mem_strdup(group)};

    route_call(c, group, "group.members", json_pack("{s:s}", "group", group),
               on_members, mem_dup(&call, sizeof call));
}

void grouplist_watch(struct grouplist *l, const char *group)
{
    if (group != NULL && group_find(l->core, group) != NULL &&
        route_is_open(l->core, group)) {
        ask_presence(l->core, group);
    } else {
        grouplist_show(l);
    }
}

static void ask_tracker(struct grouplist *l)
{
    struct core *c = l->core;
    const char *group;
    size_t cursor = 0;

    survey_start(c, "group.list", json_pack("{s:i}", "from", 0), "groups",
                 on_groups, l);
    survey_start(c, "group.requests", json_object(), "requests", on_requests,
                 l);
    while ((group = core_next_watched(c, &cursor)) != NULL) {
        ask_presence(c, group);
    }
}

static void post_members(struct grouplist *l, const char *group)
{
    const struct group *g = group_find(l->core, group);
    json_t *known = json_object_get(l->members, group);
    struct rows rows;
    bool is_open = g != NULL && route_is_open(l->core, group);

    if (g != NULL && (known != NULL || !is_open)) {
        fill_members(l->core, g, is_open && !json_is_null(known) ? known : NULL,
                     &rows);
        core_post_rows(l->core, group, NULL, &rows);
    }
}

static void on_soon(void *arg)
{
    struct grouplist *l = arg;
    struct core *c = l->core;
    const char *group;
    size_t cursor = 0;
    struct rows rows;

    if (c->known == NULL) {
        return;
    }
    if (l->is_stale && c->session != NULL && session_logins(c->session) > 0) {
        l->is_stale = false;
        ask_tracker(l);
    }
    fill_groups(c, l->groups, false, &rows);
    for (size_t i = 0; i < rows.count; i++) {
        struct row_group *row = &rows.groups[i];

        if (row->is_away) { /* a screen has not waited for the tracker */
            mem_set_string(&row->absence, route_state_text(c, row->name));
        }
    }
    core_post_rows(c, NULL, NULL, &rows);
    while ((group = core_next_watched(c, &cursor)) != NULL) {
        post_members(l, group);
    }
}

void grouplist_show(struct grouplist *l)
{
    if (l->core->is_watched && !l->core->is_stopping &&
        !timer_is_running(l->soon)) {
        timer_start(l->soon, GROUPLIST_SOON_MS);
    }
}

void grouplist_refresh(struct grouplist *l)
{
    l->is_stale = true;
    grouplist_show(l);
}

void grouplist_changed(struct grouplist *l, const struct group *g)
{
    const struct roster *r = group_roster(g);
    const struct deed *last = chronicle_deed(group_chronicle(g), r->count - 1);

    /* Only the tracker knows whether a member who came or left is online, and
     * who waits for me in a new role. */
    l->is_stale |= last->entry->act == ENTRY_REMOVE;
    l->is_stale |= last->about != NULL &&
                   (strcmp(last->about->id, group_me(g)->card.id) == 0 ||
                    (last->entry->act == ENTRY_ADD &&
                     json_object_get(l->members, group_name(g)) != NULL));
    grouplist_show(l);
}

void grouplist_presence(struct grouplist *l, json_t *notice)
{
    presence_in_groups(l->groups, notice);
    presence_in_members(json_object_get(l->members, text_of(notice, "group")),
                        notice);
    grouplist_show(l);
}

struct grouplist *grouplist_new(struct core *c)
{
    struct grouplist *l = mem_calloc(1, sizeof *l);

    l->core = c;
    l->members = json_object();
    l->soon = timer_new(c->loop, on_soon, l);
    return l;
}

void grouplist_free(struct grouplist *l)
{
    timer_free(l->soon);
    json_decref(l->groups);
    json_decref(l->members);
    free(l);
}
