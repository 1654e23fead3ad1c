/* SPDX-License-Identifier: MIT */
/* request_control: applies pause, cancel and the like to pending downloads. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/index/index.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/request_attempt.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/request_run.h"
#include "engine/sync/local_copies/request_store.h"
#include "engine/sync/local_copies/schedule.h"
#include "engine/sync/obstacle/obstacle.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_row.h"
#include "msgq/command.h"
#include "msgq/rows.h"
#include "net/loop.h"
#include "trust/listing.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"

typedef void request_action(struct open_request *o,
                            const struct command *command);

static bool is_called(const struct index_row *row, const char *group,
                      const char *words)
{
    struct listing l;

    indexrow_listing(row, &l);
    return (group == NULL || row->group[0] == '\0' ||
            strcmp(row->group, group) == 0) &&
           listing_is_by(&l, row->publisher, words);
}

/* Finds the row of the pending download that `command` names. Returns 0,
 * P2P_ENOENT, or P2P_EINVAL if the name fits items of several groups or
 * authors. */
static int find(struct core *c, const struct command *command,
                struct index_row **out, struct err *e)
{
    const char *group = command->group, *words = command->name;
    const char *name = listing_name_in(words);
    struct index_row *row = NULL;

    do {
        row = (command->at != NULL ? index_named_copy : index_named)(c->index,
                                                                     name, row);
    } while (row != NULL &&
             (row->pending == NULL || !is_called(row, group, words) ||
              (command->at != NULL && !transfer_row_is_at(row, command->at))));
    *out = row;
    if (row == NULL) {
        return P2P_ENOENT;
    }
    for (row = NULL; (row = index_named(c->index, name, row)) != NULL;) {
        if (is_called(row, group, words) &&
            (request_queue_differs(row->group, (*out)->group) ||
             request_queue_differs(row->by, (*out)->by))) {
            return err_set(e, P2P_EINVAL,
                           _("several downloads are called %s; give the group, "
                             "and the name as 'downloads' has it"),
                           name);
        }
    }
    return 0;
}

struct index_row *local_copies_find_pending(struct core *c,
                                            const struct command *command)
{
    struct index_row *row = NULL;

    return command->name != NULL && find(c, command, &row, NULL) == 0 ? row
                                                                      : NULL;
}

/* ---- Changes ------------------------------------------------------------ */

static void pause_pending(struct open_request *o, const struct command *command)
{
    (void)command;
    if (o->list != REQUESTS_ASIDE) {
        request_store_set_paused(o, true);
    }
}

static void resume_pending(struct open_request *o,
                           const struct command *command)
{
    (void)command;
    if (o->list == REQUESTS_ASIDE) {
        request_store_set_paused(o, false);
        item_queues_run_soon(&o->all->items);
    }
}

void local_copies_resume(struct core *c, struct index_row *row)
{
    if (row->pending != NULL) {
        resume_pending(request_queue_of(row), NULL);
    } else if (!row->is_away && transfer_of(c, row) != NULL) {
        local_copies_resume_copy(row->transfer, 0);
    }
}

static void set_sequential(struct open_request *o,
                           const struct command *command)
{
    o->options.is_sequential = !command_has(command, COMMAND_OPTION_OFF);
    (void)request_store_keep(o, NULL);
}

/* A stored download is kept, since an earlier command may have requested it
 * too. */
static void interrupt(struct open_request *o)
{
    if (o->list == REQUESTS_RUNNING) {
        o->attempt->is_interrupted = true;
    } else if (!o->is_stored) {
        request_attempt_release(o, P2P_ECANCELED, _("canceled"));
        request_store_drop(o);
    }
}

void local_copies_interrupt(struct core *c, uint64_t request)
{
    struct open_request *o;

    for (int list = 0; list < REQUEST_LISTS && request != 0; list++) {
        TAILQ_FOREACH(o, &c->local_copies->lists[list], link)
        {
            if (o->request == request) {
                interrupt(o);
                return;
            }
        }
    }
}

unsigned local_copies_clear_failed(struct core *c)
{
    struct open_request *o,
        *next = TAILQ_FIRST(&c->local_copies->lists[REQUESTS_ASIDE]);
    unsigned count = 0;

    while ((o = next) != NULL) {
        next = TAILQ_NEXT(o, link);
        if (o->wait.cause == OBSTACLE_FAILED && request_queue_row(o) != NULL) {
            request_store_drop(o);
            count++;
        }
    }
    return count;
}

/* Moves `o` to position `place` (from 1) of its list, and returns the position
 * that it got. It and the downloads before it get ranks below all others, so
 * that only these have to be stored again. */
static uint32_t move_up(struct open_request *o, uint64_t place)
{
    struct request_queue *list = &o->all->lists[o->list];
    struct open_request *at;
    uint32_t number = 1;

    TAILQ_REMOVE(list, o, link);
    for (at = TAILQ_FIRST(list); at != NULL && number < place; number++) {
        at = TAILQ_NEXT(at, link);
    }
    if (at != NULL) {
        TAILQ_INSERT_BEFORE(at, o, link);
    } else {
        TAILQ_INSERT_TAIL(list, o, link);
    }
    for (at = o; at != NULL; at = TAILQ_PREV(at, request_queue, link)) {
        at->rank = --o->all->first_rank;
        at->is_reordered = true;
        if (at->list < REQUESTS_STARTING) {
            TAILQ_REMOVE(&at->author->ready[at->list], at, author_link);
            TAILQ_INSERT_HEAD(&at->author->ready[at->list], at, author_link);
        }
        if (request_queue_row(at) != NULL) {
            (void)request_store_keep(at, NULL);
        }
    }
    return number;
}

