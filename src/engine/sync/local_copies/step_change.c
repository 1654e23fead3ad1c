/* SPDX-License-Identifier: MIT */
/* The steps that create a copy, or change an existing one. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/index/kept.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/selection/selection_internal.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/itemrecord.h"
#include "engine/sync/local_copies/hidden_consent.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/lock_table.h"
#include "engine/sync/local_copies/plan_facts.h"
#include "engine/sync/local_copies/plan_step.h"
#include "engine/sync/local_copies/plan_target.h"
#include "engine/sync/local_copies/request_attempt.h"
#include "engine/sync/local_copies/request_goal.h"
#include "engine/sync/local_copies/request_path.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/request_selection.h"
#include "engine/sync/local_copies/request_store.h"
#include "engine/sync/local_copies/step.h"
#include "engine/sync/local_copies/step_admit.h"
#include "engine/sync/local_copies/step_open.h"
#include "engine/sync/local_copies/step_result.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_ask.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_update.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/event.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum step_end step_change_give_way(const struct running_step *s)
{
    transfer_choice_give_way(s->row->transfer);
    return STEP_DONE;
}

enum step_end step_change_demote(const struct running_step *s)
{
    local_copies_demote(s->request->all->core, s->row);
    return step_yield(s->request);
}

static void inherit_selection(const struct running_step *s)
{
    struct open_request *o = s->request;

    if (s->plan->inheritance == INHERIT_ALL) {
        request_selection_refill(o, s->row);
    } else if (s->plan->inheritance == INHERIT_EXCLUSIONS) {
        request_selection_inherit(o, s->row);
    }
    if (o->is_stored && o->inherited_filter != NULL) {
        (void)request_store_keep(o, NULL);
    }
}

enum step_end step_change_forget(const struct running_step *s)
{
    struct open_request *o = s->request;
    struct request_attempt *a = o->attempt;
    const struct copy_facts *copy = s->plan->copy;

    inherit_selection(s);
    if (copy->is_main && o->target != TARGET_ANYWHERE &&
        !plan_target_is_at_destination(copy)) {
        char *text = mem_printf(
            _("%s/%s is missing, so the new location is the main copy now"),
            s->row->directory, s->row->file_name);

        task_set_text(o->all->core, o->request, text);
        free(text);
    }
    a->forgotten = copy->key;
    a->look = (struct path_finding){0};
    local_copies_forget(o->all->core, s->row, 0);
    return step_yield(o);
}

/* Narrows the selection of an abandoned download to its finished files and
 * `files`, which is NULL if an update follows. */
static void replace_selection(const struct running_step *s,
                              const struct index_row *row,
                              const struct bitfield *files)
{
    const struct open_request *o = s->request;

    if (s->plan->replaces_selection &&
        transfer_choice_narrow(row->transfer, files)) {
        const char *text =
            _("This selection replaces that of the unfinished download");

        task_set_text(o->all->core, o->request, text);
        core_notice(o->all->core, NOTICE_INFO, row->group, row->name, "%s: %s",
                    row->name, text);
    }
}

static struct transfer_ask ask_of(struct open_request *o)
{
    return (struct transfer_ask){.on_end = step_result_take, .owner = o};
}

/* ---- Joining a copy ----------------------------------------------------- */

/* Without --only, a request for the version that the copy has makes it whole.
 * But while it has stray files, that is the retry of a `get` that has failed.
 */
static void ask_for_rest(const struct open_request *o,
                         const struct file_selection *filter,
                         const struct manifest *m, struct transfer_ask *ask)
{
    if (selection_has(filter, SELECT_LOST, NULL)) {
        bitfield_free(ask->files);
        ask->files = selection_files(filter, m);
    } else if (o->traits->keeps_selection) {
        selection_add(&ask->filter_changes, SELECT_GET, SELECT_EVERYTHING);
    }
}

/* Applies the download's --only and --exclude to the existing copy. Sets
 * `ask->files` and `ask->filter_changes`, which the caller frees. Returns false
 * if the download was refused, and so may be freed. */
