/* SPDX-License-Identifier: MIT */
/* The commands `unfollow` and `follows`, and what other commands mean for the
 * rules. */
#include "config.h"

#include "engine/sync/follow/follows.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/commit_wait.h"
#include "engine/core/state/task.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/index/index.h"
#include "engine/sync/follow/follow_end.h"
#include "engine/sync/follow/follow_listing.h"
#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/follow/follow_timing.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/path_check/path_survey.h"
#include "engine/sync/placement/removed_items.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_row.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

bool follows_has_group(const struct core *c, const struct group *g)
{
    return c->follows != NULL && follow_rule_find(c, g, NULL, NULL) != NULL;
}

/* Whether `unfollow` refers to this rule. The item may no longer be listed, or
 * the command may name it by its label (catalog_label()). */
static bool is_meant(struct follow_rule *r, const struct command *command)
{
    const bool has_group = follow_rule_group(r) != NULL;
    const struct catalog_file *f;

    if (!follow_rule_is_mine(r) ||
        !text_equal(r->terms.group, command->group)) {
        return false;
    }
    if (r->terms.name == NULL || command->name == NULL) {
        return command->name == NULL;
    }
    f = has_group ? catalog_find(
                        filelist_catalog(r->all->core->files, r->terms.group),
                        command->name, &(struct err){0})
                  : NULL;
    return f != NULL ? strcmp(f->by, r->terms.by) == 0 &&
                           strcmp(f->name, r->terms.name) == 0
                     : strcmp(r->terms.name, command->name) == 0;
}

void follows_unfollow(struct core *c, const struct command *command)
{
    struct follow_rule *r, *next = follow_rule_next_stored(c->follows, NULL);
    unsigned count = 0;

    while ((r = next) != NULL) {
        next = follow_rule_next_stored(c->follows, r);
        if (is_meant(r, command)) {
            follow_rule_delete(r);
            follow_end_rule(r, 0, NULL);
            count++;
        }
    }
    commit_wait_require(c, command->request);
    core_reply(c, command->request, count > 0 ? 0 : P2P_ENOENT,
               count > 0 ? NULL
               : follows_has_group(c, group_find(c, command->group))
                   ? _("auto-download is on for its whole group; 'remove' "
                       "leaves out one file")
                   : _("you do not follow that; 'follows' lists what you do"));
}

static void list_rules(void *arg, int code, const char *text,
                       const struct catalog *k)
{
    struct task *r = arg;

    (void)code;
    (void)text;
    (void)k;
    if (task_resume(r, 0, NULL)) {
        follow_listing_check(
            r->core, NULL, (struct rule_look){.request = r->command->request});
        task_free(r);
    }
}

/* Wait for a tracker that is not connected yet. Otherwise, right after startup,
 * it would be listed as holding up its rules. */
void follows_list(struct core *c, const struct command *command)
{
    struct follow_rule *r;

    TAILQ_FOREACH(r, &c->follows->rules, link)
    {
        if (follow_rule_group(r) != NULL && !route_is_open(c, r->terms.group)) {
            filelist_ask_known(c->files, r->terms.group, r->terms.name,
                               list_rules,
                               task_new(c, command, &task_stateless));
            return;
        }
    }
    follow_listing_check(c, NULL,
                         (struct rule_look){.request = command->request});
}

static void note_removal(struct core *c, const struct index_row *row)
{
    struct follow_rule *r = TAILQ_FIRST(&c->follows->rules);

    for (; r != NULL && row != NULL; r = TAILQ_NEXT(r, link)) {
        struct wanted_file *file = follow_rule_wanted_row(r, row);

        if (file != NULL) {
            file->is_removed = true;
        }
    }
}

/* A file that is only forgotten stays, which a running --once must know. */
static void note_file(struct core *c, const struct index_row *row, bool stays)
{
    char *path = mem_join(row->directory, row->file_name);
    const struct follow_rule *r;

    TAILQ_FOREACH(r, &c->follows->rules, link)
    {
        if (r->terms.survey != NULL) {
            path_survey_note_file(r->terms.survey, path, stays);
        }
    }
    free(path);
}

static void decline(struct core *c, const struct index_row *row,
                    const struct command *command)
{
    if (row == NULL) {
        return;
    }
    removed_items_add_copy(c, row);
    note_file(c, row, command->kind != COMMAND_REMOVE && !row->is_away);
    note_removal(c, row);
}

/* An item counts as declined only while it has no row, so marking it does no
 * harm if the command is then refused. */
void follows_note_command(struct core *c, const struct command *command)
{
    struct index_row *row = NULL;
    struct follow_rule *r;
    size_t cursor = 0;

    follow_timing_catch_up(c->follows); /* the command may stop a clock */
    if (command->kind == COMMAND_LEAVE_GROUP ||
        command->kind == COMMAND_DELETE_GROUP) {
        TAILQ_FOREACH(r, &c->follows->rules, link)
        {
            r->is_leaving |= follow_rule_group(r) != NULL &&
                             text_equal(r->terms.group, command->group);
        }
    }
    if ((command->kind == COMMAND_REMOVE || command->kind == COMMAND_FORGET) &&
        command->name != NULL) {
        (void)transfer_row_of_command(c, command, &row, &(struct err){0});
        decline(c, row, command);
        decline(c, local_copies_find_pending(c, command), command);
    }
    while (command->kind == COMMAND_CLEAR &&
           (row = index_next(c->index, NULL, &cursor)) != NULL) {
        decline(c, row->is_away || indexrow_is_stopped(row) ? row : NULL,
                command);
    }
}
