/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/step_duplicate.h"

#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/index/index.h"
#include "engine/local/store/place.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/step_role.h"
#include "engine/sync/transfer/transfer_view.h"

/* Whether two rows are the same copy under two spellings of its directory.
 * Resolving symbolic links may block, so it is done only if a worker has
 * already seen both paths. */
static bool is_duplicate(const struct index_row *a, const struct index_row *b)
{
    return a != b && memcmp(a->copy, b->copy, XATTR_TAG_ITEM) == 0 &&
           a->state != INDEX_INCOMPLETE && b->state != INDEX_INCOMPLETE &&
           !transfer_is_going(a->transfer) && !transfer_is_going(b->transfer) &&
           strcmp(a->file_name, b->file_name) == 0 &&
           strcmp(a->directory, b->directory) != 0 &&
           (a->was_here && b->was_here
                ? place_is_same
                : place_is_spelled_alike)(a->directory, b->directory);
}

void step_duplicate_join(struct core *c, struct index_row *row)
{
    struct index_row *stale = NULL, *kept = row;
    bool claims, is_running;

    do {
        stale = index_named_copy(c->index, row->name, stale);
    } while (stale != NULL && !is_duplicate(row, stale));
    if (stale == NULL) {
        return;
    }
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
