/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_obstacle.h"

#include <string.h>

#include "engine/local/index/index.h"
#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/path_check/replaced.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/transfer_queue.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/err.h"

/* Time without progress before a running download is asked for its cause. */
enum { STILL_MS = 15000 };

const struct index_row *follow_obstacle_copy(const struct follow_item *i)
{
    const struct index_row *row = NULL;

    do {
        row = index_named(i->rule->all->core->index, i->name, row);
    } while (row != NULL &&
             (row->pending != NULL || strcmp(row->by, i->request.by) != 0 ||
              strcmp(row->group, i->rule->terms.group) != 0));
    return row;
}

const struct index_row *follow_obstacle_source(struct core *c,
                                               const struct index_row *row)
{
    return copy_state(c, row) == TRANSFER_QUEUED
               ? local_copies_active_row(c, row)
               : row;
}

enum rule_entry follow_obstacle_entry(enum obstacle obstacle)
{
    const enum rule_entry entry = obstacle_type(obstacle)->entry;

    return entry != RULE_ENTRY_NONE ? entry : RULE_ENTRY_WAITING;
}

/* An obstacle without an entry of its own only matters while nothing moves. */
static enum obstacle judge_download(struct core *c, const struct index_row *row)
{
    const enum transfer_state state = copy_state(c, row);
    const enum obstacle obstacle = copy_obstacle(c, row);
    const bool moves = state == TRANSFER_QUEUED || state == TRANSFER_CHECKING ||
                       state == TRANSFER_SHARING ||
                       transfer_queue_is_receiving(row->transfer);

    if (state == TRANSFER_FAILED && obstacle != OBSTACLE_AWAY) {
        return OBSTACLE_FAILED;
    }
    if (obstacle_type(obstacle)->entry != RULE_ENTRY_NONE ||
        obstacle_has(obstacle, OBSTACLE_IS_QUIET)) {
        return obstacle;
    }
    if (moves) {
        return OBSTACLE_IN_PROGRESS;
    }
    return obstacle != OBSTACLE_NONE ? obstacle : OBSTACLE_NOT_MOVING;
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

static enum obstacle obstacle_of_download(const struct follow_item *i,
                                          const struct index_row *row)
{
    struct core *c = i->rule->all->core;

    if (row == NULL) {
        return OBSTACLE_IN_PROGRESS; /* between two attempts */
    }
    if (row->pending == NULL && row->state != INDEX_INCOMPLETE) {
        return OBSTACLE_NONE; /* a complete copy is being checked */
    }
    row = follow_obstacle_source(c, row);
    if (waits_for_turn(i, row, copy_state(c, row))) {
        return OBSTACLE_TURN;
    }
    if (!row->is_paused && i->wait->clock.waited_ms < STILL_MS &&
        local_copies_is_moving(&i->request)) {
        return OBSTACLE_IN_PROGRESS;
    }
    return judge_download(c, row);
}

/* A rule lets a download in a job's directory finish, however long it takes. */
static enum obstacle obstacle_of_wanted(const struct follow_item *i,
                                        const struct index_row *row)
{
    if (row != NULL && row->transfer != NULL &&
        row->state == INDEX_INCOMPLETE &&
        local_copies_is_job_copy(&i->rule->terms, row)) {
        return obstacle_of_download(i, row);
    }
    return OBSTACLE_IN_PROGRESS;
}

/* A download is also canceled when its version is replaced. */
bool follow_obstacle_is_failing(const struct follow_item *i)
{
    return i->request.retry.is_stuck && i->request.retry.code != P2P_ECANCELED;
}

static enum obstacle obstacle_of_failure(int code)
{
    switch (code) {
    case P2P_EOCCUPIED:
        return OBSTACLE_OCCUPIED;
    case P2P_ENOENT:
        return OBSTACLE_AWAY;
    default:
        return OBSTACLE_FAILED;
    }
}

static enum obstacle obstacle_of_missing_copy(const struct follow_item *i)
{
    const struct index_row *copy = follow_obstacle_copy(i);

    if (copy == NULL || !copy->is_away) {
        return OBSTACLE_REMOVED;
    }
    if (copy->is_directory || transfer_is_forbidden(copy->transfer)) {
        return OBSTACLE_MOVED;
    }
    switch (i->request.absence) {
    case ABSENCE_OF_COPY:
        return OBSTACLE_FILED;
    case ABSENCE_OF_DIRECTORY:
    case ABSENCE_OF_ACCESS:
        return OBSTACLE_MOVED;
    default:
        return OBSTACLE_IN_PROGRESS;
    }
}

/* statuscensus.c reports a copy that was changed or overwritten. */
static enum obstacle obstacle_of_damage(const struct follow_item *i)
{
    const struct index_row *copy = follow_obstacle_copy(i);

    if (copy == NULL) {
        return OBSTACLE_DAMAGED;
    }
    if (replaced_has(copy) ||
        (copy->state == INDEX_DAMAGED && !copy->is_away)) {
        return OBSTACLE_NONE;
    }
    return OBSTACLE_DAMAGED;
}

/* A rule with --copies skips a new item that it cannot get. */
static enum obstacle obstacle_of_refusal(const struct follow_item *i)
{
    if (i->rule->terms.goal > 0) {
        return follow_obstacle_copy(i) != NULL ? OBSTACLE_NOT_MOVING
                                               : OBSTACLE_NONE;
    }
    return i->request.obstacle;
}

enum obstacle follow_obstacle_find(const struct follow_item *i,
                                   const struct index_row *row)
{
    switch (i->request.obstacle) {
    case OBSTACLE_IN_PROGRESS:
        return follow_obstacle_is_failing(i)
                   ? obstacle_of_failure(i->request.retry.code)
                   : obstacle_of_wanted(i, row);
    case OBSTACLE_DOWNLOAD:
        return follow_obstacle_is_failing(i)
                   ? obstacle_of_failure(i->request.retry.code)
                   : obstacle_of_download(i, row);
    case OBSTACLE_FAILED:
        return follow_obstacle_is_failing(i)
                   ? obstacle_of_failure(i->request.retry.code)
                   : OBSTACLE_NOT_MOVING;
    case OBSTACLE_OVER_MAX:
    case OBSTACLE_NO_HOLDER:
        return obstacle_of_refusal(i);
    case OBSTACLE_REMOVED:
        return obstacle_of_missing_copy(i);
    case OBSTACLE_DAMAGED:
        return obstacle_of_damage(i);
    default:
        return i->request.obstacle;
    }
}

bool follow_obstacle_is_intended(const struct follow_item *i,
                                 const struct index_row *row,
                                 enum obstacle obstacle)
{
    const enum rule_entry entry = follow_obstacle_entry(obstacle);
    const bool is_paused = row != NULL && row->is_paused && !row->is_retired;
    const bool is_stalled = obstacle_entry_type(entry)->kind == STATUS_STALLED;

    if (is_paused || obstacle_has(obstacle, OBSTACLE_IS_WANTED)) {
        return true;
    }
    /* --copies answers only for the downloads that it has begun. */
    return i->rule->terms.goal > 0 &&
           i->request.obstacle != OBSTACLE_DOWNLOAD && !is_stalled &&
           obstacle != OBSTACLE_MOVED && obstacle != OBSTACLE_PAUSED &&
           obstacle != OBSTACLE_TURN && obstacle != OBSTACLE_NONE;
}
