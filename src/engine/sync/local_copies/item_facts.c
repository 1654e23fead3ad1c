/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/item_facts.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/history/group_parts.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/index/kept.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/itemrecord.h"
#include "engine/sync/local_copies/destination.h"
#include "engine/sync/local_copies/lock_table.h"
#include "engine/sync/local_copies/plan_facts.h"
#include "engine/sync/local_copies/plan_target.h"
#include "engine/sync/local_copies/request_path.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/rule_list.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/obstacle/obstacle.h"
#include "engine/sync/path_check/path_query.h"
#include "engine/sync/path_check/path_verdict.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_update.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/transfer/transfer_yield.h"
#include "msgq/command.h"
#include "msgq/rows.h"
#include "net/loop.h"
#include "trust/listing.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/text.h"

enum {
    CHECK_VALID_MS = 1000,
    REFUSAL_MS = 10000, /* until a full disk is tried again */
};

/* The rows that the facts describe, in the order of `facts->copies`. */
struct gathering {
    const struct open_request *request;
    struct core *core;
    struct item_facts *facts;
    const struct index_row **rows;
    const struct index_row *named; /* the copy with the typed name, or NULL */
};

/* ---- The request -------------------------------------------------------- */

static struct request_facts describe_request(const struct open_request *o)
{
    return (struct request_facts){
        .traits = o->traits,
        .target = o->target,
        .serial = o->serial,
        .has_command = o->request != 0,
        .options = o->options,
        .is_pinned = o->is_pinned,
        .names_file = o->file_name != NULL,
        .has_only = o->only != NULL,
        .has_exclude = selection_has(o->filter, SELECT_EXCLUDE, NULL),
        .has_selection_changes = o->filter != NULL,
        .asks_lineage = o->anew_directory != NULL,
        .is_shared_anew = o->is_anew};
}

/* A download that nobody waits for, and that knows its item, stays with it. */
static bool may_use_name(const struct open_request *o)
{
    const int code = o->attempt->err.code;

    if (code == 0 || code == P2P_ECANCELED || code == P2P_EINVAL) {
        return false;
    }
    return o->request != 0 || o->by == NULL;
}

static struct request_progress describe_progress(const struct open_request *o)
{
    const struct request_attempt *a = o->attempt;

    if (a == NULL) {
        return (struct request_progress){0};
    }
    return (struct request_progress){.is_listed = a->is_listed,
                                     .list_failed = a->err.code != 0,
                                     .may_use_name = may_use_name(o),
                                     .has_manifest = a->manifest != NULL,
                                     .has_group = a->turn.group != NULL,
                                     .has_path = o->traits->needs_admission
                                                     ? a->directory != NULL
                                                     : a->turn.has_path,
                                     .absences = a->absences,
                                     .role = a->role};
}

static struct rival_facts describe_rival(const struct open_request *o)
{
    const struct index_row *row = index_wanted(o->all->core->index, o->hash);
    const struct open_request *rival = request_queue_of(row);

    if (rival == NULL || rival == o || rival->list == REQUESTS_ASIDE) {
        return (struct rival_facts){0};
    }
    return (struct rival_facts){
        .exists = true,
        .is_of_rule = rival->traits->needs_admission,
        .has_same_path = request_queue_has_same_path(o, rival),
        .contains_destination = mounts_is_below(o->destination->directory,
                                                rival->destination->directory)};
}

/* ---- The copies --------------------------------------------------------- */

/* An item's own name may have been escaped for the disk. */
static bool has_asked_name(const struct index_row *row, const char *file_name)
{
    char *listed;
    bool is_own;

    if (file_name == NULL) {
        return row->has_own_name;
    }
    listed = name_escape_name(file_name);
    is_own = strcmp(listed, row->name) == 0;
    free(listed);
    return is_own ? row->has_own_name : strcmp(file_name, row->file_name) == 0;
}

static void compare_with_request(const struct open_request *o,
                                 const struct index_row *row,
                                 struct copy_facts *copy)
{
    const struct request_attempt *a = o->attempt;

