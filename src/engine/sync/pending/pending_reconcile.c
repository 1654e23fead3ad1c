/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/pending/pending_reconcile.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/copylock.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/place.h"
#include "engine/sync/path_check/path_look.h"
#include "engine/sync/pending/inquiry.h"
#include "engine/sync/pending/original.h"
#include "engine/sync/pending/pending_abandoned.h"
#include "engine/sync/pending/pending_attempt.h"
#include "engine/sync/pending/pending_copy.h"
#include "engine/sync/pending/pending_decide.h"
#include "engine/sync/pending/pending_hidden.h"
#include "engine/sync/pending/pending_location.h"
#include "engine/sync/pending/pending_older.h"
#include "engine/sync/pending/pending_selection.h"
#include "engine/sync/pending/pending_target.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_ask.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_promise.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_secondary.h"
#include "engine/sync/transfer/transfer_update.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum {
    LOOK_VALID_MS = 1000, /* queued downloads share a target check this long */
    ABSENCES_MAX = 3,     /* a remounted disk looks unmounted at first */
};

/* ---- Downloading -------------------------------------------------------- */

static int check_manifest(const struct pending_item *o, const struct group *g)
{
    const struct manifest *m = o->attempt->manifest;
    struct index *x = o->all->core->index;
    struct err *e = &o->attempt->err;

    if (m->root_pem == NULL || strcmp(m->root_pem, group_root_pem(g)) != 0) {
        return err_set(e, P2P_EVERIFY,
                       _("the item was not made for this group: it has "
                         "another group's certificate"));
    }
    return index_wanted(x, o->hash) != NULL ? 0 : index_check_room(x, 1, e);
}

static void on_admitted(void *arg, const struct err *e, const char *directory,
                        const char *file_name)
{
    struct pending_item *o = pending_attempt_resume(arg);

    if (o == NULL || e == NULL) {
        return;
    }
    if (e->code != 0) {
        o->attempt->err = *e;
        pending_attempt_refuse(o);
    } else {
        o->attempt->directory = mem_strdup(directory);
        o->attempt->file_name = mem_strdup(file_name);
        pending_reconcile(o, NULL);
    }
}

static void ask_follower(struct pending_item *o, const struct index_row *older)
{
    struct file_selection *filter =
        pending_selection_filter(o, o->attempt->manifest, older);
    const struct pending_request w = {.directory = o->target->directory,
                                      .file_name = o->file_name,
                                      .ticket = o->ticket,
                                      .filter = filter,
                                      .takes_hidden =
                                          o->attempt->copy_has_consent};

    o->all->follower->admit(o->all->follower_arg, &w, &o->attempt->listing,
                            o->attempt->manifest, on_admitted,
                            pending_attempt_await(o, false));
    selection_clear(&filter);
}

static void on_group(void *arg, int code, const char *text, struct group *g)
{
    struct pending_item *o = pending_attempt_resume(arg);

    if (o != NULL && code != 0) {
        pending_attempt_fail(o, code, text);
    } else if (o != NULL) {
        pending_reconcile(o, g);
    }
}

static void on_manifest(void *arg, int code, const char *text,
                        struct manifest *m)
{
    struct pending_attempt *a = arg;

    a->manifest = m;
    on_group(a, code, text, NULL);
}

/* Whether the destination can take the download. If not, a check of it is still
 * running, or the download has been deferred. A command gets a transfer even on
 * a full disk, and that transfer waits for space. */
static bool is_target_ready(struct pending_item *o)
{
    enum obstacle cause;

    if (!pending_target_is_fresh(o->target,
                                 o->attempt->begun_ms -
                                     (o->request != 0 ? 0 : LOOK_VALID_MS))) {
        return false;
    }
    cause = pending_attempt_disk_cause(o);
    if (cause == OBSTACLE_AWAY) {
        pending_attempt_set_error(o, P2P_EIO, o->target->mount.text);
    } else if (cause != OBSTACLE_NONE && o->request == 0) {
        pending_attempt_set_error(o, P2P_ENOSPC, NULL);
    } else {
        return true;
    }
    pending_attempt_defer(o, cause);
    return false;
}

