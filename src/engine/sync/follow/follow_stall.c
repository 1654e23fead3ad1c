/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_stall.h"

#include <string.h>

#include "engine/local/index/index.h"
#include "engine/sync/follow/follow_job.h"
#include "engine/sync/follow/follow_order.h"
#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/location/replaced.h"
#include "engine/sync/pending/pending.h"
#include "engine/sync/transfer/transfer_queue.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/transfer/transfer_why.h"
#include "util/err.h"

/* Time without progress before a running download is asked for its cause. */
enum { STILL_MS = 15000 };

const struct index_row *follow_stall_copy(const struct follow_item *i)
{
    const struct index_row *row = NULL;

    do {
        row = index_named(i->rule->all->core->index, i->name, row);
    } while (row != NULL &&
             (row->order != NULL || strcmp(row->by, i->by) != 0 ||
              strcmp(row->group, i->rule->group) != 0));
    return row;
}

const struct index_row *follow_stall_source(struct core *c,
                                            const struct index_row *row)
{
    return transfer_row_state(c, row) == TRANSFER_QUEUED
               ? follow_order_active(c, row)
               : row;
}

static enum follow_stall stall_of_cause(enum transfer_cause cause,
                                        enum transfer_state state)
{
    if (state == TRANSFER_FAILED) {
        return cause == CAUSE_AWAY ? STALL_AWAY : STALL_ERROR;
    }
    switch (cause) {
    case CAUSE_AWAY:
        return STALL_AWAY;
    case CAUSE_NO_HOLDER:
    case CAUSE_UNREACHABLE:
    case CAUSE_BANNED_SOURCE:
        return STALL_NO_HOLDER;
    case CAUSE_PAUSED:
        return STALL_PAUSED;
    case CAUSE_DISK_FULL: /* these have entries of their own */
    case CAUSE_QUOTA:
    case CAUSE_OWN_PAUSE:
    case CAUSE_NO_TRACKER:
    case CAUSE_DAMAGED_HISTORY:
        return STALL_SILENT;
    default:
        break;
    }
    if (state == TRANSFER_QUEUED || state == TRANSFER_CHECKING ||
        state == TRANSFER_SHARING) {
        return STALL_SILENT;
    }
    return STALL_OTHER;
}

/* Whether a peer has a piece of the backlog, if there is one. If no peer has,
 * the item's turn in the queue will not help it. */
static bool can_get_backlog(const struct follow_clock *clock,
                            const struct transfer *t)
{
    for (size_t n = 0; n < clock->count; n++) {
        if (clock->pieces[n].state == FOLLOW_PIECE_BACKLOG &&
            transfer_queue_is_available(t, clock->pieces[n].index)) {
            return true;
        }
    }
    return clock->backlog == 0;
}

static bool waits_for_turn(const struct follow_item *i,
                           const struct index_row *row,
                           enum transfer_state state)
{
    const struct transfer *t = row->transfer;

    if (t == NULL) {
        return state == TRANSFER_QUEUED;
    }
    if (!transfer_queue_is_behind(t)) {
        return false;
    }
    /* The clock's indexes may still be those of an earlier download. */
    return i->wait->download != transfer_queue_serial(t) ||
           can_get_backlog(&i->wait->clock, t);
}

static enum follow_stall stall_of_download(const struct follow_item *i,
                                           const struct index_row *row)
{
    struct core *c = i->rule->all->core;
    enum transfer_state state;
    enum follow_stall stall;

    if (row == NULL) {
        return STALL_SILENT; /* between two attempts */
    }
    if (row->order == NULL && row->state != INDEX_INCOMPLETE) {
        return STALL_NONE; /* a complete copy is being checked */
    }
    row = follow_stall_source(c, row);
    state = transfer_row_state(c, row);
    if (waits_for_turn(i, row, state)) {
        return STALL_QUEUED;
    }
    if (!row->is_paused && i->wait->clock.waited_ms < STILL_MS &&
        follow_order_is_moving(i)) {
        return STALL_SILENT;
    }
    stall = stall_of_cause(pending_cause_of_row(c, row), state);
    if (stall == STALL_OTHER && transfer_queue_is_receiving(row->transfer)) {
        return STALL_SILENT;
    }
    return stall;
}

