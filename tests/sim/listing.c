/* SPDX-License-Identifier: MIT */
/* listing: the pages and notices of the played tracker, for the engine's real
 * list of files. Members can be called, but none is in reach. */
#include "config.h"

#include <string.h>

#include "engine/core/state/core.h"
#include "engine/front/changes/changes.h"
#include "engine/front/command/fetches.h"
#include "engine/front/status/status.h"
#include "engine/group/list/groupfiles.h"
#include "engine/push.h"
#include "engine/sync/follow/follows.h"
#include "engine/sync/transfer/filelist.h"
#include "sim/story/play.h"

enum { OTHERS_MAX = 2, SILENCE_MS = 20000 };

static struct listing others[OTHERS_MAX];
static unsigned other_count;
static bool has_called_members;

/* A version takes two revisions: a withdrawal, and its publication. */
static json_int_t revision_of(unsigned version)
{
    return 2 * (json_int_t)version + 2;
}

static json_t *make_row(const struct listing *l)
{
    return json_pack("{s:s,s:s,s:s,s:s,s:s,s:I,s:I,s:I,s:i,s:b}", "by_id",
                     l->by, "name", l->name, "hash", l->hash, "signer",
                     l->signer, "signature", l->signature, "size",
                     (json_int_t)l->size, "serial", (json_int_t)l->serial,
                     "entries", (json_int_t)l->entries, "seeders", 1,
                     "directory", world->is_folder);
}

json_t *listing_page(unsigned version, json_int_t since)
{
    json_t *items = json_array(), *removed = since > 0 ? json_array() : NULL;

    for (unsigned v = 0; since > 0 && v < version; v++) {
        if (revision_of(v) >= since && v + 1 != world->orphan_versions) {
            json_array_append_new(removed,
                                  json_string(world->versions[v].listing.hash));
        }
    }
    for (unsigned i = 0; i < other_count; i++) {
        json_array_append_new(items, make_row(&others[i]));
    }
    if (revision_of(version) > since) {
        json_array_append_new(items,
                              make_row(&world->versions[version].listing));
    }
    return json_pack("{s:o,s:o*,s:I}", "items", items, "removed", removed,
                     "revision", revision_of(version));
}

/* Takes `params`. */
static void notify(const char *method, json_t *params, json_int_t revision)
{
    json_object_set_new(params, "group", json_string(SIM_GROUP));
    json_object_set_new(params, "since", json_integer(revision - 1));
    json_object_set_new(params, "revision", json_integer(revision));
    push_handle(sim_core(), &(int64_t){0}, "", method, params);
    json_decref(params);
}

void listing_tell_version(unsigned version)
{
    const struct listing *l = &world->versions[version].listing;

    notify("item.unpublished",
           json_pack("{s:s,s:s,s:s}", "hash",
                     world->versions[version - 1].listing.hash, "by", "bob",
                     "replaced_by", l->hash),
           revision_of(version) - 1);
    notify("item.published", make_row(l), revision_of(version));
}

void listing_add(const struct listing *l, bool is_new)
{
    others[other_count++] = *l;
    if (is_new) {
        notify("item.published", make_row(l), 0); /* a gap, to the client */
        filelist_ask(sim_core()->files, SIM_GROUP, NULL, NULL, NULL);
    }
}

void listing_try_silence(bool is_refreshing)
{
    holds_begin(HOLD_LIST);
    has_called_members = false;
    if (is_refreshing) { /* as upkeep.c and the follow rules do */
        filelist_ask(sim_core()->files, SIM_GROUP, FILELIST_HELD, NULL, NULL);
    }
    (void)sim_send((struct command){.kind = COMMAND_DOWNLOAD_FILE,
                                    .name = model_item_name()});
    sim_run_for(SILENCE_MS);
    if (!has_called_members && sim_awaits(COMMAND_DOWNLOAD_FILE)) {
        sim_fail("a command waits for a silent tracker, and calls no member");
    }
    holds_end(HOLD_LIST);
}

static bool call_members(void *arg, const struct group *g)
{
    (void)arg, (void)g;
    has_called_members = true;
    return true;
}

static bool knows_any(const struct group *g)
{
    (void)g;
    return true;
}

static bool finds_nobody(void *arg, const struct group *g)
{
    (void)arg, (void)g;
    return false;
}

static bool expects_nobody(void *arg, const struct group *g, bool has_stored)
{
    (void)has_stored;
    return finds_nobody(arg, g);
}

static bool offers_nothing(void *arg, const struct group *g, const char *hash)
{
    (void)hash;
    return finds_nobody(arg, g);
}

/* As engine_hooks.c does it. */
static void on_files(struct core *c)
{
    fetches_check_versions(c);
    follows_wake(c);
    status_note_change(c);
}

void listing_open(struct core *c)
{
    /* No member ever answers, so none is asked for a list. */
    static const struct groupfiles_neighbours members = {
        .seek = finds_nobody,
        .seek_early = call_members,
        .knows_any = knows_any,
        .expects_any = expects_nobody,
        .has_any = finds_nobody,
        .offers = offers_nothing};

    c->files = filelist_new(c);
    c->on_files = on_files;
    filelist_set_neighbours(c->files, &members, NULL);
    changes_open(c);
}
