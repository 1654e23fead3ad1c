/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_choice.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/content.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/storage.h"
#include "engine/local/update/dedup_sources.h"
#include "engine/local/update/storage_update.h"
#include "engine/sync/transfer/transfer_missing.h"
#include "engine/sync/transfer/transfer_names.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/transfer/transfer_wait.h"
#include "util/bitfield.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

static void set_order(struct transfer *t, bool is_sequential, uint64_t request)
{
    if (!transfer_is_going(t)) {
        t->record->is_sequential = is_sequential;
        transfer_remember(t);
    }
    if (t->swarm != NULL) {
        swarm_set_sequential(t->swarm, is_sequential);
    }
    core_stir(t->core);
    transfer_when_settled(t, request, transfer_reply_row);
}

void transfer_choice_in_order(struct transfer *t, uint64_t request)
{
    set_order(t, true, request);
}

void transfer_choice_any_order(struct transfer *t, uint64_t request)
{
    set_order(t, false, request);
}

bool transfer_choice_add(struct transfer *t, const struct bitfield *files)
{
    const struct item_record *r = t->record;
    const bool is_chosen =
        r->chosen == NULL ||
        bitfield_next_missing(r->chosen, files, 0) == BITFIELD_NONE;

    if (transfer_is_lost(t) && r->complete && !t->is_emptied) {
        return false;
    }
    if (is_chosen && !t->is_reopening && !(t->lacks_files && r->complete)) {
        return false;
    }
    if (t->more == NULL) {
        t->more = bitfield_new(bitfield_size(files));
        t->mode = r->complete ? ITEM_FETCH : r->mode;
    }
    choice_add(t->more, files);
    return true;
}

bool transfer_choice_is_filter_only(const struct transfer *t)
{
    return selection_is_filter(t->record->filter) &&
           !selection_has(t->record->filter, SELECT_GET, NULL);
}

bool transfer_choice_leaves_out(const struct transfer *t)
{
    const struct item_record *r = t->record;
    struct file_selection *visible = NULL;
    struct bitfield *files;
    bool leaves_out;

    if (!selection_withholds(r->filter) || r->chosen == NULL) {
        return transfer_is_partial(t);
    }
    selection_add(&visible, SELECT_NO_HIDDEN, SELECT_EVERYTHING);
    files = selection_files(visible, r->manifest);
    leaves_out = bitfield_next_missing(r->chosen, files, 0) != BITFIELD_NONE;
    bitfield_free(files);
    selection_clear(&visible);
    return leaves_out;
}

bool transfer_choice_is_awaited(const struct transfer *t)
{
    return t != NULL && transfer_has_command(t);
}

bool transfer_choice_is_look(const struct transfer *t)
{
    const struct item_record *r = t->record;

    return !selection_has(r->filter, SELECT_EXCLUDE, NULL) &&
           !selection_has(r->filter, SELECT_ONLY, NULL) &&
           selection_names_only_files(r->filter, r->manifest);
}

void transfer_choice_note_consent(struct transfer *t)
{
    t->record->lacks_consent = t->row->lacks_consent = false;
    transfer_remember(t);
}

struct file_selection *transfer_choice_filter(const struct transfer *t)
{
    return selection_merge(t->record->filter, t->filter_changes);
}

/* Whether a rule's words select files that the copy has not chosen, as after an
 * upgrade that makes them ignore case. */
static bool lacks_selected(const struct item_record *r,
                           const struct file_selection *changes)
{
    struct bitfield *files;
    bool lacks;

    if (r->chosen == NULL || !selection_has(changes, SELECT_ONLY, NULL) ||
        !selection_has(r->filter, SELECT_ONLY, NULL)) {
        return false;
    }
    files = selection_files(r->filter, r->manifest);
    lacks = bitfield_next_missing(r->chosen, files, 0) != BITFIELD_NONE;
    bitfield_free(files);
    return lacks;
}

bool transfer_choice_change_filter(struct transfer *t,
                                   const struct file_selection *changes)
{
    struct file_selection *before = transfer_choice_filter(t),
                          *after = selection_merge(before, changes);
    const bool selects_other =
        !selection_equal(before, after) || lacks_selected(t->record, changes);
    const bool differs = selects_other && t->record->manifest->is_directory &&
                         !transfer_is_going(t);

    if (differs) {
        selection_append(&t->filter_changes, changes);
        transfer_choice_renew(t, t->more != NULL       ? t->mode
                                 : t->record->complete ? ITEM_FOLLOW
                                                       : t->record->mode);
    }
    selection_clear(&before);
    selection_clear(&after);
    return differs;
}

