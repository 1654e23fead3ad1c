/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/limitcmd.h"

#include <stdlib.h>

#include "engine/core/state/limits.h"
#include "engine/core/state/pause_text.h"
#include "engine/core/state/task.h"
#include "engine/front/command/limit_answer.h"
#include "engine/front/command/fetches.h"
#include "engine/front/command/itemcmd.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/local/index/indexrow.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_queue.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/transfer/transfer_wait.h"
#include "trust/roster.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"

void limitcmd_list(struct core *c, const struct command *command)
{
    struct rows rows;

    limits_fill_rows(c->limits, &rows);
    core_reply_rows(c, command->request, &rows);
}

/* ---- Setting one ------------------------------------------------------- */

/* A rule whose names are being looked up: a mistyped one would limit nothing.
 */
struct limitcmd {
    struct task task;
    struct budget_rule rule;
};

static void clear(void *task)
{
    budget_rule_close(&((struct limitcmd *)task)->rule);
}

static const struct task_type limit_task = {.size = sizeof(struct limitcmd),
                                            .clear = clear};

static void finish(struct limitcmd *k, int code, const char *why)
{
    struct limits *l = k->task.core->limits;
    struct speed before[LIMITS_MAX];
    struct limit_change change = {.asked = &k->rule, .before = before};
    struct err e = {0};
    size_t count;
    const struct budget_rule *all = limits_rules(l, &count);
    char *answer;

    if (!task_resume(&k->task, code, why)) {
        return;
    }
    for (const struct budget_rule *o = all; o < all + count; o++) {
        if (o->speed.rate > 0 && budget_rule_has_same_scope(&k->rule, o)) {
            before[change.before_count++] = o->speed;
        }
    }
    if (limits_put(l, &k->rule,
                   command_has(k->task.command, COMMAND_OPTION_AS_SETTING),
                   &e) < 0) {
        task_end(&k->task, e.code, e.text);
        return;
    }
    change.after = limits_rules(l, &change.after_count);
    answer = limit_answer(&change);
    task_end(&k->task, 0, answer);
    free(answer);
}

static void on_catalog(void *arg, int code, const char *text,
                       const struct catalog *catalog)
{
    struct limitcmd *k = arg;
    const struct catalog_file *f;
    struct err e = {0};

    if (code < 0) {
        finish(k, code, text);
        return;
    }
    f = catalog_find(catalog, k->rule.name, &e);
    if (f != NULL) {
        mem_set_string(&k->rule.name, f->name);
    }
    finish(k, e.code, e.text);
}

static int find_user(struct core *c, struct budget_rule *r, struct err *e)
{
    const struct group *g;
    size_t cursor = 0;

    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        const struct roster_member *m =
            roster_find_name(group_roster(g), r->user);

        if (m != NULL) {
            mem_set_string(&r->user, m->card.name);
            return 0;
        }
    }
    return err_set(e, P2P_ENOENT, _("%s is not in any of your groups"),
                   r->user);
}

static void look_up(struct limitcmd *k)
{
    struct budget_rule *r = &k->rule;
    struct core *c = k->task.core;
    const struct index_row *ordered = local_copies_find_pending(
        c, &(struct command){.group = r->group, .name = r->name});
    struct err e = {0};
    struct transfer *t;

    if (r->group != NULL && group_find(c, r->group) == NULL) {
        (void)err_set(&e, P2P_ENOENT, _("%s is not one of your groups"),
                      r->group);
    } else if (r->user != NULL) {
        (void)find_user(c, r, &e);
    }
    if (e.code == 0 && ordered != NULL && ordered->by[0] != '\0') {
        mem_set_string(&r->group, ordered->group);
        mem_set_string(&r->name, ordered->name);
    } else if (e.code == 0 && r->name != NULL) {
        if (transfer_find_named(c, r->group, r->name, &t, &e) == 0) {
            mem_set_string(&r->group, transfer_group(t));
            mem_set_string(&r->name, transfer_name(t));
        } else if (e.code == P2P_ENOENT && r->group != NULL) {
            filelist_ask_known(c->files, r->group, r->name, on_catalog, k);
            return;
        }
    }
    finish(k, e.code, e.text);
}

