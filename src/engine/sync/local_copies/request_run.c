/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/request_run.h"

#include <stdio.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/catalog/catalog_paths.h"
#include "engine/group/history/route.h"
#include "engine/local/selection/selection.h"
#include "engine/sync/local_copies/item_facts.h"
#include "engine/sync/local_copies/request_attempt.h"
#include "engine/sync/local_copies/request_path.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/request_store.h"
#include "engine/sync/local_copies/step_loop.h"
#include "engine/sync/lookup/group_search.h"
#include "engine/sync/lookup/newest_version.h"
#include "engine/sync/obstacle/obstacle.h"
#include "engine/sync/transfer/filelist.h"
#include "msgq/command.h"
#include "net/loop.h"
#include "trust/listing.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { SUCCESSOR_MS = 3000 /* how long to wait for a next version */ };

/* ---- The file list ------------------------------------------------------ */

static const struct catalog_file *choose(const struct open_request *o,
                                         const struct catalog *k, struct err *e)
{
    const struct catalog_file *f;

    if (o->by == NULL) {
        return catalog_choose(k, o->name, e);
    }
    for (f = catalog_named(k, o->name); f != NULL; f = catalog_next_named(f)) {
        struct listing l = catalog_listing(f);

        if (f->publisher != NULL && strcmp(f->by, o->by) == 0 &&
            (o->is_pinned ? f->serial == o->serial
                          : !catalog_is_older(k, &l))) {
            return f;
        }
    }
    err_set(e, P2P_ENOENT, _("it is no longer shared with %s"), o->group);
    return NULL;
}

static void set_version(struct open_request *o, const struct listing *l,
                        const char *publisher, bool is_folder)
{
    struct request_attempt *a = o->attempt;

    a->is_listed = true;
    o->is_anew = false;
    a->listing = *l;
    snprintf(a->publisher, sizeof a->publisher, "%s", publisher);
    request_store_bind(o, l);
    request_store_inherit_place(o);
    a->is_folder = is_folder;
    request_path_fix_target(o);
}

/* A typed name that matches no item may be FOLDER/PATH, which means --only PATH
 * of that folder. If so, rewrites the request and returns true. */
static bool take_inside(struct open_request *o, const struct catalog *k)
{
    const size_t length = o->by == NULL && o->only == NULL
                              ? catalog_folder_length(k, o->name)
                              : 0;

    if (length > 0) {
        o->only = mem_strdup(o->name + length + 1);
        selection_add(&o->asked, SELECT_ONLY, o->only);
        o->name[length] = '\0';
        o->options.updates_original = false;
        mem_set_string(&o->attempt->words, o->name);
        o->attempt->err = (struct err){0};
    }
    return length > 0;
}

/* If the typed name may be a served path, ends `o`, passes its command on and
 * returns true. `f` is the item of that name, or NULL. */
static bool pass_on_path(struct open_request *o, const struct catalog *k,
                         const struct catalog_file *f)
{
    struct core *c = o->all->core;
    struct command *command = o->command;
    served_path_cb *on_path = o->on_path;
    bool is_path = false;

    o->command = NULL;
    if (command != NULL && o->request != 0) {
        is_path = catalog_paths_has_file(k, o->name) ||
                  (f == NULL ? catalog_paths_has(k, o->name)
                             : catalog_paths_prefers_directory(
                                   k, o->name, command->name_as_path));
    }
    if (is_path) {
        mem_set_string(&command->group, o->group);
        task_disown(c, o->request, o);
        o->request = 0;
        request_store_drop(o);
        on_path(c, command);
    }
    command_free(command);
    return is_path;
}

static void ask_list(struct open_request *o);

static void take_list(struct open_request *o, const struct catalog *k,
                      struct err *e)
{
    const struct catalog_file *f = k != NULL ? choose(o, k, e) : NULL;

    if (k != NULL && pass_on_path(o, k, f)) {
        return;
    }
    if (f == NULL && k != NULL && e->code == P2P_ENOENT && take_inside(o, k)) {
        ask_list(o);
        return;
    }
    if (f != NULL) {
        struct listing l = catalog_listing(f);

        o->is_pinned |= listing_name_in(o->name) != o->name &&
                        strncmp(o->name, f->hash, LISTING_HASH_SHORT) == 0;
        o->is_unlisted = f->is_nearby;
        o->attempt->is_confirmed |=
            newest_version_is_offered(o->all->core, o->group, f->hash);
        set_version(o, &l, f->publisher, f->is_directory);
    } else if (k != NULL && o->by != NULL && o->request == 0 &&
               (o->is_unlisted || !route_is_open(o->all->core, o->group))) {
        /* A missing entry proves no withdrawal here: the members who offered
         * the item are offline, or the tracker has not been asked. */
        request_attempt_defer(o, o->is_unlisted ? OBSTACLE_NO_HOLDER
                                                : OBSTACLE_NO_TRACKER);
        return;
    }
    step_loop_run(o, NULL);
}

