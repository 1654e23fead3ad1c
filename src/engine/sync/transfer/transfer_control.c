/* SPDX-License-Identifier: MIT */
/* transfer_control: the commands and events that reach transfers from users,
 * groups and the server. The functions are declared in transfer.h. */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/local/index/additions_name.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/content.h"
#include "engine/local/store/item.h"
#include "engine/local/store/provenance.h"
#include "engine/peers/member/membership.h"
#include "engine/peers/server/server.h"
#include "engine/sync/transfer/announce.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_unavailable.h"
#include "engine/sync/transfer/transfer_check.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_internal.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "engine/sync/transfer/transfer_update.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/transfer/transfer_wait.h"
#include "net/conn.h"
#include "net/loop.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

/* Items that are offered are not waited for: members' requests open them, and
 * those may never stop coming. */
bool transfer_wait_opened(struct core *c, void (*cb)(void *arg), void *arg)
{
    struct transfer *t;
    size_t cursor = 0;

    while ((t = index_next_transfer(c->index, &cursor)) != NULL) {
        if (t->origin == FILEJOB_DISK && transfer_is_in(t, STAGE_OPENING) &&
            !t->row->is_offered) {
            transfer_after_opening(t, cb, arg);
            return true;
        }
    }
    return false;
}

static bool refuse_busy(struct transfer *t, uint64_t request)
{
    if (transfer_is_going(t)) {
        core_reply(t->core, request, P2P_EBUSY, _("it is being removed"));
    } else if (transfer_is_lost(t) && !t->comes_back) {
        core_reply(t->core, request, P2P_EIO, t->reason);
    } else if (transfer_is_checking(t)) {
        core_reply(t->core, request, P2P_EBUSY,
                   _("its files are being checked; try again after that"));
    } else {
        return false;
    }
    return true;
}

/* ---- What the user asks ------------------------------------------------ */

void transfer_pause(struct transfer *t, uint64_t request)
{
    if (!refuse_busy(t, request)) {
        /* A complete copy then counts as stopped by the user, not as
         * retired. */
        t->row->is_retired &= !t->record->complete;
        transfer_set_paused(t, true);
        transfer_when_settled(t, request, transfer_reply_row);
    }
}

/* Resume a copy whose version is no longer shared. It stays paused, but a
 * complete one no longer counts as stopped by the user. The command succeeds
 * only if a secondary copy offers a newer version. */
static void resume_outdated(struct transfer *t, uint64_t request)
{
    const struct index_row *backup = transfer_row_backup(t->core, t->row);
    char *text;

    t->row->is_retired |= t->record->complete;
    transfer_remember(t);
    if (backup == NULL || backup->serial <= t->row->serial ||
        !t->record->complete) {
        transfer_refuse_outdated(t, request);
        return;
    }
    text = mem_printf(_("its newest version is shared from %s/%s"),
                      backup->directory, backup->file_name);
    task_set_text(t->core, request, text);
    transfer_reply_row(t, request);
    free(text);
}

static void reply_resumed(struct transfer *t, uint64_t request)
{
    if (transfer_is_lost(t)) {
        core_reply(t->core, request, P2P_EIO, t->reason);
    } else {
        transfer_reply_row(t, request);
    }
}

void transfer_resume(struct transfer *t, uint64_t request)
{
    if (refuse_busy(t, request)) {
        return;
    }
    if (t->row->wish != INDEX_THIS_VERSION &&
        !transfer_is_awaited(t, GOAL_COMPLETE)) {
        resume_outdated(t, request);
        return;
    }
    transfer_set_paused(t, false);
    transfer_when_settled(t, request, reply_resumed);
}

void transfer_set_running(struct transfer *t, bool is_running)
{
    transfer_set_paused(t, !is_running);
}

void transfer_refuse_unshared(struct transfer *t)
{
    transfer_refuse_waiters(t, GOAL_COMPLETE, P2P_EVERIFY,
                            _("its original has changed, and nobody online has "
                              "what was published; 'share' it first"));
    transfer_set_paused(t, true);
}

