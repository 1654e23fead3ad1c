/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/keepers.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/transfer/filelist.h"
#include "trust/roster.h"
#include "util/err.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/text.h"

enum { HASHES_MAX = 500 /* that one copy.list takes */ };

bool keepers_is_other_member(const struct group *g, const char *user)
{
    const struct roster *r = group_roster(g);

    for (uint32_t i = 0; i < r->member_count; i++) {
        if (text_equal(r->members[i].card.name, user)) {
            return &r->members[i] != group_me(g);
        }
    }
    return false;
}

/* The other members in a list of copy.list that are online, or offline. One a
 * line, each once, by the alphabet. */
static char *names_of(const struct group *g, const json_t *copies,
                      bool are_online)
{
    char *lines = mem_strdup("");
    struct rows people;

    rows_init(&people, ROWS_MEMBERS);
    for (size_t i = 0;
         i < json_array_size(copies) && people.count < KEEPERS_MAX; i++) {
        const json_t *copy = json_array_get(copies, i);
        const char *id = json_string_value(json_object_get(copy, "user_id"));
        const struct roster_member *m =
            id != NULL ? roster_find(group_roster(g), id) : NULL;

        if (m != NULL && m != group_me(g) &&
            json_is_true(json_object_get(copy, "online")) == are_online) {
            ((struct row_member *)rows_add(&people))->user =
                mem_strdup(m->card.name);
        }
    }
    rows_sort(&people, "user");
    for (size_t i = 0; i < people.count; i++) {
        char *before = lines, *user = people.members[i].user;

        if (i == 0 || !text_equal(user, people.members[i - 1].user)) {
            lines = mem_printf("%s%s%s", before, i > 0 ? "\n" : "", user);
            free(before);
        }
    }
    rows_close(&people);
    return lines;
}

/* "desk, laptop": the user's other computers in copy.list, or NULL. */
static char *own_computers(const struct core *c, const json_t *copies)
{
    char *names = NULL;

    for (size_t i = 0; i < json_array_size(copies) && i < KEEPERS_MAX; i++) {
        const char *user, *id, *name;
        char *before = names;

        if (json_unpack(json_array_get(copies, i), "{s:s,s:s,s:s}", "user_id",
                        &user, "computer", &id, "computer_name", &name) == 0 &&
            text_equal(user, profile_user_id(c->profile)) &&
            !text_equal(id, profile_computer(c->profile)) &&
            text_is_name(name)) {
            names = before != NULL ? mem_printf("%s, %s", before, name)
                                   : mem_strdup(name);
            free(before);
        }
    }
    return names;
}

/* A call of copy.list. */
struct keepers_call {
    struct core *core;
    char *group;
    json_t *hashes;
};

static void take_names(const struct core *c, const struct group *g,
                       json_t *known, const json_t *copies)
{
    char *online = names_of(g, copies, true), *off = names_of(g, copies, false);
    char *own = own_computers(c, copies);

    (void)json_object_del(known, "own");
    json_object_update_new(known, json_pack("{s:s,s:s,s:s*}", "online", online,
                                            "off", off, "own", own));
    free(online);
    free(off);
    free(own);
}

static void take_answer(const struct keepers_call *r, const struct group *g,
                        const json_t *lists)
{
    json_t *holders = filelist_holders(r->core->files, r->group);

    for (size_t i = 0; i < json_array_size(r->hashes); i++) {
        const char *hash = json_string_value(json_array_get(r->hashes, i));
        json_t *known = json_object_get(holders, hash);

        if (known == NULL) {
            continue;
        }
        if (i < json_array_size(lists)) {
            take_names(r->core, g, known, json_array_get(lists, i));
        } else if (json_array_size(lists) > 0) {
            /* The tracker cuts a long answer; the rest is asked for again. */
            (void)json_object_del(known, "asked");
        } else {
            json_object_clear(known); /* the old names may be wrong */
            json_object_set_new(known, "asked", json_null());
        }
        core_touch_file(r->core, r->group, hash);
    }
}