/* Returns the main copy of the wanted version if a secondary copy can be made
 * from it, otherwise NULL. Such a local copy needs neither the tracker nor the
 * group. */
static struct index_row *find_source(const struct pending_item *o)
{
    struct index_row *row = pending_attempt_held(o);

    return o->attempt->claim == ITEM_CLAIM_NONE && row != NULL &&
                   !row->is_away && !copy_is_unreadable(row)
               ? row
               : NULL;
}

/* Returns true once the attempt has a manifest that has passed all checks.
 * Otherwise the manifest or the group is being fetched, or the download has
 * been refused and may be freed. `older` is the copy to update, or NULL. */
static bool is_checked(struct pending_item *o, const struct index_row *older,
                       const struct group *ready)
{
    struct pending_attempt *a = o->attempt;
    struct index_row *source = find_source(o);
    const bool checks_older =
        older != NULL && (older->role == INDEX_MAIN || o->is_followed);
    struct bitfield *files = NULL;

    if (a->manifest == NULL && source != NULL) {
        if (transfer_must_wait(o->all->core, source)) {
            return false;
        }
        a->manifest = transfer_read_manifest(o->all->core, source);
    }
    if (a->manifest == NULL) {
        inquiry_add(o->all->core, &a->listing, on_manifest,
                    pending_attempt_await(o, true));
        timer_start(o->all->soon, 0);
    } else if (ready == NULL && (source == NULL || checks_older)) {
        group_need(o->all->core, o->group, on_group,
                   pending_attempt_await(o, true));
    } else if (checks_older &&
               pending_older_check(o, older->transfer, ready) < 0) {
        pending_attempt_refuse(o);
    } else if (source == NULL && !o->is_followed &&
               pending_hidden_refuse(o, a->manifest, older)) {
        return false;
    } else if ((source != NULL ? index_check_room(o->all->core->index,
                                                  older == NULL, &a->err)
                               : check_manifest(o, ready)) < 0 ||
               pending_selection_choose(o, a->manifest, older, &files,
                                        &a->err) < 0) {
        pending_selection_warn(o, a->manifest);
        pending_attempt_refuse(o);
    } else {
        a->copy_has_consent = checks_older && o->takes_hidden &&
                              pending_hidden_needs_consent(
                                  transfer_manifest(older->transfer), NULL);
        bitfield_free(files);
        return true;
    }
    return false;
}

static void fetch(struct pending_item *o, const struct index_row *older,
                  const struct group *ready)
{
    const bool is_local = find_source(o) != NULL;

    if (o->attempt->err.code != 0 && !is_local) {
        /* Only the cached file list was available. */
        pending_attempt_give_up(o);
    } else if ((!is_local && !is_target_ready(o)) ||
               !is_checked(o, older, ready)) {
        return;
    } else if (o->is_followed && o->attempt->directory == NULL) {
        ask_follower(o, older);
    } else {
        pending_copy_start(o, older);
    }
}

/* ---- What is here ------------------------------------------------------- */

/* Whether `row`, the main copy of the wanted version, may become secondary so
 * that an older copy can be updated. A running download is awaited instead, and
 * a request without a destination resumes a paused one. */
static bool may_lose_role(const struct pending_item *o,
                          const struct index_row *row)
{
    if (row->is_original) {
        return false;
    }
    return row->state != INDEX_INCOMPLETE || (row->is_paused && !o->is_usual);
}

/* Returns the main copy that the download concerns, of the wanted version or
 * one to update; or NULL. If the file list could not be fetched or lacks the
 * item, it may fall back on the local copy with the typed name. */
static struct index_row *find_main(const struct pending_item *o)
{
    const struct pending_attempt *a = o->attempt;
    struct index_row *row = a->is_listed ? pending_attempt_held(o) : NULL;
    struct index_row *older = a->is_listed ? pending_older(o) : NULL;
    const struct group *g;