void transfer_reopen(struct transfer *t)
{
    transfer_choice_renew(t, t->record->mode);
    transfer_touch(t);
}

void transfer_find_sources(struct transfer *t)
{
    if (!t->record->complete && transfer_is_stalled(t)) {
        transfer_reopen(t);
    }
}

static void pass_on(struct transfer *t, enum transfer_goal goal,
                    struct transfer *next)
{
    struct waiting *w;

    STAILQ_FOREACH(w, &t->waiters[goal], link)
    {
        w->transfer = next;
    }
    STAILQ_CONCAT(&next->waiters[goal], &t->waiters[goal]);
}

void transfer_pass_waiters(struct transfer *t, struct transfer *next)
{
    if (t == NULL || next == NULL || !transfer_is_in(next, STAGE_SHARING)) {
        return;
    }
    pass_on(t, GOAL_COMPLETE, next);
    if (!t->row->is_paused) {
        pass_on(t, GOAL_SETTLED, next);
    }
    transfer_touch(next);
}

/* Make the transfer run for a new request. This also retries one that failed or
 * left its group, which the user may have rejoined. */
static void want(struct transfer *t)
{
    if (t->row->is_paused || transfer_is_in(t, STAGE_FAILED) ||
        transfer_is_in(t, STAGE_WAITING) || transfer_is_in(t, STAGE_PAUSED)) {
        transfer_set_paused(t, false);
    } else {
        transfer_touch(t);
    }
}

/* Handle a request that adds no files to the selection. `w` is NULL if nobody
 * waits. */
static void wait_as_chosen(struct transfer *t, struct waiting *w)
{
    if (transfer_is_going(t)) {
        if (w != NULL) {
            transfer_waiter_refuse(
                w, P2P_EBUSY, _("it is being removed; try again in a moment"));
        }
    } else if (transfer_is_lost(t) && !t->comes_back) {
        /* Keep waiting until the disk is back. */
        want(t);
        core_notice(t->core, NOTICE_WARNING, t->record->group, t->record->name,
                    _("%s waits: %s"), t->record->name, t->reason);
    } else if (transfer_is_checking(t) || transfer_is_lost(t) || t->is_update ||
               !transfer_has_changed(t, w != NULL ? w->paths : NULL)) {
        if (w != NULL || t->row->wish == INDEX_THIS_VERSION) {
            want(t);
        }
    } else if ((t->record->chosen == NULL && t->row->role == INDEX_MAIN) ||
               t->unreadable != NULL) {
        transfer_refuse_damaged(t, w);
    } else if (w != NULL) {
        transfer_refuse_changed(w);
    }
}

void transfer_wait_for(struct transfer *t, const struct transfer_ask *ask,
                       uint64_t request)
{
    struct waiting *w = transfer_answer_later(t, request, ask);
    bool has_more;

    has_more = ask->files != NULL && !transfer_is_going(t) &&
               transfer_choice_add(t, ask->files);
    has_more |= transfer_choice_change_filter(t, ask->filter_changes);
    t->lacks_files = false;
    if (!has_more) {
        wait_as_chosen(t, w);
        return;
    }
    want(t);
    transfer_come_back(t);
}

/* ---- Its files --------------------------------------------------------- */

void transfer_set_served(struct transfer *t, bool is_served)
{
    t->is_served = t->row->is_served = is_served;
    if (t->content != NULL) {
        content_set_origin(t->content, is_served);
    }
}

/* A copy that is unavailable ignores changes to its listing until it is
 * back. */
static bool takes_listing(const struct transfer *t)
{
    return !transfer_is_going(t) && (!transfer_is_lost(t) || t->comes_back);
}

/* A download stays tied to its author's item. Otherwise anybody could list the
 * same hash, and then change the copy by publishing a next version. An original
 * needs no such protection, since those versions never change it. */
