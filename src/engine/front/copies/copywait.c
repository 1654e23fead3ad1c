/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/copies/copywait.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/random.h"
#include "engine/core/state/task.h"
#include "engine/front/copies/copy_answer.h"
#include "engine/front/copies/copylist.h"
#include "engine/front/copies/remove_command.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/index/index.h"
#include "engine/peers/server/server.h"
#include "engine/sync/lan/lanmsg.h"
#include "engine/sync/lan/trackerless_copy.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/path_check/path_look.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"

enum { TICKET_RANDOM = 8, TICKET_SIZE = 48 };

struct copywait {
    struct task task;
    copywait_ahead_fn is_ahead;
    copywait_done_fn on_done;
    char hash[CARD_HASH_SIZE]; /* of the newest version */
    char ticket[TICKET_SIZE];  /* the request and a secret; new with the hash */
    json_t *known;             /* keys: user id and computer; "" is this one */
    struct rows rows;          /* of these */
    json_t
        *earlier; /* keys likewise: who had it at first; NULL: not known yet */
    int64_t pause_ms, round_ms; /* the latter: when the next round is due */
    int64_t moved_ms;           /* when `uploaded` changed last */
    uint64_t uploaded;
    bool is_looking, is_asking, is_listing, has_told_absence;
    bool is_list_old; /* it was asked for another version */
};

/* A look at the disk, for a ticket of this computer or another. */
struct copy_look {
    struct core *core;
    json_t *question; /* as in copy.asked, or trackerless_copy.h; ours names no
                         asker */
};

static size_t goal_of(const struct copywait *w)
{
    return w->task.command->number > 0 ? (size_t)w->task.command->number
                                       : COPYWAIT_GOAL;
}

static void wait_clear(void *wait)
{
    struct copywait *w = wait;

    filelist_forget(w->task.core->files, w);
    session_forget(w->task.core->session, w);
    rows_close(&w->rows);
    json_decref(w->known);
    json_decref(w->earlier);
}

/* Several calls may be under way; wait_clear() takes them all back. */
static bool on_stop(void *wait)
{
    struct copywait *w = wait;
    struct err *e = &w->task.verdict;

    if (e->code == P2P_ECANCELED) {
        (void)err_set(e, e->code, _("computers that confirmed %s: %zu of %zu"),
                      w->task.command->name, w->rows.count, goal_of(w));
        copy_answer_wait(&w->task, e->code, e->text, &w->rows);
    } else {
        task_end(&w->task, e->code, e->text);
    }
    return true;
}

static const struct task_type wait_task = {
    .size = sizeof(struct copywait), .clear = wait_clear, .on_stop = on_stop};

/* The wait that this answer is meant for, or NULL. */
static struct copywait *wait_of(const struct core *c, json_t *answer)
{
    const char *ticket = lanmsg_text(answer, "ticket");
    struct copywait *w = tasks_next(c, &wait_task, NULL);

    while (w != NULL && (ticket[0] == '\0' || strcmp(w->ticket, ticket) != 0 ||
                         strcmp(w->hash, lanmsg_text(answer, "hash")) != 0)) {
        w = tasks_next(c, &wait_task, &w->task);
    }
    return w;
}

static size_t count_of_user(const struct copywait *w, const char *user_id)
{
    const char *key;
    json_t *value;
    size_t count = 0;

    json_object_foreach(w->known, key, value)
    {
        count += strncmp(key, user_id, CARD_ID_SIZE - 1) == 0;
    }
    return count;
}

static char *key_of(json_t *copy)
{
    return mem_printf("%s%s", lanmsg_text(copy, "user_id"),
                      lanmsg_text(copy, "computer"));
}

/* `copy` is NULL for this computer. */
static void add_copy(struct copywait *w, json_t *copy)
{
    char *key = key_of(copy);

    if (json_object_get(w->known, key) == NULL &&
        count_of_user(w, lanmsg_text(copy, "user_id")) < COPYWAIT_OF_USER &&
        copylist_add(w->task.core, &w->rows, w->task.command->group,
                     w->task.command->name, copy)) {
        json_object_set_new(w->known, key, json_true());
    }
    free(key);
}

