/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/diary/receipt.h"
#include "engine/core/state/core.h"
#include "engine/group/history/gossip.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/scan/unchanged.h"
#include "engine/local/store/content.h"
#include "engine/local/store/filejob.h"
#include "engine/local/store/item.h"
#include "engine/local/store/itemrow.h"
#include "engine/local/store/storage.h"
#include "engine/local/update/storage_update.h"
#include "engine/peers/member/membership.h"
#include "engine/peers/server/server.h"
#include "engine/peers/swarm/swarm.h"
#include "engine/sync/transfer/announce.h"
#include "engine/sync/transfer/transfer_check.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_events.h"
#include "engine/sync/transfer/transfer_secondary.h"
#include "engine/sync/transfer/transfer_internal.h"
#include "engine/sync/transfer/transfer_missing.h"
#include "engine/sync/transfer/transfer_queue.h"
#include "engine/sync/transfer/transfer_receipt.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "engine/sync/transfer/transfer_stall.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/transfer/transfer_wait.h"
#include "net/conn.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/mem.h"
#include "engine/sync/transfer/transfer_unavailable.h"
#include "util/text.h"
#include "wire/manifest.h"

void transfer_announce(struct transfer *t, const char *event)
{
    t->told_ms = loop_now_ms(t->core->loop);
    if (!t->row->is_standby) {
        announce_item(t->core->announce, t->hash, event);
    }
}

static struct membership *membership_of(struct transfer *t)
{
    struct group *g = group_find(t->core, t->record->group);

    return g != NULL ? group_membership(g) : NULL;
}

static void complete(struct transfer *t)
{
    const struct group *g = group_find(t->core, t->record->group);

    transfer_tell_own_files(t->core, t->record, content_storage(t->content));
    /* A stopped swarm still finishes its renames. Whoever closed the files
     * needs the record as it was; the next opening finds the renames done. */
    if (transfer_is_lost(t) || !transfer_choice_applied(t)) {
        transfer_touch(t);
        return;
    }
    t->record->complete = t->is_finishing = true;
    if (storage_update_has_written(content_storage(t->content))) {
        t->row->last_write = ++t->core->pool->writes;
    }
    if (t->core->pool->observer != NULL) {
        t->core->pool->observer->on_complete(t->core->pool->observer_arg, t);
    }
    mem_set_string(&t->record->staging, NULL);
    transfer_receipt_finish(t);
    transfer_choice_finish(t);
    transfer_receipt_tell_removed(t);
    bitfield_free(t->record->good);
    t->record->good =
        t->is_damaged ? choice_copy(content_verified(t->content)) : NULL;
    transfer_store_stamps(t);
    transfer_tell_completed(t);
    if (t->row->role == INDEX_FURTHER) {
        transfer_end_swarm(t);
    }
    if (g != NULL && t->row->role == INDEX_MAIN &&
        listing_state(&t->record->listing, group_roster(g)) != LISTING_COUNTS) {
        t->core->on_unsigned(t->core, t->record->group);
    }
}

static void on_swarm_stopped(void *arg)
{
    struct transfer *t = arg;

    transfer_swarm_ended(t);
    if (!t->record->complete && !t->core->is_stopping && !transfer_is_lost(t) &&
        storage_is_complete(content_storage(t->content)) &&
        storage_update_is_done(content_storage(t->content))) {
        complete(t); /* its renames could not be stopped any more */
    }
    transfer_receipt_save(t);
    t->core->on_ended(t->core);
    transfer_touch(t);
}

/* ---- Loading ----------------------------------------------------------- */

static void on_report_due(void *arg)
{
    struct transfer *t = arg;

    if (transfer_is_announced(t) && !t->record->complete) {
        transfer_announce(t, NULL);
    }
    transfer_receipt_save(t);
}

static void on_piece(void *arg, uint32_t piece)
{
    struct transfer *t = arg;
    const int64_t wait_ms =
        t->told_ms + ANNOUNCE_HAVE_MS - loop_now_ms(t->core->loop);

    if (t->core->pool->observer != NULL) {
        t->core->pool->observer->on_piece(t->core->pool->observer_arg, t,
                                          piece);
    }
    core_stir(t->core);
    transfer_queue_note(t);
    transfer_stall_watch(t);
    if (t->report == NULL) {
        t->report = timer_new(t->core->loop, on_report_due, t);
    }
    if (!timer_is_running(t->report)) { /* this piece may be the last */
        timer_start(t->report, wait_ms > 0 ? wait_ms : 0);
    }
}

