/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/step_result.h"

#include <stdlib.h>

#include "engine/core/diary/updatenews.h"
#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/local/index/index.h"
#include "engine/local/selection/selection.h"
#include "engine/local/selection/selection_internal.h"
#include "engine/local/store/itemrecord.h"
#include "engine/peers/policy/itemwindow.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/plan_result.h"
#include "engine/sync/local_copies/request_attempt.h"
#include "engine/sync/local_copies/request_goal.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/request_selection.h"
#include "engine/sync/local_copies/request_store.h"
#include "engine/sync/local_copies/step_kept.h"
#include "engine/sync/local_copies/step_pause.h"
#include "engine/sync/local_copies/step_role.h"
#include "engine/sync/lookup/newest_version.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_queue.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/transfer/transfer_wait.h"
#include "msgq/event.h"
#include "msgq/rows.h"
#include "net/loop.h"
#include "trust/listing.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"

/* Puts the path of an updated copy into the command's answer, because the copy
 * may be in any directory, and a script sees no notices. */
static void say_where(const struct open_request *o)
{
    char *name = spelling_shown(o->name);
    char *where = mem_printf(_("%s is up to date: %s/%s"), name,
                             o->attempt->directory, o->attempt->file_name);

    task_set_text(o->all->core, o->request, where);
    free(where);
    free(name);
}

static void grow_window(const struct open_request *o)
{
    if (o->author != NULL && o->size <= TRANSFER_QUEUE_SMALL &&
        !o->attempt->is_late) {
        o->author->window = itemwindow_grow(o->author->window, o->size);
    }
}

/* A former main copy that needed no update gets its role back, unless another
 * command, such as undo, is about to fill that role. */
static void return_role(const struct open_request *o,
                        const struct index_row *row)
{
    struct core *c = o->all->core;
    const bool claims = !o->attempt->is_new && row->role == INDEX_FURTHER &&
                        o->attempt->role == ROLE_MAIN;

    if (claims &&
        local_copies_lock_holder(c, row->copy, COPYLOCK_MAIN) == NULL) {
        step_role_assign(
            c, (struct role_change){row->name, index_find(c->index, &row->key),
                                    true, 0});
    }
}

/* The copy has what the request waited for. */
static void finish_copy(const struct open_request *o,
                        const struct index_row *row)
{
    struct core *c = o->all->core;
    const bool has_text =
        o->options.is_interactive && task_text(c, o->request) != NULL;

    if (o->attempt->is_update && o->anew_directory != NULL && !has_text) {
        say_where(o);
    }
    return_role(o, row);
    if (row->role == INDEX_FURTHER) {
        struct listing l;

        indexrow_listing(row, &l);
        updatenews_check_backup(c, o->request, row->group, &l);
    }
}

static enum wait_outcome outcome_of(const struct index_row *row, int code)
{
    if (code == 0) {
        return OUTCOME_COMPLETE;
    }
    if (code != P2P_ECANCELED) {
        return err_is_no_room(code) ? OUTCOME_NO_ROOM : OUTCOME_FAILED;
    }
    return row->wish == INDEX_NEWEST && !transfer_is_going(row->transfer)
               ? OUTCOME_REPLACED
               : OUTCOME_CANCELED;
}

/* Whether the request's --only would select the files of its goal again. The
 * join applies the same changes, so only another request can cause a further
 * round. */
static bool may_repeat_only(const struct open_request *o,
                            const struct index_row *row)
{
    const struct transfer *t = row->transfer;
    struct file_selection *next;
    uint32_t missing;

    if (o->asked == NULL) {
        return false;
    }
    next = request_selection_filter(o, transfer_manifest(t), row);
    missing = request_goal_count_missing(t, o->goal, o->asked, next);
    selection_clear(&next);
    return missing == 0;
}

/* Takes the request, and its command, back from the transfer. */
static void take_back(struct open_request *o)
{
    request_attempt_own(o);
    request_queue_move(o, REQUESTS_STARTING);
    item_queue_continue(&o->attempt->entry);
}