    if (older != NULL &&
        (row == NULL ||
         ((!o->is_usual || pending_updates_original(o, older)) &&
          may_lose_role(o, row) &&
          !index_is_at(older, row->directory, row->file_name)))) {
        return older;
    }
    if (row != NULL || a->err.code == 0 || a->err.code == P2P_ECANCELED ||
        a->err.code == P2P_EINVAL || (o->request == 0 && o->by != NULL)) {
        return row;
    }
    row = transfer_row_named(o->all->core, o->group, a->words);
    g = row != NULL ? group_find(o->all->core, row->group) : NULL;
    return g == NULL || strcmp(group_roster(g)->group, row->group_id) == 0
               ? row
               : NULL;
}

/* Makes `o` want the version that `row` has. */
static void take_version(struct pending_item *o, const struct index_row *row)
{
    struct pending_attempt *a = o->attempt;

    /* The hashes may be equal although this attempt has found no listing. */
    if ((memcmp(row->hash, o->hash, INDEX_HASH) != 0 ||
         a->listing.hash[0] == '\0') &&
        transfer_row_listing(o->all->core, row, &a->listing)) {
        (void)snprintf(a->publisher, sizeof a->publisher, "%s", row->publisher);
        mem_set_string(&o->group, row->group);
        pending_store_bind(o, &a->listing);
        manifest_free(a->manifest);
        a->manifest = NULL;
        a->is_listed = true;
    }
}

/* Returns the secondary copy at the destination, or NULL. The main copy is
 * found by its hash, so it may belong to another author's item. A copy of the
 * requested item is preferred to a copy of that one. */
static struct index_row *find_secondary(const struct pending_item *o,
                                        const struct index_row *main_copy)
{
    struct index *x = o->all->core->index;
    const char *directory = o->target->directory;
    struct listing l = o->attempt->listing;
    struct index_row *row = NULL;

    if (o->attempt->is_listed) {
        row = pending_location_secondary(x, &l, directory, o->file_name);
    }
    if (row == NULL && main_copy != NULL) {
        indexrow_listing(main_copy, &l);
        row = pending_location_secondary(x, &l, directory, o->file_name);
    }
    return row;
}

/* Returns the copy that pending_decide() is to judge: the one at the
 * destination, or else the main copy. May return NULL. */
static struct index_row *find_row(struct pending_item *o)
{
    struct index_row *row, *further = NULL;

    if (o->scope != PENDING_MAIN_COPY) {
        return o->attempt->is_listed && o->file_name != NULL
                   ? index_copy_at(o->all->core->index, &o->attempt->listing,
                                   o->target->directory, o->file_name)
                   : NULL;
    }
    row = find_main(o);

    if (row != NULL && row == pending_older(o)) {
        return row;
    }
    if (!o->is_usual && !o->is_followed) {
        further = find_secondary(o, row);
    }
    if (further == NULL) {
        return o->attempt->claim == ITEM_CLAIM_VACANT || o->is_usual ||
                       (row != NULL && pending_is_at_target(o, row))
                   ? row
                   : NULL;
    }
    if (row != NULL && memcmp(further->hash, o->hash, INDEX_HASH) != 0 &&
        (row->serial >= further->serial || o->is_pinned)) {
        take_version(o, row);
    }
    return further;
}

/* A copy has two rows while an update opens or is removed, and their roles may
 * differ. Returns the row of the wanted version if that has a transfer, since a
 * second one must not begin; otherwise `row`, which may be NULL. */
static struct index_row *prefer_update(const struct pending_item *o,
                                       struct index_row *row)
{
    struct index_row *wanted;
    struct index_key key;

    if (row == NULL || !o->attempt->is_listed) {
        return row;
    }
    key = row->key;
    memcpy(key.hash, o->hash, sizeof key.hash);
    wanted = index_find(o->all->core->index, &key);
    return wanted != NULL && wanted->transfer != NULL ? wanted : row;
}

