/* SPDX-License-Identifier: MIT */
/* transfer_remove: removes a transfer, with or without its data. Most functions
 * are declared in transfer.h and transfer_internal.h. */
#include "config.h"

#include <assert.h>
#include <stdlib.h>

#include "engine/core/diary/receipt.h"
#include "engine/core/state/core.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/content.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/trash/trash.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_events.h"
#include "engine/sync/transfer/transfer_internal.h"
#include "engine/sync/transfer/transfer_secondary.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/transfer/transfer_wait.h"
#include "msgq/status.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/units.h"

void transfer_drop(struct transfer *t)
{
    assert(t->jobs == 0 || t->core->is_stopping);
    transfer_tell_opened(t->on_open); /* only when the engine ends */
    transfer_check_end(t);
    transfer_refuse_all(t, P2P_ECANCELED, _("stopped"));
    swarm_free(t->swarm);
    swarm_free(t->ending);
    if (t->content != NULL) {
        t->record->manifest = NULL; /* freed with the content */
    }
    content_unref(t->content);
    item_record_free(t->record);
    bitfield_free(t->known);
    receipt_free(t->receipt);
    bitfield_free(t->more);
    selection_clear(&t->filter_changes);
    timer_free(t->report);
    timer_free(t->stall.timer);
    free(t->stall.advice);
    timer_free(t->recheck.timer);
    choice_tally_free(t->sum);
    free(t->last_copy.bin);
    free(t->reason);
    free(t->unreadable);
    free(t);
}

/* Whether it is a new copy whose first opening has failed. Nothing of it is
 * stored, and a record under its key belongs to another row. */
static bool was_never_stored(const struct transfer *t)
{
    return t->content == NULL && t->origin != FILEJOB_DISK;
}

/* Free the transfer, and have its row removed. */
static void transfer_forget(struct transfer *t)
{
    struct index_row *row = t->row;
    struct core *c = t->core;
    const bool was_update =
        !t->record->complete && !was_never_stored(t) &&
        (row->role == INDEX_MAIN || t->data != TRANSFER_DATA_STAYS);

    transfer_forget_group_wait(t);
    transfer_drop(t);
    index_set_transfer(c->index, row, NULL);
    if (c->pool->events != NULL) {
        c->pool->events->on_removed(c, row, was_update);
    }
}

/* Say what became of the files that were meant for the trash; free(). */
static char *describe_trashed(const struct transfer *t, const char *name,
                              bool is_last)
{
    const enum lastcopy_outcome outcome = t->last_copy.outcome;
    char *path = mem_join(t->record->directory, t->record->file_name);
    char *remedy =
        status_inline(status_command("trash", "--empty", path, "--all", NULL));
    char size[UNITS_TEXT], *text;

    (void)units_size(t->last_copy.bytes, size);
    if (outcome == LASTCOPY_DELETED) {
        text = mem_printf(
            _("%s is deleted for good, since the trash had no room"), name);
    } else if (outcome == LASTCOPY_EDITS_STAY) {
        text = mem_printf(_("%s is deleted for good, since the trash had no "
                            "room; your unpublished edits stay in %s"),
                          name, path);
    } else if (outcome == LASTCOPY_EDITS && !is_last) {
        text = mem_printf(_("%s is removed. Your unpublished edits stay in the "
                            "trash; %s deletes them for good"),
                          name, remedy);
    } else if (outcome == LASTCOPY_EDITS) {
        text = mem_printf(
            ngettext(
                "%s is removed. No other computer has confirmed a copy, "
                "so its files (%s) stay in the trash for %d day, and your "
                "unpublished edits stay there without a limit; %s deletes "
                "both for good",
                "%s is removed. No other computer has confirmed a copy, "
                "so its files (%s) stay in the trash for %d days, and your "
                "unpublished edits stay there without a limit; %s deletes "
                "both for good",
                TRASH_LAST_COPY_DAYS),
            name, size, TRASH_LAST_COPY_DAYS, remedy);
    } else {
        text = mem_printf(
            ngettext("%s is removed. No other computer has confirmed a copy, "
                     "so it stays in the trash for %d day (%s); %s deletes it "
                     "for good, with its older files",
                     "%s is removed. No other computer has confirmed a copy, "
                     "so it stays in the trash for %d days (%s); %s deletes it "
                     "for good, with its older files",
                     TRASH_LAST_COPY_DAYS),
            name, TRASH_LAST_COPY_DAYS, size, remedy);
    }
    free(remedy);
    free(path);
    return text;
}

