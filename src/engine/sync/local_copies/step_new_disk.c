/* SPDX-License-Identifier: MIT */
/* step_new_disk: checks the copies of stored rules one after another, before
 * the rules accept a new disk at their directory. plan_rule_new_disk() says
 * what becomes of each. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/plan_rule.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/rule_state.h"
#include "engine/sync/local_copies/rule_target.h"
#include "engine/sync/path_check/path_look.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "util/map.h"
#include "util/mem.h"

enum { POLL_MS = 50 };

struct new_disk {
    struct core *core;
    const char *directory;
    size_t cursor;
    uint8_t hash[INDEX_HASH]; /* of the copy that is being checked */
    struct new_disk_facts facts;
    struct timer *timer; /* while that copy settles */
    void (*then)(void *arg);
    void *arg;
};

static void check_next(struct new_disk *d);
static void on_timer(void *new_disk);

bool local_copies_needs_check(const struct index_row *row)
{
    struct followed_copy copy = {0};

    rule_target_describe(row, NULL, &copy);
    return row->pending == NULL && plan_rule_checks(&copy);
}

static struct index_row *row_of(const struct new_disk *d)
{
    struct index_row *row =
        d->core->is_stopping ? NULL : index_get(d->core->index, d->hash);

    return row != NULL && !transfer_is_going(row->transfer) ? row : NULL;
}

/* The engine does not stop before the timer has ended. */
static void await_settling(struct new_disk *d)
{
    d->core->asks++;
    d->facts.is_settled = false;
    d->timer = timer_new(d->core->loop, on_timer, d);
    timer_start(d->timer, 0);
}

static void take_step(struct new_disk *d)
{
    struct index_row *row = row_of(d);

    d->facts.has_pieces = row != NULL && !row->is_away && row->pieces_have > 0;
    switch (row != NULL ? plan_rule_new_disk(&d->facts) : NEW_DISK_DONE) {
    case NEW_DISK_RESTORE:
        if (row->transfer != NULL) {
            local_copies_restore_files(row);
        }
        d->facts.is_restored = true;
        await_settling(d);
        break;
    case NEW_DISK_WAIT:
        await_settling(d);
        break;
    case NEW_DISK_FORGET:
        local_copies_forget(d->core, row, 0);
        check_next(d);
        break;
    case NEW_DISK_DONE:
        check_next(d);
        break;
    }
}

/* Whether the copy has been opened and checked, or is stored as unfinished. */
static bool is_settled(const struct index_row *row)
{
    const struct transfer *t = row->transfer;

    if (t == NULL) {
        return true;
    }
    if (transfer_is_opening(t) || transfer_state(t) == TRANSFER_CHECKING) {
        return false;
    }
    return transfer_state(t) != TRANSFER_QUEUED ||
           row->state == INDEX_INCOMPLETE;
}

static void on_timer(void *new_disk)
{
    struct new_disk *d = new_disk;
    struct core *c = d->core;
    const struct index_row *row = row_of(d);

    if (row != NULL && !is_settled(row)) {
        timer_start(d->timer, POLL_MS);
        return;
    }
    timer_free(d->timer);
    d->facts.is_settled = true;
    take_step(d);
    core_ask_ended(c);
}

static void on_looked(void *new_disk, enum path_verdict verdict,
                      const char *why)
{
    struct new_disk *d = new_disk;
    const struct index_row *row = row_of(d);

    (void)why;
    d->facts = (struct new_disk_facts){
        .verdict = verdict, .was_partial = row != NULL && row->is_partial};
    take_step(d);
}

static bool has_disk(const struct new_disk *d, const struct rule_terms *rule)
{
    return rule->traits->is_standing &&
           strcmp(rule->directory, d->directory) == 0;
}

static bool is_followed(const struct new_disk *d, const struct index_row *row)
{
    const struct rule_terms *rule;

    TAILQ_FOREACH(rule, &d->core->local_copies->rules, link)
    {
        if (has_disk(d, rule) && strcmp(rule->group, row->group) == 0 &&
            (rule->name == NULL || strcmp(rule->name, row->name) == 0)) {
            return true;
        }
    }
    return false;
}

/* Downloads that began meanwhile have failed, because the disk was not accepted
 * yet. */
static void retry_failed(const struct new_disk *d)
{
    const struct rule_terms *rule;

    TAILQ_FOREACH(rule, &d->core->local_copies->rules, link)
    {
        struct rule_request *q;
        size_t at = 0;

        while (has_disk(d, rule) &&
               (q = map_next(rule->requests, &at, NULL, NULL)) != NULL) {
            rule_state_retry_now(q);
        }
    }
}

static void check_next(struct new_disk *d)
{
    struct core *c = d->core;
    struct index_row *row;

    while (!c->is_stopping &&
           (row = index_next(c->index, NULL, &d->cursor)) != NULL) {
        if (mounts_is_below(row->directory, d->directory) &&
            is_followed(d, row) && local_copies_needs_check(row)) {
            memcpy(d->hash, row->hash, sizeof d->hash);
            path_look(c, row, on_looked, d);
            return;
        }
    }
    d->then(d->arg);
    if (!c->is_stopping) {
        retry_failed(d);
    }
    free(d);
}

void local_copies_fill_disk(struct core *c, const char *directory,
                            void (*then)(void *arg), void *arg)
{
    const struct new_disk d = {
        .core = c, .directory = directory, .then = then, .arg = arg};

    check_next(mem_dup(&d, sizeof d));
}
