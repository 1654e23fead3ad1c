/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/transfer/transfer_choice.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/core.h"
#include "engine/disk/layout.h"
#include "engine/index/index.h"
#include "engine/store/choice.h"
#include "engine/store/content.h"
#include "engine/store/item.h"
#include "engine/store/storage_choice.h"
#include "engine/tracker/profile.h"
#include "engine/transfer/transfer_missing.h"
#include "engine/transfer/transfer_names.h"
#include "engine/transfer/transfer_stage.h"
#include "engine/transfer/transfer_view.h"
#include "engine/transfer/transfer_wait.h"
#include "engine/update/storage_update.h"
#include "util/bitfield.h"
#include "util/intl.h"
#include "util/mem.h"

static void set_order(struct transfer *t, bool is_sequential, uint64_t request)
{
    if (transfer_is_in(t, STAGE_OPENING)) { /* a worker has the record */
        transfer_postpone(t, request,
                          is_sequential ? transfer_choice_in_order
                                        : transfer_choice_any_order);
        return;
    }
    if (t->content != NULL && !transfer_is_going(t)) {
        t->record->is_sequential = is_sequential;
        transfer_remember(t);
    }
    if (t->swarm != NULL) {
        swarm_set_sequential(t->swarm, is_sequential);
    }
    core_stir(t->core);
    transfer_reply_row(t, request);
}

void transfer_choice_in_order(struct transfer *t, uint64_t request)
{
    set_order(t, true, request);
}

void transfer_choice_any_order(struct transfer *t, uint64_t request)
{
    set_order(t, false, request);
}

/* What was complete is looked at again: a file may have been deleted since. */
bool transfer_choice_add(struct transfer *t, const struct bitfield *files)
{
    const struct item_record *r = t->record;
    bool is_settling = t->asked != NULL; /* such files leave the choice now */

    if (r->chosen == NULL ||
        (transfer_is_lost(t) && r->complete && !t->is_emptied) ||
        (!r->complete && !is_settling &&
         bitfield_next_missing(r->chosen, files, 0) == BITFIELD_NONE)) {
        return false;
    }
    if (t->more == NULL) {
        t->more = bitfield_new(bitfield_size(files));
    }
    choice_add(t->more, files);
    return true;
}

void transfer_choice_reopen(struct transfer *t, filejob_opened_cb on_opened)
{
    struct item_record *r = t->record;
    bool was_complete = r->complete;
    struct bitfield *before;

    if (!transfer_is_lost(t)) {
        transfer_withdraw(t);
        transfer_end_swarm(t);
        transfer_move(t, STAGE_QUEUED, NULL);
    }
    if (t->ending != NULL || t->jobs > 0) {
        return;
    }
    transfer_move(t, STAGE_OPENING, NULL);
    transfer_close_files(t);
    t->asked = t->more;
    t->more = NULL;
    before = choice_copy(r->chosen);
    if (r->chosen != NULL) {
        choice_add(r->chosen, t->asked);
    }
    r->complete = false;
    r->wish = ITEM_RUN;
    t->jobs++;
    if (r->has_base) {
        bitfield_free(before);
        filejob_open_update(t->core->port, profile_db(t->core->profile), r,
                            FILEJOB_DISK, storage_update_open, on_opened, t);
        return;
    }
    filejob_reopen(t->core->port, profile_db(t->core->profile), r,
                   was_complete ? t->asked : NULL, before, on_opened, t);
}

/* The other files are downloaded all the same; if all were asked for, the
 * refusal waits for them. */
static void tell_in_the_way(struct transfer *t)
{
    const struct item_record *r = t->record;
    uint32_t file = bitfield_next_missing(r->chosen, t->asked, 0);
    struct err e = {0};

    mem_set_string(&t->obstacle, NULL); /* it may have been moved away */
    if (file != BITFIELD_NONE) {
        err_set(&e, t->is_repairing ? P2P_EVERIFY : P2P_EEXIST,
                _("%s/%s/%s is another file, and stays; move it away to "
                  "download this one"),
                r->directory, r->file_name,
                layout_file(r->layout, r->manifest, file));
        if (!bitfield_is_full(t->asked)) {
            transfer_answer_waiters(t, e.code, e.text);
            return;
        }
        core_notice(t->core, NOTICE_WARNING, r->group, r->name, "%s", e.text);
        t->obstacle = mem_strdup(e.text);
    }
}

static void tell_of_own_files(struct transfer *t)
{
    const struct item_record *r = t->record;
    char *notice = storage_update_take_notice(content_storage(t->content));

    if (notice != NULL) {
        core_notice(t->core, NOTICE_WARNING, r->group, r->name, "%s", notice);
        free(notice);
    }
}