/* Returns the answer to the remove command, for free(), or NULL. `changed`
 * describes locally changed files that were kept, or is NULL. `is_last`: the
 * version stays in the trash as a last copy. */
static char *describe_removal(const struct transfer *t, const char *changed,
                              bool is_last)
{
    const struct item_record *r = t->record;
    const enum lastcopy_outcome outcome = t->last_copy.outcome;
    const bool leaves_nothing =
        outcome == LASTCOPY_NONE || (outcome == LASTCOPY_TRASHED && !is_last);
    char *name = t->row->role == INDEX_FURTHER &&
                         t->data == TRANSFER_DATA_GOES && !t->is_update
                     ? mem_join(r->directory, r->file_name)
                     : spelling_shown(r->name);
    char *text = NULL;

    if (t->is_update || (r->is_adopted && !r->complete)) {
        text =
            mem_printf(_("the update of %s is ended; what is in %s/%s stays"),
                       name, r->directory, r->file_name);
    } else if (!leaves_nothing) {
        char *fate = describe_trashed(t, name, is_last);

        text = changed != NULL
                   ? mem_printf(_("%s. What has changed on disk stays: %s"),
                                fate, changed)
                   : mem_strdup(fate);
        free(fate);
    } else if (t->data == TRANSFER_DATA_GOES && changed != NULL) {
        text = mem_printf(
            _("%s is removed, but what has changed on disk stays: %s"), name,
            changed);
    } else if (t->data == TRANSFER_DATA_GOES) {
        text = mem_printf(_("%s is removed; 'undo' brings it back within 10 "
                            "minutes"),
                          name);
    } else if (t->data == TRANSFER_DATA_KEPT && !r->is_original &&
               r->is_adopted && !r->is_shared) {
        text =
            mem_printf(_("%s is forgotten; %s/%s stays: it was there before"),
                       name, r->directory, r->file_name);
    } else if (t->data == TRANSFER_DATA_KEPT) {
        text = mem_printf(_("%s is forgotten; %s/%s stays: it was shared from "
                            "there"),
                          name, r->directory, r->file_name);
    }
    free(name);
    return text;
}

/* The row goes first, so that this computer can confirm nobody else's removal
 * once it has asked. */
static void hand_over_trashed(struct transfer *t, const char *changed)
{
    const transfer_trashed_cb on_trashed = t->on_trashed;
    struct core *c = t->core;
    const struct trashed_copy copy = {
        .request = t->remove_request,
        .key = t->row->key,
        .group = mem_strdup(t->row->group),
        .name = mem_strdup(t->row->name),
        .bin = mem_strdup(t->last_copy.bin),
        .text_if_confirmed = describe_removal(t, changed, false),
        .text_otherwise = describe_removal(t, changed, true)};

    transfer_forget(t);
    on_trashed(c, &copy);
    free(copy.group);
    free(copy.name);
    free(copy.bin);
    free(copy.text_if_confirmed);
    free(copy.text_otherwise);
}

static void end_removal(struct transfer *t, const char *changed)
{
    const bool has_trashed_version = t->last_copy.bin != NULL;
    char *text;

    if (has_trashed_version && t->on_trashed != NULL) {
        hand_over_trashed(t, changed);
        return;
    }
    text = describe_removal(t, changed, has_trashed_version);
    core_reply(t->core, t->remove_request, 0, text);
    free(text);
    transfer_forget(t);
}

/* Report a failed removal. One that has no request, such as those of `clear` or
 * of the engine itself, gets a warning instead of a reply. */
static void refuse_removal(struct transfer *t, int code, const char *why)
{
    if (t->remove_request == 0) {
        core_warn(t->core, 0, "not_stored", t->record->group,
                  _("%s is back at the next start: %s"), t->record->name, why);
    }
    core_reply(t->core, t->remove_request, code, why);
}

static void on_forgotten(void *arg, int code, const char *why)
{
    struct transfer *t = arg;

    t->jobs--;
    transfer_tell_own_files(t->core, t->record, content_storage(t->content));
    if (code == 0) {
        end_removal(t, why);
        return;
    }
    refuse_removal(t, code, why);
    /* The item is still stored on disk, so it stays in the list. */
    t->remove_request = 0;
    t->on_trashed = NULL;
    t->last_copy = (struct lastcopy_order){0};
    core_notice(t->core, NOTICE_ERROR, t->record->group, t->record->name,
                "%s: %s", t->record->name, why);
    transfer_move(t, STAGE_FAILED, why);
    if (t->core->on_restored != NULL) {
        t->core->on_restored(t->core, t->row);
    }
    transfer_tell_failed(t);
}

