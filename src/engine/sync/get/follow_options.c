/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/get/follow_options.h"

#include <stdlib.h>
#include <string.h>

#include "engine/group/history/group.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/get/follow_task.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/lookup/word_check.h"
#include "engine/sync/path_check/path_survey.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

/* Whether `path` is the copy's own path or its parent directory. */
static bool is_place_of(const char *path, const struct index_row *row)
{
    char *place = mem_join(row->directory, row->file_name);
    const bool is =
        strcmp(path, row->directory) == 0 || strcmp(path, place) == 0;

    free(place);
    return is;
}

/* Apply --keep or --no-keep to the rule and its copies. Without either, the
 * rule inherits the setting of `model`. */
static void choose_keeping(struct follow_rule *r, enum keep_choice choice,
                           const struct follow_rule *model)
{
    struct core *c = r->all->core;
    const struct index_row *row;
    size_t cursor = 0;

    if (choice == KEEP_UNSET) {
        r->terms.keeps_deleted = model != NULL && model->terms.keeps_deleted;
        return;
    }
    r->terms.keeps_deleted = choice == KEEP_ON;
    while ((row = index_next_copy(c->index, r->terms.group, &cursor)) != NULL) {
        const bool is_of_rule =
            r->terms.traits->stays_in_directory
                ? mounts_is_below(row->directory, r->terms.directory)
                : row->role == INDEX_MAIN;

        if (is_of_rule && (!row->is_original || choice == KEEP_OFF) &&
            rule_terms_cover(&r->terms, row->group_id, row->by, row->name) &&
            !local_copies_is_job_copy(&r->terms, row)) {
            kept_set_choice(profile_db(c->profile), row->copy, choice);
        }
    }
}

/* Limits that the command omits stay as `before` has them. --once does not
 * inherit --copies, with which it would succeed without the data. */
static void choose_limits(struct follow_rule *r, const struct command *command,
                          const struct follow_rule *before)
{
    r->terms.budget.max = (uint64_t)command->bytes;
    r->terms.goal =
        command->number < UINT16_MAX ? (uint32_t)command->number : UINT16_MAX;
    r->terms.takes_hidden = command_has(command, COMMAND_OPTION_HIDDEN);
    if (before == NULL || command_has(command, COMMAND_OPTION_EXACT)) {
        return;
    }
    if (r->terms.budget.max == 0 && !command_has(command, COMMAND_OPTION_OFF)) {
        r->terms.budget.max = before->terms.budget.max;
    }
    if (r->terms.goal == 0 && r->terms.traits->is_standing) {
        r->terms.goal = before->terms.goal;
    }
    r->terms.takes_hidden |= before->terms.takes_hidden;
}

static void choose_selection(struct follow_rule *r, const struct follow_task *p,
                             const struct follow_rule *model)
{
    const struct command *command = p->task.command;
    const bool inherits_selection = model != NULL && model->terms.words != NULL;
    struct file_selection *typed = NULL;
    char *exclude;

    follow_rule_select(r, model, p->exclusions, command->only,
                       command->exclude);
    r->has_new_selection &= !r->terms.traits->widens_selection;
    r->terms.typed_only = mem_strdup(command->only);
    r->terms.typed_exclude = mem_strdup(command->exclude);
    selection_add(&typed, SELECT_EXCLUDE, command->exclude);
    r->terms.asks_for_files =
        command->only != NULL || selection_has(typed, SELECT_EXCLUDE, "") ||
        (r->terms.traits->stays_in_directory && !inherits_selection);
    /* A stored rule also gets warnings about the exclusions that it
     * inherits. */
    exclude = selection_words(r->terms.words, SELECT_EXCLUDE);
    r->terms.check = word_check_new(command->only, r->terms.traits->is_standing
                                                       ? exclude
                                                       : command->exclude);
    free(exclude);
    selection_clear(&typed);
}

/* A rule that names the user's own item updates its original, unless it is for
 * another directory. */
static void choose_original(struct follow_rule *r, const struct follow_task *p)
{
    struct core *c = p->task.core;
    const struct index_row *own =
        r->terms.name != NULL ? original_of(c, &p->item) : NULL;

    r->terms.updates_original =
        text_equal(r->terms.by, profile_user_id(c->profile));
    if (own == NULL) {
        return;
    }
    if (p->task.command->path == NULL || is_place_of(r->terms.directory, own)) {
        mem_set_string(&r->terms.directory, own->directory);
        return;
    }
    r->terms.updates_original = false;
    if (!r->terms.traits->stays_in_directory) {
        core_warn(c, p->task.command->request, "own_original", r->terms.group,
                  _("%s/%s is your original: a rule for another directory "
                    "neither updates nor copies it"),
                  own->directory, own->file_name);
    }
}

struct follow_rule *follow_options_find_before(const struct follow_task *p,
                                               const struct group *g)
{
    return follow_task_names_item(p)
               ? follow_rule_find(p->task.core, g, p->item.by, p->item.name)
               : follow_rule_find(p->task.core, g, NULL, NULL);
}

const struct follow_rule *follow_options_find_model(const struct follow_task *p,
                                                    const struct group *g)
{
    const struct follow_rule *before = follow_options_find_before(p, g);

    return before != NULL ? before
                          : follow_rule_find(p->task.core, g, NULL, NULL);
}

struct follow_rule *follow_options_make_rule(struct follow_task *p,
                                             const struct group *g)
{
    const struct command *command = p->task.command;
    const struct follow_rule *before = follow_options_find_before(p, g);
    const struct follow_rule *model = follow_options_find_model(p, g);
    struct follow_rule *r =
        follow_rule_new(p->task.core->follows, group_key(g), group_name(g),
                        follow_task_names_item(p) ? p->item.by : NULL,
                        follow_task_names_item(p) ? p->item.name : NULL);

    r->terms.traits = p->traits;
    if (p->traits->is_standing) {
        r->terms.directory = mem_strdup(p->directory);
    } else {
        r->terms.directory = mem_strdup(path_survey_root(p->survey));
        r->terms.survey = p->survey;
        p->survey = NULL;
    }
    r->terms.subtree = p->subtree;
    p->subtree = NULL;
    if (r->terms.subtree != NULL) {
        before = model = NULL; /* `get` fetches all that it names */
    }
    if (r->terms.traits->stays_in_directory && model != NULL &&
        strcmp(model->terms.directory, r->terms.directory) != 0) {
        before = model = NULL; /* their options are for another directory */
    }
    choose_original(r, p);
    choose_selection(r, p, model);
    choose_limits(r, command, before);
    choose_keeping(r, local_copies_keep_choice(command), model);
    r->progress_ms = follow_rule_now_ms(r);
    return r;
}