    copy->is_of_item = text_equal(row->by, o->by) &&
                       text_equal(row->group_id, o->group_id) &&
                       strcmp(row->name, o->name) == 0;
    copy->has_wanted_version = memcmp(row->hash, o->hash, INDEX_HASH) == 0;
    copy->is_in_destination =
        strcmp(row->directory, o->destination->directory) == 0;
    copy->has_file_name =
        o->file_name == NULL || strcmp(row->file_name, o->file_name) == 0;
    copy->has_asked_name = !copy->is_main && has_asked_name(row, o->file_name);
    if (a != NULL && text_equal(row->directory, a->directory)) {
        copy->is_in_chosen_directory = true;
        copy->has_chosen_name = strcmp(row->file_name, a->file_name) == 0;
        copy->has_asked_chosen_name = has_asked_name(row, a->file_name);
    }
}

/* A command from front end 0 that is not the TUI is a subcommand that had to
 * start the engine. The download was not running before, so it counts as
 * interrupted. */
static bool is_abandoned(const struct open_request *o, const struct transfer *t)
{
    const bool is_interrupted = o->request != 0 &&
                                o->request >> COMMAND_FRONT_SHIFT == 0 &&
                                !core_is_of_screen(o->all->core, o->request);

    return transfer_choice_is_abandoned(t, is_interrupted);
}

static void describe_transfer(const struct open_request *o,
                              const struct transfer *t, struct copy_facts *copy)
{
    copy->is_open = true;
    copy->is_opening = transfer_is_opening(t);
    copy->is_being_created = transfer_is_being_created(t);
    copy->is_checking = transfer_state(t) == TRANSFER_CHECKING;
    copy->is_going = transfer_is_going(t);
    copy->is_forbidden = transfer_is_forbidden(t);
    copy->becomes_main = !copy->is_main && transfer_yield_may_change_main(t);
    copy->is_rule_update = transfer_is_of_rule(t);
    copy->gives_way = transfer_choice_gives_way(t);
    copy->is_abandoned = o->options.is_interactive && copy->is_main &&
                         copy->is_incomplete && is_abandoned(o, t);
}

static bool has_failed_to_open(const struct request_attempt *a,
                               const struct index_row *row)
{
    for (size_t i = 0; i < a->turn.unreadable_count; i++) {
        if (index_key_equal(&a->turn.unreadable[i], &row->key)) {
            return true;
        }
    }
    return false;
}

/* The last check of a path is reused, because each new one could start another
 * verification of the copy. A copy that is being created needs none. */
static void describe_attempt(const struct gathering *g,
                             const struct index_row *row,
                             struct copy_facts *copy)
{
    const struct request_attempt *a = g->request->attempt;
    const struct copylocks *locks = g->core->local_copies->locks;

    copy->was_forgotten = index_key_equal(&a->forgotten, &row->key);
    copy->cannot_open = has_failed_to_open(a, row);
    copy->is_locked = copylocks_is_blocked(locks, row->copy,
                                           COPYLOCK_FILES | COPYLOCK_RECORD);
    copy->has_waiting_writer =
        copylocks_is_wanted(locks, row->copy, COPYLOCK_FILES);
    if (copy->is_being_created) {
        copy->has_verdict = true;
    } else if (index_key_equal(&a->look.row, &row->key) &&
               a->look.was_away == row->is_away) {
        copy->has_verdict = true;
        copy->verdict = a->look.place;
    }
}

static bool has_same_item(const struct index_row *a, const struct index_row *b)
{
    return strcmp(a->name, b->name) == 0 && strcmp(a->by, b->by) == 0 &&
           strcmp(a->group_id, b->group_id) == 0;
}

/* An item may have thousands of secondary copies, whose paths nobody compares.
 */
static void number_copy(const struct gathering *g, unsigned n)
{
    struct copy_facts *copy = &g->facts->copies[n];
    const struct index_row *row = g->rows[n];

    while (!has_same_item(g->rows[copy->item], row)) {
        copy->item++;
    }
    while (copy->is_main &&
           !index_is_at(g->rows[copy->path], row->directory, row->file_name)) {
        copy->path++;
    }
}

