/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/get/follow_command.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/commit_wait.h"
#include "engine/core/state/task.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/local/disk/copywatch.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/place.h"
#include "engine/sync/get/follow_accepted.h"
#include "engine/sync/get/follow_answer.h"
#include "engine/sync/get/follow_continue.h"
#include "engine/sync/follow/follow_end.h"
#include "engine/sync/follow/follow_listing.h"
#include "engine/sync/get/follow_copies.h"
#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/follow/follow_run.h"
#include "engine/sync/get/follow_options.h"
#include "engine/sync/get/follow_task.h"
#include "engine/sync/get/once_result.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/lookup/newest_version.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/path_check/path_look.h"
#include "engine/sync/path_check/path_root.h"
#include "engine/sync/path_check/path_survey.h"
#include "engine/sync/placement/removed_items.h"
#include "engine/sync/placement/rule_place.h"
#include "engine/sync/placement/served_subtree.h"
#include "engine/sync/transfer/filelist.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

/* A screen names served files by a prefix. It shows them as accepted at once,
 * so nobody would repeat the command. */
static bool is_accepted(const struct follow_task *p)
{
    return p->subtree != NULL && p->task.command->text != NULL;
}

static void refill_lost(struct follow_rule *r, const struct path_survey *survey)
{
    const struct tracked_copy *copy;

    for (size_t n = 0; (copy = path_survey_tracked(survey, n)) != NULL; n++) {
        struct index_row *row = local_copies_lost_row(r->all->core, copy);

        if (row != NULL) {
            local_copies_refill(
                &follow_rule_item(r, row->by, row->name, true)->request, row);
        }
    }
}

static void begin_rule(struct follow_task *p, const struct group *g)
{
    const struct command *command = p->task.command;
    struct core *c = p->task.core;
    const bool must_last = is_accepted(p);
    struct follow_rule *before = follow_options_find_before(p, g),
                       *r = follow_options_make_rule(p, g);

    if (!r->terms.traits->is_standing) {
        once_result_expect(r, command->request, p->has_tracker_list);
    }
    if (must_last) {
        follow_accepted_store(r, filelist_catalog(c->files, r->terms.group),
                              command_has(command, COMMAND_OPTION_ADOPT));
    }
    removed_items_note_group(c, group_roster(g)->group);
    follow_copies_check(r, command);
    if (command_has(command, COMMAND_OPTION_ADOPT)) {
        follow_run_adopt(r, filelist_catalog(c->files, r->terms.group));
    }
    if (!r->terms.traits->is_standing) {
        copywatch_distrust();
        follow_listing_check(c, r, (struct rule_look){.begins = true});
        return;
    }
    if (before != NULL) {
        follow_end_rule(before, 0, NULL);
    }
    if (p->survey != NULL) {
        refill_lost(r, p->survey);
    }
    if (r->terms.name != NULL) {
        removed_items_set(c, group_roster(g)->group, r->terms.by, r->terms.name,
                          false);
    }
    follow_rule_store(r);
    commit_wait_require(c, command->request);
    follow_answer_expect(r, command);
    follow_rule_show(r);
    if (r->all->has_seen_places) {
        follow_run_changes(r);
    }
    follow_listing_check(c, r,
                         (struct rule_look){.request = command->request,
                                            .reply = follow_answer_give,
                                            .begins = true});
}

static void on_examined(void *task)
{
    struct follow_task *p = task;
    struct core *c = p->task.core;
    const struct group *g = group_find(c, p->task.command->group);
    struct err e = {0};

    if (g == NULL) {
        task_end(&p->task, P2P_EACCES, _("you are not in its group"));
    } else if (p->refusal.code != 0) {
        task_end(&p->task, p->refusal.code, p->refusal.text);
    } else if (p->survey != NULL &&
               local_copies_take_over(c, p->survey, &e) < 0) {
        task_end(&p->task, e.code, e.text);
    } else {
        begin_rule(p, g);
        task_free(&p->task);
    }
}

/* Whether --into is the path or the directory of `p->original`. Blocks. */
static bool names_original(const struct follow_task *p)
{
    const char *into = p->task.command->path;
    const char *slash = strrchr(p->original, '/');
    char *directory = mem_strndup(p->original, (size_t)(slash - p->original));
    const bool names =
        place_is_same(directory, into) || place_is_same(p->original, into);

    free(directory);
    return names;
}

