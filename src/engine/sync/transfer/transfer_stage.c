/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_stage.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/hook/download_hook.h"
#include "engine/core/diary/receipt.h"
#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/local/store/content.h"
#include "engine/local/store/filejob.h"
#include "engine/local/store/item.h"
#include "engine/local/store/itemrow.h"
#include "engine/peers/server/server.h"
#include "engine/sync/transfer/announce.h"
#include "engine/sync/transfer/transfer_events.h"
#include "msgq/event.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/log.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item_base.h"
#include "engine/local/update/storage_update.h"
#include "util/mem.h"

#define TO(s) STATE_BIT(STAGE_##s)

/* Where a transfer goes whose files are open and are not being checked. */
#define ANYWHERE                                                         \
    (TO(QUEUED) | TO(WAITING) | TO(LOADING) | TO(PAUSED) | TO(SHARING) | \
     TO(FAILED) | TO(LOOKING) | TO(LOST) | TO(REMOVING))

static const struct state_rule rules[] = {
    [STAGE_OPENING] = {"opening",
                       TO(LOST) | TO(QUEUED) | TO(HASHING) | TO(REMOVING)},
    [STAGE_LOST] = {"lost", TO(OPENING) | TO(REMOVING)},
    [STAGE_QUEUED] = {"queued", ANYWHERE | TO(OPENING)},
    [STAGE_WAITING] = {"waiting", ANYWHERE},
    [STAGE_LOADING] = {"loading", ANYWHERE},
    [STAGE_PAUSED] = {"paused", ANYWHERE},
    [STAGE_SHARING] = {"sharing", TO(QUEUED) | TO(PAUSED) | TO(LOOKING) |
                                      TO(LOST) | TO(REMOVING)},
    [STAGE_FAILED] = {"failed", ANYWHERE & ~(TO(WAITING) | TO(SHARING))},
    [STAGE_LOOKING] = {"looking", TO(HASHING) | TO(FAILED) | TO(REMOVING)},
    [STAGE_HASHING] = {"hashing", TO(QUEUED) | TO(LOST) | TO(REMOVING)},
    [STAGE_REMOVING] = {"removing", TO(FORGETTING)},
    [STAGE_FORGETTING] = {"forgetting", TO(FAILED)},
};

static const enum transfer_state shown[] = {
    [STAGE_OPENING] = TRANSFER_QUEUED,   [STAGE_LOST] = TRANSFER_FAILED,
    [STAGE_QUEUED] = TRANSFER_QUEUED,    [STAGE_WAITING] = TRANSFER_WAITING,
    [STAGE_LOADING] = TRANSFER_LOADING,  [STAGE_PAUSED] = TRANSFER_PAUSED,
    [STAGE_SHARING] = TRANSFER_SHARING,  [STAGE_FAILED] = TRANSFER_FAILED,
    [STAGE_LOOKING] = TRANSFER_CHECKING, [STAGE_HASHING] = TRANSFER_CHECKING,
    [STAGE_REMOVING] = TRANSFER_STOPPED, [STAGE_FORGETTING] = TRANSFER_STOPPED,
};

void transfer_stage_init(struct transfer *t)
{
    t->to_fill = BITFIELD_NONE;
    state_init(&t->stage, rules, "transfer", STAGE_OPENING);
    for (int goal = 0; goal < GOALS; goal++) {
        STAILQ_INIT(&t->waiters[goal]);
    }
}

bool transfer_is_at_rest(const struct transfer *t)
{
    if (transfer_is_in(t, STAGE_LOST)) {
        return t->failure == P2P_ENOENT; /* a row knows no other reason */
    }
    if (!t->record->complete) {
        return transfer_is_in(t, STAGE_PAUSED) && t->reason == NULL;
    }
    return transfer_is_in(t, STAGE_SHARING) ||
           transfer_is_in(t, STAGE_PAUSED) || transfer_is_in(t, STAGE_WAITING);
}

