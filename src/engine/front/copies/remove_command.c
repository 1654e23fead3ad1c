/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/copies/remove_command.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/random.h"
#include "engine/core/state/task.h"
#include "engine/front/command/itemcmd.h"
#include "engine/front/copies/copylist.h"
#include "engine/front/web/webcover.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/trash/trash.h"
#include "engine/sync/lan/lanmsg.h"
#include "engine/sync/lan/trackerless_copy.h"
#include "engine/front/copies/undo.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"

/* Trackers and hubs pass a ticket on as it is, so it can say why we ask. */
#define TICKET_PREFIX "remove-"

enum {
    TICKET_RANDOM = 12,
    FIRST_PAUSE_MS = 250, /* before the question is repeated; it doubles */
    TRACKER_MS = 3000,    /* a silent tracker must not hold up the command */
    SEEDER_MS = 8000, /* a seeder that is online may have to wake its disk */
};

/* The question whether another computer has a version that is in the trash. */
struct removal_question {
    struct task task;
    struct profiledb *db;
    struct index_key key; /* of the removed copy */
    char hash[2 * INDEX_HASH + 1];
    char ticket[sizeof TICKET_PREFIX + 2 * TICKET_RANDOM];
    char *bin, *text_if_confirmed, *text_otherwise;
    int64_t start_ms, pause_ms;
    bool is_listing, has_seeder, is_confirmed;
};

static void stop_asking(struct removal_question *q)
{
    if (q->task.core->session != NULL) {
        session_forget(q->task.core->session, q);
    }
    if (q->task.timer != NULL) {
        timer_stop(q->task.timer);
    }
}

static void question_clear(void *question)
{
    struct removal_question *q = question;

    stop_asking(q);
    free(q->bin);
    free(q->text_if_confirmed);
    free(q->text_otherwise);
}

/* The removal is done, so it succeeds even if the question is canceled. */
static void answer(struct removal_question *q)
{
    char *name, *text;

    if (index_find(q->task.core->index, &q->key) == NULL) {
        task_end(&q->task, 0,
                 q->is_confirmed ? q->text_if_confirmed : q->text_otherwise);
        return;
    }
    name = spelling_shown(q->task.command->name);
    text = mem_printf(_("%s was removed, and is here again"), name);
    task_end(&q->task, 0, text);
    free(text);
    free(name);
}

static bool on_stop(void *question)
{
    answer(question);
    return true;
}

static const struct task_type question_task = {
    .size = sizeof(struct removal_question),
    .clear = question_clear,
    .on_stop = on_stop};

/* Whether `copy`, from a tracker or a member, is another member's computer. */
static bool is_other_computer(const struct removal_question *q, json_t *copy)
{
    const struct command *command = q->task.command;
    struct rows rows;
    bool is_other;

    rows_init(&rows, ROWS_COPIES);
    is_other =
        copylist_add(q->task.core, &rows, command->group, command->name, copy);
    rows_close(&rows);
    return is_other;
}

/* ---- The confirmation ---------------------------------------------------- */

static void store_confirmation(void *question)
{
    struct removal_question *q = question;

    trash_confirm_removal(q->db, q->bin);
    task_commit(&q->task, NULL);
}

static void on_stored(void *question)
{
    struct removal_question *q = question;

    core_stir(q->task.core); /* the bin no longer counts toward --max */
    answer(q);
}

static bool is_answered_by(const struct removal_question *q, json_t *answer)
{
    return !q->is_confirmed &&
           strcmp(q->ticket, lanmsg_text(answer, "ticket")) == 0 &&
           strcmp(q->hash, lanmsg_text(answer, "hash")) == 0;
}

void remove_command_confirmed(struct core *c, json_t *answer)
{
    struct removal_question *q = tasks_next(c, &question_task, NULL);

    while (q != NULL && !is_answered_by(q, answer)) {
        q = tasks_next(c, &question_task, &q->task);
    }
    if (q != NULL && is_other_computer(q, answer)) {
        q->is_confirmed = true;
        stop_asking(q);
        task_write(&q->task, DISK_NORMAL, store_confirmation, on_stored);
    }
}

bool remove_command_has_asked(json_t *question)
{
    return strncmp(lanmsg_text(question, "ticket"), TICKET_PREFIX,
                   strlen(TICKET_PREFIX)) == 0;
}

/* ---- Asking -------------------------------------------------------------- */