/* Whether a shell still waits for it; a killed one leaves its command behind.
 */
static bool has_attached_waiter(const struct transfer *t)
{
    const struct waiting *w = STAILQ_FIRST(&t->waiters[GOAL_COMPLETE]);

    while (w != NULL &&
           (w->request == 0 || core_is_of_screen(t->core, w->request) ||
            (w->request >> COMMAND_FRONT_SHIFT != 0 &&
             core_front(t->core, w->request) == NULL))) {
        w = STAILQ_NEXT(w, link);
    }
    return w != NULL;
}

bool transfer_choice_is_abandoned(const struct transfer *t, bool is_interrupted)
{
    struct item_record *base = NULL;
    struct swarm_stats stats = {0};
    bool is;

    if (t->swarm != NULL) {
        swarm_get_stats(t->swarm, &stats);
    }
    is = (is_interrupted || t->row->is_paused ||
          stats.reason == SWARM_REASON_DISK_FULL ||
          stats.reason == SWARM_REASON_QUOTA) &&
         t->content != NULL && !t->record->complete && !transfer_is_going(t) &&
         !has_attached_waiter(t);
    if (is && item_base_load(profile_db(t->core->profile), t->record->copy,
                             &base) == 0) {
        is = !base->complete;
        item_record_free(base);
    }
    return is;
}

bool transfer_choice_gives_way(const struct transfer *t)
{
    return t->gives_way;
}

void transfer_choice_give_way(struct transfer *t)
{
    t->gives_way = true;
}

bool transfer_choice_narrow(struct transfer *t, const struct bitfield *files)
{
    struct item_record *r = t->record;
    struct bitfield *rest = bitfield_new((uint32_t)r->manifest->file_count);
    bool drops = false;

    for (uint32_t i = 0; i < r->manifest->file_count; i++) {
        const struct manifest_file *f = &r->manifest->files[i];

        if ((files != NULL && bitfield_test(files, i)) ||
            (f->size > 0 && choice_is_whole(f, content_verified(t->content)))) {
            (void)bitfield_set(rest, i);
        } else {
            drops |= choice_has(r->chosen, i);
        }
    }
    bitfield_free(drops ? r->chosen : rest);
    if (drops) {
        r->chosen = rest;
        selection_drop(&r->filter, SELECT_GET, NULL);
        selection_add(&r->filter, SELECT_GET, SELECT_NOTHING);
    }
    if (drops && files != NULL) {
        transfer_choice_renew(t, r->mode);
    }
    return drops;
}

static bool is_of_item(const struct index_row *row, const struct transfer *t)
{
    return row != t->row && !transfer_is_going(row->transfer) &&
           strcmp(row->name, t->row->name) == 0 &&
           strcmp(row->by, t->row->by) == 0 &&
           strcmp(row->group_id, t->row->group_id) == 0;
}

/* The row of another version of this copy. */
static struct index_row *find_previous(const struct transfer *t)
{
    struct index_row *row = NULL;

    do {
        row = index_named_copy(t->core->index, t->row->name, row);
    } while (row != NULL &&
             (!is_of_item(row, t) || row->pending != NULL ||
              !index_is_at(row, t->row->directory, t->row->file_name) ||
              (row->is_original && !t->record->is_original)));
    return row;
}

/* `next` is taken, and so is `asked`. */
static void open_as(struct transfer *t, struct item_record *next,
                    const struct item_record *previous, struct bitfield *asked,
                    filejob_opened_cb on_opened)
{
    struct filejob_wish w = {
        .previous = previous != NULL ? item_record_copy(previous) : NULL,
        .asked = asked,
        .needs_staging = t->row->role == INDEX_FURTHER &&
                         !transfer_is_awaited(t, GOAL_COMPLETE)};

    next->role = (enum index_role)t->row->role;
    transfer_fill_wish(t, next, &w);
    t->jobs++;
    dedup_sources_open_download(t->core->dedup_sources, t->core->port,
                                profile_db(t->core->profile), next, &w,
                                on_opened, t);
}

void transfer_choice_open(struct transfer *t, filejob_opened_cb on_opened)
{
    const struct index_row *row =
        t->record->entry != ITEM_ENTER_WHOLE ? find_previous(t) : NULL;
    const struct item_record *previous = t->origin == FILEJOB_DISK ? t->record
                                         : row != NULL && row->transfer != NULL
                                             ? row->transfer->record
                                             : NULL;

    t->is_update |= previous != NULL && previous != t->record;
    open_as(t, item_record_copy(t->record), previous, NULL, on_opened);
}