/* It is opened anew before it goes on. */
static void fail_fill(struct transfer *t, const struct err *e)
{
    const bool is_told = transfer_is_awaited(t, GOAL_COMPLETE);

    t->failure = e->code;
    transfer_move(t, STAGE_FAILED, e->text);
    transfer_choice_renew(t, t->record->mode);
    t->jobs++; /* nothing is opened meanwhile */
    transfer_refuse_waiters(t, GOAL_COMPLETE, e->code, e->text);
    t->jobs--;
    if (err_is_no_room(e->code)) {
        if (!is_told) {
            core_notice(t->core, NOTICE_ERROR, t->record->group,
                        t->record->name, "%s: %s", t->record->name, e->text);
        }
        transfer_give_up(t);
    } else if (!is_told) {
        transfer_unavailable_look(t);
    } else {
        transfer_touch(t);
    }
}

static void on_filled(struct transfer *t, const struct err *e)
{
    if (e != NULL) {
        fail_fill(t, e);
    } else {
        complete(t);
    }
}

void transfer_fill(struct transfer *t)
{
    transfer_secondary_fill(t, on_filled);
}

static void on_complete(void *arg)
{
    complete(arg);
}

/* Nothing ticks while nothing moves, but the reason for that may be new. */
static void on_empty(void *arg)
{
    struct transfer *t = arg;

    core_stir(t->core);
}

static void on_parked(void *arg, int code, const char *why)
{
    struct transfer *t = arg;
    char *text;

    if (code == 0 && t->row->is_paused) {
        transfer_move(t, STAGE_PAUSED, NULL);
        return;
    }
    if (code == 0) {
        transfer_move(t, STAGE_LOADING, NULL);
        transfer_stall_watch(t);
        core_notice(t->core, NOTICE_INFO, t->record->group, t->record->name,
                    _("%s is resumed"), t->record->name);
        return;
    }
    t->is_explained = true;
    text = transfer_parked_text(code, why);
    transfer_move(t, err_is_no_room(code) ? STAGE_WAITING : STAGE_FAILED, text);
    if (err_is_no_room(code)) {
        core_notice(t->core, NOTICE_ERROR, t->record->group, t->record->name,
                    "%s: %s", t->record->name, text);
    } else {
        t->failure = code;
        transfer_unavailable_look(t);
    }
    free(text);
}

static void on_touched(void *arg, const char *why)
{
    struct transfer *t = arg;

    core_notice(t->core, NOTICE_WARNING, t->record->group, t->record->name,
                "%s: %s", t->record->name, why);
}

static void on_banned(void *arg, const char *user, const char *address,
                      uint32_t piece)
{
    struct transfer *t = arg;

    core_notice(t->core, NOTICE_WARNING, t->record->group, t->record->name,
                _("%s (%s) sent bad data for piece %u of %s and is banned; the "
                  "piece is requested elsewhere"),
                user, address, (unsigned)piece, t->record->name);
}

static void on_swarm_hungry(void *arg)
{
    struct transfer *t = arg;

    announce_hungry(t->core->announce, t->hash);
}

/* The swarm of a download that ended serves on for those it had. */
static void on_unreadable(void *arg, int code, const char *why)
{
    struct transfer *t = arg;

    (void)code;
    transfer_changed(t, why);
}

static void on_stranger(void *arg)
{
    struct transfer *t = arg;

    gossip_doubt(t->core->gossip, t->record->group);
}

static void answer_history(struct core *c, const struct gossip_way *way,
                           const struct peermsg_history *h)
{
    struct transfer *t = transfer_active(c, way->item);

    if (t != NULL && t->swarm != NULL) {
        swarm_answer_history(t->swarm, way->ticket, h);
    }
}

static void on_history(void *arg, uint64_t ticket, const char *user,
                       const struct peermsg_history *h)
{
    struct transfer *t = arg;
    struct gossip_way way = {.ticket = ticket, .send = answer_history};

    memcpy(way.item, t->hash, sizeof way.item);
    gossip_hear(t->core->gossip, t->record->group, user, &way, h);
}