static bool choose_at(const struct running_step *s, struct transfer_ask *ask)
{
    struct open_request *o = s->request;
    const struct index_row *row = s->row;
    struct transfer *t = row->transfer;
    const struct manifest *m = transfer_manifest(t);
    struct file_selection *filter;

    if (!request_selection_check(o, m) ||
        (o->traits->has_typed_selection &&
         (o->only != NULL || !transfer_is_update(t)) &&
         request_selection_choose(o, m, row, &ask->files, &o->attempt->err) <
             0)) {
        request_attempt_refuse(o);
        return false;
    }
    if (row->lacks_consent && hidden_consent_refuse(o, m, row)) {
        return false; /* it would add dotfiles that were excluded so far */
    }
    if (o->rule.terms != NULL && o->filter != NULL) {
        step_admit_tally(o, o->rule.terms->words, m);
    }
    filter = request_selection_filter(o, m, row);
    ask->filter_changes = request_selection_changes(o, m, row);
    if (row->lacks_consent && selection_needs_consent(filter, m)) {
        transfer_choice_note_consent(t);
    }
    if (ask->files != NULL && o->only == NULL) {
        ask_for_rest(o, filter, m, ask);
    }
    if (ask->files != NULL) {
        struct bitfield *excluded = selection_excluded(filter, m);

        bitfield_subtract(ask->files, excluded);
        bitfield_free(excluded);
        replace_selection(s, row, ask->files);
    }
    selection_clear(&filter);
    return true;
}

/* If the copy's transfer is an update and there is no --only, its selection
 * stays as it is. */
enum step_end step_change_join(const struct running_step *s)
{
    struct open_request *o = s->request;
    struct request_attempt *a = o->attempt;
    const struct index_row *row = s->row;
    struct transfer *t = row->transfer;
    struct transfer_ask ask = ask_of(o);

    if (!choose_at(s, &ask)) {
        bitfield_free(ask.files);
        return STEP_RETURNED;
    }
    if (ask.filter_changes != NULL) {
        request_goal_note_others(o, row);
    }
    if (o->options.is_sequential) {
        transfer_choice_in_order(t, 0);
    }
    if (row->role == INDEX_FURTHER && row->is_withdrawn && a->err.code == 0) {
        transfer_set_listing(t, &a->listing, a->publisher);
    }
    request_attempt_hand_over(o);
    a->row = row->key;
    a->has_resumed = row->is_paused || row->state == INDEX_COMPLETE;
    a->entry.obstacle = s->plan->obstacle;
    transfer_wait_for(t, &ask, o->request);
    selection_clear(&ask.filter_changes);
    bitfield_free(ask.files);
    return STEP_RETURNED;
}

/* ---- Downloading -------------------------------------------------------- */

/* Returns the files that --only selects, or NULL for all. The selection of an
 * earlier pending download of this copy is added, if it fits the manifest. */
static struct bitfield *choose_files(struct open_request *o,
                                     const struct index_row *older)
{
    const struct manifest *m = o->attempt->manifest;
    struct bitfield *files = NULL, *both;

    (void)request_selection_choose(o, m, older, &files, &(struct err){0});
    if (request_store_find_earlier(o) != NULL && request_store_keep(o, NULL) &&
        request_selection_choose(o, m, older, &both, &(struct err){0}) == 0) {
        bitfield_free(files);
        files = both;
    }
    if (o->only == NULL) {
        bitfield_free(files);
        files = NULL;
    }
    return files;
}

/* Store --keep or --no-keep for a new copy. Without either, an earlier --keep
 * at this place lasts if that copy was only forgotten, or left kept files. */
static void choose_keeping(const struct open_request *o, struct item_record *r)
{
    struct profiledb *db = profile_db(o->all->core->profile);
    enum keep_choice before;

    item_set_key(r);
    before = kept_choice(db, r->copy);
    if (o->options.keep != KEEP_UNSET || before == KEEP_OFF ||
        (before == KEEP_ON && kept_totals(db, r->copy).files == 0 &&
         item_base_load(db, r->copy, NULL) == P2P_ENOENT)) {
        kept_set_choice(db, r->copy, o->options.keep);
    }
}

/* Whether a lock is in the way: on the chosen path, or on the main role if this
 * copy may get it. */
