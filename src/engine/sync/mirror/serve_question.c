/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/serve_question.h"

#include <limits.h>
#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/group/history/route.h"
#include "engine/local/index/index.h"
#include "engine/sync/mirror/mirror_parts.h"
#include "engine/sync/mirror/mirror_work.h"
#include "engine/sync/mirror/serve_duplicates.h"
#include "engine/sync/mirror/serve_unpublished.h"
#include "engine/sync/mirror/treewatch.h"
#include "engine/sync/share/upkeep.h"
#include "engine/sync/transfer/filelist.h"
#include "util/map.h"
#include "util/mem.h"

/* A wait for upkeep.c, which offers each unlisted item to the tracker, and
 * marks those that it refuses as withdrawn. */
struct serve_question {
    struct mirror *mirror; /* NULL: it has stopped */
};

static void on_answer(void *question)
{
    struct mirror *s = ((struct serve_question *)question)->mirror;
    const struct index_row *row;
    char path[PATH_MAX];
    size_t cursor = 0;

    free(question);
    if (s == NULL) {
        return;
    }
    s->question = NULL;
    while ((row = index_next(s->core->index, s->group, &cursor)) != NULL) {
        if (row->is_withdrawn && mirror_work_path(s, row, path)) {
            serve_unpublished_note_row(s, path, row);
        }
    }
    mirror_work_drop_all(s);
    treewatch_scan(s->watch, NULL, 0);
}

static bool has_doubts(const struct mirror *s)
{
    const struct index_row *row;
    char path[PATH_MAX];
    size_t cursor = 0;

    while ((row = index_next(s->core->index, s->group, &cursor)) != NULL) {
        if (!row->is_withdrawn && mirror_work_path(s, row, path) &&
            serve_unpublished_is_in_doubt(s, row)) {
            return true;
        }
    }
    return false;
}

static void ask(struct mirror *s)
{
    s->has_asked = true;
    if (has_doubts(s)) {
        s->question = mem_dup(&(struct serve_question){s}, sizeof *s->question);
        upkeep_look(s->core->upkeep, s->group);
        upkeep_wait(s->core->upkeep, on_answer, s->question);
    }
}

static bool has_answer(const struct mirror *s)
{
    return s->has_asked && route_is_open(s->core, s->group) &&
           filelist_is_current(s->core->files, s->group);
}

/* A new connection brings another scan, and a timeout is retried. */
static void postpone_duplicates(struct mirror *s)
{
    if (map_count(s->steps) == 0 || !serve_duplicates_drop(s)) {
        return;
    }
    if (s->plan.found->paths != NULL) {
        treewatch_scan(s->watch, NULL, 0);
    } else if (route_is_open(s->core, s->group)) {
        mirror_work_note_problem(s, P2P_ETIMEDOUT, NULL);
    } else {
        mirror_work_note_problem(s, P2P_ENOTRACKER, NULL);
    }
}

void serve_question_ask(struct mirror *s)
{
    const bool is_whole = s->plan.found->paths == NULL;

    if (is_whole && !s->has_asked && s->question == NULL &&
        route_is_open(s->core, s->group)) {
        ask(s);
    }
    if (s->question == NULL && !has_answer(s)) {
        postpone_duplicates(s);
    }
}

void serve_question_stop(struct mirror *s)
{
    if (s->question != NULL) {
        s->question->mirror = NULL;
        s->question = NULL;
    }
}
