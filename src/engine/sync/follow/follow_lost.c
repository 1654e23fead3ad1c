/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_lost.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/disk.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/disk/staging.h"
#include "engine/local/index/index.h"
#include "engine/local/store/place.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/path_check/path_directory.h"
#include "engine/sync/path_check/path_root.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/err.h"
#include "util/mem.h"

struct candidate {
    struct index_key key;
    char *directory, *name;
    char *staging; /* NULL unless the copy is unfinished */
    int64_t arrival_ns;
    bool is_lost;
};

struct follow_losses {
    char *top;
    size_t count;
    struct candidate candidates[];
};

/* A withdrawn item cannot be downloaded again, and a pause comes first. */
static bool may_download(const struct index_row *row)
{
    return !row->is_original && row->pending == NULL &&
           row->wish != INDEX_NOT_WANTED &&
           (!row->is_paused || row->is_retired);
}

static void add_candidate(struct follow_losses *losses,
                          const struct index_row *row)
{
    losses->candidates[losses->count++] = (struct candidate){
        .key = row->key,
        .directory = mem_strdup(row->directory),
        .name = mem_strdup(row->file_name),
        .staging = row->state == INDEX_INCOMPLETE
                       ? staging_name(row->file_name, row->group_id, row->by,
                                      row->name)
                       : NULL,
        .arrival_ns = path_directory_arrival_ns(row)};
}

struct follow_losses *follow_lost_list(struct follows *all, const char *group,
                                       const struct listing *item,
                                       const char *top)
{
    struct index *x = all->core->index;
    struct follow_losses *losses = mem_calloc(
        1, sizeof *losses + index_count(x, group) * sizeof(struct candidate));
    const struct index_row *row;

    losses->top = mem_strdup(top);
    for (size_t at = 0; (row = index_next(x, group, &at)) != NULL;) {
        const bool is_of_rule = item != NULL
                                    ? index_is_of(row, item)
                                    : !follow_rule_names_item(all, row);

        if (is_of_rule && may_download(row)) {
            add_candidate(losses, row);
        }
    }
    return losses;
}

void follow_lost_free(struct follow_losses *losses)
{
    if (losses == NULL) {
        return;
    }
    for (size_t n = 0; n < losses->count; n++) {
        free(losses->candidates[n].directory);
        free(losses->candidates[n].name);
        free(losses->candidates[n].staging);
    }
    free(losses->top);
    free(losses);
}

static bool is_missing(const struct candidate *k, struct profiledb *db)
{
    return place_is_missing(db, k->directory, k->name, k->staging);
}

static bool went_with(const struct candidate *k,
                      struct path_directory directory)
{
    const struct path_evidence facts = {.presence = PRESENCE_MISSING,
                                        .directory = directory,
                                        .arrival_ns = k->arrival_ns};

    return path_verdict_is_lost(path_verdict(&facts));
}

void follow_lost_search(struct follow_losses *losses, struct profiledb *db)
{
    struct path_directory root;

    if (path_root_check_disk(db, losses->top, &(struct err){0}) < 0) {
        return;
    }
    root = path_directory_examine(losses->top, false);
    for (size_t n = 0; n < losses->count && !disk_is_ending(); n++) {
        struct candidate *k = &losses->candidates[n];

        if (mounts_is_below(k->directory, losses->top)) {
            k->is_lost = went_with(k, root) && is_missing(k, db);
        } else if (is_missing(k, db)) { /* so its disk answers */
            k->is_lost =
                went_with(k, path_directory_examine(k->directory, false));
        }
    }
}

void follow_lost_forget(struct follow_rule *r,
                        const struct follow_losses *losses)
{
    for (size_t n = 0; n < losses->count; n++) {
        const struct candidate *k = &losses->candidates[n];
        struct index_row *row =
            k->is_lost ? index_find(r->all->core->index, &k->key) : NULL;

        /* A copy that was found at a new place has lost the main role. */
        if (row != NULL && row->role == INDEX_MAIN &&
            !transfer_is_going(row->transfer)) {
            local_copies_refill(
                &follow_rule_item(r, row->by, row->name, true)->request, row);
        }
    }
}