static bool may_write(const struct pending_item *o, const struct index_row *row)
{
    return copylocks_may_write(transfer_pool_locks(o->all->core), row->copy,
                               COPYLOCK_FILES | COPYLOCK_RECORD, o->request);
}

/* Whether `o` must wait for a lock on `row`. A running share of an original
 * does not block a download that only copies from it. */
static bool is_locked(const struct pending_item *o, const struct index_row *row)
{
    return (!row->is_original ||
            copylocks_is_wanted(transfer_pool_locks(o->all->core), row->copy,
                                COPYLOCK_FILES)) &&
           !may_write(o, row);
}

/* Without --only, a request for the version that the copy has makes it whole.
 * But while it has stray files, that is the retry of a `get` that has failed.
 */
static void ask_for_rest(const struct pending_item *o,
                         const struct file_selection *filter,
                         const struct manifest *m, struct transfer_ask *ask)
{
    if (selection_has(filter, SELECT_LOST, NULL)) {
        bitfield_free(ask->files);
        ask->files = selection_files(filter, m);
    } else if (!o->is_for_link) {
        selection_add(&ask->filter_changes, SELECT_GET, SELECT_EVERYTHING);
    }
}

/* Applies the download's --only and --exclude to the existing copy `row`. Sets
 * `ask->files` and `ask->filter_changes`, which the caller frees. Returns false
 * if the download was refused, and so may be freed. */
static bool choose_at(struct pending_item *o, const struct index_row *row,
                      struct transfer_ask *ask)
{
    struct transfer *t = row->transfer;
    const struct manifest *m = transfer_manifest(t);
    struct file_selection *filter;

    if (!pending_selection_check(o, m) ||
        (!o->is_followed && (o->only != NULL || !transfer_is_update(t)) &&
         pending_selection_choose(o, m, row, &ask->files, &o->attempt->err) <
             0)) {
        pending_attempt_refuse(o);
        return false;
    }
    if (row->lacks_consent && pending_hidden_refuse(o, m, row)) {
        return false; /* it would add dotfiles that were excluded so far */
    }
    filter = pending_selection_filter(o, m, row);
    ask->filter_changes = pending_selection_changes(o, m, row);
    if (row->lacks_consent && pending_hidden_needs_consent(m, filter)) {
        transfer_choice_note_consent(t);
    }
    if (ask->files != NULL && o->only == NULL) {
        ask_for_rest(o, filter, m, ask);
    }
    if (ask->files != NULL) {
        struct bitfield *excluded = selection_excluded(filter, m);

        bitfield_subtract(ask->files, excluded);
        bitfield_free(excluded);
        pending_replace_selection(o, row, ask->files);
    }
    selection_clear(&filter);
    return true;
}

/* The selection of `row` may be about to change. Each command that waits for
 * that copy notes what it has been promised. */
static void note_promises(const struct pending_set *all,
                          const struct index_row *row)
{
    struct pending_item *o;

    TAILQ_FOREACH(o, &all->lists[PENDING_RUNNING], link)
    {
        if (o->request != 0 && index_key_equal(&o->attempt->row, &row->key)) {
            transfer_promise_note(&o->promise, row->transfer);
        }
    }
    if (all->follower != NULL) {
        all->follower->on_reselect(all->follower_arg, row);
    }
}

/* Hands the download over to the existing transfer of `row`. If that transfer
 * is an update and there is no --only, its file selection stays as it is. */
