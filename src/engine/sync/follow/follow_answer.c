/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_answer.h"

#include <stdlib.h>

#include "engine/sync/follow/follow_reason.h"
#include "engine/sync/follow/follow_rule.h"
#include "net/loop.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"

enum { ANSWER_MS = 3000 };

static bool awaits_lists(const struct follow_rule *r)
{
    const struct follow_item *i;
    size_t cursor = 0;

    do {
        i = map_next(r->items, &cursor, NULL, NULL);
    } while (i != NULL && !i->is_dirty &&
             !(i->state == FOLLOW_COMING && i->awaits_list));
    return (!r->takes_hidden || r->filter != NULL) &&
           (i != NULL || !r->is_walked);
}

static void send_answer(struct follow_rule *r)
{
    const bool excludes = r->answer.follows->exclude != NULL;
    char *hidden = follow_reason_of_hidden(r);
    struct event *e = event_new(EVENT_REPLY);

    if (hidden != NULL) {
        e->warning = mem_strdup("no_consent");
        core_warn(r->all->core, r->request, e->warning, r->group, "%s", hidden);
    }
    if (excludes && r->excluded_files == 0 && !awaits_lists(r)) {
        core_warn(
            r->all->core, r->request, "nothing_excluded", r->group, "%s",
            _("No file matches --exclude now. Patterns are case-sensitive, and "
              "a word without * or ? is a path from the item's top."));
    }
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

    if (left_ms <= 0 || !awaits_lists(r)) {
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