static void add_progress(const struct transfer *t, struct index_row *row)
{
    struct choice_sum sum = transfer_sum(t);
    bool has_changes = t->is_damaged || t->unreadable != NULL;

    row->chosen_size = sum.bytes;
    row->have = sum.bytes_here;
    row->files_here = row->is_directory ? sum.files_here : 0;
    row->state = has_changes ? INDEX_DAMAGED : row->state;
    row->pieces_have = bitfield_count(content_verified(t->content));
    row->needs_details =
        has_changes ||
        (t->record->complete ? row->is_partial || t->record->stamps == NULL
                             : !row->is_paused);
}

void transfer_update_row(struct transfer *t)
{
    struct row_transfer kept = {0};
    struct index_row row;

    if (t->content == NULL || transfer_is_in(t, STAGE_LOST) ||
        transfer_is_in(t, STAGE_REMOVING) ||
        transfer_is_in(t, STAGE_FORGETTING)) {
        index_changed(t->core->index, t->row);
        return;
    }
    itemrow_of(t->record, &row);
    row.is_paused = t->row->is_paused;
    add_progress(t, &row);
    receipt_fill_row(t->receipt, &kept);
    row.wish = t->row->wish;
    row.is_retired = t->row->is_retired;
    row.finished = kept.finished;
    row.reused = kept.reused;
    row.took_ms =
        kept.took_ms < UINT32_MAX ? (uint32_t)kept.took_ms : UINT32_MAX;
    row.givers = kept.givers;
    row.left_out_summary = kept.left_out_summary;
    row.left_out_count = kept.left_out_count;
    row.litter = kept.litter;
    row.hidden = kept.hidden;
    index_update(t->core->index, t->row, &row);
    free(kept.givers);
    free(kept.last_holder);
    free(kept.left_out_summary);
}

bool transfer_is_spare(const struct transfer *t)
{
    return t->row->role == INDEX_FURTHER && !t->record->complete;
}

/* A sweep walks all transfers, so many must come to rest for the next. */
static void settle(struct transfer *t)
{
    struct transfer_pool *p = t->core->pool;

    t->used_ms = loop_now_ms(t->core->loop);
    if (++p->settled > POOL_SPARE + index_count_transfers(t->core->index) / 4) {
        p->is_pressed = true;
        timer_start(p->sweep, 0);
    } else if (transfer_is_spare(t)) {
        timer_start(p->sweep, 2 * POOL_FRESH_MS);
    } else if (!timer_is_running(p->sweep)) {
        timer_start(p->sweep, POOL_IDLE_MS);
    }
}

void transfer_after_opening(struct transfer *t, void (*cb)(void *arg),
                            void *arg)
{
    struct opening_waiter *w = mem_alloc(sizeof *w);

    *w = (struct opening_waiter){t->on_open, cb, arg};
    t->on_open = w;
}

void transfer_tell_opened(struct opening_waiter *list)
{
    struct opening_waiter *oldest = NULL, *w;

    while ((w = list) != NULL) {
        list = w->next;
        w->next = oldest;
        oldest = w;
    }
    while ((w = oldest) != NULL) {
        oldest = w->next;
        w->cb(w->arg);
        free(w);
    }
}

void transfer_tell_progress(void *transfer)
{
    const struct transfer *t = transfer;
    const struct transfer_watcher *w;

    LIST_FOREACH(w, &t->core->pool->watchers, link)
    {
        timer_start(w->timer, 0);
    }
}

void transfer_move(struct transfer *t, enum transfer_stage stage,
                   const char *reason)
{
    char *text = mem_strdup(reason); /* it may be the old one */

    log_trace("transfer", "%s: %s%s%s", t->record->name, rules[stage].name,
              text != NULL ? ": " : "", text != NULL ? text : "");
    if (!transfer_is_in(t, stage)) {
        state_move(&t->stage, (int)stage);
    }
    free(t->reason);
    t->reason = text;
    if (t->row->is_offered && stage != STAGE_QUEUED && stage != STAGE_SHARING &&
        !transfer_is_checking(t)) {
        transfer_withdraw(t);
    }
    transfer_update_row(t);
    if (transfer_is_at_rest(t)) {
        settle(t);
    }
    if (t->core->on_item != NULL) {
        t->core->on_item(t->core, t->hash);
    }
    transfer_tell_progress(t);
    transfer_tell_changed(t->core, t->row);
    core_stir(t->core);
}

