/* SPDX-License-Identifier: MIT */
/* The commands `follow`, `unfollow` and `follows`, and what other commands mean
 * for the rules. follows.c runs the rules that are made here. */
#include "config.h"

#include "engine/sync/follow/follow_end.h"
#include "engine/sync/follow/follow_listing.h"
#include "engine/sync/follow/follow_timing.h"
#include "engine/sync/path_check/path_look.h"
#include "engine/sync/placement/removed_items.h"
#include "engine/sync/placement/served_subtree.h"
#include "engine/sync/follow/follows.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/commit_wait.h"
#include "engine/core/state/task.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/disk/copywatch.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/place.h"
#include "engine/sync/follow/follow_accepted.h"
#include "engine/sync/follow/follow_answer.h"
#include "engine/sync/follow/follow_continue.h"
#include "engine/sync/follow/follow_copies.h"
#include "engine/sync/path_check/path_root.h"
#include "engine/sync/path_check/path_survey.h"
#include "engine/sync/placement/rule_place.h"
#include "engine/sync/follow/follow_run.h"
#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/lookup/word_check.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_row.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

static struct follow_rule *find(const struct core *c, const struct group *g,
                                const char *by, const char *name)
{
    struct follow_rule *r;

    TAILQ_FOREACH(r, &c->follows->rules, link)
    {
        if (g != NULL && !follow_rule_is_once(r) &&
            strcmp(r->terms.key, group_key(g)) == 0 &&
            text_equal(r->terms.by, by) && text_equal(r->terms.name, name)) {
            return r;
        }
    }
    return NULL;
}

bool follows_has_group(const struct core *c, const struct group *g)
{
    return c->follows != NULL && find(c, g, NULL, NULL) != NULL;
}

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
            follow_rule_is_confined(r)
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
    if (r->terms.goal == 0 && !follow_rule_is_once(r)) {
        r->terms.goal = before->terms.goal;
    }
    r->terms.takes_hidden |= before->terms.takes_hidden;
}

static void choose_selection(struct follow_rule *r,
                             const struct pending_follow *p,
                             const struct follow_rule *model)
{
    const struct command *command = p->task.command;
    struct file_selection *typed = NULL;
    char *exclude;

    follow_rule_select(r, model, p->exclusions, command->only,
                       command->exclude);
    r->has_new_selection &= !follow_rule_is_once(r);
    r->terms.typed_only = mem_strdup(command->only);
    r->terms.typed_exclude = mem_strdup(command->exclude);
    selection_add(&typed, SELECT_EXCLUDE, command->exclude);
    r->terms.asks_for_files =
        command->only != NULL || selection_has(typed, SELECT_EXCLUDE, "");
    /* A stored rule also gets warnings about the exclusions that it
     * inherits. */
    exclude = selection_words(r->terms.words, SELECT_EXCLUDE);
    r->terms.check = word_check_new(
        command->only, follow_rule_is_once(r) ? command->exclude : exclude);
    free(exclude);
    selection_clear(&typed);
}

/* A rule that names the user's own item updates its original, unless it is for
 * another directory. */
static void choose_original(struct follow_rule *r,
                            const struct pending_follow *p)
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
    if (!follow_rule_is_confined(r)) {
        core_warn(c, p->task.command->request, "own_original", r->terms.group,
                  _("%s/%s is your original: a rule for another directory "
                    "neither updates nor copies it"),
                  own->directory, own->file_name);
    }
}

static bool is_once(const struct pending_follow *p)
{
    return command_has(p->task.command, COMMAND_OPTION_ONCE);
}

static bool names_item(const struct pending_follow *p)
{
    return p->item.name[0] != '\0';
}

/* The stored rule that the command repeats, or NULL. */
static struct follow_rule *find_before(const struct pending_follow *p,
                                       const struct group *g)
{
    return names_item(p) ? find(p->task.core, g, p->item.by, p->item.name)
                         : find(p->task.core, g, NULL, NULL);
}

/* The rule whose directory, --keep and selection are the defaults, or NULL. */
static const struct follow_rule *find_model(const struct pending_follow *p,
                                            const struct group *g)
{
    const struct follow_rule *before = find_before(p, g);

    return before != NULL ? before : find(p->task.core, g, NULL, NULL);
}

static enum request_source source_of(const struct pending_follow *p)
{
    if (!is_once(p)) {
        return SOURCE_RULE;
    }
    if (p->subtree != NULL) {
        return SOURCE_TREE;
    }
    return p->has_into ? SOURCE_JOB : SOURCE_ONCE;
}