static void wait_for(struct pending_item *o, const struct index_row *row)
{
    struct pending_attempt *a = o->attempt;
    struct transfer *t = row->transfer;
    struct transfer_ask ask = {.order = o};

    if (row->is_original && !may_write(o, row)) {
        return; /* this would restore files that a running share removes */
    }
    if ((o->filter != NULL || row->has_selection || row->is_partial) &&
        transfer_is_opening(t)) {
        return; /* opening would overwrite the selection in the record */
    }
    if (!choose_at(o, row, &ask)) {
        bitfield_free(ask.files);
        return;
    }
    if (ask.filter_changes != NULL) {
        note_promises(o->all, row);
    }
    if (o->is_sequential) {
        transfer_choice_in_order(t, 0);
    }
    if (row->role == INDEX_FURTHER && row->is_withdrawn && a->err.code == 0) {
        transfer_set_listing(t, &a->listing, a->publisher);
    }
    pending_attempt_hand_over(o);
    a->row = row->key;
    a->has_resumed = row->is_paused || row->state == INDEX_COMPLETE;
    a->has_joined_rule = transfer_is_of_rule(t);
    transfer_wait_for(t, &ask, o->request);
    selection_clear(&ask.filter_changes);
    bitfield_free(ask.files);
}

/* Updates `older` in place. A version may have only one main copy, so a main
 * copy of the new version at another path is made secondary first. */
static void update(struct pending_item *o, const struct index_row *older,
                   const struct group *ready)
{
    struct index_row *elsewhere =
        older->role == INDEX_MAIN ? pending_attempt_held(o) : NULL;
    struct pending_target *target =
        pending_target_get(&o->all->targets, older->directory);

    o->is_usual &= target == o->target;
    pending_target_unref(o->target);
    o->target = target;
    mem_set_string(&o->file_name, older->file_name);
    if (o->cause ==
        OBSTACLE_SLOW_TRACKER) { /* stored before its path was known */
        (void)pending_store_keep(o, NULL);
    }
    if (elsewhere == NULL) {
        fetch(o, older, ready);
    } else if (is_checked(o, older, ready)) {
        transfer_secondary_demote(o->all->core, elsewhere);
        timer_start(o->all->soon, 0);
    }
}

static void explain_refusal(struct pending_item *o,
                            const struct pending_facts *f)
{
    if (f->is_forbidden) {
        pending_attempt_set_error(o, P2P_EACCES,
                                  transfer_reason(f->held->transfer));
    } else if (f->held != NULL && path_verdict_is_missing(f->place) &&
               f->is_followed) {
        err_set(&o->attempt->err, P2P_ENOENT,
                _("%s/%s was deleted or moved; 'get' brings it back"),
                f->held->directory, f->held->file_name);
    } else if (f->is_older && o->only != NULL &&
               original_is_mine(o->all->core, f->held)) {
        err_set(&o->attempt->err, P2P_EEXIST,
                _("%s/%s is your original, and takes only complete versions; "
                  "download single files to another path"),
                f->held->directory, f->held->file_name);
    } else if (f->is_older) {
        err_set(&o->attempt->err, P2P_EEXIST,
                _("%s/%s is an original, not a download, and is never updated; "
                  "download the new version to another path"),
                f->held->directory, f->held->file_name);
    }
}

/* Whether a stored rule covers the item of `row`, and the destination is not in
 * its directory. A main copy there would take the rule's updates. */
static bool is_outside_rules(const struct pending_item *o,
                             const struct index_row *row)
{
    return o->all->follower != NULL &&
           o->all->follower->is_outside_rules(o->all->follower_arg, row,
                                              o->target->directory);
}

/* Whether `o` is a `get --only` for the place of the followed copy `row`. The
 * rule would keep those words alone as the selection of the new copy. */
static bool would_narrow_rule(const struct pending_item *o,
                              const struct index_row *row)
{
    const struct pending_follower *follower = o->all->follower;

    if (o->only == NULL || o->is_for_link || follower == NULL ||
        row->role != INDEX_MAIN || row->is_original || !row->is_directory) {
        return false;
    }
    return pending_is_at_target(o, row) &&
           follower->has_rule(o->all->follower_arg, row) &&
           !is_outside_rules(o, row);
}

/* Forgets the copy `row`, so that the item can be downloaded afresh. The
 * manifest is checked first, so that a refused command forgets nothing. Without
 * the tracker that check is skipped: the download must be stored to wait, which
 * it cannot be while `row` exists. */