void transfer_choice_opened(struct transfer *t,
                            const struct filejob_opened *result)
{
    struct item_record *r = t->record;

    item_record_free(r->skipped);
    r->skipped = NULL;
    tell_of_own_files(t);
    if (r->manifest->is_directory) {
        t->sum = choice_tally_new();
    }
    if (t->origin == FILEJOB_DOWNLOAD && t->asked == NULL &&
        r->chosen != NULL && !r->has_base) {
        t->asked = bitfield_new(bitfield_size(r->chosen)); /* begun earlier */
        bitfield_set_all(t->asked);
    }
    if (result->was_there) {
        bitfield_free(r->chosen);
        bitfield_free(t->more);
        r->chosen = NULL;
        t->more = NULL;
    } else if (result->refusal.code != 0) {
        core_notice(t->core, NOTICE_ERROR, r->group, r->name, "%s: %s", r->name,
                    result->refusal.text);
        transfer_answer_waiters(t, result->refusal.code, result->refusal.text);
    } else if (t->asked != NULL && !r->has_base) {
        tell_in_the_way(t);
    }
    bitfield_free(t->asked);
    t->asked = NULL;
}

void transfer_choice_finish(struct transfer *t)
{
    struct item_record *r = t->record;

    /* They were about an earlier choice, and go together: stamps alone would
     * vouch for files that did not fit. */
    free(r->stamps);
    bitfield_free(r->good);
    r->stamps = NULL;
    r->good = NULL;
    if (transfer_is_partial(t)) {
        core_notice(t->core, NOTICE_DONE, r->group, r->name,
                    _("%s: %u of %zu files are here: %s/%s"), r->name,
                    (unsigned)bitfield_count(r->chosen),
                    r->manifest->file_count, r->directory, r->file_name);
    } else if (STAILQ_EMPTY(&t->waiters) || transfer_has_command(t)) {
        /* Orders without a command are told together. */
        core_notice(t->core, NOTICE_DONE, r->group, r->name,
                    r->has_base ? _("%s is up to date: %s/%s")
                                : _("%s is verified: %s/%s"),
                    r->name, r->directory, r->file_name);
    }
    transfer_names_tell(t);
}

bool transfer_choice_unblock(struct transfer *t)
{
    const struct item_record *r = t->record;
    struct bitfield *back;
    bool are_all_back = true;

    if (!transfer_has_blocked(t)) {
        return true;
    }
    if (r->wish != ITEM_RUN) { /* a new choice would share it again */
        return false;
    }
    back = bitfield_new(bitfield_size(r->blocked));
    for (uint32_t i = 0; i < r->manifest->file_count; i++) {
        const struct manifest_file *f = &r->manifest->files[i];

        if (!transfer_is_blocked(t, i)) {
            continue;
        }
        if (f->size > 0 && choice_is_whole(f, content_verified(t->content))) {
            (void)bitfield_set(back, i);
        } else {
            are_all_back = false;
        }
    }
    if (bitfield_count(back) > 0) {
        (void)transfer_choice_add(t, back);
    }
    bitfield_free(back);
    return are_all_back;
}

/* ---- Updates ------------------------------------------------------------ */

void transfer_choice_renew(struct transfer *t)
{
    if (t->more == NULL) {
        t->more = bitfield_new((uint32_t)t->record->manifest->file_count);
    }
    transfer_move(t, STAGE_QUEUED, NULL);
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

    tell_of_own_files(t);
    if (storage_update_is_done(s)) {
        t->renewals = 0;
        take_placed(t, storage_choice_placed(s));
        return true;
    }
    transfer_choice_renew(t);
    if (++t->renewals % RENEWALS_MAX == 0) {
        transfer_move(t, STAGE_FAILED,
                      _("another program keeps changing its files; end it, "
                        "then 'resume'"));
        core_notice(t->core, NOTICE_ERROR, r->group, r->name, "%s: %s", r->name,
                    t->reason);
        transfer_answer_waiters(t, P2P_EVERIFY, t->reason);
    }
    return false;
}

/* The base, or an unfinished update whose removal a kill has cut short. */
static struct index_row *find_superseded(const struct transfer *t)
{
    const struct item_record *r = t->record;
    struct index_row *row = NULL;

    while ((row = index_at(t->core->index, r->directory, r->file_name, row)) !=
               NULL &&
           (row == t->row || row->state == INDEX_ORDERED ||
            transfer_is_going(row->transfer) ||
            (memcmp(row->hash, r->base, INDEX_HASH) != 0 &&
             (row->state != INDEX_INCOMPLETE || row->serial >= t->row->serial ||
              strcmp(row->name, r->name) != 0)))) {
    }
    return row;
}

void transfer_choice_end_update(struct transfer *t)
{
    struct item_record *r = t->record;
    struct index_row *row;

    if (!r->has_base) {
        return;
    }
    while ((row = find_superseded(t)) != NULL) {
        /* Before the record drops its base: a transfer is forgotten later. */
        item_forget(profile_db(t->core->profile), row->hash);
        t->core->pool->forget(t->core, row, 0);
    }
    r->has_base = r->keeps_deleted = false;
    transfer_remember(t);
}