static void plan_again(struct open_request *o)
{
    o->attempt->stage = ATTEMPT_PLANNING;
    o->attempt->look = (struct path_finding){0};
    take_back(o);
}

/* A member may have come online during the download. The TUI shows the state of
 * the tracker anyway. */
static bool lacks_confirmation(const struct open_request *o,
                               const struct index_row *row)
{
    struct core *c = o->all->core;

    if (o->is_pinned || o->attempt->is_confirmed ||
        core_is_of_screen(c, o->request)) {
        return false;
    }
    return !newest_version_is_offered(c, row->group,
                                      transfer_listing(row->transfer)->hash);
}

/* A failure keeps the reply's row, since the local work is done. A secondary
 * copy gets the main copy's kept files before the reply. */
static void answer_command(struct open_request *o, const struct index_row *row)
{
    struct core *c = o->all->core;
    struct event *reply = transfer_download_reply(row->transfer, o->request);
    char *only = mem_strdup(o->only);

    if (reply->code == 0 && lacks_confirmation(o, row)) {
        reply->code = P2P_ENOTRACKER;
        free(reply->text);
        reply->text = newest_version_describe_doubt(c, row->group, row->name);
    }
    reply->rows.transfers->has_changed_disk =
        row->last_write > o->writes_before;
    request_store_drop(o);
    if (row->role == INDEX_FURTHER) {
        step_kept_answer(c, row, only, reply);
    } else {
        core_post(c, reply);
    }
    free(only);
}

/* Returns whether it has taken the command back from the transfer. */
static bool end(struct open_request *o, const struct index_row *row, int code)
{
    struct core *c = o->all->core;
    const struct request_attempt *a = o->attempt;
    const bool pauses = a->is_interrupted && (a->is_new || a->has_resumed);

    if (o->request != 0 && code == 0) {
        answer_command(o, row);
        return true;
    }
    if (o->request == 0 && code == 0) {
        grow_window(o);
        request_queue_tally(o, 0, NULL);
    }
    request_store_drop(o);
    if (pauses) {
        step_pause_unawaited(c, row);
    }
    return false;
}

static bool take_step(struct open_request *o, const struct index_row *row,
                      int code, const char *why)
{
    char *dropped = code == 0 && o->request != 0
                        ? request_goal_error(row->transfer, o->goal, o->asked)
                        : NULL;
    const enum result_step step = plan_result(&(struct result_facts){
        .outcome = outcome_of(row, code),
        .has_command = o->request != 0,
        .takes_next_version = request_attempt_takes_next(o),
        .lacks_asked_files = dropped != NULL,
        .may_repeat_only = dropped != NULL && may_repeat_only(o, row),
        .is_being_created = transfer_is_being_created(row->transfer),
        .was_obstructed = o->attempt->entry.obstacle != OBSTACLE_NONE});
    bool takes_command = true;

    if (code == 0 && dropped == NULL) {
        finish_copy(o, row);
    }
    switch (step) {
    case RESULT_ANSWER:
        takes_command = end(o, row, code);
        break;
    case RESULT_AWAIT_SUCCESSOR:
        /* A rule may give the next version another selection. */
        request_goal_note(&o->goal, row->transfer);
        request_attempt_await_next(o);
        break;
    case RESULT_PLAN_AGAIN:
        plan_again(o);
        break;
    case RESULT_FAIL:
        request_attempt_set_error(o, dropped != NULL ? P2P_ENOENT : code,
                                  dropped != NULL ? dropped : why);
        take_back(o);
        break;
    }
    free(dropped);
    return takes_command;
}

bool step_result_take(void *owner, const struct index_row *row, int code,
                      const char *why)
{
    struct open_request *o = owner;

    if (o->all->core->is_stopping) {
        request_queue_free(o); /* the next start checks whether it began */
        return false;
    }
    item_queues_run_soon(&o->all->items);
    return take_step(o, row, code, why);
}