/* Its own record stays as it is until the opening has succeeded. */
void transfer_choice_reopen(struct transfer *t, filejob_opened_cb on_opened)
{
    struct item_record *next;
    struct bitfield *asked = t->more;

    t->more = NULL;
    t->is_reopening = true;
    next = item_record_copy(t->record);
    selection_clear(&next->filter);
    next->filter = t->filter_changes;
    t->filter_changes = NULL;
    if (next->chosen != NULL) {
        choice_add(next->chosen, asked);
    }
    if (!next->complete || t->mode != ITEM_FETCH) {
        bitfield_free(asked);
        asked = NULL;
    }
    item_record_unfinish(next, t->mode);
    open_as(t, next, t->record, asked, on_opened);
}

void transfer_choice_opened(struct transfer *t,
                            const struct filejob_opened *result)
{
    if (t->record->manifest->is_directory) {
        t->sum = choice_tally_new();
    }
    if (result->record == NULL) {
        return;
    }
    t->is_update = storage_is_update(result->storage);
    transfer_tell_own_files(t->core, t->record, content_storage(t->content));
}

static void tell_further(const struct transfer *t)
{
    const struct item_record *r = t->record;

    /* Orders without a command are told together. */
    if (!transfer_is_awaited(t, GOAL_COMPLETE) ||
        (transfer_has_command(t) && transfer_find_source(t) == NULL)) {
        core_notice(t->core, NOTICE_DONE, r->group, r->name,
                    _("%s is up to date in %s/%s; that is a secondary copy, "
                      "which changes only when you name it"),
                    r->name, r->directory, r->file_name);
    }
}

void transfer_choice_finish(struct transfer *t)
{
    const struct item_record *r = t->record;

    if (t->row->role == INDEX_FURTHER) {
        tell_further(t);
    } else if (transfer_is_partial(t)) {
        core_notice(t->core, NOTICE_DONE, r->group, r->name,
                    _("%s: %u of %zu files are downloaded: %s/%s"), r->name,
                    (unsigned)bitfield_count(r->chosen),
                    r->manifest->file_count, r->directory, r->file_name);
    } else if (!transfer_is_awaited(t, GOAL_COMPLETE) ||
               transfer_has_command(t)) {
        /* Orders without a command are told together. */
        if (t->is_update) {
            core_notice(t->core, NOTICE_DONE, r->group, r->name,
                        _("%s is up to date: %s/%s"), r->name, r->directory,
                        r->file_name);
        } else {
            core_notice(t->core, NOTICE_DONE, r->group, r->name,
                        _("Saved %s/%s"), r->directory, r->file_name);
        }
    }
    transfer_names_tell(t);
}

void transfer_choice_renew(struct transfer *t, enum item_mode mode)
{
    t->mode = mode;
    if (t->more == NULL) {
        t->more = bitfield_new((uint32_t)t->record->manifest->file_count);
    }
}

/* Moved files were not among the verified, and the user's own are not. */
static void take_placed(struct transfer *t, const struct bitfield *placed)
{
    const struct item_record *r = t->record;
    struct bitfield *verified = content_verified(t->content);

    for (uint32_t i = 0; i < r->manifest->file_count; i++) {
        bool is_placed = bitfield_test(placed, i);

        choice_put_pieces(&r->manifest->files[i], verified, is_placed);
        t->is_damaged |= !is_placed && choice_has(r->chosen, i) &&
                         r->manifest->files[i].size > 0;
    }
    t->is_damaged |= transfer_missing_count_grown(t) > 0;
}

bool transfer_choice_applied(struct transfer *t)
{
    const struct item_record *r = t->record;
    struct storage *s = content_storage(t->content);

    if (storage_update_is_done(s)) {
        t->renewals = 0;
        if (storage_placed(s) != NULL) {
            take_placed(t, storage_placed(s));
        }
        return true;
    }
    transfer_choice_renew(t, r->mode);
    if (++t->renewals % RENEWALS_MAX == 0 &&
        (transfer_is_in(t, STAGE_LOADING) || transfer_is_in(t, STAGE_QUEUED))) {
        transfer_move(t, STAGE_FAILED,
                      _("another program keeps changing its files; end it, "
                        "then 'resume'"));
        core_notice(t->core, NOTICE_ERROR, r->group, r->name, "%s: %s", r->name,
                    t->reason);
        transfer_refuse_waiters(t, GOAL_COMPLETE, P2P_EVERIFY, t->reason);
    }
    return false;
}
