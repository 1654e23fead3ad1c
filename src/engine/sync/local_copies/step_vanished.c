/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/step_vanished.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/diskping.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/itemrecord.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/rule_request.h"
#include "engine/sync/local_copies/rule_state.h"
#include "engine/sync/path_check/path_probe.h"
#include "engine/sync/path_check/path_verdict.h"
#include "engine/sync/placement/removed_items.h"
#include "engine/sync/placement/rule_place.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/mem.h"

enum { RECHECK_MS = 10 * 60 * 1000 };

struct directory_check {
    struct core *core;
    struct rule_request *request; /* NULL once that is freed */
    struct profiledb *db;
    char *root; /* the rule's directory */
    struct path_probe probe;
    bool is_original;
    enum copy_absence absence;
    bool starts_again;
};

/* A running rule does not care whether the directory was replaced: its own next
 * download may do that. */
static enum copy_absence absence_of(const struct path_probe *probe)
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

    if (d->request != NULL) {
        d->request->check = NULL;
    }
    free(d->root);
    path_probe_close(&d->probe);
    free(d);
}

static void apply_check(const struct directory_check *d, struct index_row *copy)
{
    struct core *c = d->core;

    if (d->starts_again && !transfer_is_going(copy->transfer)) {
        removed_items_set(c, copy->group_id, copy->by, copy->name, false);
        local_copies_forget(c, copy, 0);
    } else {
        d->request->absence = d->absence;
        index_changed(c->index, copy);
    }
}

static void check_done(void *arg)
{
    struct directory_check *d = arg;

    if (d->request != NULL && !d->core->is_stopping) {
        struct index_row *copy = index_find(d->core->index, &d->probe.row);

        if (copy != NULL && copy->is_away && !copy->is_unmounted) {
            apply_check(d, copy);
        }
        local_copies_notify(d->request);
    }
    check_free(d);
}

void step_vanished_check(struct rule_request *q, const struct index_row *copy)
{
    struct core *c = q->terms->core;
    struct directory_check *d = mem_calloc(1, sizeof *d);

    d->core = c;
    d->request = q;
    d->db = profile_db(c->profile);
    d->root = mem_strdup(q->terms->directory);
    d->is_original = copy->is_original;
    path_probe_init(&d->probe, copy);
    d->probe.examines_directory = true;
    d->probe.root = d->root;
    q->check = d;
    q->checked_ms = rule_state_now_ms(q);
    disk_submit(c->port, &(struct disk_job){.work = check_work,
                                            .done = check_done,
                                            .drop = check_free,
                                            .arg = d,
                                            .lane = rule_place_lane,
                                            .class = DISK_NORMAL});
}

void step_vanished_abandon(struct rule_request *q)
{
    if (q->check != NULL) {
        q->check->request = NULL;
    }
}

int64_t step_vanished_recheck_ms(const struct rule_request *q)
{
    return q->absence == ABSENCE_OF_ACCESS ? q->checked_ms + RECHECK_MS
                                           : INT64_MAX;
}