static void on_stored_list(void *arg, int code, const char *text,
                           const struct catalog *k)
{
    struct open_request *o = request_attempt_resume(arg);

    (void)code;
    (void)text;
    if (o != NULL) {
        take_list(o, k, &(struct err){0});
    }
}

static void on_list(void *arg, int code, const char *text,
                    const struct catalog *k)
{
    struct open_request *o = request_attempt_resume(arg);

    if (o == NULL) {
        return;
    }
    o->attempt->is_confirmed =
        code == 0 && newest_version_has_tracker(o->all->core, o->group);
    if (code != 0) {
        request_attempt_set_error(o, code, text);
    }
    if (code != 0 && o->request != 0 && !request_attempt_has_group(o) &&
        !request_attempt_is_tracker_away(code)) {
        request_attempt_refuse(o); /* a local copy may be outdated */
    } else if (request_attempt_is_tracker_away(code) &&
               request_attempt_has_group(o)) {
        filelist_ask_stored(o->all->core->files, o->group, o->name,
                            on_stored_list, request_attempt_await(o, false));
    } else {
        take_list(o, k, &o->attempt->err);
    }
}

/* Requests the group's file list. A command asks for the newest list; queued
 * downloads share the cached one while that is current. */
static void ask_list(struct open_request *o)
{
    struct filelist *files = o->all->core->files;

    if (o->request == 0 &&
        (filelist_is_current(files, o->group) ||
         (o->is_unlisted && filelist_has_neighbours(files, o->group)))) {
        filelist_ask_stored(files, o->group, o->name, on_list,
                            request_attempt_await(o, false));
    } else {
        filelist_ask(files, o->group, o->name, on_list,
                     request_attempt_await(o, true));
    }
}

static void on_found(void *arg, int code, const char *text, const char *group)
{
    struct open_request *o = request_attempt_resume(arg);

    if (o != NULL && code != 0) {
        request_attempt_fail(o, code, text);
    } else if (o != NULL) {
        o->group = mem_strdup(group);
        ask_list(o);
    }
}

void request_run_begin(struct open_request *o)
{
    request_attempt_begin(o);
    if (o->all->core->session == NULL) {
        request_attempt_set_error(o, P2P_ENOTRACKER, NULL);
        step_loop_run(o, NULL);
    } else if (o->group != NULL) {
        ask_list(o);
    } else {
        group_search_start(o->all->core, o->name, on_found,
                           request_attempt_await(o, true));
    }
}

void request_run_known(struct open_request *o, const struct listing *l,
                       const char *publisher, struct manifest *m)
{
    request_attempt_begin(o);
    o->attempt->manifest = m;
    set_version(o, l, publisher, m->is_directory);
    step_loop_run(o, NULL);
}

/* ---- A replaced version ------------------------------------------------- */

static void await_successor(struct open_request *o)
{
    const struct catalog *k = filelist_loaded(o->all->core->files, o->group);
    const struct catalog_file *f = k != NULL ? catalog_named(k, o->name) : NULL;

    while (f != NULL && (strcmp(f->by, o->by) != 0 || f->serial <= o->serial)) {
        f = catalog_next_named(f);
    }
    if (f != NULL && request_store_is_paused(o)) {
        request_store_set_paused(o, true);
    } else if (f != NULL) {
        o->attempt->stage = ATTEMPT_PLANNING;
        ask_list(o);
    } else if (loop_now_ms(o->all->core->loop) - o->attempt->begun_ms >=
               SUCCESSOR_MS) {
        request_attempt_set_error(o, P2P_ENOENT,
                                  _("it was withdrawn from its group"));
        request_attempt_refuse(o);
    } else {
        o->attempt->entry.obstacle = OBSTACLE_NEXT_VERSION;
    }
}

/* ---- Going on ----------------------------------------------------------- */

/* Handles a failed transfer. If the transfer could not be opened, its row is
 * already gone; when the reason was lack of space, the download waits for
 * space. */
static void after_failure(struct open_request *o)
{
    const struct err *e = &o->attempt->err;

    if (o->attempt->is_new && err_is_no_room(e->code) &&
        request_attempt_held(o) == NULL) {
        o->destination->refusal = *e;
        o->destination->refused_ms = loop_now_ms(o->all->core->loop);
        request_attempt_defer(o, item_facts_disk_obstacle(o));
    } else {
        request_attempt_refuse(o);
    }
}

void request_run_continue(struct open_request *o)
{
    if (o->list != REQUESTS_STARTING || o->attempt->is_busy) {
        return;
    }
    switch (o->attempt->stage) {
    case ATTEMPT_PLANNING:
        step_loop_run(o, NULL);
        break;
    case ATTEMPT_HANDED_OVER:
        after_failure(o);
        break;
    case ATTEMPT_AWAITING_NEXT:
        await_successor(o);
        break;
    }
}
