/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/limitcmd.h"

#include <stdlib.h>

#include "engine/core/state/limits.h"
#include "engine/core/state/task.h"
#include "engine/front/command/fetches.h"
#include "engine/front/command/itemcmd.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/local/index/indexrow.h"
#include "engine/sync/pending/pending_control.h"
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
#include "util/units.h"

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

static char *describe(const struct budget_rule *r)
{
    const char *what = r->user != NULL    ? r->user
                       : r->name != NULL  ? r->name
                       : r->group != NULL ? r->group
                                          : _("all");
    char rate[UNITS_TEXT], hours[SPEED_TEXT];
    bool has_hours = r->speed.rate > 0 && speed_hours(&r->speed, hours) != NULL;

    if (r->priority > 0) {
        return mem_printf(_("%s has priority %u"), what, r->priority);
    }
    return mem_printf(
        r->direction == SPEED_UP ? _("Upload limit for %s: %s%s%s")
                                 : _("Download limit for %s: %s%s%s"),
        what, r->speed.rate > 0 ? units_rate(r->speed.rate, rate) : _("none"),
        has_hours ? ", " : "", has_hours ? hours : "");
}

static void finish(struct limitcmd *k, int code, const char *why)
{
    if (task_resume(&k->task, code, why)) {
        char *sentence = describe(&k->rule);

        limits_put(k->task.core->limits, &k->rule, k->task.command->request,
                   sentence);
        free(sentence);
        task_free(&k->task);
    }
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
    const struct index_row *ordered = pending_control_named(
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

void limitcmd_set(struct core *c, const struct command *command)
{
    struct limitcmd *k = task_new(c, command, &limit_task);
    struct err e = {0};

    k->rule.group = mem_strdup(command->group);
    k->rule.name = mem_strdup(command->name);
    if (command->kind != COMMAND_PRIORITY) {
        k->rule.user = mem_strdup(command->user);
    }
    /* One that exists can be taken away when what it names is gone. */
    if (read_numbers(command, &k->rule, &e) < 0 ||
        limits_have(c->limits, &k->rule)) {
        finish(k, e.code, e.text);
    } else {
        look_up(k);
    }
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