static void end_if_enough(struct copywait *w)
{
    if (w->rows.count >= goal_of(w)) {
        w->on_done(w->task.core, w->task.command, w->hash, &w->rows);
        task_free(&w->task);
    }
}

static void confirm(struct copywait *w, json_t *copy)
{
    add_copy(w, copy);
    end_if_enough(w);
}

void copywait_confirmed(struct core *c, json_t *params)
{
    struct copywait *w = wait_of(c, params);

    if (w != NULL) {
        confirm(w, params);
    } else {
        remove_command_confirmed(c, params);
    }
}

/* ---- Looking at the disk ------------------------------------------------ */

static void on_sent(void *arg, int code, const char *text, json_t *result)
{
    (void)arg; /* the waiter asks again */
    (void)code;
    (void)text;
    (void)result;
}

static void on_look(void *arg, enum path_verdict state, const char *why)
{
    struct copy_look *l = arg;
    struct core *c = l->core;
    const struct index_row *row =
        c->is_stopping ? NULL
                       : copylist_own(c, lanmsg_text(l->question, "hash"));
    const struct group *g = row != NULL ? group_find(c, row->group) : NULL;
    const bool is_whole = g != NULL && path_verdict_is_whole(state) &&
                          copy_state(c, row) == TRANSFER_SHARING;
    const bool is_of_talk = json_object_get(l->question, "talk") != NULL;
    const bool is_ours =
        !is_of_talk && json_object_get(l->question, "user_id") == NULL;
    struct copywait *w = is_ours ? wait_of(c, l->question) : NULL;

    (void)why;
    if (w != NULL) {
        w->is_looking = false;
    }
    if (is_whole && w != NULL) {
        confirm(w, NULL);
    } else if (is_whole && is_of_talk) {
        trackerless_copy_confirm(c->lan, l->question);
    } else if (is_whole && !is_ours) {
        (void)session_call_all(c->session, group_pin(g), "copy.confirm",
                               json_incref(l->question), on_sent, NULL);
    }
    json_decref(l->question);
    free(l);
}

/* False when there is nothing to look at. Takes `question`. */
static bool look(struct core *c, json_t *question)
{
    struct index_row *row =
        c->is_stopping ? NULL : copylist_own(c, lanmsg_text(question, "hash"));
    struct copy_look l = {.core = c, .question = question};

    /* A job may delete its files at any time, so nobody must rely on them. */
    if (row != NULL && remove_command_has_asked(question) &&
        local_copies_is_temporary(c, row)) {
        row = NULL;
    }
    if (row != NULL) {
        path_look(c, row, on_look, mem_dup(&l, sizeof l));
    } else {
        json_decref(question);
    }
    return row != NULL;
}

static void on_question(struct core *c, json_t *question)
{
    if (strlen(lanmsg_text(question, "ticket")) < TICKET_SIZE &&
        strlen(lanmsg_text(question, "user_id")) < CARD_ID_SIZE &&
        path_look_count(c, on_look) < COPYWAIT_LOOKS) {
        (void)look(c, json_incref(question));
    }
}

void copywait_asked(struct core *c, json_t *params)
{
    json_t *question =
        json_pack("{s:s,s:s,s:s}", "hash", lanmsg_text(params, "hash"),
                  "ticket", lanmsg_text(params, "ticket"), "user_id",
                  lanmsg_text(params, "user_id"));

    on_question(c, question);
    json_decref(question);
}

void copywait_listen(struct core *c)
{
    static const struct trackerless_copy_ops ops = {
        .on_asked = on_question, .on_confirmed = copywait_confirmed};

    trackerless_copy_set_ops(c->lan, &ops);
}

/* ---- Progress ----------------------------------------------------------- */

static void post_takers(const struct copywait *w, const struct rows *served)
{
    const struct index_row *row = index_get_hex(w->task.core->index, w->hash);
    struct event *e = event_new(EVENT_PROGRESS);

    e->request = w->task.command->request;
    rows_init(&e->rows, ROWS_TAKERS);
    for (size_t i = 0; row != NULL && i < served->count; i++) {
        if (text_equal(served->takers[i].group, row->group) &&
            text_equal(served->takers[i].name, row->name)) {
            rows_copy_row(ROWS_TAKERS, rows_add(&e->rows), &served->takers[i]);
        }
    }
    if (row != NULL && row->transfer != NULL) {
        transfer_get_takers(row->transfer, &e->rows);
    }
    core_post(w->task.core, e);
}

