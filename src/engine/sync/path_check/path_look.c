/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/path_check/path_look.h"

#include <stdlib.h>
#include <sys/queue.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/disk.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/path_check/path_probe.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "util/mem.h"

/* A command waits up to CHECK_STEPS times this long for a running check. */
enum { CHECK_STEP_MS = 20, CHECK_STEPS = 100 };

struct path_look {
    LIST_ENTRY(path_look) link;
    struct core *core;
    struct profiledb *db;
    struct path_probe probe;
    struct timer *timer;
    unsigned steps;
    bool skips_files, probes_again;
    path_look_cb on_look;
    void *arg;
};

struct path_looks {
    LIST_HEAD(, path_look) list;
};

static void end_look(struct path_look *w, enum path_verdict verdict,
                     const char *why)
{
    w->on_look(w->arg, verdict, why);
    LIST_REMOVE(w, link);
    path_probe_close(&w->probe);
    timer_free(w->timer);
    free(w);
}

/* The probe has found the copy, but opening it may have failed since. A folder
 * with only directories left cannot be opened, and counts as lacking files. */
static void judge(struct path_look *w, struct index_row *row)
{
    struct transfer *t = row->transfer;
    struct path_evidence facts = w->probe.facts;
    char *why = NULL;

    if (t != NULL && transfer_is_lost(t)) {
        facts.lacks_files = transfer_is_emptied(t);
        facts.presence = facts.lacks_files ? PRESENCE_FOUND : PRESENCE_MISSING;
        why = mem_strdup(transfer_reason(t));
    }
    if (t != NULL && !w->skips_files) {
        transfer_set_lacking(t, facts.lacks_files);
    }
    if (row->is_original && (t == NULL || !transfer_is_lost(t))) {
        facts.lacks_files = false; /* the author has deleted them */
    }
    end_look(w, path_verdict(&facts), why);
    free(why);
}

static void submit_look(struct path_look *w, const struct index_row *row);

/* Wait for the transfer to open and check the copy. Opening does not report a
 * missing file that is empty or was already known to be missing, so a folder is
 * probed once more when it is open. */
static void on_look_step(void *arg)
{
    struct path_look *w = arg;
    struct index_row *row = path_probe_row(&w->probe, w->core);
    const struct transfer *t = row != NULL ? row->transfer : NULL;

    if (row == NULL) {
        end_look(w, PATH_HERE, NULL);
    } else if (w->probes_again) {
        submit_look(w, row);
    } else if (t != NULL &&
               (transfer_is_opening(t) ||
                (transfer_is_being_looked_at(t) && w->steps++ < CHECK_STEPS))) {
        timer_start(w->timer, CHECK_STEP_MS);
    } else if (t != NULL && row->is_directory && w->probe.staging == NULL &&
               w->probe.content == NULL && transfer_content(t) != NULL &&
               !transfer_is_lost(t)) {
        submit_look(w, row);
    } else {
        judge(w, row);
    }
}

static void look_work(void *arg)
{
    struct path_look *w = arg;

    path_probe_take(&w->probe, w->db);
}

/* A busy transfer cannot take a probe's word that its files are gone. The row
 * would then still say that they are there. */
static bool has_missed_loss(const struct path_look *w,
                            const struct index_row *row)
{
    if (w->probe.facts.presence == PRESENCE_FOUND || row == NULL ||
        row->is_away) {
        return false;
    }
    return row->transfer != NULL && row->state != INDEX_INCOMPLETE &&
           !row->is_original && !transfer_is_going(row->transfer);
}

static void look_done(void *arg)
{
    struct path_look *w = arg;
    struct core *c = w->core;
    struct index_row *row = path_probe_row(&w->probe, c);

    (void)path_probe_apply(&w->probe, c);
    w->probes_again = has_missed_loss(w, row) && w->steps++ < CHECK_STEPS;
    if (w->probes_again) {
        timer_start(w->timer, CHECK_STEP_MS);
    } else if (w->probe.facts.presence != PRESENCE_FOUND) {
        end_look(w, w->probe.verdict, w->probe.why);
    } else if (row != NULL && (row->is_directory || row->transfer != NULL ||
                               transfer_must_wait(c, row))) {
        transfer_when_open(c, row, on_look_step, w);
    } else {
        on_look_step(w);
    }
}

static void submit_look(struct path_look *w, const struct index_row *row)
{
    path_probe_close(&w->probe);
    path_probe_init(&w->probe, row);
    w->probe.looks_inside = !w->skips_files;
    w->probe.examines_directory = true;
    disk_submit(w->core->port, &(struct disk_job){.work = look_work,
                                                  .done = look_done,
                                                  .arg = w,
                                                  .class = DISK_NORMAL});
}

void path_look_if(struct core *c, struct index_row *row, bool looks_inside,
                  path_look_cb cb, void *arg)
{
    struct path_look *w = mem_calloc(1, sizeof *w);

    w->core = c;
    w->db = profile_db(c->profile);
    w->timer = timer_new(c->loop, on_look_step, w);
    w->skips_files = !looks_inside;
    w->on_look = cb;
    w->arg = arg;
    LIST_INSERT_HEAD(&c->looks->list, w, link);
    submit_look(w, row);
}

void path_look(struct core *c, struct index_row *row, path_look_cb cb,
               void *arg)
{
    path_look_if(c, row, true, cb, arg);
}

size_t path_look_count(struct core *c, path_look_cb cb)
{
    const struct path_look *w;
    size_t count = 0;

    LIST_FOREACH(w, &c->looks->list, link)
    {
        count += w->on_look == cb;
    }
    return count;
}

void path_look_open(struct core *c)
{
    c->looks = mem_calloc(1, sizeof *c->looks);
}

void path_look_close(struct core *c)
{
    while (!LIST_EMPTY(&c->looks->list)) {
        end_look(LIST_FIRST(&c->looks->list), PATH_HERE, NULL);
    }
    free(c->looks);
    c->looks = NULL;
}
