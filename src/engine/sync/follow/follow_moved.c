/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_moved.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "engine/local/disk/disk.h"
#include "engine/local/disk/diskping.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/disk/staging.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/index/index.h"
#include "engine/local/store/place.h"
#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "util/mem.h"

/* A moved copy may appear long after it has vanished, so the search is repeated
 * with exponential backoff. */
enum { SEARCH_MS = 1000, SEARCH_DOUBLINGS = 9 };

struct moved_search {
    struct follows *all;
    struct index_key key;
    char *directory, *name; /* of the missing copy */
    char *staging; /* an unfinished first download has only this name */
    char *top;     /* the rule's directory */
    char *found;   /* the directory that has `name` now, or NULL */
};

bool follow_moved_is_elsewhere(const struct index_row *row,
                               const char *directory)
{
    return !row->is_original &&
           (row->is_directory ? strcmp(row->directory, directory) != 0
                              : !mounts_is_below(row->directory, directory));
}

/* A served file may be in a subdirectory, so each suffix of the old directory's
 * path is tried below the rule's directory, the longest first. */
static void search_work(void *arg)
{
    struct moved_search *s = arg;

    /* A folder that was only emptied also counts as away, but it has not
     * moved. */
    if (!diskping_answers(s->top, DISKPING_SPIN_UP) ||
        !diskping_answers(s->directory, DISKPING_SPIN_UP) ||
        place_exists(s->directory, s->name)) {
        return;
    }
    for (const char *end = s->directory; s->found == NULL && end != NULL;
         end = *end != '\0' ? strchrnul(end + 1, '/') : NULL) {
        s->found = mem_printf("%s%s", s->top, end);
        if (!place_exists(s->found, s->name) &&
            !place_exists(s->found, s->staging)) {
            mem_set_string(&s->found, NULL);
        }
    }
}

static void search_free(void *arg)
{
    struct moved_search *s = arg;

    free(s->directory);
    free(s->name);
    free(s->staging);
    free(s->top);
    free(s->found);
    free(s);
}

/* Tell every rule that covers the item about the new location. A rule that
 * still had the old directory would download the item there again. */
static void search_done(void *arg)
{
    struct moved_search *s = arg;
    struct core *c = s->all->core;
    struct index_row *row =
        c->is_stopping ? NULL : index_find(c->index, &s->key);
    const struct index_row *there =
        s->found != NULL ? index_at_copy(c->index, s->found, s->name, NULL)
                         : NULL;
    const bool has_moved =
        row != NULL && row->is_away && s->found != NULL &&
        !transfer_is_going(row->transfer) &&
        (there == NULL || memcmp(there->copy, row->copy, XATTR_TAG_ITEM) == 0);

    for (struct follow_rule *r = TAILQ_FIRST(&s->all->rules);
         row != NULL && r != NULL; r = TAILQ_NEXT(r, link)) {
        struct follow_item *i =
            follow_rule_covers(r, row->group_id, row->by, row->name)
                ? follow_rule_item(r, row->by, row->name, has_moved)
                : NULL;

        if (i == NULL) {
            continue;
        }
        if (has_moved) {
            mem_set_string(&i->moved_directory, s->found);
            mem_set_string(&i->moved_name, s->name);
        }
        i->searches++;
        follow_rule_touch(i);
    }
    if (has_moved) {
        follow_rule_decline(c, row->group_id, row->by, row->name, false);
        transfer_pool_forget(c, row, 0);
    }
    search_free(s);
}

bool follow_moved_seek(struct follow_item *i, const struct index_row *copy)
{
    struct follow_rule *r = i->rule;
    struct core *c = r->all->core;

    if (i->moved_directory != NULL && copy != NULL &&
        transfer_is_going(copy->transfer)) {
        return true;
    }
    if (copy == NULL || !copy->is_away || copy->is_unmounted ||
        !follow_moved_is_elsewhere(copy, r->directory) ||
        transfer_is_forbidden(copy->transfer) ||
        (copy->is_paused && !copy->is_retired)) {
        i->search_ms = i->searches = 0;
        return false;
    }
    if (i->search_ms <= loop_now_ms(c->loop)) {
        const struct moved_search s = {
            .all = r->all,
            .key = copy->key,
            .directory = mem_strdup(copy->directory),
            .name = mem_strdup(copy->file_name),
            .staging = staging_name(copy->file_name, copy->group_id, copy->by,
                                    copy->name),
            .top = mem_strdup(r->directory)};

        i->search_ms = loop_now_ms(c->loop) +
                       (SEARCH_MS << MIN(i->searches, SEARCH_DOUBLINGS));
        disk_submit(c->port, &(struct disk_job){.work = search_work,
                                                .done = search_done,
                                                .drop = search_free,
                                                .arg = mem_dup(&s, sizeof s),
                                                .lane = r->all,
                                                .class = DISK_NORMAL});
    }
    return i->searches == 0;
}
