/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/follow/follow_vanished.h"

#include <stdlib.h>
#include <unistd.h>

#include "engine/local/disk/disk.h"
#include "engine/local/disk/diskping.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/disk/staging.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/place.h"
#include "engine/sync/follow/follow_place.h"
#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/follow/follow_obstacle.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"

enum { RECHECK_MS = 10 * 60 * 1000 };

struct directory_check {
    struct follows *all;
    struct profiledb *db;
    struct index_key key;
    char *wait_key;
    char *directory, *name;
    char *staging; /* NULL unless the copy is unfinished */
    char *top;     /* the rule's directory */
    enum follow_absence absence;
    bool starts_again;
};

static enum follow_absence find_absence(const struct directory_check *d)
{
    char *path = mem_printf("%s/", d->directory); /* fails for a file */
    const bool is_there = diskping_answers(d->directory, DISKPING_SPIN_UP) &&
                          access(path, F_OK) == 0;
    const bool is_writable = is_there && access(path, W_OK | X_OK) == 0;
    struct err e = {0};

    free(path);
    if (!is_there || place_check_mounted(d->db, d->directory, &e) < 0) {
        return ABSENCE_OF_DIRECTORY;
    }
    if (mounts_is_below(d->directory, d->top) &&
        follow_place_check_top(d->db, d->top, NULL, &e) == P2P_ENOENT) {
        return ABSENCE_OF_DIRECTORY;
    }
    return is_writable ? ABSENCE_OF_COPY : ABSENCE_OF_ACCESS;
}

/* An unfinished update has the complete version before it as its base. */
static bool is_first_download(const struct directory_check *d)
{
    struct item_record *base = NULL;
    const int rv = item_base_load(d->db, d->key.copy, &base);
    const bool is_first = rv == P2P_ENOENT || (rv == 0 && !base->complete);

    item_record_free(base);
    return is_first;
}

static void check_work(void *arg)
{
    struct directory_check *d = arg;

    d->absence = find_absence(d);
    if (d->absence == ABSENCE_OF_COPY && d->staging != NULL &&
        is_first_download(d)) {
        d->starts_again =
            place_is_missing(d->db, d->directory, d->name, d->staging);
    }
}

static void check_free(void *arg)
{
    struct directory_check *d = arg;

    free(d->wait_key);
    free(d->directory);
    free(d->name);
    free(d->staging);
    free(d->top);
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
        transfer_pool_forget(c, copy, 0);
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
        struct index_row *copy = index_find(c->index, &d->key);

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
    d->key = copy->key;
    d->wait_key = mem_strdup(i->wait->key);
    d->directory = mem_strdup(copy->directory);
    d->name = mem_strdup(copy->file_name);
    d->top = mem_strdup(i->rule->directory);
    if (copy->state == INDEX_INCOMPLETE && !copy->is_original) {
        d->staging =
            staging_name(copy->file_name, copy->group_id, copy->by, copy->name);
    }
    i->wait->is_checking = true;
    i->wait->checked_ms = follow_rule_now_ms(i->rule);
    disk_submit(all->core->port, &(struct disk_job){.work = check_work,
                                                    .done = check_done,
                                                    .drop = check_free,
                                                    .arg = d,
                                                    .lane = all,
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
