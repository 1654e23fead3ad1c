/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_moved.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/path_check/path_search.h"
#include "trust/listing.h"
#include "util/err.h"
#include "util/mem.h"

struct follow_moves {
    char *top; /* the rule's directory */
    struct path_search *searches;
    size_t count;
};

static void add_search(struct follow_moves *moves, const struct index_row *row)
{
    path_search_init(&moves->searches[moves->count++], row);
}

static struct follow_moves *moves_new(const char *top, size_t most)
{
    const struct follow_moves moves = {
        .top = mem_strdup(top),
        .searches = mem_calloc(most + 1, sizeof(struct path_search))};

    return mem_dup(&moves, sizeof moves);
}

/* A withdrawn item cannot be downloaded at the new place, and a rule does not
 * use a download whose item has an original here. */
static bool may_move(struct index *x, const struct index_row *row)
{
    struct listing l;

    indexrow_listing(row, &l);
    return row->pending == NULL && row->wish != INDEX_NOT_WANTED &&
           index_main(x, &l, INDEX_ORIGINAL) == NULL;
}

struct follow_moves *follow_moved_list(struct follows *all, const char *group,
                                       const struct listing *item,
                                       const char *top)
{
    struct core *c = all->core;
    struct follow_moves *moves = moves_new(top, index_count(c->index, group));
    const struct index_row *row;

    for (size_t at = 0; (row = index_next(c->index, group, &at)) != NULL;) {
        /* A rule for one item overrides the rule for its group. */
        const bool is_of_rule = item != NULL
                                    ? index_is_of(row, item)
                                    : !follow_rule_names_item(all, row);

        if (is_of_rule && local_copies_lies_elsewhere(row, top) &&
            may_move(c->index, row)) {
            add_search(moves, row);
        }
    }
    if (moves->count == 0) {
        follow_moved_free(moves);
        return NULL;
    }
    return moves;
}

void follow_moved_free(struct follow_moves *moves)
{
    if (moves == NULL) {
        return;
    }
    for (size_t n = 0; n < moves->count; n++) {
        path_search_close(&moves->searches[n]);
    }
    free(moves->searches);
    free(moves->top);
    free(moves);
}

void follow_moved_search(struct follow_moves *moves, struct profiledb *db,
                         bool adopts)
{
    for (size_t n = 0; n < moves->count && !disk_is_ending(); n++) {
        path_search_run(&moves->searches[n], db, moves->top, adopts);
    }
}

int follow_moved_take_over(struct follows *all, struct follow_moves *moves,
                           struct err *e)
{
    return local_copies_take_over(all->core, moves->searches, moves->count, e);
}