static bool accepts_author(const struct transfer *t, const char *by)
{
    const struct item_record *r = t->record;

    return r->is_original || strcmp(r->listing.by, by) == 0 ||
           strcmp(r->listing.by, LISTING_NOBODY) == 0 ||
           text_equal(by, profile_user_id(t->core->profile));
}

void transfer_set_listing(struct transfer *t, const struct listing *l,
                          const char *publisher)
{
    struct item_record *r = t->record;

    /* Compare the group too: another group may copy this group's root
     * certificate, and so have an item with the same hash. */
    if (!takes_listing(t) || !accepts_author(t, l->by) ||
        strcmp(r->listing.group, l->group) != 0 ||
        strcmp(r->name, l->name) != 0 || r->listing.size != l->size ||
        (!r->is_withdrawn && listing_equal(&r->listing, l))) {
        return;
    }
    r->listing = *l;
    r->is_withdrawn = false;
    t->row->wish = INDEX_THIS_VERSION;
    t->row->is_retired = false;
    snprintf(r->publisher, sizeof r->publisher, "%s", publisher);
    if (t->core->on_item != NULL) {
        t->core->on_item(t->core, t->hash);
    }
    transfer_remember(t);
}

void transfer_set_withdrawn(struct transfer *t)
{
    if (takes_listing(t)) {
        t->record->is_withdrawn = true;
        transfer_remember(t);
    }
}

void transfer_recheck(struct transfer *t)
{
    if (t->record->complete && !transfer_is_in(t, STAGE_OPENING) &&
        !transfer_is_checking(t) && !transfer_is_awaited(t, GOAL_CHECK) &&
        !transfer_is_going(t)) {
        transfer_check_ask(t, SCOPE_CHANGED, 0);
    }
}

void transfer_set_lacking(struct transfer *t, bool lacks_files)
{
    t->lacks_files = lacks_files;
}

void transfer_verify(struct transfer *t, uint64_t request)
{
    transfer_check_ask(t, SCOPE_ALL, request);
}

void transfer_changed_on_disk(struct core *c, const uint8_t hash[32],
                              const char *why)
{
    struct index_row *row = index_active(c->index, hash);
    struct transfer *t = /* opening checks the files anyway */
        transfer_must_wait(c, row) ? NULL : transfer_of(c, row);

    if (t != NULL) {
        transfer_changed(t, why);
    }
}

/* ---- What the tracker and the server tell ------------------------------- */

void transfer_set_membership(struct core *c, struct membership *m)
{
    const struct transfer_group *g =
        map_get_text(c->pool->groups, membership_group(m));
    struct transfer *t;
    size_t cursor = 0;

    while ((t = index_next_transfer(c->index, &cursor)) != NULL) {
        if (strcmp(t->record->group, membership_group(m)) != 0) {
            continue;
        }
        if (t->swarm != NULL) {
            swarm_set_membership(t->swarm, m);
        } else if (transfer_is_in(t, STAGE_WAITING)) {
            transfer_run(t); /* it waited for its group */
        }
    }
    if (g != NULL && g->reason != NULL && !g->is_left) {
        transfer_pool_offer(c, g->name);
    }
}

void transfer_incoming(struct core *c, const uint8_t hash[32],
                       struct conn *parcel, const uint8_t handshake[68])
{
    struct transfer *t = transfer_active(c, hash);

    if (t == NULL || t->swarm == NULL) {
        conn_free(parcel);
        return;
    }
    swarm_add_incoming(t->swarm, parcel, handshake);
    core_stir(c);
}

void transfer_enter_group(struct core *c, const char *group)
{
    struct transfer *t;
    size_t cursor = 0;

    while ((t = index_next_transfer(c->index, &cursor)) != NULL) {
        if (strcmp(t->record->group, group) == 0 && t->swarm == NULL &&
            !transfer_is_announced(t)) {
            transfer_run(t);
        }
    }
    transfer_pool_offer(c, group);
}