void transfer_finish_removal(struct transfer *t)
{
    transfer_move(t, STAGE_FORGETTING, NULL);
    if (was_never_stored(t)) {
        core_reply(t->core, t->remove_request, 0, NULL);
        transfer_forget(t);
        return;
    }
    if (t->content == NULL) { /* its files could not be opened */
        item_forget_row(profile_db(t->core->profile), t->row->key);
        core_reply(
            t->core, t->remove_request, 0,
            t->data == TRANSFER_DATA_STAYS
                ? NULL
                : _("it is forgotten; its files are unavailable, so nothing is "
                    "deleted"));
        transfer_forget(t);
        return;
    }
    if (t->is_update && t->record->complete) {
        /* The update has completed meanwhile, and only its temporary files were
         * meant to be deleted. */
        t->data = TRANSFER_DATA_KEPT;
    }
    t->jobs++;
    filejob_forget(t->core->port, t->content, t->record,
                   t->data == TRANSFER_DATA_FINISHED ? FILEJOB_REMOVE_UNFINISHED
                   : t->data != TRANSFER_DATA_GOES   ? FILEJOB_REMOVE_NOTHING
                   : t->is_update                    ? FILEJOB_REMOVE_STAGING
                                                     : FILEJOB_REMOVE_OURS,
                   (struct filejob_taker){lastcopy_remove, &t->last_copy},
                   on_forgotten, t);
}

static void remove_as(struct transfer *t, enum transfer_data data,
                      uint64_t request)
{
    if (transfer_is_going(t)) {
        core_reply(t->core, request, P2P_EBUSY, _("it is being removed"));
        return;
    }
    t->data = data;
    t->remove_request = request;
    transfer_refuse_all(t, P2P_ECANCELED, _("it was removed"));
    transfer_check_end(t);
    transfer_release(t);
    transfer_move(t, STAGE_REMOVING, NULL);
    transfer_touch(t);
}

void transfer_remove(struct transfer *t, uint64_t request)
{
    remove_as(t, TRANSFER_DATA_STAYS, request);
}

void transfer_give_up(struct transfer *t)
{
    remove_as(t, TRANSFER_DATA_KEPT, 0);
}

void transfer_discard(struct transfer *t)
{
    remove_as(t, TRANSFER_DATA_FINISHED, 0);
}

/* Whether another item is shared from, or downloaded to, the same path. A
 * running share has no row yet, so its lock is checked too. */
static bool is_used_by_other(const struct transfer *t)
{
    const struct index_row *o = NULL;

    while ((o = index_at_copy(t->core->index, t->record->directory,
                              t->record->file_name, o)) != NULL) {
        if (o != t->row && !transfer_is_going(o->transfer)) {
            return true;
        }
    }
    return transfer_find_locks(t).is_shared;
}

/* Whether `o` lies inside `place`, the path of `row`, or is a folder that
 * contains it. A folder that is shared to the download's own group does not
 * count, since it leaves that download out. */
static bool is_nested(const struct index_row *o, const struct index_row *row,
                      const char *place)
{
    char *top = row->state >= INDEX_COMPLETE && o->is_directory &&
                        strcmp(o->group, row->group) != 0
                    ? mem_join(o->directory, o->file_name)
                    : NULL;
    bool is = mounts_is_below(o->directory, place) ||
              (top != NULL && mounts_is_below(place, top));

    free(top);
    return is;
}

/* Whether the user shares something inside this copy, or a folder that contains
 * it. */
static bool is_in_original(const struct transfer *t)
{
    char *place = mem_join(t->record->directory, t->record->file_name);
    const struct index_row *o;
    size_t cursor = 0;

    do {
        o = index_next_copy(t->core->index, NULL, &cursor);
    } while (o != NULL && !((o->is_original || o->is_shared) &&
                            is_nested(o, t->row, place)));
    free(place);
    return o != NULL;
}

void transfer_remove_data(struct transfer *t, bool with_original,
                          uint64_t request, transfer_trashed_cb on_trashed)
{
    bool keeps = !with_original && !t->is_update &&
                 (t->record->is_original ||
                  (t->record->is_adopted && t->record->complete) ||
                  is_used_by_other(t) || is_in_original(t));

    if (!transfer_is_going(t)) {
        t->last_copy.may_delete = with_original;
        t->on_trashed = on_trashed;
    }
    remove_as(t, keeps ? TRANSFER_DATA_KEPT : TRANSFER_DATA_GOES, request);
}