static void replace(struct pending_item *o, struct index_row *row,
                    const struct group *ready)
{
    struct pending_attempt *a = o->attempt;

    if (a->manifest == NULL && row->transfer != NULL &&
        memcmp(row->hash, o->hash, INDEX_HASH) == 0) {
        a->manifest = manifest_ref(transfer_manifest(row->transfer));
    }
    if (a->err.code != 0 || is_checked(o, NULL, ready)) {
        a->claim = row->role == INDEX_FURTHER && o->adopts &&
                           pending_attempt_held(o) == NULL
                       ? ITEM_CLAIM_VACANT
                       : a->claim;
        if (would_narrow_rule(o, row)) {
            pending_selection_refill(o, row);
        } else if (o->adopts && pending_is_at_target(o, row)) {
            pending_selection_inherit(o, row);
        }
        if (o->is_stored && o->inherited_filter != NULL) {
            (void)pending_store_keep(o, NULL);
        }
        pending_copy_forget(o, row);
    }
}

static void copy(struct pending_item *o, const struct pending_facts *f,
                 enum item_claim claim, const struct group *ready)
{
    const struct transfer *t = f->held->transfer;
    struct index_row *older = pending_older(o);

    /* Wait: the existing copy may yet turn out to be modified, or its creation
     * may fail. */
    if (((f->is_on_same_disk || f->held->is_original) &&
         transfer_state(t) == TRANSFER_CHECKING) ||
        transfer_is_being_created(t)) {
        return;
    }
    /* An original already has the wanted version, so an older download at the
     * destination becomes a secondary copy. */
    if (f->held->is_original && older != NULL && !older->is_original &&
        pending_is_at_target(o, older)) {
        if (!transfer_is_going(older->transfer) && !is_locked(o, older)) {
            transfer_secondary_demote(o->all->core, older);
            timer_start(o->all->soon, 0);
        }
        return;
    }
    /* A follow rule wants only a main copy, and this version already has
     * one. */
    if (o->is_followed) {
        wait_for(o, f->held);
        return;
    }
    o->attempt->claim = claim;
    take_version(o, f->held);
    if (o->attempt->manifest == NULL) {
        o->attempt->manifest = manifest_ref(transfer_manifest(t));
    }
    fetch(o, NULL, ready);
}

/* The disk of the secondary copy `further` seems unmounted. Checks up to
 * ABSENCES_MAX times. Then the download fails, unless it has no local source
 * and is_target_ready() defers it, for example until the disk is back. */
static void miss_disk(struct pending_item *o, const struct index_row *further)
{
    char *why;

    if (++o->attempt->absences < ABSENCES_MAX) {
        o->attempt->look = (struct pending_look){0};
        timer_start(o->all->soon, 0);
    } else if (find_source(o) != NULL || is_target_ready(o)) {
        why = place_missing_text(further->directory, further->file_name);
        pending_attempt_fail(o, P2P_ENOENT,
                             o->target->mount.code != 0 ? o->target->mount.text
                                                        : why);
        free(why);
    }
}

static struct pending_facts gather_facts(struct pending_item *o,
                                         struct index_row *row,
                                         enum path_verdict place)
{
    struct transfer *t = row != NULL && !path_verdict_is_missing(place)
                             ? transfer_of(o->all->core, row)
                             : NULL;
    const bool is_further = row != NULL && row->role == INDEX_FURTHER;
    const bool names_place = row != NULL && !is_further && !o->is_usual;

