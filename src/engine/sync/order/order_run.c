/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/order/order_run.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/inflight.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/index/index.h"
#include "engine/local/store/choice.h"
#include "engine/local/store/item.h"
#include "engine/sync/order/inquiry.h"
#include "engine/sync/order/order_decide.h"
#include "engine/sync/order/order_older.h"
#include "engine/sync/order/order_place.h"
#include "engine/sync/order/order_search.h"
#include "engine/sync/order/order_target.h"
#include "engine/sync/place/places.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_ask.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_update.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "wire/manifest.h"

enum {
    LOOK_VALID_MS = 1000, /* a look at the target, for orders of a batch */
    REFUSAL_MS = 10000,   /* after which a full target is tried again */
    SUCCESSOR_MS = 3000,  /* from a withdrawal to the next version */
};

static void reconcile(struct order *o, const struct group *ready);
static bool take_withdrawal(struct order *o, bool is_own);

static struct core *core_of(const struct order *o)
{
    return o->all->core;
}

/* The argument for a callback, and the order that it is for; NULL when the
 * attempt was given up meanwhile. */
static struct order_attempt *await(struct order *o, bool asks_tracker)
{
    o->attempt->is_busy = true;
    o->attempt->asks_tracker = asks_tracker;
    return o->attempt;
}

static struct order *resume(struct order_attempt *a)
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

static void set_error(struct order *o, int code, const char *text)
{
    char out[ERR_TEXT_MAX];
    const char *why = core_explain(code, text, out);

    err_set(&o->attempt->err, code, "%s",
            why != NULL ? why : _(err_text(code)));
}

/* ---- When it cannot begin ----------------------------------------------- */

void order_run_release(struct order *o, int code, const char *text)
{
    uint64_t request = o->request;

    o->request = 0;
    core_reply(core_of(o), request, code, text);
}