static void survey_for_command(void *task)
{
    struct follow_task *p = task;

    path_survey_run(p->survey, p->db);
    removed_items_survey(p->db, p->survey);
    if (p->original != NULL && !names_original(p)) {
        p->refusal = (struct err){0}; /* it makes a secondary copy */
    }
}

static void survey_for_rule(void *task)
{
    struct follow_task *p = task;

    if (path_root_check_writable(
            p->db, p->directory,
            follow_task_names_item(p) ? p->item.name : NULL, &p->refusal) < 0) {
        return;
    }
    path_survey_run_tracked(p->survey, p->db,
                            command_has(p->task.command, COMMAND_OPTION_ADOPT));
}

static struct path_survey *list_downloads(struct follow_task *p,
                                          const struct group *g)
{
    struct rule_terms scope = {
        .core = p->task.core,
        .traits = request_source_traits(SOURCE_RULE),
        .key = mem_strdup(group_key(g)),
        .group = mem_strdup(group_name(g)),
        .by = follow_task_names_item(p) ? p->item.by : NULL,
        .name = follow_task_names_item(p) ? p->item.name : NULL,
        .directory = p->directory};
    struct path_survey *survey = local_copies_list_downloads(&scope);

    free(scope.key);
    free(scope.group);
    return survey;
}

static struct path_survey *list_places(const struct follow_task *p,
                                       const struct group *g)
{
    struct path_survey *d = path_survey_new(p->directory);
    const struct follow_rule *model = follow_options_find_model(p, g);
    const struct index_row *row;
    size_t cursor = 0;

    while ((row = index_next_copy(p->task.core->index, group_name(g),
                                  &cursor)) != NULL) {
        if (!follow_task_names_item(p) || index_is_of(row, &p->item)) {
            path_survey_add_copy(d, row);
        }
    }
    if (model != NULL) {
        path_survey_add_directory(d, model->terms.directory);
    }
    return d;
}

static void respell_directory(char **directory, const struct follow_rule *model)
{
    char *path = *directory;

    for (size_t n = strlen(path); n > 1 && path[n - 1] == '/'; n--) {
        path[n - 1] = '\0';
    }
    /* Copies are stored under the earlier spelling, which may have dots. */
    if (model != NULL && place_is_spelled_alike(path, model->terms.directory)) {
        mem_set_string(directory, model->terms.directory);
    }
}

/* Examine the rule's directory if that is needed, and then begin the rule. */
static void examine_directory(void *task)
{
    struct follow_task *p = task;
    const struct group *g = group_find(p->task.core, p->task.command->group);

    if (g == NULL) {
        task_end(&p->task, P2P_EACCES, _("you are not in its group"));
        return;
    }
    respell_directory(&p->directory, follow_options_find_model(p, g));
    p->db = profile_db(p->task.core->profile);
    if (!p->traits->is_standing) {
        p->survey = list_places(p, g);
        task_read(&p->task, DISK_NORMAL, survey_for_command, on_examined);
    } else if (p->has_into) {
        p->survey = list_downloads(p, g);
        task_read(&p->task, DISK_NORMAL, survey_for_rule, on_examined);
    } else {
        on_examined(p);
    }
}

static void resolve_work(void *task)
{
    struct follow_task *p = task;

    (void)place_resolve_parents(&p->directory);
}

/* The caller frees the result. */
static char *name_directory(const struct follow_task *p)
{
    const struct command *command = p->task.command;
    char *component, *path;

    if (command->path != NULL) {
        return mem_strdup(command->path);
    }
    if (core_is_of_screen(p->task.core, command->request)) {
        return mem_strdup(p->usual);
    }
    component = rule_place_component(command->group);
    path = mem_printf("%s/%s", p->usual, component);
    free(component);
    return path;
}

static void choose_directory(struct follow_task *p, const struct group *g)
{
    const struct follow_rule *model = follow_options_find_model(p, g);
    const bool inherits = p->task.command->path == NULL && model != NULL;

    p->directory =
        inherits ? mem_strdup(model->terms.directory) : name_directory(p);
    if (!inherits && strstr(p->directory, "/..") != NULL) {
        task_read(&p->task, DISK_NORMAL, resolve_work, examine_directory);
    } else {
        examine_directory(p);
    }
}