    return (struct pending_facts){
        .listed = o->attempt->is_listed ? &o->attempt->listing : NULL,
        .held = row,
        /* A copy whose record is unreadable counts as missing. */
        .place = t != NULL ? place : PATH_DELETED,
        .directory = names_place ? o->target->directory : NULL,
        .file_name = t != NULL ? pending_location_name(o, t) : NULL,
        .is_changed =
            t != NULL && !row->is_original &&
            (place == PATH_LACKS_FILES ||
             (transfer_was_complete(t) && !transfer_is_complete(t))) &&
            !pending_location_has_copy(o, row, pending_location_name(o, t)),
        .is_on_same_disk =
            t != NULL && names_place && !o->is_followed &&
            place != PATH_DISK_ABSENT &&
            place_is_on_disk_of(o->target->directory, row->directory),
        .adopts = o->adopts && row != NULL && pending_is_at_target(o, row) &&
                  (!is_further || o->attempt->err.code == 0),
        .is_older = row != NULL && o->attempt->is_listed &&
                    memcmp(row->hash, o->hash, INDEX_HASH) != 0 &&
                    (is_further || o->scope != PENDING_MAIN_COPY ||
                     row == pending_older(o)),
        .is_forbidden = row != NULL && transfer_is_forbidden(row->transfer),
        .is_partial = o->only != NULL,
        .is_followed = o->is_followed,
        .has_rule = names_place && o->all->follower != NULL &&
                    o->all->follower->has_rule(o->all->follower_arg, row),
        .updates_original =
            o->updates_original && original_is_mine(o->all->core, row),
    };
}

static void decide(struct pending_item *o, struct index_row *row,
                   enum path_verdict place, const struct group *ready)
{
    static const char *const verdicts[] = {
        [PENDING_DOWNLOAD] = "download it",
        [PENDING_LEAVE] = "it is in place already",
        [PENDING_COPY] = "make another copy",
        [PENDING_TAKE_OVER] = "make a new main copy",
        [PENDING_UPDATE] = "update the copy",
        [PENDING_REFUSE] = "refuse",
    };
    const struct pending_facts facts = gather_facts(o, row, place);
    const bool is_further = row != NULL && row->role == INDEX_FURTHER;
    enum pending_verdict verdict;

    if (is_further && !o->is_followed) {
        const bool returns =
            facts.listed != NULL && !is_outside_rules(o, row) &&
            transfer_secondary_may_return(o->all->core, row, facts.listed);

        o->attempt->claim = returns ? ITEM_CLAIM_ALWAYS : ITEM_CLAIM_NONE;
    }
    if (is_further && place == PATH_DISK_ABSENT) {
        miss_disk(o, row);
        return;
    }
    verdict = pending_decide(&facts);
    log_trace("decide", "request for %s: %s", o->name, verdicts[verdict]);
    assert(row != NULL || verdict == PENDING_DOWNLOAD ||
           verdict == PENDING_REFUSE);
    if ((verdict == PENDING_UPDATE || verdict == PENDING_LEAVE) &&
        !pending_copy_set_keep(o, row)) {
        return;
    }
    switch (verdict) {
    case PENDING_DOWNLOAD:
        if (row != NULL) {
            replace(o, row, ready);
        } else {
            fetch(o, NULL, ready);
        }
        break;
    case PENDING_UPDATE:
        update(o, row, ready);
        break;
    case PENDING_LEAVE:
        wait_for(o, row);
        break;
    case PENDING_COPY:
        /* If an older copy is at the destination, wait until `row` is complete,
         * and update the older copy then. */
        if (row->state != INDEX_INCOMPLETE || pending_older(o) == NULL) {
            copy(o, &facts, ITEM_CLAIM_NONE, ready);
        }
        break;
    case PENDING_TAKE_OVER:
        copy(o, &facts, ITEM_CLAIM_ALWAYS, ready);
        break;
    case PENDING_REFUSE:
        explain_refusal(o, &facts);
        pending_attempt_give_up(o);
        break;
    }
}

static void on_looked(void *arg, enum path_verdict place, const char *why)
{
    struct pending_item *o = pending_attempt_resume(arg);
    const struct index_row *row;

    (void)why;
    if (o == NULL) {
        return;
    }
    row = index_find(o->all->core->index, &o->attempt->look.row);
    o->attempt->look.place = place;
    o->attempt->look.was_away = row != NULL && row->is_away;
    pending_reconcile(o, NULL);
}

/* Whether the last check of the row's path is still valid. It is reused because
 * each new check could start another verification of the copy. */
