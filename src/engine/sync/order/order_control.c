/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/order/order_control.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/index/index.h"
#include "engine/sync/order/order_attempt.h"
#include "engine/sync/order/order_run.h"
#include "engine/sync/order/order_window.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_wait.h"
#include "net/loop.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"

typedef void order_action(struct order *o, const struct command *command);

static bool is_called(const struct index_row *row, const char *group,
                      const char *words)
{
    struct listing l;

    indexrow_listing(row, &l);
    return (group == NULL || row->group[0] == '\0' ||
            strcmp(row->group, group) == 0) &&
           listing_is_by(&l, row->publisher, words);
}

/* Words that are not resolved yet differ from nothing. */
static bool differs(const char *a, const char *b)
{
    return a[0] != '\0' && b[0] != '\0' && strcmp(a, b) != 0;
}

/* P2P_EINVAL when the name fits files of several groups or people. */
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
             (row->order == NULL || !is_called(row, group, words) ||
              (command->at != NULL && !transfer_row_is_at(row, command->at))));
    *out = row;
    if (row == NULL) {
        return P2P_ENOENT;
    }
    for (row = NULL; (row = index_named(c->index, name, row)) != NULL;) {
        if (is_called(row, group, words) &&
            (differs(row->group, (*out)->group) ||
             differs(row->by, (*out)->by))) {
            return err_set(e, P2P_EINVAL,
                           _("several downloads are called %s; give the group, "
                             "and the name as 'downloads' has it"),
                           name);
        }
    }
    return 0;
}

struct index_row *order_control_named(struct core *c,
                                      const struct command *command)
{
    struct index_row *row = NULL;

    return command->name != NULL && find(c, command, &row, NULL) == 0 ? row
                                                                      : NULL;
}

void order_control_note_copy(struct core *c, const struct index_row *copy)
{
    const struct index_row *row = NULL;
    struct listing l;

    indexrow_listing(copy, &l);
    while (order_book_of(c)->stored > 0 &&
           (row = index_named_copy(c->index, copy->name, row)) != NULL) {
        struct order *o = row->order;
        const bool is_fulfilled =
            memcmp(row->hash, copy->hash, INDEX_HASH) == 0;

        if (o == NULL || differs(row->group, copy->group) ||
            differs(row->by, copy->by) ||
            ((row->role == INDEX_FURTHER || copy->role == INDEX_FURTHER) &&
             memcmp(row->copy, copy->copy, INDEX_HASH) != 0)) {
            continue;
        }
        if (o->request == 0 &&
            (o->cause == ORDER_FAILED
                 ? o->by != NULL || listing_is_by(&l, copy->publisher, o->name)
                 : is_fulfilled && row->is_paused)) {
            order_book_drop(o);
            row = NULL;
        } else if (is_fulfilled) {
            order_book_hide(o); /* it finds the copy when it runs */
            row = NULL;
        }
    }
}

/* ---- Changes ------------------------------------------------------------ */

static void pause_order(struct order *o, const struct command *command)
{
    (void)command;
    if (o->list != ORDERS_ASIDE) {
        order_book_set_paused(o, true);
    }
}

static void resume_order(struct order *o, const struct command *command)
{
    (void)command;
    if (o->list == ORDERS_ASIDE) {
        order_book_set_paused(o, false);
        timer_start(o->all->soon, 0);
    }
}

static void set_sequential(struct order *o, const struct command *command)
{
    o->is_sequential = !command_has(command, COMMAND_OPTION_OFF);
    (void)order_book_keep(o, NULL);
}

/* A stored order may stand for an earlier command too, so it is kept. */
static void interrupt(struct order *o)
{
    if (o->list == ORDERS_RUNNING) {
        const struct order_attempt *a = o->attempt;
        const struct index_row *row = index_find(o->all->core->index, &a->row);

        if (row != NULL && row->transfer != NULL &&
            (a->is_new || a->has_resumed)) {
            transfer_pause_at_cancel(row->transfer, o->request);
        }
    } else if (!o->is_stored) {
        order_attempt_release(o, P2P_ECANCELED, _("canceled"));
        order_book_drop(o);
    }
}

void order_control_interrupt(struct core *c, uint64_t request)
{
    struct order *o;

    for (int list = 0; list < ORDERS_LISTS && request != 0; list++) {
        TAILQ_FOREACH(o, &order_book_of(c)->lists[list], link)
        {
            if (o->request == request) {
                interrupt(o);
                return;
            }
        }
    }
}

unsigned order_control_clear(struct core *c)
{
    struct order *o,
        *next = TAILQ_FIRST(&order_book_of(c)->lists[ORDERS_ASIDE]);
    unsigned count = 0;

    while ((o = next) != NULL) {
        next = TAILQ_NEXT(o, link);
        if (o->cause == ORDER_FAILED && order_book_row(o) != NULL) {
            order_book_drop(o);
            count++;
        }
    }
    return count;
}

/* Its number in its list. It and those before it get ranks below all others,
 * so that no more than these are stored anew. */
static uint32_t move_up(struct order *o, uint64_t place)
{
    struct order_queue *list = &o->all->lists[o->list];
    struct order *at;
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
    for (at = o; at != NULL; at = TAILQ_PREV(at, order_queue, link)) {
        at->rank = --o->all->first_rank;
        at->is_moved = true;
        if (at->list < ORDERS_STARTING) {
            TAILQ_REMOVE(&at->author->ready[at->list], at, author_link);
            TAILQ_INSERT_HEAD(&at->author->ready[at->list], at, author_link);
        }
        if (order_book_row(at) != NULL) {
            (void)order_book_keep(at, NULL);
        }
    }
    return number;
}

