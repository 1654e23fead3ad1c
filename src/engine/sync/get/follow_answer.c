/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/get/follow_answer.h"

#include <stdlib.h>

#include "engine/core/state/task.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/follow/follow_listing.h"
#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/lookup/word_check.h"
#include "engine/sync/transfer/filelist.h"
#include "msgq/status.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

enum { ANSWER_MS = 3000 };

/* The delayed reply to the `follow` command that created `rule`. */
struct follow_answer {
    struct task task;
    struct follow_rule *rule;
    struct rows rows; /* empty until a worker has checked the disk */
    bool is_due;      /* ANSWER_MS have passed */
};

static const struct task_type answer_task = {.size =
                                                 sizeof(struct follow_answer)};

/* Only a manifest shows what the rule leaves out of an item. A download knows
 * that once it has begun. */
static bool awaits_manifest(const struct rule_request *q)
{
    const struct catalog_file *f = local_copies_listed(q);
    const struct index_row *row = local_copies_rule_row(q);
    const bool may_be_hidden =
        q->name[0] == '.' || (f != NULL && f->is_directory);

    if (q->download == NULL) {
        return false;
    }
    if (q->terms->words != NULL &&
        !local_copies_demand(q->download)->is_tallied) {
        return true;
    }
    return may_be_hidden && !q->terms->takes_hidden &&
           (row == NULL || row->pending != NULL);
}

/* Whether the reply still has to wait: for items to be examined, for manifests,
 * or for the first search for a moved copy. */
static bool awaits_lists(const struct follow_rule *r)
{
    const struct follow_item *i;
    size_t cursor = 0;

    while ((i = map_next(r->terms.requests, &cursor, NULL, NULL)) != NULL) {
        const struct rule_request *q = &i->request;
        const bool awaits_search =
            q->move.search_ms != 0 && q->move.searches == 0;

        if (q->is_dirty || awaits_manifest(q) || awaits_search) {
            return true;
        }
    }
    return !r->is_walked;
}

/* Add the items' current states to the reply, whose row was filled earlier. */
static void count_items(const struct follow_rule *r, struct row_follow *row)
{
    const struct follow_item *i;

    /* A rule for another directory does not update the user's original. */
    row->untouched =
        text_equal(r->terms.by, profile_user_id(r->all->core->profile)) &&
        !r->terms.updates_original;
    for (size_t at = 0;
         (i = map_next(r->terms.requests, &at, NULL, NULL)) != NULL;) {
        const struct index_row *d =
            index_wanted(r->all->core->index, i->request.hash);
        const bool is_coming = i->request.obstacle == OBSTACLE_IN_PROGRESS ||
                               (i->request.obstacle == OBSTACLE_DOWNLOAD &&
                                d != NULL && !d->is_paused);
        const bool has_arrived = i->request.obstacle == OBSTACLE_NONE ||
                                 (i->request.obstacle == OBSTACLE_HIDDEN &&
                                  !i->request.needs_consent);

        row->coming += is_coming;
        row->untouched += !is_coming && !has_arrived;
    }
    if (row->reason == NULL) {
        row->reason = follow_listing_explain(r, true);
    }
}

/* Warn of copies outside the rule's directory, which has no copy that could
 * take over. They are updated where they are. */
static void warn_of_other_place(struct follow_rule *r, uint64_t request)
{
    struct core *c = r->all->core;
    const struct index_row *row, *first = NULL;
    unsigned count = 0;

    for (size_t at = 0;
         (row = index_next(c->index, r->terms.group, &at)) != NULL;) {
        if (!row->is_original && (!row->is_away || row->is_unmounted) &&
            !mounts_is_below(row->directory, r->terms.directory) &&
            rule_terms_cover(&r->terms, row->group_id, row->by, row->name) &&
            !local_copies_is_job_copy(&r->terms, row)) {
            first = count++ == 0 ? row : first;
        }
    }
    if (first != NULL) {
        char *path = mem_join(first->directory, first->file_name);
        char *some = status_first_of(path, count);

        core_warn(c, request, "other_place", r->terms.group,
                  _("Updates still go to %s. To get them in %s instead, move "
                    "or copy those files there, and repeat this command."),
                  some, r->terms.directory);
        free(some);
        free(path);
    }
}

void follow_answer_warn_of_words(struct follow_rule *r, uint64_t request)
{
    struct core *c = r->all->core;

    word_check_end(&r->terms.check, c,
                   (struct word_report){
                       .request = request,
                       .group = r->terms.group,
                       .items = r->terms.name == NULL
                                    ? filelist_loaded(c->files, r->terms.group)
                                    : NULL,
                       .lacks_lists = awaits_lists(r)});
}

static void send_answer(struct follow_answer *a)
{
    struct follow_rule *r = a->rule;
    const uint64_t request = a->task.command->request;
    char *hidden = follow_listing_explain_hidden(r);
    struct event *e = event_new(EVENT_REPLY);

    if (hidden != NULL) {
        core_warn(r->all->core, request, "no_consent", r->terms.group, "%s",
                  hidden);
    }
    follow_answer_warn_of_words(r, request);
    if (a->task.command->path != NULL) {
        warn_of_other_place(r, request);
    }
    count_items(r, a->rows.follows);
    a->rows.follows->excluded_files = r->terms.excluded_files;
    a->rows.follows->excluded_size = r->terms.excluded_size;
    e->request = request;
    e->rows = a->rows;
    r->answer = NULL;
    task_free(&a->task);
    core_post(r->all->core, e);
    free(hidden);
}

static void send_if_ready(struct follow_answer *a)
{
    if (a != NULL && a->rows.count > 0 &&
        (a->is_due || (!awaits_lists(a->rule) && !a->rule->terms.may_unpark))) {
        send_answer(a);
    }
}

static void on_deadline(void *answer)
{
    struct follow_answer *a = answer;

    a->is_due = true;
    send_if_ready(a);
}

static void on_run(struct follow_rule *r, bool is_tick)
{
    (void)is_tick;
    send_if_ready(r->answer);
}

static void on_end(struct follow_rule *r, int code, const char *text)
{
    (void)code;
    (void)text;
    if (r->answer != NULL && r->answer->rows.count > 0) {
        send_answer(r->answer);
    } else if (r->answer != NULL) {
        task_free(&r->answer->task); /* follow_answer_give() will reply */
        r->answer = NULL;
    }
}

static const struct follow_events answer_events = {.on_run = on_run,
                                                   .on_end = on_end};

void follow_answer_expect(struct follow_rule *r, const struct command *command)
{
    r->events = &answer_events;
    r->answer = task_new(r->all->core, command, &answer_task);
    r->answer->rule = r;
    task_commit(&r->answer->task, _("the command may still be carried out"));
    task_set_alarm(&r->answer->task, ANSWER_MS, on_deadline);
}

void follow_answer_give(struct core *c, uint64_t request, struct rows *rows)
{
    struct follow_answer *a = tasks_next(c, &answer_task, NULL);

    while (a != NULL && a->task.command->request != request) {
        a = tasks_next(c, &answer_task, &a->task);
    }
    if (a == NULL) {
        core_reply_rows(c, request, rows);
        return;
    }
    a->rows = *rows;
    rows_init(rows, ROWS_NONE);
    send_if_ready(a);
}