bool order_run_has_group(struct order *o)
{
    struct core *c = core_of(o);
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

enum order_cause order_run_disk_cause(const struct order *o)
{
    const struct order_target *t = o->target;

    if (t->mount.code != 0) {
        return ORDER_NO_DISK;
    }
    if (t->refusal.code != 0 &&
        loop_now_ms(core_of(o)->loop) - t->refused_ms < REFUSAL_MS) {
        return t->refusal.code == P2P_EDQUOT ? ORDER_NO_QUOTA : ORDER_NO_ROOM;
    }
    return o->only == NULL && t->too_large != 0 && o->size >= t->too_large &&
                   order_older(o) == NULL
               ? ORDER_NO_ROOM
               : ORDER_NO_CAUSE;
}

/* A command gets the refusal. Without one the row stays, and shows it. */
static void refuse(struct order *o)
{
    struct err e = o->attempt->err;

    if (o->request != 0) {
        order_run_release(o, e.code, e.text);
    } else {
        bool stays = !o->is_followed && (e.code != P2P_ENOENT || o->by == NULL);

        order_book_tally(o, e.code, e.text);
        if (stays && order_book_hold(o, ORDER_FAILED, e.text)) {
            return;
        }
    }
    order_book_drop(o);
}

static void defer(struct order *o, enum order_cause cause)
{
    struct err e = o->attempt->err;
    struct event *reply;
    char *text;

    if (!order_book_hold(o, cause, NULL)) {
        if (o->request == 0) {
            order_book_tally(o, e.code, e.text);
        }
        order_run_release(o, e.code, e.text);
        order_book_drop(o);
    } else if (o->request != 0) {
        text =
            cause == ORDER_NO_TRACKER
                ? order_book_awaits(o, e.text)
                : mem_printf(_("%s; the download is kept, and begins by itself "
                               "as soon as it can ('remove' ends it)"),
                             e.text);
        reply = event_new(EVENT_REPLY);
        reply->request = o->request;
        reply->code = e.code;
        reply->level = NOTICE_WARNING;
        reply->text = text;
        o->request = 0;
        core_post(core_of(o), reply);
    }
}

static bool is_tracker_away(int code)
{
    return code == P2P_ENOTRACKER || code == P2P_ETIMEDOUT ||
           code == P2P_ECLOSED || code == P2P_ECONNECT || code == P2P_EBUSY ||
           code == P2P_EPIN || code == P2P_ETLS;
}

/* A step has failed with attempt->err. */
static void give_up(struct order *o)
{
    int code = o->attempt->err.code;
    bool has_group = order_run_has_group(o);

    timer_start(o->all->soon, 0);
    if (o->request == 0 && o->is_stored && !has_group) {
        defer(o, ORDER_LOGGED_OUT);
    } else if (has_group && (is_tracker_away(code) ||
                             (o->request == 0 && (code == P2P_ENOTLOGIN ||
                                                  code == P2P_ECANCELED)))) {
        defer(o, ORDER_NO_TRACKER);
    } else {
        refuse(o);
    }
}

static void fail(struct order *o, int code, const char *text)
{
    set_error(o, code, text);
    give_up(o);
}

static void cancel(void *order)
{
    struct order *o = order;
    struct core *c = core_of(o);
    bool is_kept = order_run_has_group(o) && order_book_keep(o, NULL);
    struct event *e = event_new(EVENT_REPLY);
    const char *why = _("the download has not begun, and is kept");

    e->request = o->request;
    e->code = P2P_ECANCELED;
    e->text = mem_strdup(_("canceled"));
    o->request = 0;
    if (is_kept) {
        free(e->text);
        e->text = mem_printf("%s; %s", _("canceled"), why);
        rows_init(&e->rows, ROWS_FIELDS);
        core_add_field(&e->rows, "reason", _("Why"), why);
    } else {
        order_book_drop(o);
    }
    core_post(c, e);
}

void order_run_cancel_all(struct core *c)
{
    inflight_cancel_each(c->inflight, cancel);
}

/* ---- With the transfer -------------------------------------------------- */

/* The request that the transfer answers. */
static uint64_t hand_over(struct order *o)
{
    inflight_disown(core_of(o)->inflight, o->request, o);
    if (o->request == 0) {
        o->request = CORE_OWN_REQUEST | ++o->all->requests;
    }
    order_book_move(o, ORDERS_RUNNING);
    o->cause = ORDER_NO_CAUSE;
    o->attempt->has = ORDER_HAS_TRANSFER;
    o->attempt->begun_ms = loop_now_ms(core_of(o)->loop);
    map_put(o->all->by_request, &o->request, sizeof o->request, o);
    return o->request;
}

/* The row of a transfer that could not be opened is gone by now. */
static void after_failure(struct order *o)
{
    const struct err *e = &o->attempt->err;

    if (o->attempt->is_new && err_is_no_room(e->code)) {
        o->target->refusal = *e;
        o->target->refused_ms = loop_now_ms(core_of(o)->loop);
        defer(o, order_run_disk_cause(o));
    } else {
        refuse(o);
    }
}

static bool take_answer(struct order *o, const struct event *e, bool is_own)
{
    timer_start(o->all->soon, 0);
    if (e->code == P2P_ECANCELED && take_withdrawal(o, is_own)) {
        return true;
    }
    /* The update of a rule brings no deleted file back; a command does. */
    if (e->code == 0 && !is_own && o->attempt->has_joined_rule) {
        o->attempt->has = ORDER_HAS_WISH;
        o->attempt->look = (struct order_look){0};
        inflight_own(core_of(o)->inflight, o->request, cancel, o);
        order_book_move(o, ORDERS_STARTING);
        return true;
    }
    if (e->code == 0 || e->code == P2P_ECANCELED ||
        (!is_own && !err_is_no_room(e->code))) {
        if (is_own && e->code == 0) {
            order_book_tally(o, 0, NULL);
        }
        order_book_drop(o);
        return is_own;
    }
    o->request = is_own ? 0 : o->request;
    inflight_own(core_of(o)->inflight, o->request, cancel, o);
    set_error(o, e->code, e->text);
    order_book_move(o, ORDERS_STARTING);
    return true;
}

/* The copy may lie anywhere, and a script sees no notices. */
static void say_where(const struct order *o, struct event *e)
{
    char *name = spelling_shown(o->name), *more = e->text;
    char *where = mem_printf(_("%s is up to date: %s/%s"), name,
                             o->attempt->directory, o->attempt->file_name);

    e->text =
        more != NULL ? mem_printf("%s; %s", where, more) : mem_strdup(where);
    free(where);
    free(more);
    free(name);
}

bool order_run_take_event(struct core *c, struct event *e)
{
    bool is_own = (e->request & CORE_OWN_REQUEST) != 0;
    struct order *o = e->kind == EVENT_REPLY
                          ? map_remove(order_book_of(c)->by_request,
                                       &e->request, sizeof e->request)
                          : NULL;

    if (o != NULL && e->code == 0 && o->attempt->is_update &&
        o->anew_directory != NULL) {
        say_where(o, e);
    }
    return o != NULL ? take_answer(o, e, is_own) : is_own;
}

/* ---- Downloading -------------------------------------------------------- */

/* The choice of an earlier order is added, if it is right. NULL: all. */
static struct bitfield *choose_files(struct order *o)
{
    const struct manifest *m = o->attempt->manifest;
    struct bitfield *files = NULL, *both;

    (void)choice_parse(m, o->only, &files, &(struct err){0});
    if (order_book_twin(o) != NULL && order_book_keep(o, NULL) &&
        choice_parse(m, o->only, &both, &(struct err){0}) == 0) {
        bitfield_free(files);
        files = both;
    }
    if (bitfield_is_full(files)) {
        bitfield_free(files);
        files = NULL;
    }
    return files;
}

static void adopt(struct order *o, const struct index_row *older)
{
    struct order_attempt *a = o->attempt;
    struct core *c = core_of(o);
    struct item_record *r;

    if (older != NULL && !transfer_update_prepare(older->transfer)) {
        a->look = (struct order_look){0}; /* the next waits for its files */
        return;
    }
    r = mem_calloc(1, sizeof *r);
    r->mode = o->is_followed ? ITEM_FOLLOW : ITEM_FETCH;
    r->chosen = choose_files(o);
    if (older != NULL) {
        mem_set_string(&a->directory, older->directory);
        mem_set_string(&a->file_name, older->file_name);
    } else if (!o->is_followed) {
        a->directory = mem_strdup(o->target->directory);
        a->file_name = order_place_new_name(o, a->manifest);
    }
    r->directory = mem_strdup(a->directory);
    r->file_name = mem_strdup(a->file_name);
    r->entry = older == NULL ? order_place_entry(o, r->directory, r->file_name)
               : o->adopts   ? ITEM_ENTER_ANY
                             : ITEM_ENTER_COPY;
    r->is_further = older != NULL ? transfer_is_further(older->transfer)
                                  : !o->is_usual && !o->is_followed;
    r->is_sequential = o->is_sequential;
    r->group = mem_strdup(o->group);
    r->name = mem_strdup(a->manifest->name);
    r->listing = a->listing;
    memcpy(r->publisher, a->publisher, sizeof r->publisher);
    r->wish = ITEM_RUN;
    r->is_ordered = o->is_stored && o->request == 0;
    r->manifest = a->manifest;
    a->manifest = NULL;
    a->is_new = true;
    a->is_update = older != NULL;
    order_book_hide(o);
    transfer_adopt(c, r, FILEJOB_DOWNLOAD, NULL, hand_over(o));
    core_stir(c);
}

static struct index_row *held_version(const struct order *o)
{
    struct index_row *row = index_get(core_of(o)->index, o->hash);

    return row != NULL && row->state != INDEX_ORDERED ? row : NULL;
}

static int check_manifest(const struct order *o, const struct group *g)
{
    const struct manifest *m = o->attempt->manifest;
    struct index *x = core_of(o)->index;
    struct err *e = &o->attempt->err;

    /* Such files are not seen, and programs obey some of them: none appears
     * where nobody asked for it. */
    if (m->has_hidden && o->is_usual) {
        return err_set(e, P2P_EINVAL,
                       _("%s has names that begin with a dot; say where to put "
                         "it: download_file GROUP FILE DIRECTORY/"),
                       o->name);
    }
    if (m->root_pem == NULL || strcmp(m->root_pem, group_root_pem(g)) != 0) {
        return err_set(e, P2P_EVERIFY,
                       _("the item was not made for this group: it has "
                         "another group's certificate"));
    }
    return index_get(x, o->hash) != NULL ? 0 : index_check_room(x, 1, e);
}

static void on_admitted(void *arg, const struct err *e, const char *directory,
                        const char *file_name)
{
    struct order *o = resume(arg);

    if (o == NULL || e == NULL) {
        return;
    }
    if (e->code != 0) {
        o->attempt->err = *e;
        refuse(o);
    } else {
        o->attempt->directory = mem_strdup(directory);
        o->attempt->file_name = mem_strdup(file_name);
        reconcile(o, NULL);
    }
}

static void ask_follower(struct order *o)
{
    const struct order_wish w = {.directory = o->target->directory,
                                 .file_name = o->file_name};

    o->all->follower->admit(o->all->follower_arg, &w, &o->attempt->listing,
                            o->attempt->manifest, on_admitted, await(o, false));
}

static void on_group(void *arg, int code, const char *text, struct group *g)
{
    struct order *o = resume(arg);

    if (o != NULL && code != 0) {
        fail(o, code, text);
    } else if (o != NULL) {
        reconcile(o, g);
    }
}

static void on_manifest(void *arg, int code, const char *text,
                        struct manifest *m)
{
    struct order_attempt *a = arg;

    a->manifest = m;
    on_group(a, code, text, NULL);
}

/* A command on a full disk gets a transfer all the same, which waits. */
static bool is_target_ready(struct order *o)
{
    enum order_cause cause;

    if (!order_target_is_fresh(o->target,
                               o->attempt->begun_ms -
                                   (o->request != 0 ? 0 : LOOK_VALID_MS))) {
        return false;
    }
    cause = order_run_disk_cause(o);
    if (cause == ORDER_NO_DISK) {
        set_error(o, P2P_EIO, o->target->mount.text);
    } else if (cause != ORDER_NO_CAUSE && o->request == 0) {
        set_error(o, P2P_ENOSPC, NULL);
    } else {
        return true;
    }
    defer(o, cause);
    return false;
}

/* Has it a manifest that it may download? `older` is the version at the place,
 * or NULL. Otherwise it is asked for, or the order ends. */
static bool is_checked(struct order *o, const struct index_row *older,
                       const struct group *ready)
{
    struct order_attempt *a = o->attempt;
    struct bitfield *files = NULL;

    if (a->manifest == NULL) {
        inquiry_add(core_of(o), &a->listing, on_manifest, await(o, true));
        timer_start(o->all->soon, 0);
    } else if (ready == NULL) {
        group_need(core_of(o), o->group, on_group, await(o, true));
    } else if ((older != NULL &&
                order_older_check(o, older->transfer, ready) < 0) ||
               check_manifest(o, ready) < 0 ||
               choice_parse(a->manifest, o->only, &files, &a->err) < 0) {
        refuse(o);
    } else {
        bitfield_free(files);
        return true;
    }
    return false;
}

static void fetch(struct order *o, const struct index_row *older,
                  const struct group *ready)
{
    if (o->attempt->err.code != 0) {
        give_up(o); /* the stored list has named it */
    } else if (!is_target_ready(o) || !is_checked(o, older, ready)) {
        return;
    } else if (o->is_followed && o->attempt->directory == NULL) {
        ask_follower(o);
    } else {
        adopt(o, older);
    }
}

/* A row that is in the way. */
static void forget(struct order *o, struct index_row *row)
{
    struct order_attempt *a = o->attempt;

    if (transfer_is_going(row->transfer)) {
        return;
    }
    if (memcmp(a->forgotten, row->hash, INDEX_HASH) == 0) {
        fail(o, P2P_EBUSY, _("its earlier copy could not be forgotten"));
        return;
    }
    memcpy(a->forgotten, row->hash, INDEX_HASH);
    a->look = (struct order_look){0};
    transfer_pool_forget(core_of(o), row, 0);
    timer_start(o->all->soon, 0);
}

/* ---- What is here ------------------------------------------------------- */

/* While no list is confirmed, the version that is here counts. */
static struct index_row *find_held(const struct order *o)
{
    const struct order_attempt *a = o->attempt;
    struct index_row *row = a->is_listed ? held_version(o) : NULL;
    struct index_row *older = a->is_listed ? order_older(o) : NULL;
    const struct group *g;

    if (older != NULL &&
        (row == NULL ||
         (!o->is_usual && row->state == INDEX_COMPLETE && !row->is_original &&
          !index_is_at(older, row->directory, row->file_name)))) {
        return older;
    }
    if (row != NULL || a->err.code == 0 || a->err.code == P2P_ECANCELED ||
        a->err.code == P2P_EINVAL || (o->request == 0 && o->by != NULL)) {
        return row;
    }
    row = transfer_row_named(core_of(o), o->group, a->words);
    g = row != NULL ? group_find(core_of(o), row->group) : NULL;
    return g == NULL || strcmp(group_roster(g)->group, row->group_id) == 0
               ? row
               : NULL;
}

/* An update without --only keeps its choice. */
static void wait_for(struct order *o, struct transfer *t, const char *copy)
{
    struct transfer_ask ask = {0};

    if (copy != NULL) {
        ask.directory = mem_strdup(o->target->directory);
        ask.file_name = mem_strdup(copy);
        ask.entry = order_place_entry(o, ask.directory, copy);
    }
    if (!o->is_followed &&
        (o->only != NULL || copy != NULL || !transfer_is_update(t)) &&
        choice_parse(transfer_manifest(t), o->only, &ask.files,
                     &o->attempt->err) < 0) {
        refuse(o);
    } else {
        if (o->is_sequential) {
            transfer_choice_in_order(t, 0);
        }
        order_book_hide(o);
        o->attempt->has_joined_rule = copy == NULL && transfer_is_of_rule(t);
        transfer_wait_for(t, &ask, hand_over(o));
    }
    bitfield_free(ask.files);
    free(ask.directory);
    free(ask.file_name);
}

/* One version has one row, so a copy of it elsewhere is forgotten. */
static void update(struct order *o, const struct index_row *older,
                   const struct group *ready)
{
    struct index_row *elsewhere = held_version(o);
    struct order_target *target =
        order_target_get(&o->all->targets, older->directory);

    o->is_usual &= target == o->target;
    order_target_unref(o->target);
    o->target = target;
    mem_set_string(&o->file_name, older->file_name);
    if (o->cause == ORDER_SLOW_TRACKER) { /* kept before its place was known */
        (void)order_book_keep(o, NULL);
    }
    if (elsewhere == NULL) {
        fetch(o, older, ready);
    } else if (is_checked(o, older, ready)) {
        forget(o, elsewhere);
    }
}

static void explain_refusal(struct order *o, const struct order_facts *f)
{
    if (f->is_forbidden) {
        set_error(o, P2P_EACCES, transfer_reason(f->held->transfer));
    } else if (f->held != NULL && f->place == PLACE_MISSING && f->is_followed) {
        err_set(&o->attempt->err, P2P_ENOENT,
                _("%s/%s was deleted or moved; 'download_file' brings it back"),
                f->held->directory, f->held->file_name);
    } else if (f->is_older) {
        err_set(&o->attempt->err, P2P_EEXIST,
                _("%s/%s is an original, not a download, and is never updated; "
                  "download the new version to another place"),
                f->held->directory, f->held->file_name);
    }
}

/* A command that is refused forgets nothing. One that has to wait for the
 * tracker needs the row. */
static void replace(struct order *o, struct index_row *row,
                    const struct group *ready)
{
    struct order_attempt *a = o->attempt;

    if (a->manifest == NULL && row->transfer != NULL &&
        row == held_version(o)) {
        a->manifest = manifest_ref(transfer_manifest(row->transfer));
    }
    if (a->err.code != 0 || is_checked(o, NULL, ready)) {
        forget(o, row);
    }
}

static void decide(struct order *o, struct index_row *row,
                   enum place_state place, const struct group *ready)
{
    struct transfer *t =
        place != PLACE_MISSING ? transfer_of(core_of(o), row) : NULL;
    const struct order_facts facts = {
        .listed = o->attempt->is_listed ? &o->attempt->listing : NULL,
        .held = row,
        .place = t != NULL ? place : PLACE_MISSING, /* or has no record */
        .directory = o->is_usual ? NULL : o->target->directory,
        .file_name = t != NULL ? order_place_name(o, t) : NULL,
        .is_changed = t != NULL && !row->is_original &&
                      transfer_was_complete(t) && !transfer_is_complete(t) &&
                      !order_place_has_copy(o, row, order_place_name(o, t)),
        .adopts = o->adopts && row != NULL && order_is_at_target(o, row),
        .is_older = row != NULL && o->attempt->is_listed &&
                    row != held_version(o) && row == order_older(o),
        .is_forbidden = row != NULL && transfer_is_forbidden(row->transfer),
        .is_followed = o->is_followed,
    };

    switch (order_decide(&facts)) {
    case ORDER_DOWNLOAD:
        if (row != NULL) {
            replace(o, row, ready);
        } else {
            fetch(o, NULL, ready);
        }
        break;
    case ORDER_UPDATE:
        update(o, row, ready);
        break;
    case ORDER_LEAVE:
        wait_for(o, t, NULL);
        break;
    case ORDER_COPY:
        if (transfer_state(t) != TRANSFER_CHECKING) {
            wait_for(o, t, facts.file_name);
        }
        break;
    case ORDER_REFUSE:
        explain_refusal(o, &facts);
        give_up(o);
        break;
    }
}

static void on_looked(void *arg, enum place_state place, const char *why)
{
    struct order *o = resume(arg);
    const struct index_row *row;

    (void)why;
    if (o == NULL) {
        return;
    }
    row = index_get(core_of(o)->index, o->attempt->look.hash);
    o->attempt->look.place = place;
    o->attempt->look.was_away = row != NULL && row->is_away;
    reconcile(o, NULL);
}

/* Another look could begin another check, so one serves while it holds. */
static bool look_holds(const struct order_look *l, const struct index_row *row)
{
    return memcmp(l->hash, row->hash, INDEX_HASH) == 0 &&
           l->was_away == row->is_away;
}

/* Scripts of 0.1, which had no versions, expect each item where they run. */
static void on_lineage(void *arg, int code, const char *text,
                       struct manifest *m)
{
    struct order_attempt *a = arg;
    struct order *o;

    a->manifest = m;
    o = resume(a);
    if (o == NULL) {
        return;
    }
    if (code != 0) {
        fail(o, code, text);
        return;
    }
    o->is_anew = !m->has_base;
    if (o->is_anew) {
        order_target_unref(o->target);
        o->target = order_target_get(&o->all->targets, o->anew_directory);
        mem_set_string(&o->file_name, NULL);
        o->is_usual = true;
    }
    reconcile(o, NULL);
}

/* A version has one row, which a further copy gives up when its command ends.
 */
static bool is_of_other_command(const struct order *o,
                                const struct index_row *row)
{
    if (!transfer_is_further(row->transfer) ||
        (!o->is_usual && order_is_at_target(o, row))) {
        return false;
    }
    transfer_end_further(row->transfer);
    return true;
}

/* The next step follows from what is known now. `ready` is its group, if that
 * has just said so. A branch that does nothing waits for the next call. */
static void reconcile(struct order *o, const struct group *ready)
{
    struct order_attempt *a = o->attempt;
    struct index_row *row = find_held(o);

    if (o->anew_directory != NULL && row != NULL && row == held_version(o) &&
        row->state == INDEX_COMPLETE && a->is_listed &&
        row->serial < a->listing.serial) {
        o->is_usual =
            false; /* the same content was shared anew: it is copied */
    }
    if (o->anew_directory != NULL && a->manifest == NULL && a->err.code == 0 &&
        row != NULL && held_version(o) == NULL) {
        inquiry_start(core_of(o), &a->listing, on_lineage, await(o, true));
    } else if (row != NULL && (transfer_is_going(row->transfer) ||
                               is_of_other_command(o, row))) {
        a->look = (struct order_look){0};
    } else if (row == NULL || (row->transfer != NULL &&
                               transfer_is_being_created(row->transfer))) {
        decide(o, row, PLACE_HERE, ready);
    } else if (!look_holds(&a->look, row)) {
        memcpy(a->look.hash, row->hash, INDEX_HASH);
        /* An update examines each file itself. */
        places_look_if(core_of(o), row,
                       !o->is_followed || !a->is_listed ||
                           row == held_version(o),
                       on_looked, await(o, false));
    } else if (a->look.place == PLACE_MISSING ||
               !transfer_must_wait(core_of(o), row)) {
        decide(o, row, a->look.place, ready);
    }
}

/* ---- The file list ------------------------------------------------------ */

static const struct catalog_file *choose(const struct order *o,
                                         const struct catalog *k, struct err *e)
{
    const struct catalog_file *f;

    if (o->by == NULL) {
        return catalog_choose(k, o->name, e);
    }
    for (f = catalog_named(k, o->name); f != NULL; f = catalog_next_named(f)) {
        struct listing l = catalog_listing(f);

        if (f->publisher != NULL && strcmp(f->by, o->by) == 0 &&
            (o->is_pinned ? f->serial == o->serial
                          : !catalog_is_older(k, &l))) {
            return f;
        }
    }
    err_set(e, P2P_ENOENT, _("it is no longer shared with %s"), o->group);
    return NULL;
}

static void set_version(struct order *o, const struct listing *l,
                        const char *publisher, bool is_folder)
{
    struct order_attempt *a = o->attempt;

    a->is_listed = true;
    o->is_anew = false;
    a->listing = *l;
    snprintf(a->publisher, sizeof a->publisher, "%s", publisher);
    order_book_bind(o, l);
    order_book_inherit_place(o);
    order_place_fix_target(o, is_folder);
}

static void take_list(struct order *o, const struct catalog *k, struct err *e)
{
    const struct catalog_file *f = k != NULL ? choose(o, k, e) : NULL;

    if (f != NULL) {
        struct listing l = catalog_listing(f);

        o->is_pinned |= listing_name_in(o->name) != o->name &&
                        strncmp(o->name, f->hash, LISTING_HASH_SHORT) == 0;
        o->is_unlisted = f->is_nearby;
        set_version(o, &l, f->publisher, f->is_directory);
    } else if (k != NULL && o->by != NULL && o->request == 0 &&
               (o->is_unlisted || !route_is_open(core_of(o), o->group))) {
        /* It is not withdrawn: its holders are off, or have yet to list it. */
        defer(o, o->is_unlisted ? ORDER_NO_HOLDER : ORDER_NO_TRACKER);
        return;
    }
    reconcile(o, NULL);
}

static void on_stored_list(void *arg, int code, const char *text,
                           const struct catalog *k)
{
    struct order *o = resume(arg);

    (void)code;
    (void)text;
    if (o != NULL) {
        take_list(o, k, &(struct err){0});
    }
}

static void on_list(void *arg, int code, const char *text,
                    const struct catalog *k)
{
    struct order *o = resume(arg);

    if (o == NULL) {
        return;
    }
    if (code != 0) {
        set_error(o, code, text);
    }
    if (is_tracker_away(code) && order_run_has_group(o)) {
        filelist_ask_stored(core_of(o)->files, o->group, o->name,
                            on_stored_list, await(o, false));
    } else {
        take_list(o, k, &o->attempt->err);
    }
}

/* A command gets the newest list; a batch shares the one that is kept. */
static void ask_list(struct order *o)
{
    struct filelist *files = core_of(o)->files;

    if (o->request == 0 &&
        (filelist_is_current(files, o->group) ||
         (o->is_unlisted && filelist_has_neighbours(files, o->group)))) {
        filelist_ask_stored(files, o->group, o->name, on_list, await(o, false));
    } else {
        filelist_ask(files, o->group, o->name, on_list, await(o, true));
    }
}

static void on_found(void *arg, int code, const char *text, const char *group)
{
    struct order *o = resume(arg);

    if (o != NULL && code != 0) {
        fail(o, code, text);
    } else if (o != NULL) {
        o->group = mem_strdup(group);
        ask_list(o);
    }
}

static void begin_attempt(struct order *o)
{
    order_book_move(o, ORDERS_STARTING);
    o->attempt = mem_calloc(1, sizeof *o->attempt);
    o->attempt->order = o;
    o->attempt->begun_ms = loop_now_ms(core_of(o)->loop);
    o->attempt->words = mem_strdup(o->name);
    inflight_own(core_of(o)->inflight, o->request, cancel, o);
    order_book_inherit_place(o);
    timer_start(o->all->soon, 0);
}

void order_run_begin(struct order *o)
{
    begin_attempt(o);
    if (core_of(o)->session == NULL) {
        set_error(o, P2P_ENOTRACKER, NULL);
        reconcile(o, NULL);
    } else if (o->group != NULL) {
        ask_list(o);
    } else {
        order_search_start(core_of(o), o->name, on_found, await(o, true));
    }
}

void order_run_known(struct order *o, const struct listing *l,
                     const char *publisher, struct manifest *m)
{
    begin_attempt(o);
    o->attempt->manifest = m;
    set_version(o, l, publisher, m->is_directory);
    reconcile(o, NULL);
}

/* ---- A withdrawal, which a new version may follow ------------------------ */

static void await_successor(struct order *o)
{
    const struct catalog *k = filelist_loaded(core_of(o)->files, o->group);
    const struct catalog_file *f = k != NULL ? catalog_named(k, o->name) : NULL;

    while (f != NULL && (strcmp(f->by, o->by) != 0 || f->serial <= o->serial)) {
        f = catalog_next_named(f);
    }
    if (f != NULL && o->cause == ORDER_PAUSED) {
        (void)order_book_hold(o, ORDER_PAUSED, NULL);
    } else if (f != NULL) {
        o->attempt->has = ORDER_HAS_WISH;
        ask_list(o);
    } else if (loop_now_ms(core_of(o)->loop) - o->attempt->begun_ms >=
               SUCCESSOR_MS) {
        set_error(o, P2P_ENOENT, _("it was withdrawn from its group"));
        refuse(o);
    }
}

bool order_run_withdrawn(struct order *o)
{
    if (o->is_pinned || o->is_followed || o->by == NULL ||
        o->cause == ORDER_FAILED) {
        return false;
    }
    order_book_move(o, ORDERS_HELD); /* that ends its attempt */
    begin_attempt(o);
    o->attempt->has = ORDER_HAS_WITHDRAWAL;
    return true;
}

static bool take_withdrawal(struct order *o, bool is_own)
{
    const struct index_row *row = held_version(o);

    if (row == NULL || row->wish == INDEX_THIS_VERSION ||
        transfer_is_going(row->transfer)) {
        return false;
    }
    o->request = is_own ? 0 : o->request;
    return order_run_withdrawn(o);
}

void order_run_reconcile(struct order *o)
{
    if (o->attempt == NULL || o->attempt->is_busy) {
        return;
    }
    switch (o->attempt->has) {
    case ORDER_HAS_WISH:
        reconcile(o, NULL);
        break;
    case ORDER_HAS_TRANSFER:
        after_failure(o);
        break;
    case ORDER_HAS_WITHDRAWAL:
        await_successor(o);
        break;
    }
}