/* A rule lets a download in a job's directory finish, however long it takes. */
static enum follow_stall stall_of_wanted(const struct follow_item *i,
                                         const struct index_row *row)
{
    if (row != NULL && row->transfer != NULL &&
        row->state == INDEX_INCOMPLETE && follow_job_is_foreign(i->rule, row)) {
        return stall_of_download(i, row);
    }
    return STALL_SILENT;
}

/* A download is also canceled when its version is replaced. */
bool follow_stall_is_failing(const struct follow_item *i)
{
    return i->is_stuck && i->failure != P2P_ECANCELED;
}

static enum follow_stall stall_of_failure(int code)
{
    switch (code) {
    case P2P_EOCCUPIED:
        return STALL_OCCUPIED;
    case P2P_ENOENT:
        return STALL_AWAY;
    default:
        return STALL_ERROR;
    }
}

static enum follow_stall stall_of_missing_copy(const struct follow_item *i)
{
    const struct index_row *copy = follow_stall_copy(i);

    if (copy == NULL || !copy->is_away) {
        return STALL_REMOVED;
    }
    if (copy->is_directory || transfer_is_forbidden(copy->transfer)) {
        return STALL_MOVED;
    }
    switch (i->wait->absence) {
    case ABSENCE_OF_COPY:
        return STALL_FILED;
    case ABSENCE_OF_DIRECTORY:
    case ABSENCE_OF_ACCESS:
        return STALL_MOVED;
    default:
        return STALL_SILENT;
    }
}

/* statuscensus.c reports a copy that was changed or overwritten. */
static enum follow_stall stall_of_damage(const struct follow_item *i)
{
    const struct index_row *copy = follow_stall_copy(i);

    if (copy == NULL) {
        return STALL_OTHER;
    }
    if (replaced_has(copy) ||
        (copy->state == INDEX_DAMAGED && !copy->is_away)) {
        return STALL_NONE;
    }
    return STALL_OTHER;
}

/* A rule with --copies skips a new item that it cannot get. */
static enum follow_stall stall_of_obstacle(const struct follow_item *i)
{
    if (i->rule->goal > 0) {
        return follow_stall_copy(i) != NULL ? STALL_OTHER : STALL_NONE;
    }
    return i->state == FOLLOW_BLOCKED ? STALL_NO_HOLDER : STALL_MAX;
}

enum follow_stall follow_stall_find(const struct follow_item *i,
                                    const struct index_row *row)
{
    switch (i->state) {
    case FOLLOW_DONE:
        return STALL_NONE;
    case FOLLOW_WANTED:
        return follow_stall_is_failing(i) ? stall_of_failure(i->failure)
                                          : stall_of_wanted(i, row);
    case FOLLOW_COMING:
        return follow_stall_is_failing(i) ? stall_of_failure(i->failure)
                                          : stall_of_download(i, row);
    case FOLLOW_FAILED:
        return follow_stall_is_failing(i) ? stall_of_failure(i->failure)
                                          : STALL_OTHER;
    case FOLLOW_AWAY:
        return STALL_AWAY;
    case FOLLOW_NO_ROOM:
    case FOLLOW_BLOCKED:
        return stall_of_obstacle(i);
    case FOLLOW_REMOVED:
        return stall_of_missing_copy(i);
    case FOLLOW_DAMAGED:
        return stall_of_damage(i);
    case FOLLOW_ORIGINAL:
        return STALL_ORIGINAL;
    case FOLLOW_HIDDEN:
        return STALL_HIDDEN;
    }
    return STALL_OTHER;
}

bool follow_stall_is_intended(const struct follow_item *i,
                              const struct index_row *row,
                              enum follow_stall stall)
{
    if (row != NULL && row->is_paused && !row->is_retired) {
        return true;
    }
    switch (stall) {
    case STALL_REMOVED:
    case STALL_FILED:
        return true;
    case STALL_ORIGINAL:
    case STALL_HIDDEN:
    case STALL_OTHER:
    case STALL_SILENT:
        /* --copies answers only for the downloads that it has begun. */
        return i->rule->goal > 0 && i->state != FOLLOW_COMING;
    default:
        return false;
    }
}