static int read_numbers(const struct command *command, struct budget_rule *r,
                        struct err *e)
{
    struct speed asked = {.rate = (uint64_t)command->number};
    char text[SPEED_TEXT];

    if (command->kind == COMMAND_PRIORITY) {
        if (command->number < 1 || command->number > ROWS_PRIORITY_MAX ||
            command->name == NULL) {
            return err_set(e, P2P_EUSAGE,
                           _("a priority is a number from 1 to %d"),
                           ROWS_PRIORITY_MAX);
        }
        r->priority = (unsigned)command->number;
        return 0;
    }
    r->direction = command->kind == COMMAND_LIMIT_UP ? SPEED_UP : SPEED_DOWN;
    if (speed_parse_rate(speed_text(&asked, text), &r->speed, e) < 0) {
        return e->code;
    }
    return command->text == NULL
               ? 0
               : speed_parse_hours(command->text, &r->speed, e);
}

static bool has_scope(const struct limits *l, const struct budget_rule *r)
{
    size_t count;
    const struct budget_rule *all = limits_rules(l, &count);

    while (count > 0 && !budget_rule_has_same_scope(r, &all[count - 1])) {
        count--;
    }
    return count > 0;
}

void limitcmd_set(struct core *c, const struct command *command)
{
    struct limitcmd *k = task_new(c, command, &limit_task);
    struct err e = {0};

    k->rule.group = mem_strdup(command->group);
    k->rule.name = mem_strdup(command->name);
    if (command->kind != COMMAND_PRIORITY) {
        k->rule.user = mem_strdup(command->user);
        if (limits_is_paused(c->limits)) { /* the answer names paused limits */
            (void)limitcmd_warn_of_pause(c, command, SPEED_UP);
        }
    }
    /* One that exists can be taken away when what it names is gone. */
    if (read_numbers(command, &k->rule, &e) < 0 ||
        has_scope(c->limits, &k->rule)) {
        finish(k, e.code, e.text);
    } else {
        look_up(k);
    }
}

/* ---- Pauses ------------------------------------------------------------ */

void limitcmd_switch(struct core *c, const struct command *command,
                     limitcmd_relay_fn switch_relay)
{
    const bool pauses = command->kind == COMMAND_PAUSE;
    struct err e = {0};

    if (command->group != NULL || command->name != NULL) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("--all takes no group or file"));
        return;
    }
    limits_set_paused(c->limits, pauses);
    if (switch_relay(c, &e) < 0) {
        core_reply(c, command->request, e.code, e.text);
        return;
    }
    if (!pauses && !limitcmd_warn_of_pause(c, command, SPEED_DOWN)) {
        (void)limitcmd_warn_of_pause(c, command, SPEED_UP);
    }
    core_reply(c, command->request, 0, NULL);
}

bool limitcmd_warn_of_pause(struct core *c, const struct command *command,
                            enum speed_direction d)
{
    char *text =
        pause_text_find(c->limits, d, command->group, command->name, NULL);
    const bool is_paused = text != NULL;

    if (is_paused && command->request != 0) {
        core_warn(c, command->request, "paused", NULL, _("Transfers wait: %s."),
                  text);
    }
    free(text);
    return is_paused;
}

/* ---- One transfer ------------------------------------------------------ */

static struct transfer *find(struct core *c, const struct command *command)
{
    struct err e = {0};
    struct transfer *t;

    if (transfer_find_named(c, command->group,
                            command->name != NULL ? command->name : "", &t,
                            &e) < 0) {
        itemcmd_refuse(c, command, &e);
        return NULL;
    }
    return t;
}

void limitcmd_queue(struct core *c, const struct command *command)
{
    struct transfer *t = find(c, command);

    if (t != NULL) {
        transfer_queue_move(t, (uint64_t)command->number, command->request);
    }
}

void limitcmd_why(struct core *c, const struct command *command)
{
    struct transfer *t =
        fetches_answer_why(c, command) ? NULL : find(c, command);

    if (t != NULL) {
        transfer_answer_why(t, command->request);
    }
}