void transfer_resume_all(struct core *c)
{
    struct transfer *t;
    size_t cursor = 0;

    while ((t = index_next_transfer(c->index, &cursor)) != NULL) {
        if (transfer_is_announced(t)) {
            transfer_announce(t, NULL);
        } else if (t->swarm == NULL) {
            transfer_run(t);
        }
    }
    transfer_pool_offer(c, NULL);
    announce_all(c->announce);
}

/* ---- Peers -------------------------------------------------------------- */

void transfer_add_peer(struct transfer *t, const struct endpoint *p)
{
    if (t->swarm != NULL && !t->record->complete) {
        swarm_add_peer(t->swarm, p);
    }
}

void transfer_drop_peer(struct transfer *t, const char *key)
{
    if (t->swarm != NULL) {
        swarm_drop_peer(t->swarm, key);
    }
}

bool transfer_call_peers(struct transfer *t)
{
    if (t->swarm == NULL || t->record->complete ||
        transfer_is_in(t, STAGE_PAUSED)) {
        return false;
    }
    announce_hungry(t->core->announce, t->hash);
    swarm_hurry(t->swarm);
    return true;
}

void transfer_moved_all(struct core *c)
{
    size_t cursor = 0;
    struct transfer *t = index_next_transfer(c->index, &cursor);

    while (t != NULL) {
        if (t->swarm != NULL) {
            swarm_moved(t->swarm);
        }
        t = index_next_transfer(c->index, &cursor);
    }
}

bool transfer_drop_user(struct transfer *t, const char *user)
{
    int64_t until_ms = loop_now_ms(t->core->loop) + SWARM_REFUSED_MS;
    bool was_here = false;

    if (t->swarm != NULL) {
        was_here = swarm_refuse_user(t->swarm, user, until_ms);
    }
    if (transfer_is_in(t, STAGE_SHARING)) {
        server_drop_user(t->core->server, t->hash, user);
    }
    return was_here || transfer_is_in(t, STAGE_SHARING);
}

/* ---- Many end at once --------------------------------------------------- */

void transfer_leave_group(struct core *c, const char *group, const char *why)
{
    struct transfer *t;
    size_t cursor = 0;

    while ((t = index_next_transfer(c->index, &cursor)) != NULL) {
        if ((group != NULL && strcmp(t->record->group, group) != 0) ||
            transfer_is_going(t) || transfer_is_in(t, STAGE_LOST) ||
            transfer_is_in(t, STAGE_FAILED)) {
            continue;
        }
        transfer_withdraw(t);
        transfer_end_swarm(t);
        /* A transfer that is being opened or checked finds out when it
         * starts. */
        if (!transfer_is_in(t, STAGE_OPENING) && !transfer_is_checking(t)) {
            transfer_move(t, STAGE_PAUSED, why);
        }
        transfer_refuse_waiters(t, GOAL_COMPLETE, P2P_EACCES, why);
    }
    transfer_pool_withdraw(c, group, why);
}

void transfer_shut_down_all(struct core *c)
{
    struct transfer *t;
    size_t cursor = 0;
    char *text;

    while ((t = index_next_transfer(c->index, &cursor)) != NULL) {
        transfer_check_end(t);
        text = transfer_stopped_text(t);
        transfer_refuse_waiters(t, GOAL_COMPLETE, P2P_ECANCELED, text);
        free(text);
        transfer_refuse_all(t, P2P_ECANCELED, _("p2ptui is stopping"));
        transfer_end_swarm(t);
    }
}

bool transfer_all_are_shut(struct core *c)
{
    struct transfer *t;
    size_t cursor = 0;

    while ((t = index_next_transfer(c->index, &cursor)) != NULL) {
        if (t->swarm != NULL || t->ending != NULL) {
            return false;
        }
    }
    return true;
}