static void add_copy(struct gathering *g, const struct index_row *row)
{
    const struct open_request *o = g->request;
    struct item_facts *f = g->facts;
    const size_t n = f->copy_count++;
    struct copy_facts *copy;

    f->copies = mem_resize(f->copies, n + 1, sizeof *f->copies);
    g->rows = mem_resize(g->rows, n + 1, sizeof(const struct index_row *));
    g->rows[n] = row;
    copy = &f->copies[n];
    *copy = (struct copy_facts){
        .key = row->key,
        .serial = row->serial,
        .is_main = row->role == INDEX_MAIN,
        .is_incomplete = row->state == INDEX_INCOMPLETE,
        .is_paused = row->is_paused,
        .is_away = row->is_away,
        .is_unreadable = copy_is_unreadable(row),
        .is_original = row->is_original,
        .is_own_original = original_is_mine(g->core, row),
        .is_folder = row->is_directory,
        .has_selection = row->has_selection || row->is_partial,
        .has_typed_name = row == g->named,
        .has_rule = rule_list_covers(o->all, row),
        .is_outside_rules =
            rule_list_is_outside(o->all, row, o->destination->directory)};
    number_copy(g, (unsigned)n);
    compare_with_request(o, row, copy);
    if (row->transfer != NULL) {
        describe_transfer(o, row->transfer, copy);
    }
    if (o->attempt != NULL) {
        describe_attempt(g, row, copy);
    }
}

/* A copy of an earlier group with the same name does not count. */
static const struct index_row *find_named(const struct open_request *o)
{
    struct core *c = o->all->core;
    const struct index_row *row =
        transfer_row_named(c, o->group, o->attempt->words);
    const struct group *g = row != NULL ? group_find(c, row->group) : NULL;

    if (g != NULL && strcmp(group_roster(g)->group, row->group_id) != 0) {
        return NULL;
    }
    return row;
}

/* The copies with the request's name, its version, or its typed name. */
static void add_copies(struct gathering *g)
{
    const struct open_request *o = g->request;
    const char *name = listing_name_in(o->name);
    const struct index_row *row = NULL;

    while ((row = index_named_copy(g->core->index, name, row)) != NULL) {
        if (row->pending == NULL) {
            add_copy(g, row);
        }
    }
    while ((row = index_with_hash(g->core->index, o->hash, row)) != NULL) {
        if (row->pending == NULL && row != g->named &&
            strcmp(row->name, name) != 0) {
            add_copy(g, row);
        }
    }
    if (g->named != NULL && strcmp(g->named->name, name) != 0) {
        add_copy(g, g->named);
    }
}

/* ---- The destination ---------------------------------------------------- */

/* Whether the profile has a base (item_base.h) for the item of `row` in the
 * destination, which means that a copy was there before. A NULL `file_name`
 * stands for that of `row`. */
static bool had_copy(const struct open_request *o, const struct index_row *row,
                     const char *file_name)
{
    struct index_row there = *row;

    there.directory = o->destination->directory;
    there.file_name = file_name != NULL ? file_name : row->file_name;
    indexrow_copy_key(&there, there.copy);
    return item_base_load(profile_db(o->all->core->profile), there.copy,
                          NULL) == 0;
}

/* This touches the copy's disk. So it is done only for the copy that the
 * request means, and not once a check has found that disk absent. */
static void compare_paths(const struct gathering *g,
                          const struct index_row *row, struct copy_facts *copy)
{
    const struct open_request *o = g->request;
    const struct transfer *t = row->transfer;
    const char *name = request_path_name(o, t);

    copy->wants_other_name = name != NULL && strcmp(name, row->file_name) != 0;
    copy->has_changed = transfer_was_complete(t) && !transfer_is_complete(t);
    if (o->target != TARGET_NAMED || copy->verdict == PATH_DISK_ABSENT) {
        return;
    }
    copy->shares_disk = path_query_is_on_disk_of(
        &o->attempt->queries, o->destination->directory, row->directory);
    if (copy->has_changed || copy->verdict == PATH_LACKS_FILES) {
        g->facts->destination.had_copy |= had_copy(o, row, name);
    }
}

/* Whether the secondary copy `row` may become main again: it was the main copy
 * once, and the item has either no main copy, or a completed download whose
 * path is missing. */
static bool may_be_main_again(const struct gathering *g,
                              const struct index_row *row)
{
    struct request_attempt *a = g->request->attempt;
    const struct index_row *rival =
        index_main(g->core->index, &a->listing, INDEX_ANY_KIND);

    if (!item_base_was_main(profile_db(g->core->profile), row->copy)) {
        return false;
    }
    return rival == NULL ||
           (!rival->is_original && rival->state != INDEX_INCOMPLETE &&
            path_query_is_missing(&a->queries, rival->directory,
                                  rival->file_name));
}

static void examine_copy(const struct gathering *g, const struct index_row *row,
                         struct copy_facts *copy)
{
    const struct open_request *o = g->request;