static const struct swarm_ops transfer_swarm_ops = {
    .on_stranger = on_stranger,
    .on_history = on_history,
    .on_unreadable = on_unreadable,
    .on_tally = transfer_receipt_tally,
    .on_given = transfer_receipt_given,
    .on_piece = on_piece,
    .on_readable = transfer_tell_progress,
    .on_complete = on_complete,
    .on_parked = on_parked,
    .on_empty = on_empty,
    .on_touched = on_touched,
    .on_banned = on_banned,
    .on_hungry = on_swarm_hungry,
    .on_stopped = on_swarm_stopped,
};

static void load(struct transfer *t)
{
    struct swarm_setup setup = {
        .loop = t->core->loop,
        .port = t->core->port,
        .throttle = t->core->throttle,
        .content = t->content,
        .membership = membership_of(t),
        .load = true,
        .sequential = t->record->is_sequential,
        .reserve = t->core->reserve,
        .listen_port = server_port(t->core->server),
        .dialer = t->core->dialer,
        .peer_id = t->core->peer_id,
        .ops = &transfer_swarm_ops,
        .arg = t,
    };

    if (t->ending != NULL) { /* one item has one swarm at a time */
        transfer_move(t, STAGE_QUEUED, NULL);
        return;
    }
    if (t->swarm == NULL) {
        t->swarm = swarm_new(&setup);
        t->swarm_serial = ++t->core->pool->swarms;
    }
    server_expect(t->core->server, t->hash, setup.membership);
    transfer_move(t, STAGE_LOADING, NULL);
    transfer_queue_enter(t);
    transfer_stall_watch(t);
    transfer_announce(t, "started");
}

/* ---- Serving ----------------------------------------------------------- */

static void serve(struct transfer *t)
{
    bool is_known = t->row->is_offered && t->told_ms == 0 && !t->is_damaged;
    char text[ERR_TEXT_MAX];

    if (!t->row->is_standby) {
        server_serve(t->core->server, t->content, membership_of(t));
    }
    index_set_offered(t->core->index, t->row, true);
    if (t->is_damaged) {
        transfer_describe_damage(t, text, sizeof text);
    }
    transfer_move(t, STAGE_SHARING, t->is_damaged ? text : NULL);
    transfer_unavailable_watch(t);
    if (!is_known) { /* else it was announced from its row */
        transfer_announce(t, t->is_damaged || transfer_is_partial(t)
                                 ? "started"
                                 : "completed");
    }
}

/* ---- Starting ---------------------------------------------------------- */

static void on_group_ready(void *arg, int code, const char *text,
                           struct group *g)
{
    struct transfer *t = arg;

    (void)g;
    t->waits_for_group = false;
    if (t->core->is_stopping || transfer_is_checking(t) ||
        transfer_is_in(t, STAGE_FAILED)) {
        return; /* after a check it runs again */
    }
    if (code == 0 && transfer_is_of_other_group(t)) {
        code = P2P_EACCES;
        text = _("it belongs to an earlier group of this name; 'forget' it");
    }
    if (code != 0) {
        if (!transfer_is_in(t, STAGE_SHARING)) {
            transfer_move(t, STAGE_WAITING, text);
        }
        /* It goes on by itself once it can, but nobody should wait for what
         * may never come. A download that is complete is what was asked for. */
        if (!t->record->complete || t->origin == FILEJOB_SHARE) {
            transfer_refuse_waiters(t, GOAL_COMPLETE, code, text);
        }
    } else if (t->record->complete) {
        serve(t);
    } else {
        load(t);
    }
    transfer_touch(t);
}

void transfer_start(struct transfer *t)
{
    t->waits_for_group = true;
    group_need(t->core, t->record->group, on_group_ready, t);
}

void transfer_changed(struct transfer *t, const char *why)
{
    if (t->content == NULL || transfer_is_lost(t) || !t->record->complete ||
        transfer_is_checking(t) || transfer_is_going(t) ||
        transfer_is_awaited(t, GOAL_CHECK)) {
        return;
    }
    if (!t->is_served && t->row->role == INDEX_MAIN) {
        core_notice(t->core, NOTICE_WARNING, t->record->group, t->record->name,
                    _("%s: %s; checking which pieces still match"),
                    t->record->name, why);
    }
    transfer_check_ask(t, SCOPE_CHANGED, 0);
}

/* ---- Opening ------------------------------------------------------------ */

static void on_opened(void *arg, const struct filejob_opened *result);

static const struct manifest *find_replaced(const struct transfer *t)
{
    const struct index_row *row = NULL;

    do {
        row = index_named(t->core->index, t->row->name, row);
    } while (row != NULL && (row == t->row || row->transfer == NULL ||
                             memcmp(row->copy, t->row->copy, INDEX_HASH) != 0));
    return row != NULL ? transfer_manifest(row->transfer) : NULL;
}

