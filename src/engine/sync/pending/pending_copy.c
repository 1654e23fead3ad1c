/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/pending/pending_copy.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/copylock.h"
#include "engine/core/state/task.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/sync/pending/pending_abandoned.h"
#include "engine/sync/pending/pending_attempt.h"
#include "engine/sync/pending/pending_hidden.h"
#include "engine/sync/pending/pending_location.h"
#include "engine/sync/pending/pending_older.h"
#include "engine/sync/pending/pending_selection.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_update.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* Returns the files that --only selects, or NULL for all. The selection of an
 * earlier pending download of this copy is added, if it fits the manifest. */
static struct bitfield *choose_files(struct pending_item *o,
                                     const struct index_row *older)
{
    const struct manifest *m = o->attempt->manifest;
    struct bitfield *files = NULL, *both;

    (void)pending_selection_choose(o, m, older, &files, &(struct err){0});
    if (pending_store_twin(o) != NULL && pending_store_keep(o, NULL) &&
        pending_selection_choose(o, m, older, &both, &(struct err){0}) == 0) {
        bitfield_free(files);
        files = both;
    }
    if (o->only == NULL) {
        bitfield_free(files);
        files = NULL;
    }
    return files;
}

void pending_copy_forget(struct pending_item *o, struct index_row *row)
{
    struct pending_attempt *a = o->attempt;

    if (transfer_is_going(row->transfer)) {
        return;
    }
    if (index_key_equal(&a->forgotten, &row->key)) {
        if (row->transfer != NULL && transfer_is_being_created(row->transfer)) {
            return; /* a follow rule's new attempt, which may be refused */
        }
        pending_attempt_fail(o, P2P_EBUSY,
                             _("its earlier copy could not be forgotten"));
        return;
    }
    if (row->role == INDEX_MAIN && !o->is_usual &&
        !pending_is_at_target(o, row)) {
        char *text = mem_printf(
            _("%s/%s is missing, so the new location is the main copy now"),
            row->directory, row->file_name);

        task_set_text(o->all->core, o->request, text);
        free(text);
    }
    a->forgotten = row->key;
    a->has_forgotten_main |= row->role == INDEX_MAIN;
    a->look = (struct pending_look){0};
    transfer_pool_forget(o->all->core, row, 0);
    timer_start(o->all->soon, 0);
}

/* Sets the attempt's `directory` and `file_name`. Returns false if a copy at
 * that path must be dealt with first: a secondary one, or one that is being
 * removed. */
static bool choose_place(struct pending_item *o, const struct index_row *older)
{
    struct pending_attempt *a = o->attempt;
    struct index_row *there;

    if (older != NULL) {
        mem_set_string(&a->directory, older->directory);
        mem_set_string(&a->file_name, older->file_name);
        return true;
    }
    if (!o->is_followed) {
        mem_set_string(&a->directory, o->target->directory);
        free(a->file_name);
        a->file_name = pending_location_new_name(o, a->manifest);
    }
    there = pending_location_secondary(o->all->core->index, &a->listing,
                                       a->directory, a->file_name);
    if (there == NULL) { /* a copy that is being removed must go first */
        there = index_copy_at(o->all->core->index, &a->listing, a->directory,
                              a->file_name);
        if (there == NULL || transfer_is_going(there->transfer)) {
            return there == NULL;
        }
        /* With another scope, nobody has looked at this copy: it has appeared
         * since the follow rule chose the path. */
        if (o->scope == PENDING_MAIN_COPY) {
            return true;
        }
    }
    if (!pending_store_names_place(o)) {
        pending_copy_forget(o, there);
    } else if (o->is_followed) { /* the retry builds on that copy */
        pending_attempt_fail(o, P2P_EBUSY,
                             _("another download is using the destination"));
    } else {
        mem_set_string(&o->file_name, a->file_name);
        timer_start(o->all->soon, 0);
    }
    return false;
}

/* Sets the role and claim of `r`. An update keeps the role of `older`. A named
 * destination begins as the main copy only if the item has no other. */
static void choose_role(const struct pending_item *o,
                        const struct index_row *older, struct item_record *r)
{
    const struct pending_attempt *a = o->attempt;

    if (older != NULL) {
        r->role = (enum index_role)older->role;
        if (r->role == INDEX_FURTHER) {
            r->claim = a->claim;
        }
    } else if (pending_store_stays_secondary(o)) {
        r->role = INDEX_FURTHER;
    } else if (pending_store_names_place(o) &&
               (a->claim == ITEM_CLAIM_NONE ||
                pending_attempt_held(o) != NULL ||
                index_main(o->all->core->index, &a->listing, INDEX_DOWNLOAD) !=
                    NULL)) {
        r->role = INDEX_FURTHER;
        r->claim = a->claim;
    }
}