struct transfer_locks transfer_find_locks(const struct transfer *t)
{
    const struct transfer_events *owner = t->core->pool->events;

    return owner != NULL ? owner->find_locks(t->core, t->row)
                         : (struct transfer_locks){0};
}

bool transfer_awaits_share(const struct transfer *t, uint64_t request)
{
    const struct transfer_events *owner = t->core->pool->events;

    return owner != NULL && owner->awaits_share(t->core, t->row, request);
}

void transfer_tell_changed(struct core *c, const struct index_row *row)
{
    if (c->pool->events != NULL) {
        c->pool->events->on_changed(c, row);
    }
}

void transfer_tell_completed(struct transfer *t)
{
    if (t->core->pool->events != NULL) {
        t->core->pool->events->on_completed(t->core, t->row);
    }
}

void transfer_tell_unawaited(struct transfer *t)
{
    if (t->core->pool->events != NULL) {
        t->core->pool->events->on_unawaited(t->core, t->row);
    }
}

void transfer_tell_repair(struct transfer *t)
{
    if (t->core->pool->events != NULL) {
        t->core->pool->events->on_repair(t->core, t->row);
    }
}

void transfer_tell_key(struct transfer *t, struct index_key key)
{
    if (t->core->pool->events != NULL) {
        t->core->pool->events->on_key(t->core, t->row, &key);
    }
}

void transfer_tell_failed(struct transfer *t)
{
    if (t->core->pool->events != NULL) {
        t->core->pool->events->on_failed(t->core, t->row);
    }
}

void transfer_touch(struct transfer *t)
{
    t->core->pool->reconcile(t);
}

void transfer_run(struct transfer *t)
{
    if (t->stage.now > STAGE_QUEUED && t->stage.now < STAGE_FAILED &&
        !t->core->is_stopping) {
        transfer_move(t, STAGE_QUEUED, NULL);
    }
    transfer_touch(t);
}

/* An item may be listed under another author than when it came. */
static void follow_author(struct transfer *t)
{
    struct index_row row;

    itemrow_of(t->record, &row);
    indexrow_copy_key(&row, row.copy);
    if (!index_key_equal(&row.key, &t->row->key) &&
        item_move(profile_db(t->core->profile), t->row->key, row.copy) == 0) {
        memcpy(t->record->copy, row.copy, sizeof row.copy);
        transfer_tell_key(t, row.key);
    }
}

/* An opening stores its own copy of the record, so ours comes after that. */
static void remember(struct transfer *t, bool with_stamps)
{
    struct profiledb *db = profile_db(t->core->profile);
    struct item_record r = *t->record;

    if (r.complete && r.manifest->is_directory && !with_stamps) {
        r.stamps = NULL; /* the stored ones stay; its row needs none */
    }
    t->is_unsaved = transfer_is_in(t, STAGE_OPENING);
    if (!t->is_unsaved && t->stage.now < STAGE_REMOVING) {
        if (item_save_wish(db, t->row)) {
            item_update(db, &r);
            follow_author(t);
        }
        transfer_update_row(t);
    }
}

void transfer_set_paused(struct transfer *t, bool is_paused)
{
    const bool was_parked =
        transfer_is_in(t, STAGE_FAILED) || transfer_is_in(t, STAGE_WAITING);

    t->row->is_paused = is_paused;
    remember(t, false);
    if (was_parked) {
        transfer_move(t, STAGE_QUEUED, NULL);
    }
    if (!is_paused && t->swarm != NULL) {
        if (was_parked) {
            swarm_retry(t->swarm);
        }
        swarm_set_paused(t->swarm, false);
    }
    if (!is_paused && transfer_is_in(t, STAGE_SHARING)) {
        transfer_touch(t);
    } else {
        transfer_run(t);
    }
}