static struct follow_rule *make_rule(struct pending_follow *p,
                                     const struct group *g)
{
    const struct command *command = p->task.command;
    const struct follow_rule *before = find_before(p, g);
    const struct follow_rule *model = find_model(p, g);
    struct follow_rule *r = follow_rule_new(
        p->task.core->follows, group_key(g), group_name(g),
        names_item(p) ? p->item.by : NULL, names_item(p) ? p->item.name : NULL);

    r->terms.directory =
        mem_strdup(is_once(p) ? path_survey_root(p->survey) : p->directory);
    r->terms.traits = request_source_traits(source_of(p));
    if (is_once(p)) {
        r->request = command->request;
        r->terms.survey = p->survey;
        p->survey = NULL;
    }
    r->terms.subtree = p->subtree;
    p->subtree = NULL;
    if (r->terms.subtree != NULL) {
        before = model = NULL; /* `get` fetches all that it names */
    }
    if (follow_rule_is_confined(r) && model != NULL &&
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

/* A screen names served files by a prefix. It shows them as accepted at once,
 * so nobody would repeat the command. */
static bool is_accepted(const struct pending_follow *p)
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

static void begin_rule(struct pending_follow *p, const struct group *g)
{
    const struct command *command = p->task.command;
    struct core *c = p->task.core;
    const bool must_last = is_accepted(p);
    struct follow_rule *before = find_before(p, g), *r = make_rule(p, g);

    if (must_last) {
        follow_accepted_store(r, filelist_catalog(c->files, r->terms.group),
                              command_has(command, COMMAND_OPTION_ADOPT));
    }
    removed_items_note_group(c, group_roster(g)->group);
    follow_copies_check(r, command);
    if (command_has(command, COMMAND_OPTION_ADOPT)) {
        follow_run_adopt(r, filelist_catalog(c->files, r->terms.group));
    }
    if (follow_rule_is_once(r)) {
        copywatch_distrust();
        task_own(c, r->request, follow_end_cancel, r);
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
    follow_listing_check(
        c, r, (struct rule_look){.request = command->request, .begins = true});
}

static void on_examined(void *task)
{
    struct pending_follow *p = task;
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
static bool names_original(const struct pending_follow *p)
{
    const char *into = p->task.command->path;
    const char *slash = strrchr(p->original, '/');
    char *directory = mem_strndup(p->original, (size_t)(slash - p->original));
    const bool names =
        place_is_same(directory, into) || place_is_same(p->original, into);

    free(directory);
    return names;
}

static void examine_work(void *task)
{
    struct pending_follow *p = task;

    if (is_once(p)) {
        path_survey_run(p->survey, p->db);
        removed_items_survey(p->db, p->survey);
        if (p->original != NULL && !names_original(p)) {
            p->refusal = (struct err){0}; /* it makes a secondary copy */
        }
        return;
    }
    if (path_root_check_writable(p->db, p->directory,
                                 names_item(p) ? p->item.name : NULL,
                                 &p->refusal) < 0) {
        return;
    }
    path_survey_run_tracked(p->survey, p->db,
                            command_has(p->task.command, COMMAND_OPTION_ADOPT));
}

static struct path_survey *list_downloads(struct pending_follow *p,
                                          const struct group *g)
{
    struct rule_terms scope = {.core = p->task.core,
                               .traits = request_source_traits(SOURCE_RULE),
                               .key = mem_strdup(group_key(g)),
                               .group = mem_strdup(group_name(g)),
                               .by = names_item(p) ? p->item.by : NULL,
                               .name = names_item(p) ? p->item.name : NULL,
                               .directory = p->directory};
    struct path_survey *survey = local_copies_list_downloads(&scope);

    free(scope.key);
    free(scope.group);
    return survey;
}

static struct path_survey *list_places(const struct pending_follow *p,
                                       const struct group *g)
{
    struct path_survey *d = path_survey_new(p->directory);
    const struct follow_rule *model = find_model(p, g);
    const struct index_row *row;
    size_t cursor = 0;

    while ((row = index_next_copy(p->task.core->index, group_name(g),
                                  &cursor)) != NULL) {
        if (!names_item(p) || index_is_of(row, &p->item)) {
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
    struct pending_follow *p = task;
    const struct group *g = group_find(p->task.core, p->task.command->group);

    if (g == NULL) {
        task_end(&p->task, P2P_EACCES, _("you are not in its group"));
        return;
    }
    respell_directory(&p->directory, find_model(p, g));
    p->db = profile_db(p->task.core->profile);
    if (is_once(p) || p->has_into) {
        p->survey = is_once(p) ? list_places(p, g) : list_downloads(p, g);
        task_read(&p->task, DISK_NORMAL, examine_work, on_examined);
    } else {
        on_examined(p);
    }
}

static void resolve_work(void *task)
{
    struct pending_follow *p = task;

    (void)place_resolve_parents(&p->directory);
}

/* The caller frees the result. */
static char *name_directory(const struct pending_follow *p)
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

static void choose_directory(struct pending_follow *p, const struct group *g)
{
    const struct follow_rule *model = find_model(p, g);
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

static void pending_clear(void *pending)
{
    struct pending_follow *p = pending;

    follow_continue_clear(p);
    selection_clear(&p->exclusions);
    path_survey_free(p->survey);
    served_subtree_free(p->subtree);
    free(p->directory);
    free(p->usual);
    free(p->original);
}

static const struct task_type follow_task = {
    .size = sizeof(struct pending_follow), .clear = pending_clear};

static void ask_first_list(struct pending_follow *p);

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
static void on_continued(struct pending_follow *p, const struct listing *orphan)
{
    struct command *command = p->task.command;
    const struct group *g = group_find(p->task.core, command->group);
    struct follow_rule *own, *old;

    own = find(p->task.core, g, orphan->by, orphan->name);
    old = own != NULL ? own : find(p->task.core, g, NULL, NULL);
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
static int check_target(struct pending_follow *p, const struct catalog *k,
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
    struct pending_follow *p = arg;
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
        p->item = f != NULL ? catalog_listing(f) : (struct listing){0};
        choose_directory(p, g);
        return;
    }
    task_free(&p->task);
}

static void ask_first_list(struct pending_follow *p)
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
    struct pending_follow *p = task;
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

void follows_follow(struct core *c, const struct command *command)
{
    struct pending_follow *p;

    if (command->group == NULL || command->bytes < 0 || command->number < 0 ||
        (command->path != NULL && command->path[0] != '/')) {
        core_reply(c, command->request, P2P_EUSAGE, NULL);
    } else if ((command->options & COMMAND_OPTION_CONTINUE) != 0 &&
               command->name == NULL) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("name a group and a file"));
    } else if (!core_refuse_without_tracker(c, command->request) &&
               !local_copies_refuse_options(c, command)) {
        p = task_new(c, command, &follow_task);
        p->has_into = command->path != NULL;
        p->usual = mem_strdup(core_download_dir(c, command->request));
        check_next_copy(p, PATH_HERE, NULL);
    }
}

void follows_get_directory(struct core *c, const struct command *command,
                           const char *prefix, const char *path)
{
    struct pending_follow *p = task_new(c, command, &follow_task);
    struct command *once = p->task.command;

    mem_set_string(&once->name, NULL);
    once->options |= COMMAND_OPTION_ONCE;
    if (!command_has(once, COMMAND_OPTION_USUAL_PLACE)) {
        once->options |= COMMAND_OPTION_HIDDEN; /* as for any other `get` */
    }
    p->has_into = true;
    p->subtree = served_subtree_new(prefix, path);
    ask_first_list(p);
}

const char *follows_tree_of(const struct core *c, const struct index_row *row)
{
    const struct follow_rule *r = TAILQ_FIRST(&c->follows->rules);

    for (; r != NULL && row != NULL; r = TAILQ_NEXT(r, link)) {
        if (follow_accepted_awaits(r, row)) {
            return r->terms.directory;
        }
    }
    return NULL;
}

/* Whether `unfollow` refers to this rule. The item may no longer be listed, or
 * the command may name it by its label (catalog_label()). */
static bool is_meant(struct follow_rule *r, const struct command *command)
{
    const bool has_group = follow_rule_group(r) != NULL;
    const struct catalog_file *f;

    if (follow_rule_is_once(r) || !follow_rule_is_mine(r) ||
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
    struct follow_rule *r, *next = TAILQ_FIRST(&c->follows->rules);
    unsigned count = 0;

    while ((r = next) != NULL) {
        next = TAILQ_NEXT(r, link);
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
        follow_accepted_note_removal(r, row);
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
        if (row != NULL && row->role == INDEX_MAIN) {
            decline(c, row, command);
        } else {
            note_removal(c, row);
        }
        decline(c, local_copies_find_pending(c, command), command);
    }
    while (command->kind == COMMAND_CLEAR &&
           (row = index_next(c->index, NULL, &cursor)) != NULL) {
        decline(c, row->is_away || indexrow_is_stopped(row) ? row : NULL,
                command);
    }
}