/* Places at the front belong to transfers: it has to become one. */
static void queue_order(struct order *o, const struct command *command)
{
    uint64_t place = (uint64_t)command->number;
    bool is_front = place <= ORDER_WINDOW_LARGE;
    char *text;

    if (o->list == ORDERS_ASIDE) {
        core_reply(o->all->core, command->request, P2P_EINVAL,
                   _("it is neither downloading nor in the queue"));
        return;
    }
    o->turn = is_front ? (uint32_t)place + 1 : 0;
    if (o->list == ORDERS_HELD) {
        text = mem_printf(_("%s is number %u in the queue"), o->name,
                          move_up(o, place));
    } else if (!is_front && o->list != ORDERS_STARTING) {
        text = mem_printf(_("%s is number %u in the queue"), o->name,
                          ORDER_WINDOW_LARGE +
                              move_up(o, place - ORDER_WINDOW_LARGE));
    } else {
        text = mem_printf(_("%s is starting"), o->name);
    }
    core_reply(o->all->core, command->request, 0, text);
    free(text);
    if (is_front && o->list < ORDERS_STARTING) {
        order_run_begin(o);
    }
}

/* ---- Answers ------------------------------------------------------------ */

static void fill_rows(const struct order *o, struct rows *rows)
{
    rows_init(rows, ROWS_TRANSFERS);
    transfer_row_fill(o->all->core, order_book_row(o), rows_add(rows));
}

static void reply_row(struct order *o, const struct command *command)
{
    struct rows rows;

    fill_rows(o, &rows);
    core_reply_rows(o->all->core, command->request, &rows);
}

static void reply_why(struct order *o, const struct command *command)
{
    struct rows rows, fields;

    fill_rows(o, &rows);
    rows_init(&fields, ROWS_FIELDS);
    core_add_field(&fields, "cause", _("Cause"), rows.transfers->cause);
    core_add_field(&fields, "reason", _("Why"), rows.transfers->reason);
    core_reply_rows(o->all->core, command->request, &fields);
    rows_close(&rows);
}

static void reply_no_peers(struct order *o, const struct command *command)
{
    struct rows rows;

    rows_init(&rows, ROWS_PEERS);
    core_reply_rows(o->all->core, command->request, &rows);
}

static void reply_not_begun(struct order *o, const struct command *command)
{
    core_reply(o->all->core, command->request, P2P_EBUSY,
               _("its download has not begun; 'why' says what it waits for"));
}

static void remove_order(struct order *o, const struct command *command)
{
    struct core *c = o->all->core;
    char *name = spelling_shown(o->name);
    char *text =
        mem_printf(_("%s is removed; its download had not begun"), name);

    order_attempt_release(o, P2P_ECANCELED, _("it was removed"));
    order_book_drop(o);
    core_reply(c, command->request, 0, text);
    free(text);
    free(name);
}

static const struct {
    order_action *change; /* to all orders when no name is given */
    order_action *answer;
} actions[COMMAND_KIND_COUNT] = {
    [COMMAND_PAUSE] = {pause_order, reply_row},
    [COMMAND_STOP_SHARE] = {pause_order, reply_row},
    [COMMAND_RESUME] = {resume_order, reply_row},
    [COMMAND_SEQUENTIAL] = {set_sequential, reply_row},
    [COMMAND_REMOVE] = {NULL, remove_order},
    [COMMAND_FORGET] = {NULL, remove_order},
    [COMMAND_QUEUE] = {NULL, queue_order},
    [COMMAND_WHY] = {NULL, reply_why},
    [COMMAND_PEERS] = {NULL, reply_no_peers},
    [COMMAND_PIECES] = {NULL, reply_not_begun},
    [COMMAND_VERIFY] = {NULL, reply_not_begun},
    [COMMAND_ANNOUNCE] = {NULL, reply_not_begun},
    [COMMAND_DROP_PEER] = {NULL, reply_not_begun},
};

/* In the order of the queue. What a change appends is not met again. */
static void change_all(struct orders *all, const struct command *command)
{
    for (int list = 0; list < ORDERS_LISTS; list++) {
        struct order *last = TAILQ_LAST(&all->lists[list], order_queue);
        struct order *o, *next = TAILQ_FIRST(&all->lists[list]);

        while ((o = next) != NULL) {
            next = o != last ? TAILQ_NEXT(o, link) : NULL;
            if (order_book_row(o) != NULL &&
                order_book_row(o)->role == INDEX_MAIN) {
                actions[command->kind].change(o, command);
            }
        }
    }
}

bool order_control_run(struct core *c, const struct command *command)
{
    order_action *change = actions[command->kind].change;
    order_action *answer = actions[command->kind].answer;
    struct index_row *row = NULL;
    struct err e = {0};
    struct order *o;

    if (command->name == NULL && change != NULL &&
        command->kind != COMMAND_STOP_SHARE) {
        change_all(order_book_of(c), command);
    }
    if (command->name == NULL || answer == NULL ||
        find(c, command, &row, &e) == P2P_ENOENT) {
        return false;
    }
    if (e.code != 0) {
        core_reply(c, command->request, e.code, e.text);
        return true;
    }
    o = row->order;
    if (change != NULL) {
        change(o, command);
    }
    answer(o, command);
    return true;
}