static void on_takers(void *core, struct rows *served)
{
    struct core *c = core;
    struct copywait *w = NULL;

    while (!c->is_stopping &&
           (w = tasks_next(c, &wait_task, w != NULL ? &w->task : NULL)) !=
               NULL) {
        if (w->hash[0] != '\0' &&
            !core_is_of_screen(c, w->task.command->request)) {
            post_takers(w, served);
        }
    }
}

/* ---- Rounds ------------------------------------------------------------- */

/* A tracker that is away may come back. */
static void on_asked(void *arg, int code, const char *text, json_t *result)
{
    struct copywait *w = arg;

    (void)code;
    (void)text;
    (void)result;
    w->is_asking = false;
}

/* Who has got the version meanwhile has just verified it, and need not stay to
 * be asked. One who stays is asked like any other. */
static void on_copies(void *arg, int code, const char *text, json_t *result)
{
    struct copywait *w = arg;
    const bool is_first = w->earlier == NULL,
               is_of_use = code == 0 && !w->is_list_old;
    json_t *copy;
    size_t i;

    (void)text;
    w->is_listing = w->is_list_old = false;
    if (!is_of_use) {
        return;
    }
    w->earlier = is_first ? json_object() : w->earlier;
    json_array_foreach(json_array_get(json_object_get(result, "copies"), 0), i,
                       copy)
    {
        char *key = key_of(copy);

        if (is_first) {
            json_object_set_new(w->earlier, key, json_true());
        } else if (json_object_get(w->earlier, key) == NULL &&
                   json_is_false(json_object_get(copy, "online"))) {
            add_copy(w, copy);
        }
        free(key);
    }
    end_if_enough(w);
}

static void start_over(struct copywait *w, const char *hash)
{
    char secret[2 * TICKET_RANDOM + 1];

    random_hex(TICKET_RANDOM, secret);
    (void)snprintf(w->ticket, sizeof w->ticket, "%" PRIu64 "-%s",
                   w->task.command->request, secret);
    memcpy(w->hash, hash, sizeof w->hash);
    json_object_clear(w->known);
    json_decref(w->earlier);
    w->earlier = NULL;
    w->is_list_old = w->is_listing;
    rows_close(&w->rows);
    rows_init(&w->rows, ROWS_COPIES);
    w->is_looking = false;
    w->pause_ms = COPYWAIT_FIRST_MS;
    w->moved_ms = loop_now_ms(w->task.core->loop);
}

/* Once for each absence; this computer's own copy needs no tracker. */
static void tell_absence(struct copywait *w)
{
    struct core *c = w->task.core;
    const char *group = w->task.command->group;
    const bool is_absent =
        !route_is_open(c, group) || filelist_is_old(c->files, group);

    if (is_absent && !w->has_told_absence &&
        (goal_of(w) > 1 || !copylist_own(c, w->hash))) {
        core_notice(c, NOTICE_WARNING, group, w->task.command->name,
                    _("Waiting for the tracker, or for members who can be "
                      "reached, to confirm the copies of %s: %s"),
                    w->task.command->name, route_absence(c, group));
    }
    w->has_told_absence = is_absent;
}

/* The tracker may still lack a version that was shared without it. */
static bool has_later_original(const struct core *c,
                               const struct catalog_file *f)
{
    const struct listing l = catalog_listing(f);
    const struct index_row *row = NULL;

    do {
        row = index_version(c->index, l.group, l.by, l.name, row);
    } while (row != NULL && !(row->is_original && row->serial > l.serial &&
                              row != index_listed(c->index, &l)));
    return row != NULL;
}

/* Downloads cannot finish when a file that is held back has lost its published
 * content before anybody had it. The original is one of the leechers then. */
