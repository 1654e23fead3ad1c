/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_vanished.h"

#include <stdlib.h>

#include "engine/local/disk/disk.h"
#include "engine/local/disk/diskping.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/follow/follow_obstacle.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/path_check/path_probe.h"
#include "engine/sync/placement/rule_place.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"

enum { RECHECK_MS = 10 * 60 * 1000 };

struct directory_check {
    struct follows *all;
    struct profiledb *db;
    char *wait_key;
    char *root; /* the rule's directory */
    struct path_probe probe;
    bool is_original;
    enum follow_absence absence;
    bool starts_again;
};

/* A running rule does not care whether the directory was replaced: its own next
 * download may do that. */
static enum follow_absence absence_of(const struct path_probe *probe)
{
    switch (probe->verdict) {
    case PATH_DIRECTORY_GONE:
    case PATH_OTHER_DISK:
    case PATH_DISK_ABSENT:
        return ABSENCE_OF_DIRECTORY;
    case PATH_DENIED:
        return ABSENCE_OF_ACCESS;
    default:
        return probe->facts.directory.is_read_only ? ABSENCE_OF_ACCESS
                                                   : ABSENCE_OF_COPY;
    }
}

/* An unfinished update has the complete version before it as its base. */
static bool is_first_download(const struct directory_check *d)
{
    struct item_record *base = NULL;
    const int rv = item_base_load(d->db, d->probe.row.copy, &base);
    const bool is_first = rv == P2P_ENOENT || (rv == 0 && !base->complete);

    item_record_free(base);
    return is_first;
}

static void check_work(void *arg)
{
    struct directory_check *d = arg;

    if (!diskping_answers(d->probe.directory, DISKPING_SPIN_UP)) {
        d->absence = ABSENCE_OF_DIRECTORY;
        return;
    }
    path_probe_take(&d->probe, d->db);
    d->absence = absence_of(&d->probe);
    if (d->absence == ABSENCE_OF_COPY && d->probe.staging != NULL &&
        !d->is_original && path_verdict_is_missing(d->probe.verdict)) {
        d->starts_again = is_first_download(d);
    }
}

static void check_free(void *arg)
{
    struct directory_check *d = arg;

    free(d->wait_key);
    free(d->root);
    path_probe_close(&d->probe);
    free(d);
}

static bool has_vanished(const struct index_row *copy)
{
    return copy != NULL && copy->is_away && !copy->is_unmounted;
}

/* Either way the row changes, which has its items examined again. */
static void apply_check(const struct directory_check *d, struct follow_wait *w,
                        struct index_row *copy)
{
    struct core *c = d->all->core;

    if (d->starts_again && !transfer_is_going(copy->transfer)) {
        follow_rule_decline(c, copy->group_id, copy->by, copy->name, false);
        local_copies_forget(c, copy, 0);
        return;
    }
    d->all->waits.is_outdated |= w->absence != d->absence;
    w->absence = d->absence;
    index_changed(c->index, copy);
}

static void check_done(void *arg)
{
    struct directory_check *d = arg;
    struct core *c = d->all->core;
    struct follow_wait *w = map_get_text(d->all->waits.by_key, d->wait_key);

    if (w != NULL && !c->is_stopping) {
        struct index_row *copy = index_find(c->index, &d->probe.row);

        w->is_checking = false;
        if (has_vanished(copy)) {
            apply_check(d, w, copy);
        }
    }
    check_free(d);
}

static void start_check(struct follow_item *i, const struct index_row *copy)
{
    struct follows *all = i->rule->all;
    struct directory_check *d = mem_calloc(1, sizeof *d);

    d->all = all;
    d->db = profile_db(all->core->profile);
    d->wait_key = mem_strdup(i->wait->key);
    d->root = mem_strdup(i->rule->terms.directory);
    d->is_original = copy->is_original;
    path_probe_init(&d->probe, copy);
    d->probe.examines_directory = true;
    d->probe.root = d->root;
    i->wait->is_checking = true;
    i->wait->checked_ms = follow_rule_now_ms(i->rule);
    disk_submit(all->core->port, &(struct disk_job){.work = check_work,
                                                    .done = check_done,
                                                    .drop = check_free,
                                                    .arg = d,
                                                    .lane = rule_place_lane,
                                                    .class = DISK_NORMAL});
}

static bool is_paused_by_user(const struct index_row *copy)
{
    return copy->state == INDEX_INCOMPLETE && copy->is_paused &&
           !copy->is_retired;
}

bool follow_vanished_check(struct follow_item *i, const struct index_row *copy)
{
    struct follow_wait *w = i->wait;
    bool is_unfinished;

    if (copy == NULL || !copy->is_away) {
        w->absence = ABSENCE_UNKNOWN;
    }
    if (!has_vanished(copy) || w->absence != ABSENCE_UNKNOWN) {
        return false;
    }
    is_unfinished = copy->state == INDEX_INCOMPLETE;
    if (is_paused_by_user(copy)) {
        return false; /* the user's pause comes first */
    }
    if (!w->is_checking && !transfer_is_going(copy->transfer)) {
        start_check(i, copy);
    }
    return is_unfinished;
}

void follow_vanished_recheck(struct follow_item *i)
{
    const struct follow_wait *w = i->wait;
    const struct index_row *copy;

    if (w->absence != ABSENCE_OF_ACCESS || w->is_checking ||
        follow_rule_now_ms(i->rule) - w->checked_ms < RECHECK_MS) {
        return;
    }
    copy = follow_obstacle_copy(i);
    if (has_vanished(copy) && !is_paused_by_user(copy) &&
        !transfer_is_going(copy->transfer)) {
        start_check(i, copy);
    }
}