static bool needs_fresh_list(const struct command *command)
{
    return (command->options & (COMMAND_OPTION_ONCE | COMMAND_OPTION_ADOPT)) !=
           0;
}

static void clear_task(void *task)
{
    struct follow_task *p = task;

    follow_continue_clear(p);
    selection_clear(&p->exclusions);
    path_survey_free(p->survey);
    served_subtree_free(p->subtree);
    free(p->directory);
    free(p->usual);
    free(p->original);
}

static const struct task_type follow_task_type = {
    .size = sizeof(struct follow_task), .clear = clear_task};

static void ask_first_list(struct follow_task *p);

static void inherit_only(char **typed, const struct follow_rule *old)
{
    char *lines = selection_words(old->terms.words, SELECT_ONLY),
         *later = *typed;

    if (lines != NULL) {
        *typed = later != NULL ? mem_printf("%s\n%s", lines, later)
                               : mem_strdup(lines);
        free(later);
    }
    free(lines);
}

/* The new rule inherits the directory, the limits and the selection of the rule
 * that covered the orphan. */
static void on_continued(struct follow_task *p, const struct listing *orphan)
{
    struct command *command = p->task.command;
    const struct group *g = group_find(p->task.core, command->group);
    struct follow_rule *own, *old;

    own = follow_rule_find(p->task.core, g, orphan->by, orphan->name);
    old = own != NULL ? own : follow_rule_find(p->task.core, g, NULL, NULL);
    if (old != NULL) {
        if (command->path == NULL) {
            command->path = mem_strdup(old->terms.directory);
        }
        command->bytes = command->bytes != 0 ? command->bytes
                                             : (int64_t)old->terms.budget.max;
        command->options |= old->terms.takes_hidden ? COMMAND_OPTION_HIDDEN : 0;
        inherit_only(&command->only, old);
        p->exclusions = selection_copy(old->terms.words);
        selection_drop(&p->exclusions, SELECT_ONLY, NULL);
        if (old->terms.keeps_deleted &&
            local_copies_keep_choice(command) == KEEP_UNSET) {
            command->options |= COMMAND_OPTION_KEEP;
        }
    }
    if (own != NULL && (command->options & COMMAND_OPTION_ONCE) == 0) {
        follow_rule_delete(own);
        follow_end_rule(own, 0, NULL);
    }
    command->options &= ~COMMAND_OPTION_CONTINUE;
    ask_first_list(p);
}

/* An empty word only clears the selection of an earlier rule. */
static bool has_words(const char *lines)
{
    return lines != NULL && lines[strspn(lines, "\n")] != '\0';
}

/* An original has all files and keeps none. A user who believed otherwise would
 * delete files from it, and so from every copy. */
static int check_original(const struct index_row *own,
                          const struct command *command, struct err *e)
{
    if (command_has(command, COMMAND_OPTION_KEEP)) {
        return err_set(e, P2P_EINVAL,
                       _("--keep is for downloads, and this is an original"));
    }
    if (has_words(command->only) || has_words(command->exclude)) {
        return err_set(e, P2P_EINVAL,
                       _("--only and --exclude are for downloads, and %s/%s is "
                         "an original: deleting a file there deletes it for "
                         "everybody"),
                       own->directory, own->file_name);
    }
    return 0;
}

/* `f` is the item that the command names, or NULL. */
static int check_target(struct follow_task *p, const struct catalog *k,
                        const struct catalog_file *f, struct err *e)
{
    const struct command *command = p->task.command;
    const struct index_row *own = NULL;

    if (p->subtree != NULL) {
        return served_subtree_choose(p->subtree, k, command->names, e);
    }
    if (f != NULL) {
        own = original_of(p->task.core, (struct listing[]){catalog_listing(f)});
    }
    if (own == NULL) {
        return 0;
    }
    if (!command_has(command, COMMAND_OPTION_ONCE) || command->path == NULL) {
        return check_original(own, command, e);
    }
    if (check_original(own, command, &p->refusal) < 0) {
        free(p->original);
        p->original = mem_join(own->directory, own->file_name);
    }
    return 0;
}

/* A whole group can be followed while its tracker is offline, except with
 * --once or --adopt. */