static void open_complete(struct transfer *t, enum filejob_origin origin,
                          const char *leaves_path)
{
    /* inotify goes on watching a folder while its item is idle. */
    const bool trusts_events = t->is_waking && !t->row->is_away &&
                               !t->record->is_original &&
                               t->row->files >= UNCHANGED_FILES_MIN;

    t->jobs++;
    filejob_open(t->core->port, profile_db(t->core->profile), t->record, origin,
                 leaves_path, origin == FILEJOB_SHARE ? find_replaced(t) : NULL,
                 trusts_events ? unchanged_find : NULL, on_opened, t);
}

static void open_identified(struct transfer *t)
{
    open_complete(t, FILEJOB_DISK, NULL);
}

static void open_files(struct transfer *t, enum filejob_origin origin,
                       const char *leaves_path)
{
    if (!t->record->complete) {
        transfer_choice_open(t, on_opened);
    } else if (t->row->role == INDEX_FURTHER) {
        transfer_secondary_identify(t, open_identified);
    } else {
        open_complete(t, origin, leaves_path);
    }
}

void transfer_open_again(struct transfer *t)
{
    t->comes_back = false;
    t->is_waking = t->row->is_away; /* its row is shown meanwhile */
    t->core->pool->waking += t->is_waking;
    transfer_move(t, STAGE_OPENING, NULL);
    transfer_close_files(t);
    if (t->more != NULL) {
        transfer_choice_reopen(t, on_opened);
    } else {
        open_files(t, FILEJOB_DISK, NULL);
    }
}

/* What commands have changed meanwhile. */
static void store_changes(struct transfer *t)
{
    struct profiledb *db = profile_db(t->core->profile);

    if (t->is_unsaved && item_exists(db, t->row->key)) {
        transfer_remember(t);
        item_save_row(db, t->row);
    }
    transfer_receipt_save(t);
}

/* The worker's record says what is on the disk, ours what is wished. */
static void take_record(struct transfer *t, struct item_record *opened)
{
    const struct item_record own = *t->record;
    struct item_record *r = t->record;

    *r = *opened;
    *opened = own;
    r->is_sequential = own.is_sequential;
    r->is_withdrawn = own.is_withdrawn;
    r->listing = own.listing;
    transfer_tell_key(t, item_key(r));
    memcpy(r->publisher, own.publisher, sizeof r->publisher);
}

/* Opening failed: a new item is not here, a remembered one is away. One
 * that cannot have more files goes on with those that it had. */
static void fail(struct transfer *t, const struct filejob_opened *result)
{
    int code = result->err.code;
    const char *why = result->err.text;

    if (t->origin != FILEJOB_DISK && !transfer_is_going(t)) {
        transfer_refuse_all(t, code, why);
        transfer_move(t, STAGE_REMOVING, NULL);
    }
    if (transfer_is_going(t)) {
        transfer_touch(t);
        return;
    }
    if (code == P2P_ECANCELED && t->row->role == INDEX_FURTHER &&
        !t->record->complete && !t->core->is_stopping) {
        transfer_refuse_all(t, P2P_EBUSY, why);
        transfer_give_up(t);
        return;
    }
    if (t->is_reopening) {
        t->is_reopening = false;
        core_notice(t->core, NOTICE_ERROR, t->record->group, t->record->name,
                    "%s: %s", t->record->name, why);
        transfer_refuse_waiters(t, GOAL_COMPLETE, code, why);
        open_files(t, FILEJOB_DISK, NULL);
        return;
    }
    transfer_unavailable_mark(t, result->place, code, why);
    store_changes(t);
    transfer_touch(t);
    transfer_tell_failed(t);
}

static void tell_opened(struct transfer *t, const struct filejob_opened *result)
{
    const struct waiting *w = STAILQ_FIRST(&t->waiters[GOAL_COMPLETE]);
    struct transfer_opening opening = {.row = t->row,
                                       .origin = t->origin,
                                       .becomes_main = t->record->becomes_main,
                                       .request = w != NULL ? w->request : 0};

    if (result->record != NULL) {
        opening.missing = result->wish->others;
        opening.missing_count = result->wish->other_count;
        opening.has_moved = result->wish->has_moved;
    }
    if (t->core->pool->events != NULL) {
        t->core->pool->events->on_opened(t->core, &opening);
    }
}