static void on_copies(void *arg, int code, const char *text, json_t *result)
{
    struct keepers_call *r = arg;
    const json_t *lists = code == 0 ? json_object_get(result, "copies") : NULL;
    const struct group *g =
        r->core->is_stopping ? NULL : group_find(r->core, r->group);

    (void)text;
    if (g != NULL) {
        take_answer(r, g, lists);
    }
    if (g != NULL && json_array_size(lists) > 0) {
        keepers_ask(r->core);
    }
    json_decref(r->hashes);
    free(r->group);
    free(r);
}

/* Whether the names are current, under way, or not to be had. Only members are
 * named, so "asked" holds the length of the group's history. */
static bool is_settled(const struct group *g, const json_t *known)
{
    const json_t *asked = json_object_get(known, "asked");

    return json_is_null(asked) ||
           json_integer_value(asked) == group_roster(g)->count;
}

/* Add the hash of `f` (or NULL) to `hashes`, unless it is settled. */
static void add_if_unknown(const struct group *g, json_t *holders,
                           const struct catalog_file *f, json_t *hashes)
{
    json_t *known = f != NULL ? json_object_get(holders, f->hash) : NULL;

    if (f == NULL || f->piece_count == 0 || is_settled(g, known)) {
        return;
    }
    if (known == NULL && f->seeders + f->copies.off == 0) {
        return;
    }
    if (known == NULL) {
        known = json_object();
        json_object_set_new(holders, f->hash, known);
    }
    json_object_set_new(known, "asked", json_integer(group_roster(g)->count));
    json_array_append_new(hashes, json_string(f->hash));
}

/* Names that nobody asks for again must not stay on the screen. */
static void drop_outdated(struct core *c, const struct group *g,
                          json_t *holders)
{
    const char *hash;
    json_t *known;
    void *next;

    json_object_foreach_safe(holders, next, hash, known)
    {
        if (!is_settled(g, known)) {
            core_touch_file(c, group_name(g), hash);
            (void)json_object_del(holders, hash);
        }
    }
}

static json_t *unknown_hashes(struct core *c, const struct core_front *front)
{
    const struct catalog *k = filelist_loaded(c->files, front->group);
    const struct group *g = group_find(c, front->group);
    json_t *hashes = json_array(), *holders;
    const struct catalog_file *f;
    struct err e = {0};
    size_t cursor = 0;

    if (k == NULL || g == NULL) {
        return hashes;
    }
    holders = filelist_holders(c->files, front->group);
    if (front->name != NULL) {
        add_if_unknown(g, holders, catalog_find(k, front->name, &e), hashes);
    }
    if (catalog_totals(k)->files > KEEPERS_FILES ||
        group_roster(g)->member_count > KEEPERS_MEMBERS) {
        drop_outdated(c, g, holders);
        return hashes;
    }
    while (json_array_size(hashes) < HASHES_MAX &&
           (f = catalog_next(k, &cursor)) != NULL) {
        add_if_unknown(g, holders, f, hashes);
    }
    return hashes;
}

static void ask_for(struct core *c, const struct core_front *front)
{
    struct keepers_call call = {c, .hashes = unknown_hashes(c, front)};

    if (json_array_size(call.hashes) == 0) {
        json_decref(call.hashes);
        return;
    }
    log_trace("keepers", "asking who has %zu files",
              json_array_size(call.hashes));
    call.group = mem_strdup(front->group);
    route_call(
        c, front->group, "copy.list",
        json_pack("{s:s,s:O}", "group", front->group, "hashes", call.hashes),
        on_copies, mem_dup(&call, sizeof call));
}

void keepers_ask(struct core *c)
{
    for (size_t i = 0; i < COMMAND_FRONTS_MAX; i++) {
        const struct core_front *f = &c->fronts[i];

        if (f->group != NULL && route_is_open(c, f->group)) {
            ask_for(c, f);
        }
    }
}