static bool is_path_locked(const struct running_step *s)
{
    const struct open_request *o = s->request;
    const struct request_attempt *a = o->attempt;
    struct index_row row = {.group_id = a->listing.group,
                            .by = a->listing.by,
                            .name = a->manifest->name,
                            .directory = a->directory,
                            .file_name = a->file_name};
    unsigned scope = COPYLOCK_FILES | COPYLOCK_UPDATE;

    if (s->plan->is_main || s->plan->becomes_main) {
        scope |= COPYLOCK_MAIN;
    }
    indexrow_copy_key(&row, row.copy);
    return !copylocks_may_write(o->all->locks, row.copy, scope, o->request);
}

static enum item_entry choose_entry(const struct running_step *s)
{
    const struct open_request *o = s->request;

    if (s->base == NULL) {
        return request_path_entry(o, o->attempt->directory,
                                  o->attempt->file_name);
    }
    return o->options.adopts && !s->base->is_original ? ITEM_ENTER_ANY
                                                      : ITEM_ENTER_COPY;
}

/* Takes the attempt's manifest. */
static struct item_record *make_record(const struct running_step *s)
{
    struct open_request *o = s->request;
    struct request_attempt *a = o->attempt;
    const bool restores = o->traits->restores_deleted || o->options.restores;
    struct item_record *r = mem_calloc(1, sizeof *r);

    r->role = s->plan->is_main ? INDEX_MAIN : INDEX_FURTHER;
    r->becomes_main = s->plan->becomes_main;
    r->is_original = s->base != NULL && s->base->is_original;
    /* A command vouches that the files at the path are the original. */
    r->is_adopted = r->is_original && !o->traits->needs_admission;
    r->mode = restores && !r->is_original ? ITEM_FETCH : ITEM_FOLLOW;
    r->chosen = choose_files(o, s->base);
    r->filter = request_selection_changes(o, a->manifest, s->base);
    r->directory = mem_strdup(a->directory);
    r->file_name = mem_strdup(a->file_name);
    r->entry = choose_entry(s);
    r->is_sequential = o->options.is_sequential;
    r->lacks_consent = hidden_consent_are_unasked(o, s->base);
    r->group = mem_strdup(o->group);
    r->name = mem_strdup(a->manifest->name);
    r->listing = a->listing;
    memcpy(r->publisher, a->publisher, sizeof r->publisher);
    r->is_ordered = o->is_stored && o->request == 0;
    r->manifest = a->manifest;
    a->manifest = NULL;
    return r;
}

enum step_end step_change_download(const struct running_step *s)
{
    struct open_request *o = s->request;
    struct request_attempt *a = o->attempt;
    struct core *c = o->all->core;
    struct item_record *r;

    if (s->base != NULL) {
        mem_set_string(&a->directory, s->base->directory);
        mem_set_string(&a->file_name, s->base->file_name);
    }
    if (is_path_locked(s)) {
        path_queries_clear(&a->queries); /* paths may change meanwhile */
        return step_wait_for(o, OBSTACLE_LOCKED);
    }
    if (!request_selection_check(o, a->manifest)) {
        request_attempt_refuse(o);
        return STEP_RETURNED;
    }
    if (s->base != NULL) {
        replace_selection(s, s->base, NULL);
    }
    if (s->base != NULL && !transfer_update_prepare(s->base->transfer)) {
        a->look = (struct path_finding){0}; /* the next try checks the path */
        return step_wait_for(o, OBSTACLE_CLOSING);
    }
    r = make_record(s);
    if (s->base == NULL) {
        choose_keeping(o, r);
    }
    a->is_new = true;
    a->is_update = s->base != NULL;
    request_attempt_hand_over(o);
    a->row = step_open_download(c, r, ask_of(o), o->request);
    core_stir(c);
    return STEP_RETURNED;
}

void local_copies_restore_files(const struct index_row *row)
{
    struct transfer_ask ask = {.files = bitfield_new(row->files)};

    bitfield_set_all(ask.files);
    transfer_wait_for(row->transfer, &ask, 0);
    bitfield_free(ask.files);
}
