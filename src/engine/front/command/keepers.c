/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/keepers.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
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

/* One a line, each once, by the alphabet. */
static char *names_of(const struct group *g, const json_t *peers)
{
    char *lines = mem_strdup("");
    struct rows people;

    rows_init(&people, ROWS_MEMBERS);
    for (size_t i = 0; i < json_array_size(peers) && i < KEEPERS_MAX; i++) {
        const json_t *one = json_array_get(peers, i);
        const char *user = json_string_value(json_object_get(one, "user"));

        if (json_is_true(json_object_get(one, "seed")) &&
            keepers_is_other_member(g, user)) {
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

static void on_peers(void *arg, int code, const char *text, json_t *result)
{
    struct core_request *r = arg;
    const struct group *g = code == 0 ? group_find(r->core, r->group) : NULL;

    (void)text;
    if (g != NULL) {
        char *names = names_of(g, json_object_get(result, "peers"));

        json_object_set_new(filelist_holders(r->core->files, r->group), r->text,
                            json_string(names));
        core_touch_file(r->core, r->group, r->text);
        free(names);
    }
    core_request_free(r);
}

static void ask_for(struct core *c, const struct core_front *front)
{
    const struct catalog *k = filelist_loaded(c->files, front->group);
    json_t *known = filelist_holders(c->files, front->group);
    struct err e = {0};
    const struct catalog_file *f =
        k != NULL ? catalog_find(k, front->name, &e) : NULL;
    struct core_request *r;

    if (f == NULL || f->seeders == 0 || f->piece_count == 0 ||
        json_object_get(known, f->hash) != NULL) {
        return;
    }
    json_object_set_new(known, f->hash, json_null()); /* asked */
    r = core_request_new(c, &(struct command){.group = front->group});
    r->text = mem_strdup(f->hash);
    route_call(c, r->group, "swarm.locate",
               json_pack("{s:s,s:i}", "hash", r->text, "piece", 0), on_peers,
               r);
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