enum transfer_state transfer_stage_shown(const struct transfer *t)
{
    return transfer_is_in(t, STAGE_PAUSED) &&
                   (t->record->complete || t->reason != NULL)
               ? TRANSFER_STOPPED
               : shown[t->stage.now];
}

bool transfer_is_in(const struct transfer *t, enum transfer_stage stage)
{
    return t->stage.now == (int)stage;
}

bool transfer_is_awaited(const struct transfer *t, enum transfer_goal goal)
{
    return !STAILQ_EMPTY(&t->waiters[goal]);
}

bool transfer_has_command(const struct transfer *t)
{
    const struct waiting *w;

    STAILQ_FOREACH(w, &t->waiters[GOAL_COMPLETE], link)
    {
        if (w->request != 0) {
            return true;
        }
    }
    return false;
}

bool transfer_is_checking(const struct transfer *t)
{
    return transfer_is_in(t, STAGE_LOOKING) || transfer_is_in(t, STAGE_HASHING);
}

bool transfer_check_is_due(const struct transfer *t)
{
    return t->known != NULL;
}

void transfer_check_end(struct transfer *t)
{
    if (t->verify != NULL) {
        filejob_verify_cancel(t->verify);
        t->verify = NULL;
    }
}

struct choice_sum transfer_sum(const struct transfer *t)
{
    const struct item_record *r = t->record;
    const struct bitfield *have =
        t->content != NULL ? content_verified(t->content) : NULL;
    struct choice_sum sum =
        choice_tally(t->sum, r->manifest, r->chosen, have, r->complete);

    if (have == NULL && r->complete) {
        sum.bytes_here = sum.bytes;
        sum.files_here = sum.files;
    }
    return sum;
}

void transfer_fill_wish(const struct transfer *t, const struct item_record *r,
                        struct filejob_wish *w)
{
    const struct group *g = group_find(t->core, r->group);
    const struct index_row *row = NULL;

    w->is_by_author =
        g != NULL && listing_is_by_author(&r->listing, group_roster(g));
    while ((row = index_named_copy(t->core->index, r->name, row)) != NULL) {
        if (row->pending == NULL && index_is_of(row, &r->listing) &&
            !index_is_at(row, r->directory, r->file_name) &&
            (row->transfer == NULL ||
             row->transfer->stage.now < STAGE_REMOVING)) {
            w->others =
                mem_resize(w->others, w->other_count + 1, sizeof *w->others);
            w->others[w->other_count++] = row->key;
        }
    }
}

void transfer_remember(struct transfer *t)
{
    remember(t, true);
}

/* An update keeps changed files, and succeeds all the same. */
static void end_update(struct transfer *t)
{
    struct waiting *w;

    STAILQ_FOREACH(w, &t->waiters[GOAL_COMPLETE], link)
    {
        if (t->is_update && t->more == NULL) {
            w->needs_intact = false;
        }
    }
    t->is_update &= transfer_is_in(t, STAGE_REMOVING); /* its answer says so */
}

static bool has_whole_main(const struct transfer *t)
{
    const struct index_row *row = index_get(t->core->index, t->hash);

    return row != NULL && row->state != INDEX_INCOMPLETE && !row->is_partial;
}

/* Neither a repair nor a backup of the main copy brings anything new, and a
 * copy without its hidden files has not arrived yet. */
static bool runs_download_command(const struct transfer *t)
{
    const bool is_repair = !t->is_update && t->record->mode >= ITEM_REPAIR;
    const bool is_backup = t->row->role != INDEX_MAIN && has_whole_main(t);

    return !is_repair && !is_backup && !t->row->lacks_hidden;
}

static void on_stamped(void *arg, int code, const char *why,
                       struct storage_stamp *stamps)
{
    struct transfer *t = arg;

    t->jobs--;
    if (t->is_finishing && code == 0 &&
        (t->content == NULL ||
         storage_update_has_base(content_storage(t->content)))) {
        item_base_drop(profile_db(t->core->profile), t->record);
    }
    if (t->is_finishing && runs_download_command(t)) {
        download_hook_add(t->core, t->record);
    }
    t->is_finishing = false;
    t->origin = FILEJOB_DISK;
    if (code == 0) {
        free(t->record->stamps);
        t->record->stamps = stamps;
        transfer_update_row(t);
    } else {
        core_warn(t->core, 0, "not_stored", t->record->group, "%s: %s",
                  t->record->name, why);
    }
    end_update(t);
    transfer_run(t);
}