    if (copy->is_main && copy->is_open &&
        !path_verdict_is_missing(copy->verdict)) {
        compare_paths(g, row, copy);
    }
    if (!copy->is_main && o->traits->chooses_role && o->attempt->is_listed &&
        !copy->is_outside_rules) {
        copy->may_be_main_again = may_be_main_again(g, row);
    }
}

/* The query gives up on a disk that hangs. An unfinished download may not have
 * its name yet. */
static void examine_role_holder(const struct gathering *g)
{
    struct item_facts *f = g->facts;
    const struct copy_facts *holder =
        plan_target_role_holder(f, f->progress.role);

    if (holder != NULL && f->progress.has_path) {
        const ptrdiff_t n = holder - f->copies;

        f->copies[n].is_missing =
            (!holder->is_incomplete || holder->is_away) &&
            path_query_is_missing(&g->request->attempt->queries,
                                  g->rows[n]->directory, g->rows[n]->file_name);
    }
}

static void examine_destination(const struct gathering *g)
{
    const struct open_request *o = g->request;
    struct item_facts *f = g->facts;
    const struct index_row *row;

    if (!plan_target_spares_followed_copy(f, f->progress.role)) {
        return;
    }
    row = g->rows[plan_target_main_download(f) - f->copies];
    f->destination.has_unknown_files =
        path_query_exists(&o->attempt->queries, o->destination->directory,
                          o->file_name != NULL ? o->file_name
                                               : row->file_name) &&
        !had_copy(o, row, o->file_name);
}

/* An update may need less space than its size. */
static enum obstacle find_disk_obstacle(const struct open_request *o,
                                        bool may_be_update)
{
    const struct destination *t = o->destination;

    if (t->mount.code != 0) {
        return OBSTACLE_AWAY;
    }
    if (t->refusal.code != 0 &&
        loop_now_ms(o->all->core->loop) - t->refused_ms < REFUSAL_MS) {
        return t->refusal.code == P2P_EDQUOT ? OBSTACLE_QUOTA
                                             : OBSTACLE_DISK_FULL;
    }
    if (o->only != NULL || may_be_update || t->too_large == 0) {
        return OBSTACLE_NONE;
    }
    return o->size >= t->too_large ? OBSTACLE_DISK_FULL : OBSTACLE_NONE;
}

int64_t item_facts_checked_since_ms(const struct open_request *o)
{
    return o->attempt->begun_ms - (o->request != 0 ? 0 : CHECK_VALID_MS);
}

static void describe_destination(const struct open_request *o,
                                 struct item_facts *f)
{
    const struct index_row item = {
        .group_id = o->group_id, .by = o->by, .name = listing_name_in(o->name)};

    f->destination.obstacle =
        find_disk_obstacle(o, plan_target_older(f) != NULL);
    f->destination.is_checked =
        o->attempt != NULL &&
        destination_was_checked(o->destination, item_facts_checked_since_ms(o));
    if (o->target == TARGET_NAMED && o->by != NULL) {
        f->destination.is_outside_rules =
            rule_list_is_outside(o->all, &item, o->destination->directory);
        f->rival = describe_rival(o);
    }
}

void item_facts_gather(const struct open_request *o, struct item_facts *out)
{
    struct gathering g = {.request = o, .core = o->all->core, .facts = out};

    *out = (struct item_facts){.request = describe_request(o),
                               .progress = describe_progress(o)};
    g.named = out->progress.may_use_name ? find_named(o) : NULL;
    add_copies(&g);
    describe_destination(o, out);
    if (g.rows != NULL && o->attempt != NULL && o->attempt->turn.is_planning) {
        const struct copy_facts *meant =
            plan_target_copy(out, out->progress.role);

        if (meant != NULL && meant->has_verdict) {
            const ptrdiff_t n = meant - out->copies;

            examine_copy(&g, g.rows[n], &out->copies[n]);
        }
        examine_destination(&g);
        examine_role_holder(&g);
    }
    out->has_open_queries = o->attempt != NULL && o->attempt->queries.are_open;
    free(g.rows);
}

void item_facts_close(struct item_facts *f)
{
    free(f->copies);
}

enum obstacle item_facts_disk_obstacle(const struct open_request *o)
{
    enum obstacle obstacle = find_disk_obstacle(o, false);

    if (obstacle != find_disk_obstacle(o, true)) {
        struct item_facts f;

        item_facts_gather(o, &f);
        obstacle = f.destination.obstacle;
        item_facts_close(&f);
    }
    return obstacle;
}