/* Whether a lock is in the way: on the chosen path, or on the main role if this
 * copy may get it. */
static bool is_place_locked(const struct pending_item *o,
                            const struct index_row *older)
{
    const struct pending_attempt *a = o->attempt;
    struct item_record r = {0};
    struct index_row row = {.group_id = a->listing.group,
                            .by = a->listing.by,
                            .name = a->manifest->name,
                            .directory = a->directory,
                            .file_name = a->file_name};
    unsigned scope = COPYLOCK_FILES | COPYLOCK_UPDATE;

    choose_role(o, older, &r);
    if (r.role == INDEX_MAIN || r.claim != ITEM_CLAIM_NONE) {
        scope |= COPYLOCK_MAIN;
    }
    indexrow_copy_key(&row, row.copy);
    return !copylocks_may_write(transfer_pool_locks(o->all->core), row.copy,
                                scope, o->request);
}

/* Store --keep or --no-keep for a new copy. Without either, an earlier --keep
 * at this place lasts if that copy was only forgotten, or left kept files. */
static void choose_keeping(const struct pending_item *o, struct item_record *r)
{
    struct profiledb *db = profile_db(o->all->core->profile);
    enum keep_choice before;

    item_set_key(r);
    before = kept_choice(db, r->copy);
    if (o->keep != KEEP_UNSET || before == KEEP_OFF ||
        (before == KEEP_ON && kept_totals(db, r->copy).files == 0 &&
         item_base_load(db, r->copy, NULL) == P2P_ENOENT)) {
        kept_set_choice(db, r->copy, o->keep);
    }
}

bool pending_copy_set_keep(struct pending_item *o, const struct index_row *row)
{
    if (o->keep == KEEP_ON && row->is_original) {
        pending_attempt_fail(
            o, P2P_EINVAL,
            _("--keep is for downloads, and this is an original"));
        return false;
    }
    if (selection_has(o->filter, SELECT_EXCLUDE, NULL) && !o->is_followed &&
        row->is_original) {
        pending_attempt_fail(
            o, P2P_EINVAL,
            _("--exclude is for downloads, and this is an original"));
        return false;
    }
    if (o->keep != KEEP_UNSET) {
        kept_set_choice(profile_db(o->all->core->profile), row->copy, o->keep);
    }
    return true;
}

void pending_copy_start(struct pending_item *o, const struct index_row *older)
{
    struct pending_attempt *a = o->attempt;
    struct core *c = o->all->core;
    const bool is_original = older != NULL && older->is_original;
    struct item_record *r;

    if (!choose_place(o, older) || is_place_locked(o, older)) {
        return;
    }
    if (!pending_selection_check(o, a->manifest)) {
        pending_attempt_refuse(o);
        return;
    }
    pending_replace_selection(o, older, NULL);
    if (older != NULL && !transfer_update_prepare(older->transfer)) {
        /* Check the path again at the next try. */
        a->look = (struct pending_look){0};
        return;
    }
    r = mem_calloc(1, sizeof *r);
    choose_role(o, older, r);
    r->is_original = is_original;
    /* A command vouches that the files at the path are the original. */
    r->is_adopted = is_original && !o->is_followed;
    r->mode = (o->is_followed && !o->restores) || is_original ? ITEM_FOLLOW
                                                              : ITEM_FETCH;
    r->chosen = choose_files(o, older);
    r->filter = pending_selection_changes(o, a->manifest, older);
    r->directory = mem_strdup(a->directory);
    r->file_name = mem_strdup(a->file_name);
    r->entry = older == NULL
                   ? pending_location_entry(o, r->directory, r->file_name)
               : o->adopts && !is_original ? ITEM_ENTER_ANY
                                           : ITEM_ENTER_COPY;
    r->is_sequential = o->is_sequential;
    r->lacks_consent = pending_hidden_are_unasked(o, older);
    r->group = mem_strdup(o->group);
    r->name = mem_strdup(a->manifest->name);
    r->listing = a->listing;
    memcpy(r->publisher, a->publisher, sizeof r->publisher);
    r->is_ordered = o->is_stored && o->request == 0;
    r->manifest = a->manifest;
    a->manifest = NULL;
    if (older == NULL) {
        choose_keeping(o, r);
    }
    a->is_new = true;
    a->is_update = older != NULL;
    pending_attempt_hand_over(o);
    a->row = transfer_download(c, r, o, o->request);
    core_stir(c);
}