void transfer_store_stamps(struct transfer *t)
{
    t->jobs++;
    filejob_stamp(t->core->port, t->content, t->record, FILEJOB_STAMPS_HASHED,
                  on_stamped, t);
}

void transfer_close_files(struct transfer *t)
{
    if (t->content != NULL) {
        (void)manifest_ref(t->record->manifest); /* it outlives this content */
        content_unref(t->content);
    }
    bitfield_free(t->known);
    choice_tally_free(t->sum);
    mem_set_string(&t->unreadable, NULL);
    t->content = NULL;
    t->known = NULL;
    t->sum = NULL;
    t->is_damaged = false;
    t->origin = FILEJOB_DISK;
}

void transfer_go_offline(struct core *c, const struct index_row *row)
{
    if (!row->is_standby) {
        server_withdraw(c->server, row->hash);
        announce_leave(c->announce, row->hash);
    }
}

void transfer_withdraw(struct transfer *t)
{
    index_set_offered(t->core->index, t->row, false);
    transfer_go_offline(t->core, t->row);
    t->given_before += t->served.total_up;
    memset(&t->served, 0, sizeof t->served);
}

/* What was moved in all, and nothing moves any more. */
static void take_last_numbers(struct transfer *t)
{
    swarm_get_stats(t->ending, &t->loaded);
    t->loaded.rate_down = 0;
    t->loaded.rate_up = 0;
    t->loaded.peers = 0;
}

void transfer_end_swarm(struct transfer *t)
{
    if (t->swarm != NULL) {
        assert(t->ending == NULL);
        t->ending = t->swarm;
        t->swarm = NULL;
        swarm_stop(t->ending);
        take_last_numbers(t);
    }
}

void transfer_swarm_ended(struct transfer *t)
{
    take_last_numbers(t);
    swarm_free(t->ending);
    t->ending = NULL;
}

void transfer_forget_group_wait(struct transfer *t)
{
    if (t->waits_for_group) {
        group_forget_waiter(t->core, t);
        t->waits_for_group = false;
    }
}

void transfer_release(struct transfer *t)
{
    transfer_forget_group_wait(t);
    transfer_withdraw(t);
    transfer_end_swarm(t);
}

char *transfer_advise(const struct transfer *t, char *advice)
{
    char *text = advice;

    if (t->row->role == INDEX_FURTHER) {
        char *place = indexrow_place_word(t->row);

        text = mem_printf(_("%s; add --at %s to that command"), advice, place);
        free(place);
        free(advice);
    }
    return text;
}

void transfer_post_warning(const struct transfer *t, char *text, char *brief)
{
    struct event *e = event_notice(NOTICE_WARNING);

    e->group = mem_strdup(t->record->group);
    e->name = mem_strdup(t->record->name);
    e->text = text;
    if (brief != NULL) {
        rows_init(&e->rows, ROWS_FIELDS);
        core_add_field(&e->rows, "brief", "", brief);
    }
    core_post(t->core, e);
    free(brief);
}

/* A download that was parked stays so, without its swarm. */
void transfer_deactivate(struct core *c, struct index_row *row)
{
    struct transfer *t = row->transfer;

    transfer_go_offline(c, row);
    index_set_standby(c->index, row, true);
    if (t != NULL) {
        t->awaits_server = t->is_leaving = false;
        t->given_before += t->served.total_up;
        memset(&t->served, 0, sizeof t->served);
        transfer_end_swarm(t);
    }
    if (t != NULL && !t->record->complete) {
        transfer_forget_group_wait(t);
        if (transfer_is_in(t, STAGE_LOADING)) {
            transfer_run(t);
        }
    }
    if (c->on_item != NULL) {
        c->on_item(c, row->hash);
    }
}
