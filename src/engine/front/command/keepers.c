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
#include "util/mem.h"
#include "util/text.h"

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

/* Of a seed in swarm.locate, or of a computer that is off in copy.list. */
static const char *holder_of(const struct group *g, const json_t *one)
{
    const char *id = json_string_value(json_object_get(one, "user_id"));
    const struct roster_member *m =
        id != NULL ? roster_find(group_roster(g), id) : NULL;

    if (json_is_true(json_object_get(one, "seed"))) {
        return json_string_value(json_object_get(one, "user"));
    }
    return m != NULL && json_is_false(json_object_get(one, "online"))
               ? m->card.name
               : NULL;
}

/* One a line, each once, by the alphabet. */
static char *names_of(const struct group *g, const json_t *peers)
{
    char *lines = mem_strdup("");
    struct rows people;

    rows_init(&people, ROWS_MEMBERS);
    for (size_t i = 0; i < json_array_size(peers) && i < KEEPERS_MAX; i++) {
        const char *user = holder_of(g, json_array_get(peers, i));

        if (keepers_is_other_member(g, user)) {
            ((struct row_member *)rows_add(&people))->user = mem_strdup(user);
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

/* A call to the tracker about a group. */
struct keepers_call {
    struct core *core;
    char *group, *hash;
};

static void take_names(struct keepers_call *r, int code, const char *key,
                       const json_t *list, const char *own)
{
    const struct group *g = code == 0 ? group_find(r->core, r->group) : NULL;
    json_t *known =
        g != NULL ? json_object_get(filelist_holders(r->core->files, r->group),
                                    r->hash)
                  : NULL;

    if (known != NULL) {
        char *names = names_of(g, list);

        json_object_set_new(known, key, json_string(names));
        if (own != NULL) {
            json_object_set_new(known, "own", json_string(own));
        }
        core_touch_file(r->core, r->group, r->hash);
        free(names);
    }
    free(r->group);
    free(r->hash);
    free(r);
}

static void on_peers(void *arg, int code, const char *text, json_t *result)
{
    (void)text;
    take_names(arg, code, "online", json_object_get(result, "peers"), NULL);
}

static void on_copies(void *arg, int code, const char *text, json_t *result)
{
    struct keepers_call *r = arg;
    const json_t *list = json_array_get(json_object_get(result, "copies"), 0);
    char *own = own_computers(r->core, list);

    (void)text;
    take_names(r, code, "off", list, own);
    free(own);
}

static struct keepers_call *request_for(struct core *c, const char *group,
                                        const char *hash)
{
    const struct keepers_call call = {c, mem_strdup(group), mem_strdup(hash)};

    return mem_dup(&call, sizeof call);
}

static void ask_for(struct core *c, const struct core_front *front)
{
    const struct catalog *k = filelist_loaded(c->files, front->group);
    json_t *known = filelist_holders(c->files, front->group);
    struct err e = {0};
    const struct catalog_file *f =
        k != NULL ? catalog_find(k, front->name, &e) : NULL;

    if (f == NULL || f->seeders + f->copies.off == 0 || f->piece_count == 0 ||
        json_object_get(known, f->hash) != NULL) {
        return;
    }
    json_object_set_new(known, f->hash, json_object()); /* asked */
    if (f->seeders > 0) {
        route_call(c, front->group, "swarm.locate",
                   json_pack("{s:s,s:i}", "hash", f->hash, "piece", 0),
                   on_peers, request_for(c, front->group, f->hash));
    }
    route_call(
        c, front->group, "copy.list",
        json_pack("{s:s,s:[s]}", "group", front->group, "hashes", f->hash),
        on_copies, request_for(c, front->group, f->hash));
}

void keepers_ask(struct core *c)
{
    for (size_t i = 0; i < COMMAND_FRONTS_MAX; i++) {
        const struct core_front *f = &c->fronts[i];

        if (f->group != NULL && f->name != NULL && route_is_open(c, f->group)) {
            ask_for(c, f);
        }
    }
}