static void on_first_list(void *arg, int code, const char *text,
                          const struct catalog *k)
{
    struct follow_task *p = arg;
    const struct command *command = p->task.command;
    struct core *c = p->task.core;
    const struct group *g = group_find(c, command->group);
    const struct catalog_file *f = NULL;
    struct err e = {0};

    if (!task_resume(&p->task, 0, NULL)) {
        return;
    }
    if (code != 0 && (code != P2P_ENOTRACKER || g == NULL ||
                      command->name != NULL || needs_fresh_list(command))) {
        core_reply(c, command->request, code, text);
    } else if (command->name != NULL &&
               (f = catalog_choose(k, command->name, &e)) == NULL) {
        core_reply(c, command->request, e.code, e.text);
    } else if (check_target(p, k, f, &e) < 0) {
        core_reply(c, command->request, e.code, e.text);
    } else if (f != NULL && (command->options & COMMAND_OPTION_CONTINUE) != 0) {
        follow_continue(p, c->follows, (struct listing[]){catalog_listing(f)},
                        on_continued);
        return;
    } else {
        filelist_warn_if_old(c->files, command->group, command->request);
        p->has_tracker_list = newest_version_has_tracker(c, command->group);
        p->item = f != NULL ? catalog_listing(f) : (struct listing){0};
        choose_directory(p, g);
        return;
    }
    task_free(&p->task);
}

static void ask_first_list(struct follow_task *p)
{
    const struct command *command = p->task.command;

    if (!task_resume(&p->task, 0, NULL)) {
        return;
    }
    if (is_accepted(p)) { /* the screen shows that list */
        filelist_ask_stored(p->task.core->files, command->group, NULL,
                            on_first_list, p);
    } else {
        (needs_fresh_list(command) ? filelist_ask : filelist_ask_known)(
            p->task.core->files, command->group, command->name, on_first_list,
            p);
    }
}

/* Whether the command names the item of `row`, or another directory for it. */
static bool is_concerned(const struct command *command,
                         const struct index_row *row)
{
    return text_equal(command->name, row->name) ||
           (command->path != NULL &&
            local_copies_lies_elsewhere(row, command->path));
}

/* The monitor may not have noticed yet that the user has moved a copy. */
static void check_next_copy(void *task, enum path_verdict verdict,
                            const char *why)
{
    struct follow_task *p = task;
    const struct command *command = p->task.command;
    struct core *c = p->task.core;
    struct index_row *row;

    (void)verdict;
    (void)why;
    while (!c->is_stopping &&
           (row = index_next(c->index, command->group, &p->cursor)) != NULL) {
        if (is_concerned(command, row) && local_copies_needs_check(row)) {
            path_look(c, row, check_next_copy, p);
            return;
        }
    }
    ask_first_list(p);
}

static enum request_source source_of(const struct command *command)
{
    if (!command_has(command, COMMAND_OPTION_ONCE)) {
        return SOURCE_RULE;
    }
    return command->path != NULL ? SOURCE_JOB : SOURCE_ONCE;
}

void follow_command_run(struct core *c, const struct command *command)
{
    struct follow_task *p;

    if (command->group == NULL || command->bytes < 0 || command->number < 0 ||
        (command->path != NULL && command->path[0] != '/')) {
        core_reply(c, command->request, P2P_EUSAGE, NULL);
    } else if ((command->options & COMMAND_OPTION_CONTINUE) != 0 &&
               command->name == NULL) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("name a group and a file"));
    } else if (!core_refuse_without_tracker(c, command->request) &&
               !local_copies_refuse_options(c, command)) {
        p = task_new(c, command, &follow_task_type);
        p->traits = request_source_traits(source_of(command));
        p->has_into = command->path != NULL;
        p->usual = mem_strdup(core_download_dir(c, command->request));
        check_next_copy(p, PATH_HERE, NULL);
    }
}

void follow_command_get_directory(struct core *c, const struct command *command,
                                  const char *prefix, const char *path)
{
    struct follow_task *p = task_new(c, command, &follow_task_type);
    struct command *once = p->task.command;

    mem_set_string(&once->name, NULL);
    once->options |= COMMAND_OPTION_ONCE;
    if (!command_has(once, COMMAND_OPTION_USUAL_PLACE)) {
        once->options |= COMMAND_OPTION_HIDDEN; /* as for any other `get` */
    }
    p->traits = request_source_traits(SOURCE_TREE);
    p->has_into = true;
    p->subtree = served_subtree_new(prefix, path);
    ask_first_list(p);
}
