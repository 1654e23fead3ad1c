/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/repair.h"

#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/front/command/repairjob.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/content.h"
#include "engine/local/store/itemrecord.h"
#include "engine/peers/member/endpoint.h"
#include "engine/sync/lan/lan.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/transfer/glimpse.h"
#include "engine/sync/transfer/transfer_heal.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"

/* The holders of a version that was just published are still updating. */
enum { PAUSE_MS = 500, PAUSES = 10 };

struct repair {
    struct task task;
    struct copylock lock, temporary;
    struct repairjob job;
    unsigned pauses;
};

/* The restored files are checked and offered again, and that check answers. */
static void confirm(struct repair *r, uint64_t request)
{
    struct transfer *t = transfer_live(r->task.core, r->job.row.hash);
    const struct item_record *record = r->job.record;

    if (r->job.repaired > 0) {
        core_notice(r->task.core, NOTICE_DONE, record->group, record->name,
                    ngettext("%s: %u corrupt file is restored; the bad content "
                             "is in the trash",
                             "%s: %u corrupt files are restored; the bad "
                             "content is in the trash",
                             r->job.repaired),
                    record->name, r->job.repaired);
        r->job.repaired = 0;
    }
    if (t != NULL) {
        transfer_confirm(t, request);
    } else {
        core_reply(r->task.core, request, P2P_ECANCELED,
                   _("its files were replaced or removed meanwhile"));
    }
}

static void repair_clear(void *arg)
{
    struct repair *r = arg;

    glimpse_end(r->task.glimpse);
    if (r->job.repaired > 0 && r->task.core->pool != NULL) { /* half done */
        confirm(r, 0);
    }
    repairjob_close(&r->job);
    local_copies_unlock(&r->temporary);
    local_copies_unlock(&r->lock);
}

static const struct task_type repair_task = {.size = sizeof(struct repair),
                                             .clear = repair_clear};

static void on_open(void *arg)
{
    struct repair *r = arg;

    if (task_resume(&r->task, r->job.failure.code, r->job.failure.text)) {
        confirm(r, r->task.command->request);
        task_free(&r->task);
    }
}

static void step_work(void *arg)
{
    repairjob_step(&((struct repair *)arg)->job);
}

static void step_done(void *arg);

static void on_locked(void *arg)
{
    task_write(arg, DISK_BULK, step_work, step_done);
}

/* The step replaces a file only if that is still the decayed one. */
static void start_step(struct repair *r)
{
    const struct copylock_target target = {r->job.row.copy, r->task.item.name,
                                           COPYLOCK_FILES};

    local_copies_await_lock(&r->task, &r->lock, target, on_locked);
}

static void fetch(void *arg);

static void on_loaded(void *arg, int code, const char *why,
                      struct content *content)
{
    struct repair *r = arg;

    if (code == P2P_EAGAIN && r->pauses < PAUSES) {
        r->pauses++;
        glimpse_end(r->task.glimpse);
        r->task.glimpse = NULL;
        task_sleep(&r->task, PAUSE_MS, fetch);
        return;
    }
    if (code == 0) {
        r->job.fetched = content_ref(content);
    } else {
        repairjob_skip(&r->job, code, why);
    }
    start_step(r);
}

static void fetch(void *arg)
{
    struct repair *r = arg;
    const struct repairjob *j = &r->job;
    struct endpoint near[GLIMPSE_HOLDERS];

    r->task.glimpse =
        glimpse_start(r->task.core, j->record->group, j->record->manifest,
                      j->first, j->count, on_loaded, r);
    glimpse_set_holders(
        r->task.glimpse, near,
        lan_locate(r->task.core->lan, j->row.hash, near, GLIMPSE_HOLDERS));
    task_await(&r->task);
}

static void step_done(void *arg)
{
    struct repair *r = arg;
    struct core *c = r->task.core;

    glimpse_end(r->task.glimpse);
    r->task.glimpse = NULL;
    local_copies_unlock(&r->lock);
    if (r->job.count == 0) {
        transfer_when_open(c, index_get(c->index, r->job.row.hash), on_open, r);
    } else {
        fetch(r);
    }
}

void repair_start(struct core *c, const uint8_t hash[32], uint64_t request)
{
    const struct index_row *row = index_get(c->index, hash);
    const struct copylock_target target = {row->copy, row->name,
                                           COPYLOCK_REPAIR};
    struct repair *r = task_new(
        c, &(struct command){.kind = COMMAND_VERIFY, .request = request},
        &repair_task);

    r->task.command->group = mem_strdup(row->group);
    indexrow_listing(row, &r->task.item);
    r->job = (struct repairjob){
        .db = profile_db(c->profile), .row = row->key, .fd = -1};
    if (local_copies_try_lock(c, &r->temporary, target)) {
        start_step(r);
    } else {
        task_end(&r->task, P2P_EBUSY, _("it is being repaired already"));
    }
}
