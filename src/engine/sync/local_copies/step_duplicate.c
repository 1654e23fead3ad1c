/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/step_duplicate.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/index/index.h"
#include "engine/local/store/place.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/step_role.h"
#include "engine/sync/path_check/path_query.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/mem.h"

/* The search for a duplicate of one copy. */
struct duplicate_search {
    struct core *core;
    struct index_key key;
    struct path_queries queries;
};

static bool is_finished(const struct index_row *row)
{
    return row->state != INDEX_INCOMPLETE && !transfer_is_going(row->transfer);
}

/* Whether two rows are the same copy under two spellings of its directory.
 * Symbolic links are resolved only once both paths have been seen, since a
 * missing disk may hang. */
static bool is_duplicate(struct path_queries *queries,
                         const struct index_row *a, const struct index_row *b)
{
    const bool are_alike = memcmp(a->copy, b->copy, XATTR_TAG_ITEM) == 0 &&
                           strcmp(a->file_name, b->file_name) == 0;

    if (!are_alike || !is_finished(a) || !is_finished(b) ||
        strcmp(a->directory, b->directory) == 0) {
        return false;
    }
    return a->was_here && b->was_here
               ? path_query_is_same(queries, a->directory, b->directory)
               : place_is_spelled_alike(a->directory, b->directory);
}

static void join(struct core *c, struct index_row *row, struct index_row *stale)
{
    struct index_row *kept = row;
    bool claims, is_running;

    if (stale->is_original || stale->serial > row->serial ||
        (stale->serial == row->serial && stale->role == INDEX_MAIN)) {
        kept = stale;
        stale = row;
    }
    if (stale->is_original) {
        return;
    }
    claims = stale->role == INDEX_MAIN && kept->role != INDEX_MAIN;
    is_running = !stale->is_paused || stale->is_retired;
    local_copies_forget(c, stale, 0);
    if (claims) {
        step_role_assign(c, (struct role_change){kept->name, kept, true, 0});
    }
    if (claims && kept->role == INDEX_MAIN) {
        local_copies_set_running(c, kept, is_running);
    }
}

static void search(void *duplicate_search)
{
    struct duplicate_search *s = duplicate_search;
    struct core *c = s->core;
    struct index_row *row =
        c->is_stopping ? NULL : index_find(c->index, &s->key);
    struct index_row *other = NULL;

    if (row != NULL) {
        do {
            other = index_named_copy(c->index, row->name, other);
        } while (other != NULL && !is_duplicate(&s->queries, row, other));
    }
    if (other != NULL) {
        join(c, row, other);
    } else if (s->queries.are_open) {
        path_queries_answer(&s->queries, c, search, s);
        return;
    }
    path_queries_clear(&s->queries);
    free(s);
}

void step_duplicate_join(struct core *c, struct index_row *row)
{
    const struct duplicate_search s = {.core = c, .key = row->key};

    search(mem_dup(&s, sizeof s));
}

void step_duplicate_join_all(struct core *c)
{
    struct index_row *row;
    size_t cursor = 0;

    while (index_count_further(c->index) > 0 &&
           (row = index_next_copy(c->index, NULL, &cursor)) != NULL) {
        if (row->role == INDEX_FURTHER) {
            step_duplicate_join(c, row);
        }
    }
}