static bool look_holds(const struct pending_look *l,
                       const struct index_row *row)
{
    return index_key_equal(&l->row, &row->key) && l->was_away == row->is_away;
}

/* Receives the manifest for a script's request without a destination. If it
 * names no base version, the item was shared anew, and goes to `anew_directory`
 * instead of updating the older copy. So today's dump does not replace
 * yesterday's. */
static void on_lineage(void *arg, int code, const char *text,
                       struct manifest *m)
{
    struct pending_attempt *a = arg;
    struct pending_item *o;

    a->manifest = m;
    o = pending_attempt_resume(a);
    if (o == NULL) {
        return;
    }
    if (code != 0) {
        pending_attempt_fail(o, code, text);
        return;
    }
    o->is_anew = !m->has_base;
    if (o->is_anew) {
        pending_target_unref(o->target);
        o->target = pending_target_get(&o->all->targets, o->anew_directory);
        mem_set_string(&o->file_name, NULL);
        o->is_usual = true;
    }
    pending_reconcile(o, NULL);
}

/* Whether the files at the destination may be those of `row`, which the user
 * has moved. They are not if another copy was made there, as by an interrupted
 * job.
 */
static bool may_have_moved_here(const struct pending_item *o,
                                const struct index_row *row)
{
    struct index_row here = {
        .group_id = row->group_id,
        .by = row->by,
        .name = row->name,
        .directory = o->target->directory,
        .file_name = o->file_name != NULL ? o->file_name : row->file_name};

    indexrow_copy_key(&here, here.copy);
    return place_exists(here.directory, here.file_name) &&
           item_base_load(profile_db(o->all->core->profile), here.copy, NULL) ==
               P2P_ENOENT;
}

/* Whether a command's new copy must leave the main role with a followed copy,
 * even if that is missing: the rule would update the wrong directory from then
 * on. */
static bool spares_followed_copy(const struct pending_item *o)
{
    const struct pending_set *all = o->all;
    const struct index_row *row;

    if (o->is_usual || o->is_followed || !o->attempt->is_listed) {
        return false;
    }
    row = index_main(all->core->index, &o->attempt->listing, INDEX_DOWNLOAD);
    if (row == NULL || pending_is_at_target(o, row) ||
        (!row->is_away && row == pending_attempt_held(o))) {
        return false;
    }
    return is_outside_rules(o, row) && !may_have_moved_here(o, row);
}

void pending_reconcile(struct pending_item *o, const struct group *ready)
{
    struct pending_attempt *a = o->attempt;
    struct index_row *row;

    if (!pending_replace_destination(o)) {
        return;
    }
    if (a->claim == ITEM_CLAIM_VACANT && spares_followed_copy(o)) {
        a->claim = ITEM_CLAIM_NONE;
    }
    row = prefer_update(o, find_row(o));
    if (o->anew_directory != NULL && a->manifest == NULL && a->err.code == 0 &&
        row != NULL && pending_attempt_held(o) == NULL) {
        inquiry_start(o->all->core, &a->listing, on_lineage,
                      pending_attempt_await(o, true));
    } else if (row != NULL &&
               (transfer_is_going(row->transfer) || is_locked(o, row))) {
        a->look = (struct pending_look){0};
    } else if (row == NULL || (row->transfer != NULL &&
                               transfer_is_being_created(row->transfer))) {
        decide(o, row, PATH_HERE, ready);
    } else if (!look_holds(&a->look, row)) {
        a->look.row = row->key;
        /* A follow rule's update finds the changed files itself, so it skips
         * the check of the files inside the copy. */
        path_look_if(o->all->core, row,
                     !o->is_followed || !a->is_listed ||
                         row == pending_attempt_held(o),
                     on_looked, pending_attempt_await(o, false));
    } else if (path_verdict_is_missing(a->look.place) ||
               !transfer_must_wait(o->all->core, row)) {
        decide(o, row, a->look.place, ready);
    }
}
