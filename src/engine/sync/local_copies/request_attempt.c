/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/request_attempt.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/group/history/group.h"
#include "engine/group/history/group_parts.h"
#include "engine/local/index/index.h"
#include "engine/local/store/itemrecord.h"
#include "engine/sync/local_copies/plan_facts.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/request_store.h"
#include "engine/sync/obstacle/obstacle.h"
#include "engine/sync/transfer/copy_describe.h"
#include "msgq/event.h"
#include "msgq/rows.h"
#include "net/loop.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"

struct request_attempt *request_attempt_await(struct open_request *o,
                                              bool asks_tracker)
{
    o->attempt->is_busy = true;
    o->attempt->asks_tracker = asks_tracker;
    return o->attempt;
}

struct open_request *request_attempt_resume(struct request_attempt *a)
{
    struct open_request *o = a->owner;

    a->is_busy = a->asks_tracker = false;
    if (o == NULL) {
        request_queue_free_attempt(a);
    } else {
        item_queues_run_soon(&o->all->items);
    }
    return o;
}

void request_attempt_set_error(struct open_request *o, int code,
                               const char *text)
{
    char out[ERR_TEXT_MAX];
    const char *why = core_explain(code, text, out);

    err_set(&o->attempt->err, code, "%s",
            why != NULL ? why : _(err_text(code)));
}

void request_attempt_release(struct open_request *o, int code, const char *text)
{
    uint64_t request = o->request;

    o->request = 0;
    core_reply(o->all->core, request, code, text);
}

bool request_attempt_has_group(struct open_request *o)
{
    struct core *c = o->all->core;
    const struct group *g = o->group != NULL ? group_find(c, o->group) : NULL;

    if (o->group_id != NULL &&
        (g == NULL || strcmp(group_roster(g)->group, o->group_id) != 0)) {
        g = group_find_id(c, o->group_id);
        if (g != NULL) {
            mem_set_string(&o->group, group_name(g)); /* it was renamed */
        }
    }
    return o->group != NULL ? g != NULL : map_count(c->groups) > 0;
}

void request_attempt_refuse(struct open_request *o)
{
    struct err e = o->attempt->err;

    if (o->request != 0) {
        request_attempt_release(o, e.code, e.text);
    } else {
        bool stays = o->traits->reports_itself &&
                     (e.code != P2P_ENOENT || o->by == NULL);

        request_queue_tally(o, e.code, e.text);
        if (stays && request_store_hold(o, OBSTACLE_FAILED, e.text)) {
            return;
        }
    }
    request_store_drop(o);
}

static char *kept_text(const struct open_request *o, const char *why)
{
    const struct index_row *row = request_queue_row(o);
    char *place = indexrow_place_word(row);
    char *text =
        row->role == INDEX_MAIN
            ? mem_printf(_("%s; the download is kept, and begins by itself "
                           "as soon as it can ('remove' ends it)"),
                         why)
            : mem_printf(_("%s; the download is kept, and begins by itself "
                           "as soon as it can ('forget' with --at %s ends it)"),
                         why, place);

    free(place);
    return text;
}

void request_attempt_defer(struct open_request *o, enum obstacle cause)
{
    struct err e = o->attempt->err;
    struct event *reply;
    char *text;

    if (!request_store_hold(o, cause, NULL)) {
        if (o->request == 0) {
            request_queue_tally(o, e.code, e.text);
        }
        request_attempt_release(o, e.code, e.text);
        request_store_drop(o);
    } else if (o->request != 0) {
        text = cause == OBSTACLE_NO_TRACKER
                   ? copy_describe_tracker_wait(o->all->core, o->group, e.text)
                   : kept_text(o, e.text);
        reply = event_new(EVENT_REPLY);
        reply->request = o->request;
        reply->code = e.code;
        reply->level = NOTICE_WARNING;
        reply->text = text;
        o->request = 0;
        core_post(o->all->core, reply);
    }
}

bool request_attempt_is_tracker_away(int code)
{
    return code == P2P_ENOTRACKER || code == P2P_ETIMEDOUT ||
           code == P2P_ECLOSED || code == P2P_ECONNECT || code == P2P_EBUSY ||
           code == P2P_EPIN || code == P2P_ETLS;
}

void request_attempt_give_up(struct open_request *o)
{
    int code = o->attempt->err.code;
    bool has_group = request_attempt_has_group(o);

    item_queues_run_soon(&o->all->items);
    if (o->request == 0 && o->is_stored && !has_group) {
        request_attempt_defer(o, OBSTACLE_LOGGED_OUT);
    } else if (has_group && (request_attempt_is_tracker_away(code) ||
                             (o->request == 0 && (code == P2P_ENOTLOGIN ||
                                                  code == P2P_ECANCELED)))) {
        request_attempt_defer(o, OBSTACLE_NO_TRACKER);
    } else {
        request_attempt_refuse(o);
    }
}

void request_attempt_fail(struct open_request *o, int code, const char *text)
{
    request_attempt_set_error(o, code, text);
    request_attempt_give_up(o);
}

static void cancel(void *request)
{
    struct open_request *o = request;
    struct core *c = o->all->core;
    bool is_kept = request_attempt_has_group(o) && request_store_keep(o, NULL);
    struct event *e = event_new(EVENT_REPLY);
    const char *why = _("the download has not begun, and is kept");

    e->request = o->request;
    e->code = P2P_ECANCELED;
    e->text = mem_strdup(_("canceled"));
    o->request = 0;
    if (is_kept) {
        task_set_sequel(c, e->request, "download");
        free(e->text);
        e->text = mem_printf("%s; %s", _("canceled"), why);
        rows_init(&e->rows, ROWS_FIELDS);
        core_add_field(&e->rows, "reason", _("Why"), why);
    } else {
        request_store_drop(o);
    }
    core_post(c, e);
}

void request_attempt_own(struct open_request *o)
{
    task_own(o->all->core, o->request, cancel, o);
}

void request_attempt_hand_over(struct open_request *o)
{
    task_disown(o->all->core, o->request, o);
    request_store_hide(o);
    request_queue_move(o, REQUESTS_RUNNING);
    o->wait.cause = OBSTACLE_NONE;
    o->attempt->stage = ATTEMPT_HANDED_OVER;
    o->attempt->begun_ms = loop_now_ms(o->all->core->loop);
}

struct index_row *request_attempt_held(const struct open_request *o)
{
    return index_get(o->all->core->index, o->hash);
}

void request_attempt_begin(struct open_request *o)
{
    request_queue_move(o, REQUESTS_STARTING);
    o->attempt = mem_calloc(1, sizeof *o->attempt);
    o->attempt->owner = o->attempt->entry.request = o;
    request_queue_enter_item(o);
    o->attempt->begun_ms = loop_now_ms(o->all->core->loop);
    o->attempt->words = mem_strdup(o->name);
    request_attempt_own(o);
    request_store_inherit_place(o);
    item_queues_run_soon(&o->all->items);
}

bool request_attempt_takes_next(const struct open_request *o)
{
    return !o->is_pinned && o->by != NULL && o->wait.cause != OBSTACLE_FAILED;
}

void request_attempt_await_next(struct open_request *o)
{
    request_queue_move(o, REQUESTS_HELD); /* that ends its attempt */
    request_attempt_begin(o);
    o->attempt->stage = ATTEMPT_AWAITING_NEXT;
    item_queue_continue(&o->attempt->entry);
}