/* Whether a member who is connected without the tracker offers the version. */
static bool has_direct_seeder(const struct removal_question *q)
{
    struct core *c = q->task.core;
    const struct group *g = group_find(c, q->task.command->group);
    json_t *copies;
    bool has_any;

    if (g == NULL || route_is_writable(c, q->task.command->group)) {
        return false;
    }
    copies = trackerless_copy_list(c->lan, g, q->hash);
    has_any = json_array_size(copies) > 0;
    json_decref(copies);
    return has_any;
}

/* The tracker's list proves no copy. It only tells whether anybody is online
 * whose answer is worth waiting for. */
static void on_listed(void *question, int code, const char *text,
                      json_t *result)
{
    struct removal_question *q = question;
    json_t *copies = json_array_get(json_object_get(result, "copies"), 0);

    (void)text;
    q->is_listing = false;
    q->has_seeder = has_direct_seeder(q);
    for (size_t i = 0; code == 0 && i < json_array_size(copies); i++) {
        json_t *copy = json_array_get(copies, i);

        q->has_seeder |= json_is_true(json_object_get(copy, "online")) &&
                         is_other_computer(q, copy);
    }
    if (!q->has_seeder) {
        answer(q);
    }
}

static void on_asked(void *question, int code, const char *text, json_t *result)
{
    (void)question;
    (void)code;
    (void)text;
    (void)result;
}

static json_t *pack_question(const struct removal_question *q)
{
    return json_pack("{s:s,s:s,s:{}}", "hash", q->hash, "ticket", q->ticket,
                     "known");
}

static void ask_members(struct removal_question *q)
{
    struct core *c = q->task.core;
    json_t *params = pack_question(q);

    q->has_seeder = true;
    trackerless_copy_ask(c->lan, group_find(c, q->task.command->group), params);
    json_decref(params);
}

static void ask_tracker(struct removal_question *q)
{
    const char *group = q->task.command->group;

    q->is_listing = true;
    route_call(q->task.core, group, "copy.ask", pack_question(q), on_asked, q);
    route_call(q->task.core, group, "copy.list",
               json_pack("{s:s,s:[s]}", "group", group, "hashes", q->hash),
               on_listed, q);
}

/* The question is repeated, since a busy seeder drops it. */
static void on_round(void *question)
{
    struct removal_question *q = question;
    struct core *c = q->task.core;
    const char *group = q->task.command->group;
    const bool has_members = has_direct_seeder(q);
    const bool has_tracker =
        route_is_open(c, group) || route_is_connecting(c, group);
    const int64_t left_ms = q->start_ms - loop_now_ms(c->loop) +
                            (q->has_seeder ? SEEDER_MS : TRACKER_MS);

    if (left_ms <= 0 || !(has_members || has_tracker)) {
        answer(q);
        return;
    }
    task_set_alarm(&q->task, q->pause_ms < left_ms ? q->pause_ms : left_ms,
                   on_round);
    q->pause_ms *= 2;
    if (has_members) {
        ask_members(q);
    }
    if (has_tracker && !q->is_listing) {
        ask_tracker(q);
    }
}

static void on_trashed(struct core *c, const struct trashed_copy *copy)
{
    struct command *command = command_new(COMMAND_REMOVE, copy->request);
    struct removal_question *q;

    command->group = mem_strdup(copy->group);
    command->name = mem_strdup(copy->name);
    q = task_new(c, command, &question_task);
    command_free(command);
    q->db = profile_db(c->profile);
    q->key = copy->key;
    q->bin = mem_strdup(copy->bin);
    q->text_if_confirmed = mem_strdup(copy->text_if_confirmed);
    q->text_otherwise = mem_strdup(copy->text_otherwise);
    q->start_ms = loop_now_ms(c->loop);
    q->pause_ms = FIRST_PAUSE_MS;
    hex_encode(copy->key.hash, INDEX_HASH, q->hash);
    memcpy(q->ticket, TICKET_PREFIX, sizeof TICKET_PREFIX);
    random_hex(TICKET_RANDOM, q->ticket + strlen(TICKET_PREFIX));
    if (c->is_stopping || q->task.is_stopped) {
        answer(q);
    } else {
        on_round(q);
    }
}

void remove_command_run(struct core *c, const struct command *command)
{
    struct transfer *t = itemcmd_find(c, command);

    if (t != NULL) {
        webcover_removing(c, transfer_row(t), true, command->request);
        itemcmd_warn_of_backup(c, transfer_row(t), command->request);
        undo_soon(c->undo, transfer_row(t));
        transfer_remove_data(
            t, command_has(command, COMMAND_OPTION_DELETE_ORIGINAL),
            command->request, on_trashed);
    }
}
