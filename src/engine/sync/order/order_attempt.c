/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/order/order_attempt.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/task.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/sync/order/order_older.h"
#include "engine/sync/order/order_target.h"
#include "net/loop.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"

enum { REFUSAL_MS = 10000 /* after which a full target is tried again */ };

struct order_attempt *order_attempt_await(struct order *o, bool asks_tracker)
{
    o->attempt->is_busy = true;
    o->attempt->asks_tracker = asks_tracker;
    return o->attempt;
}

struct order *order_attempt_resume(struct order_attempt *a)
{
    struct order *o = a->order;

    a->is_busy = a->asks_tracker = false;
    if (o == NULL) {
        order_book_free_attempt(a);
    } else {
        timer_start(o->all->soon, 0);
    }
    return o;
}

void order_attempt_set_error(struct order *o, int code, const char *text)
{
    char out[ERR_TEXT_MAX];
    const char *why = core_explain(code, text, out);

    err_set(&o->attempt->err, code, "%s",
            why != NULL ? why : _(err_text(code)));
}

void order_attempt_release(struct order *o, int code, const char *text)
{
    uint64_t request = o->request;

    o->request = 0;
    core_reply(o->all->core, request, code, text);
}

bool order_attempt_has_group(struct order *o)
{
    struct core *c = o->all->core;
    const struct group *g = o->group != NULL ? group_find(c, o->group) : NULL;

    if (o->group_id != NULL &&
        (g == NULL || strcmp(group_roster(g)->group, o->group_id) != 0)) {
        g = group_find_id(c, o->group_id);
        if (g != NULL) {
            mem_set_string(&o->group, group_name(g)); /* its label changed */
        }
    }
    return o->group != NULL ? g != NULL : map_count(c->groups) > 0;
}

enum order_cause order_attempt_disk_cause(const struct order *o)
{
    const struct order_target *t = o->target;

    if (t->mount.code != 0) {
        return ORDER_NO_DISK;
    }
    if (t->refusal.code != 0 &&
        loop_now_ms(o->all->core->loop) - t->refused_ms < REFUSAL_MS) {
        return t->refusal.code == P2P_EDQUOT ? ORDER_NO_QUOTA : ORDER_NO_ROOM;
    }
    return o->only == NULL && t->too_large != 0 && o->size >= t->too_large &&
                   order_older(o) == NULL
               ? ORDER_NO_ROOM
               : ORDER_NO_CAUSE;
}

void order_attempt_refuse(struct order *o)
{
    struct err e = o->attempt->err;

    if (o->request != 0) {
        order_attempt_release(o, e.code, e.text);
    } else {
        bool stays = !o->is_followed && (e.code != P2P_ENOENT || o->by == NULL);

        order_book_tally(o, e.code, e.text);
        if (stays && order_book_hold(o, ORDER_FAILED, e.text)) {
            return;
        }
    }
    order_book_drop(o);
}

static char *kept_text(const struct order *o, const char *why)
{
    const struct index_row *row = order_book_row(o);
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

void order_attempt_defer(struct order *o, enum order_cause cause)
{
    struct err e = o->attempt->err;
    struct event *reply;
    char *text;

    if (!order_book_hold(o, cause, NULL)) {
        if (o->request == 0) {
            order_book_tally(o, e.code, e.text);
        }
        order_attempt_release(o, e.code, e.text);
        order_book_drop(o);
    } else if (o->request != 0) {
        text = cause == ORDER_NO_TRACKER ? order_book_awaits(o, e.text)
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

bool order_attempt_is_tracker_away(int code)
{
    return code == P2P_ENOTRACKER || code == P2P_ETIMEDOUT ||
           code == P2P_ECLOSED || code == P2P_ECONNECT || code == P2P_EBUSY ||
           code == P2P_EPIN || code == P2P_ETLS;
}

void order_attempt_give_up(struct order *o)
{
    int code = o->attempt->err.code;
    bool has_group = order_attempt_has_group(o);

    timer_start(o->all->soon, 0);
    if (o->request == 0 && o->is_stored && !has_group) {
        order_attempt_defer(o, ORDER_LOGGED_OUT);
    } else if (has_group && (order_attempt_is_tracker_away(code) ||
                             (o->request == 0 && (code == P2P_ENOTLOGIN ||
                                                  code == P2P_ECANCELED)))) {
        order_attempt_defer(o, ORDER_NO_TRACKER);
    } else {
        order_attempt_refuse(o);
    }
}

void order_attempt_fail(struct order *o, int code, const char *text)
{
    order_attempt_set_error(o, code, text);
    order_attempt_give_up(o);
}

static void cancel(void *order)
{
    struct order *o = order;
    struct core *c = o->all->core;
    bool is_kept = order_attempt_has_group(o) && order_book_keep(o, NULL);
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
        order_book_drop(o);
    }
    core_post(c, e);
}

void order_attempt_own(struct order *o)
{
    task_own(o->all->core, o->request, cancel, o);
}

void order_attempt_hand_over(struct order *o)
{
    task_disown(o->all->core, o->request, o);
    order_book_hide(o);
    order_book_move(o, ORDERS_RUNNING);
    o->cause = ORDER_NO_CAUSE;
    o->attempt->has = ORDER_HAS_TRANSFER;
    o->attempt->begun_ms = loop_now_ms(o->all->core->loop);
}

struct index_row *order_attempt_held(const struct order *o)
{
    return index_get(o->all->core->index, o->hash);
}
