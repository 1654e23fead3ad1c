/* SPDX-License-Identifier: MIT */
/* transfer_remove: removes a transfer, with or without its data. The functions
 * are declared in transfer.h and transfer_internal.h. */
#include "config.h"

#include <assert.h>
#include <stdlib.h>

#include "engine/core/diary/receipt.h"
#include "engine/core/state/copylock.h"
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
    free(t->reason);
    free(t->unreadable);
    free(t);
}

void transfer_unlist(struct core *c, struct index_row *row, bool was_update)
{
    const struct index_key key = row->key;
    const enum index_role role = row->role;
    index_remove(c->index, row);
    copylocks_wake(c->pool->locks);
    if (was_update && c->pool->restore != NULL) {
        c->pool->restore(c, key, role);
    }
}

/* Whether it is a new copy whose first opening has failed. Nothing of it is
 * stored, and a record under its key belongs to another row. */
static bool was_never_stored(const struct transfer *t)
{
    return t->content == NULL && t->origin != FILEJOB_DISK;
}

/* Free the transfer and remove its row from the index. */
static void transfer_forget(struct transfer *t)
{
    struct index_row *row = t->row;
    struct core *c = t->core;
    const bool was_update =
        !t->record->complete && !was_never_stored(t) &&
        (row->role == INDEX_MAIN || t->data != TRANSFER_DATA_STAYS);

    transfer_forget_group_wait(t);
    transfer_drop(t);
    transfer_unlist(c, row, was_update);
}

/* Say what became of files that may exist nowhere else; free(). */
static char *describe_last_copy(const struct transfer *t, const char *name)
{
    const enum lastcopy_outcome outcome = t->last_copy.outcome;
    char *path = mem_join(t->record->directory, t->record->file_name);
    char *remedy =
        status_inline(status_command("trash", "--empty", path, "--all", NULL));
    char *text;

    switch (outcome) {
    case LASTCOPY_EDITS:
        text = t->last_copy.has_other_copy
                   ? mem_printf(
                         _("%s is removed. Your unpublished edits stay in the "
                           "trash; %s deletes them for good"),
                         name, remedy)
                   : mem_printf(
                         ngettext("%s is removed. No other computer is known "
                                  "to have it, so it stays in the trash for %d "
                                  "day, and your unpublished edits stay there "
                                  "without a limit; %s deletes both for good",
                                  "%s is removed. No other computer is known "
                                  "to have it, so it stays in the trash for %d "
                                  "days, and your unpublished edits stay there "
                                  "without a limit; %s deletes both for good",
                                  TRASH_LAST_COPY_DAYS),
                         name, TRASH_LAST_COPY_DAYS, remedy);
        break;
    case LASTCOPY_DELETED:
        text = mem_printf(
            _("%s is deleted for good, since the trash had no room"), name);
        break;
    case LASTCOPY_EDITS_STAY:
        text = mem_printf(_("%s is deleted for good, since the trash had no "
                            "room; your unpublished edits stay in %s"),
                          name, path);
        break;
    default:
        text = mem_printf(
            ngettext(
                "%s is removed. No other computer is known to have it, so it "
                "stays in the trash for %d day; %s deletes it for good, "
                "with its older files",
                "%s is removed. No other computer is known to have it, so it "
                "stays in the trash for %d days; %s deletes it for good, "
                "with its older files",
                TRASH_LAST_COPY_DAYS),
            name, TRASH_LAST_COPY_DAYS, remedy);
    }
    free(remedy);
    free(path);
    return text;
}

/* Answer the remove command with what became of the data. `changed` describes
 * locally changed files that were kept, or is NULL. */
static void tell_removed(struct transfer *t, const char *changed)
{
    const struct item_record *r = t->record;
    char *name = t->row->role == INDEX_FURTHER &&
                         t->data == TRANSFER_DATA_GOES && !t->is_update
                     ? mem_join(r->directory, r->file_name)
                     : spelling_shown(r->name);
    char *text = NULL;

    if (t->is_update || (r->is_adopted && !r->complete)) {
        text =
            mem_printf(_("the update of %s is ended; what is in %s/%s stays"),
                       name, r->directory, r->file_name);
    } else if (t->last_copy.outcome != LASTCOPY_NONE) {
        char *fate = describe_last_copy(t, name);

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
    core_reply(t->core, t->remove_request, 0, text);
    free(name);
    free(text);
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
        tell_removed(t, why);
        transfer_forget(t);
        return;
    }
    refuse_removal(t, code, why);
    /* The item is still stored on disk, so it stays in the list. */
    t->remove_request = 0;
    t->last_copy = (struct lastcopy_order){0};
    core_notice(t->core, NOTICE_ERROR, t->record->group, t->record->name,
                "%s: %s", t->record->name, why);
    transfer_move(t, STAGE_FAILED, why);
    transfer_secondary_assign(
        t->core, (struct role_change){t->row->name, t->row, false, 0});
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
    return copylocks_holder(t->core->pool->locks, t->row->copy,
                            COPYLOCK_SHARING) != NULL;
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
                          uint64_t request)
{
    bool keeps = !with_original && !t->is_update &&
                 (t->record->is_original ||
                  (t->record->is_adopted && t->record->complete) ||
                  is_used_by_other(t) || is_in_original(t));

    if (!transfer_is_going(t)) {
        t->last_copy.may_delete = with_original;
    }
    remove_as(t, keeps ? TRANSFER_DATA_KEPT : TRANSFER_DATA_GOES, request);
}

void transfer_delay_removal(struct transfer *t)
{
    t->jobs++;
}

void transfer_continue_removal(struct transfer *t, bool has_other_copy)
{
    t->jobs--;
    t->last_copy.has_other_copy = has_other_copy;
    transfer_touch(t);
}