static void take_files(struct transfer *t, const struct filejob_opened *result)
{
    struct content_setup setup = {
        .storage = result->storage,
        .state_dir = t->core->state_dir,
        .db = profile_db(t->core->profile),
        .is_resumed = t->origin == FILEJOB_DISK,
    };

    t->jobs--;
    if (result->err.code != 0) {
        fail(t, result);
        return;
    }
    if (result->record != NULL) {
        take_record(t, result->record);
    }
    t->is_reopening = false;
    t->row->is_away = t->row->is_away_told = false;
    t->row->was_here = true;
    t->record->is_withdrawn |= t->row->wish != INDEX_THIS_VERSION;
    if (t->origin == FILEJOB_SHARE && t->record->good != NULL) {
        bitfield_copy(result->verified, t->record->good);
    }
    setup.manifest = t->record->manifest;
    setup.copy = t->record->copy;
    setup.group = t->record->group;
    setup.verified = result->verified;
    t->content = content_new(&setup);
    content_set_origin(t->content, t->is_served);
    transfer_choice_opened(t, result);
    tell_opened(t, result);
    if (result->record != NULL) {
        transfer_secondary_opened(t);
    }
    if (transfer_is_going(t)) {
        transfer_touch(t);
        return;
    }
    if (t->record->complete && !result->has_changed &&
        (transfer_sum(t).pieces_here <
             transfer_sum(t).pieces || /* known from last time */
         transfer_missing_count_grown(t) > 0)) {
        t->is_damaged = true;
        if (t->origin != FILEJOB_SHARE) { /* its answer names the decay */
            transfer_refuse_damaged(t, NULL);
        }
    }
    if (result->has_changed && t->record->manifest->piece_count > 0) {
        transfer_check_opened(t);
    } else {
        transfer_move(t, STAGE_QUEUED, NULL);
    }
    store_changes(t);
    transfer_touch(t);
}

static void on_opened(void *arg, const struct filejob_opened *result)
{
    struct transfer *t = arg;
    struct opening_waiter *waiters = t->on_open;

    t->core->pool->waking -= t->is_waking;
    t->is_waking = false;
    t->on_open = NULL;
    take_files(t, result); /* which may be its end */
    transfer_tell_opened(waiters);
}

static struct transfer *transfer_new(struct core *c, struct index_row *row,
                                     struct item_record *r,
                                     enum filejob_origin origin)
{
    struct transfer *t = mem_calloc(1, sizeof *t);

    t->core = c;
    t->row = row;
    t->record = r;
    t->origin = origin;
    memcpy(t->hash, r->manifest->hash, MANIFEST_HASH);
    hex_encode(t->hash, MANIFEST_HASH, t->hex);
    transfer_stage_init(t);
    transfer_receipt_open(t);
    t->is_served = row->is_served;
    t->given_before = row->given;
    t->used_ms = loop_now_ms(c->loop);
    return t;
}

void transfer_wake(struct core *c, struct index_row *row, struct item_record *r)
{
    struct transfer *t = transfer_new(c, row, r, FILEJOB_DISK);

    t->is_waking = true;
    c->pool->waking++;
    if (!r->complete) { /* item_load() may have paused it */
        row->is_paused |= r->is_paused;
    }
    index_set_transfer(c->index, row, t);
    open_files(t, FILEJOB_DISK, NULL);
}

void transfer_adopt(struct core *c, struct index_row *row,
                    struct item_record *r, enum filejob_origin origin,
                    const char *leaves_path, uint64_t request)
{
    struct transfer *t = transfer_new(c, row, r, origin);

    index_set_transfer(c->index, row, t);
    transfer_answer_later(t, request, &(struct transfer_ask){0});
    open_files(t, origin, leaves_path);
}

void transfer_download(struct core *c, struct index_row *row,
                       struct item_record *r, struct transfer_ask ask,
                       uint64_t request)
{
    struct transfer *t = transfer_new(c, row, r, FILEJOB_DOWNLOAD);

    index_set_transfer(c->index, row, t);
    if (r->mode == ITEM_FETCH) {
        ask.files = bitfield_new((uint32_t)r->manifest->file_count);
        bitfield_set_all(ask.files);
    }
    transfer_answer_later(t, request, &ask);
    bitfield_free(ask.files);
    open_files(t, FILEJOB_DOWNLOAD, NULL);
}