/* The `queue` command. The first SCHEDULE_WINDOW_LARGE positions belong to
 * transfers, so a ready download that is moved there starts at once. */
static void queue_pending(struct open_request *o, const struct command *command)
{
    uint64_t place = (uint64_t)command->number;
    bool is_front = place <= SCHEDULE_WINDOW_LARGE;
    char *text;

    if (o->list == REQUESTS_ASIDE) {
        core_reply(o->all->core, command->request, P2P_EINVAL,
                   _("it is neither downloading nor in the queue"));
        return;
    }
    o->turn = is_front ? (uint32_t)place + 1 : 0;
    if (o->list == REQUESTS_HELD) {
        text = mem_printf(_("%s is number %u in the queue"), o->name,
                          move_up(o, place));
    } else if (!is_front && o->list != REQUESTS_STARTING) {
        text = mem_printf(_("%s is number %u in the queue"), o->name,
                          SCHEDULE_WINDOW_LARGE +
                              move_up(o, place - SCHEDULE_WINDOW_LARGE));
    } else {
        text = mem_printf(_("%s is starting"), o->name);
    }
    core_reply(o->all->core, command->request, 0, text);
    free(text);
    if (is_front && o->list < REQUESTS_STARTING) {
        request_run_begin(o);
    }
}

/* ---- Answers ------------------------------------------------------------ */

static void reply_row(struct open_request *o, const struct command *command)
{
    struct rows rows;

    rows_init(&rows, ROWS_TRANSFERS);
    transfer_row_fill(o->all->core, request_queue_row(o), rows_add(&rows));
    core_reply_rows(o->all->core, command->request, &rows);
}

static void reply_why(struct open_request *o, const struct command *command)
{
    const struct copy_description d =
        copy_describe(o->all->core, request_queue_row(o));
    struct rows fields;

    rows_init(&fields, ROWS_FIELDS);
    core_add_field(&fields, "cause", _("Cause"), d.cause);
    core_add_field(&fields, "reason", _("Why"), d.reason);
    core_reply_rows(o->all->core, command->request, &fields);
    free(d.reason);
}

static void reply_no_peers(struct open_request *o,
                           const struct command *command)
{
    struct rows rows;

    rows_init(&rows, ROWS_PEERS);
    core_reply_rows(o->all->core, command->request, &rows);
}

static void reply_not_begun(struct open_request *o,
                            const struct command *command)
{
    core_reply(o->all->core, command->request, P2P_EBUSY,
               _("its download has not begun; 'why' says what it waits for"));
}

static void remove_pending(struct open_request *o,
                           const struct command *command)
{
    struct core *c = o->all->core;
    char *name = spelling_shown(o->name);
    char *text =
        mem_printf(_("%s is removed; its download had not begun"), name);

    request_attempt_release(o, P2P_ECANCELED, _("it was removed"));
    request_store_drop(o);
    core_reply(c, command->request, 0, text);
    free(text);
    free(name);
}

static const struct {
    request_action *change; /* applies to all if no name is given */
    request_action *answer;
} actions[COMMAND_KIND_COUNT] = {
    [COMMAND_PAUSE] = {pause_pending, reply_row},
    [COMMAND_STOP_SHARE] = {pause_pending, reply_row},
    [COMMAND_RESUME] = {resume_pending, reply_row},
    [COMMAND_SEQUENTIAL] = {set_sequential, reply_row},
    [COMMAND_REMOVE] = {NULL, remove_pending},
    [COMMAND_FORGET] = {NULL, remove_pending},
    [COMMAND_QUEUE] = {NULL, queue_pending},
    [COMMAND_WHY] = {NULL, reply_why},
    [COMMAND_PEERS] = {NULL, reply_no_peers},
    [COMMAND_PIECES] = {NULL, reply_not_begun},
    [COMMAND_VERIFY] = {NULL, reply_not_begun},
    [COMMAND_ANNOUNCE] = {NULL, reply_not_begun},
    [COMMAND_DROP_PEER] = {NULL, reply_not_begun},
};

/* Applies a command to all pending main copies, in queue order. A download that
 * the change appends to its own list is not visited again. */
static void change_all(struct local_copies *all, const struct command *command)
{
    for (int list = 0; list < REQUEST_LISTS; list++) {
        struct open_request *last =
            TAILQ_LAST(&all->lists[list], request_queue);
        struct open_request *o, *next = TAILQ_FIRST(&all->lists[list]);

        while ((o = next) != NULL) {
            next = o != last ? TAILQ_NEXT(o, link) : NULL;
            if (request_queue_row(o) != NULL &&
                request_queue_row(o)->role == INDEX_MAIN) {
                actions[command->kind].change(o, command);
            }
        }
    }
}

bool local_copies_run_command(struct core *c, const struct command *command)
{
    request_action *change = actions[command->kind].change;
    request_action *answer = actions[command->kind].answer;
    struct index_row *row = NULL;
    struct err e = {0};
    struct open_request *o;

    if (command->name == NULL && change != NULL &&
        command->kind != COMMAND_STOP_SHARE) {
        change_all(c->local_copies, command);
    }
    if (command->name == NULL || answer == NULL ||
        find(c, command, &row, &e) == P2P_ENOENT) {
        return false;
    }
    if (e.code != 0) {
        core_reply(c, command->request, e.code, e.text);
        return true;
    }
    o = request_queue_of(row);
    if (change != NULL) {
        change(o, command);
    }
    answer(o, command);
    return true;
}
