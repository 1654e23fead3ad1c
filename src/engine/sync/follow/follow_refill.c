/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_refill.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/sync/follow/follow_moved.h"
#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/path_check/path_look.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

enum { POLL_MS = 50 };

struct refill {
    struct core *core;
    struct follows *all;
    const char *directory;
    const char *group; /* NULL: refill; else only check this group's copies */
    const char *name;  /* with `group`: the item of the command, or NULL */
    size_t cursor;
    uint8_t hash[INDEX_HASH]; /* of the row being checked */
    struct timer *timer;      /* polls that row's transfer */
    void (*step)(struct refill *f);
    void (*then)(void *arg);
    void *arg;
};

static void look_at_next(struct refill *f);

static struct index_row *row_of(const struct refill *f)
{
    struct index_row *row =
        f->core->is_stopping ? NULL : index_get(f->core->index, f->hash);

    return row != NULL && !transfer_is_going(row->transfer) ? row : NULL;
}

static void on_timer(void *arg)
{
    struct refill *f = arg;
    struct core *c = f->core;
    const struct index_row *row = row_of(f);
    const struct transfer *t = row != NULL ? row->transfer : NULL;

    if (t != NULL &&
        (transfer_is_opening(t) || transfer_state(t) == TRANSFER_CHECKING ||
         (transfer_state(t) == TRANSFER_QUEUED &&
          row->state != INDEX_INCOMPLETE))) {
        timer_start(f->timer, POLL_MS);
        return;
    }
    timer_free(f->timer);
    f->step(f);
    core_ask_ended(c);
}

/* Call `step` once the current copy has been opened and checked, or is stored
 * as unfinished. */
static void when_settled(struct refill *f, void (*step)(struct refill *f))
{
    f->core->asks++;
    f->step = step;
    f->timer = timer_new(f->core->loop, on_timer, f);
    timer_start(f->timer, 0);
}

/* Forget the copy, so that the rule downloads the item as a new one. */
static void forget(struct refill *f)
{
    if (row_of(f) != NULL) {
        local_copies_forget(f->core, row_of(f), 0);
    }
    look_at_next(f);
}

/* Download a folder's missing files. A folder without any valid piece is not
 * the copy at all, and is forgotten. */
static void fill(struct refill *f)
{
    const struct index_row *row = row_of(f);

    if (row == NULL || row->is_away || row->pieces_have == 0) {
        forget(f);
        return;
    }
    if (row->transfer != NULL) {
        local_copies_restore_files(row);
    }
    when_settled(f, look_at_next);
}

static void on_looked(void *arg, enum path_verdict state, const char *why)
{
    struct refill *f = arg;
    const struct index_row *row = f->group == NULL ? row_of(f) : NULL;

    (void)why;
    if (row != NULL && state == PATH_LACKS_FILES && !row->is_partial) {
        when_settled(f, fill);
    } else if (row != NULL && path_verdict_is_missing(state)) {
        forget(f);
    } else {
        look_at_next(f);
    }
}

static bool is_refilled(const struct refill *f, const struct follow_rule *r)
{
    return !follow_rule_is_once(r) &&
           strcmp(r->terms.directory, f->directory) == 0;
}

static bool is_of_rule(const struct refill *f, const struct index_row *row)
{
    const struct follow_rule *r;

    if (row->is_original || row->pending != NULL ||
        (row->is_paused && !(row->is_retired && row->wish == INDEX_NEWEST))) {
        return false;
    }
    if (f->group != NULL) {
        return strcmp(f->group, row->group) == 0 &&
               (text_equal(f->name, row->name) ||
                (f->directory != NULL &&
                 local_copies_lies_elsewhere(row, f->directory)));
    }
    TAILQ_FOREACH(r, &f->all->rules, link)
    {
        if (is_refilled(f, r) &&
            mounts_is_below(row->directory, f->directory) &&
            strcmp(r->terms.group, row->group) == 0 &&
            (r->terms.name == NULL || strcmp(r->terms.name, row->name) == 0)) {
            return true;
        }
    }
    return false;
}

/* Downloads that were started during the refill have failed, because the disk
 * was not accepted yet. Retry them at once. */
static void retry_failed(const struct refill *f)
{
    const struct follow_rule *r;

    TAILQ_FOREACH(r, &f->all->rules, link)
    {
        struct follow_item *i;
        size_t cursor = 0;

        while (is_refilled(f, r) &&
               (i = map_next(r->terms.requests, &cursor, NULL, NULL)) != NULL) {
            local_copies_retry_now(&i->request);
        }
    }
}

static void look_at_next(struct refill *f)
{
    struct index_row *row;

    while (!f->core->is_stopping &&
           (row = index_next(f->core->index, NULL, &f->cursor)) != NULL) {
        if (is_of_rule(f, row)) {
            memcpy(f->hash, row->hash, sizeof f->hash);
            path_look(f->core, row, on_looked, f);
            return;
        }
    }
    f->then(f->arg);
    if (f->group == NULL && !f->core->is_stopping) {
        retry_failed(f);
    }
    free(f);
}

void follow_refill(struct follows *all, const char *group, const char *name,
                   const char *directory, void (*then)(void *arg), void *arg)
{
    const struct refill f = {.core = all->core,
                             .all = all,
                             .directory = directory,
                             .group = group,
                             .name = name,
                             .then = then,
                             .arg = arg};

    look_at_next(mem_dup(&f, sizeof f));
}
