/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_answer.h"

#include <stdlib.h>

#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/follow/follow_reason.h"
#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/pending/word_check.h"
#include "engine/sync/transfer/filelist.h"
#include "msgq/status.h"
#include "net/loop.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

enum { ANSWER_MS = 3000 };

/* Whether the reply still has to wait: for items to be examined, for manifests,
 * or for the first search for a moved copy. */
static bool awaits_lists(const struct follow_rule *r)
{
    const bool needs_lists = !r->takes_hidden || r->words != NULL;
    const struct follow_item *i;
    size_t cursor = 0;

    do {
        i = map_next(r->items, &cursor, NULL, NULL);
    } while (i != NULL && !i->is_dirty &&
             !(needs_lists && i->state == FOLLOW_COMING && i->awaits_list) &&
             !(i->search_ms != 0 && i->searches == 0));
    return i != NULL || !r->is_walked;
}

/* Add the items' current states to the reply, whose row was filled earlier. */
static void count_items(const struct follow_rule *r, struct row_follow *row)
{
    const struct follow_item *i;

    /* A rule for another directory does not update the user's original. */
    row->untouched =
        text_equal(r->by, profile_user_id(r->all->core->profile)) &&
        !r->updates_original;
    for (size_t at = 0; (i = map_next(r->items, &at, NULL, NULL)) != NULL;) {
        const struct index_row *d = index_wanted(r->all->core->index, i->hash);
        const bool is_coming =
            i->state == FOLLOW_WANTED ||
            (i->state == FOLLOW_COMING && d != NULL && !d->is_paused);

        row->coming += is_coming;
        row->untouched += !is_coming && i->state != FOLLOW_DONE;
    }
    if (row->reason == NULL) {
        row->reason = follow_reason_of_rule(r, true);
    }
}

/* Whether the copy was found again below the rule's directory. If it moved
 * during an update, the row of its previous version has the old path a little
 * longer. */
static bool has_moved_here(struct follow_rule *r, const struct index_row *row)
{
    const struct follow_item *i =
        follow_rule_item(r, row->by, row->name, false);

    return i != NULL && i->moved_directory != NULL &&
           mounts_is_below(i->moved_directory, r->directory);
}

/* Warn of copies outside the rule's directory: a copy is updated where it is,
 * whatever --into says. */
static void warn_of_other_place(struct follow_rule *r)
{
    struct core *c = r->all->core;
    const struct index_row *row, *first = NULL;
    unsigned count = 0;

    for (size_t at = 0; (row = index_next(c->index, r->group, &at)) != NULL;) {
        if (!row->is_original && (!row->is_away || row->is_unmounted) &&
            !mounts_is_below(row->directory, r->directory) &&
            follow_rule_covers(r, row->group_id, row->by, row->name) &&
            !has_moved_here(r, row)) {
            first = count++ == 0 ? row : first;
        }
    }
    if (first != NULL) {
        char *path = mem_join(first->directory, first->file_name);
        char *some = status_first_of(path, count);

        core_warn(c, r->request, "other_place", r->group,
                  _("Updates still go to %s. A copy in %s takes over only when "
                    "the old one is moved or deleted."),
                  some, r->directory);
        free(some);
        free(path);
    }
}

void follow_answer_warn_of_words(struct follow_rule *r, uint64_t request)
{
    struct core *c = r->all->core;

    word_check_end(
        &r->check, c,
        (struct word_report){.request = request,
                             .group = r->group,
                             .items = r->name == NULL
                                          ? filelist_loaded(c->files, r->group)
                                          : NULL,
                             .lacks_lists = awaits_lists(r)});
}

static void send_answer(struct follow_rule *r)
{
    char *hidden = follow_reason_of_hidden(r);
    struct event *e = event_new(EVENT_REPLY);

    if (hidden != NULL) {
        e->warning = mem_strdup("no_consent");
        core_warn(r->all->core, r->request, e->warning, r->group, "%s", hidden);
    }
    follow_answer_warn_of_words(r, r->request);
    if (r->names_directory) {
        warn_of_other_place(r);
    }
    count_items(r, r->answer.follows);
    r->answer.follows->excluded_files = r->excluded_files;
    r->answer.follows->excluded_size = r->excluded_size;
    e->request = r->request;
    e->rows = r->answer;
    rows_init(&r->answer, ROWS_NONE);
    r->request = 0;
    core_post(r->all->core, e);
    free(hidden);
}

static void answer_when_ready(struct follow_rule *r)
{
    const int64_t left_ms = r->answer_ms - loop_now_ms(r->all->core->loop);

    if (left_ms <= 0 || (!awaits_lists(r) && !r->may_unpark)) {
        send_answer(r);
    } else if (!timer_is_running(r->all->soon)) {
        timer_start(r->all->soon, left_ms);
    }
}

void follow_answer_expect(struct follow_rule *r, uint64_t request)
{
    r->request = request;
    r->answer_ms = loop_now_ms(r->all->core->loop) + ANSWER_MS;
}

void follow_answer_give(struct follows *all, uint64_t request,
                        struct rows *rows)
{
    struct follow_rule *r = TAILQ_FIRST(&all->rules);

    while (r != NULL && r->request != request) {
        r = TAILQ_NEXT(r, link);
    }
    if (r == NULL) {
        core_reply_rows(all->core, request, rows);
        return;
    }
    r->answer = *rows;
    rows_init(rows, ROWS_NONE);
    answer_when_ready(r);
}

void follow_answer_check(struct follows *all)
{
    for (struct follow_rule *r = TAILQ_FIRST(&all->rules); r != NULL;
         r = TAILQ_NEXT(r, link)) {
        if (r->answer.count > 0) {
            answer_when_ready(r);
        }
    }
}

void follow_answer_flush(struct follow_rule *r)
{
    if (r->answer.count > 0) {
        send_answer(r);
    }
}