static bool has_stalled(struct copywait *w, const struct catalog_file *f)
{
    struct core *c = w->task.core;
    const struct index_row *row = index_get_hex(c->index, f->hash);

    if (row == NULL || f->seeders > 0 || f->leechers < 2 ||
        !w->is_ahead(c, row)) {
        w->moved_ms = loop_now_ms(c->loop);
        return false;
    }
    if (copy_traffic(row).up != w->uploaded) {
        w->uploaded = copy_traffic(row).up;
        w->moved_ms = loop_now_ms(c->loop);
    }
    return loop_now_ms(c->loop) - w->moved_ms > COPYWAIT_STALL_MS;
}

static void ask_holders(struct copywait *w)
{
    const struct index_row *row = index_get_hex(w->task.core->index, w->hash);
    json_t *question = json_pack("{s:s,s:s,s:o}", "hash", w->hash, "ticket",
                                 w->ticket, "known", json_copy(w->known));

    if (!route_is_writable(w->task.core, w->task.command->group)) {
        trackerless_copy_ask(w->task.core->lan,
                             group_find(w->task.core, w->task.command->group),
                             question);
    }
    if (!w->is_listing) {
        w->is_listing = true;
        route_call(w->task.core, w->task.command->group, "copy.list",
                   json_pack("{s:s,s:[s]}", "group", w->task.command->group,
                             "hashes", w->hash),
                   on_copies, w);
    }
    if (!w->is_asking) {
        w->is_asking = true;
        route_call(w->task.core, w->task.command->group, "copy.ask",
                   json_incref(question), on_asked, w);
    }
    json_decref(question);
    if (row != NULL && w->is_ahead(w->task.core, row)) {
        confirm(w, NULL);
    } else if (!w->is_looking && json_object_get(w->known, "") == NULL) {
        w->is_looking =
            look(w->task.core,
                 json_pack("{s:s,s:s}", "hash", w->hash, "ticket", w->ticket));
    }
}

static void on_round(void *arg);

/* Progress is shown more often than the holders are asked. */
static void on_tick(void *arg)
{
    struct copywait *w = arg;
    struct core *c = w->task.core;

    server_ask_takers(c->server, on_takers, c);
    if (loop_now_ms(c->loop) < w->round_ms) {
        task_set_alarm(&w->task, COPYWAIT_FIRST_MS, on_tick);
    } else {
        on_round(w);
    }
}

static void on_listed(void *arg, int code, const char *text,
                      const struct catalog *k)
{
    struct copywait *w = arg;
    struct err e = {0};
    const struct catalog_file *f =
        code == 0 ? catalog_find(k, w->task.command->name, &e) : NULL;

    if (f == NULL) {
        task_end(&w->task, code != 0 ? code : e.code,
                 code != 0 ? text : e.text);
        return;
    }
    if (strcmp(w->hash, f->hash) != 0) {
        start_over(w, f->hash);
    }
    if (has_stalled(w, f)) {
        task_end(&w->task, P2P_EBUSY,
                 _("nobody can get a complete copy while a file keeps "
                   "changing; close it, or list it in .p2pignore"));
        return;
    }
    tell_absence(w);
    w->round_ms = loop_now_ms(w->task.core->loop) + w->pause_ms;
    task_set_alarm(&w->task, COPYWAIT_FIRST_MS, on_tick);
    w->pause_ms *= w->pause_ms < COPYWAIT_PAUSE_MS ? 2 : 1;
    if (!has_later_original(w->task.core, f)) {
        ask_holders(w);
    }
}

static void on_round(void *arg)
{
    struct copywait *w = arg;

    filelist_ask_known(w->task.core->files, w->task.command->group,
                       w->task.command->name, on_listed, w);
}

void copywait_run(struct core *c, const struct command *command,
                  copywait_ahead_fn is_ahead, copywait_done_fn on_done)
{
    struct copywait *w = task_new(c, command, &wait_task);

    w->is_ahead = is_ahead;
    w->on_done = on_done;
    w->known = json_object();
    w->pause_ms = COPYWAIT_FIRST_MS;
    rows_init(&w->rows, ROWS_COPIES);
    on_round(w);
}
