/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/step_kept.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/local/index/index.h"
#include "engine/local/index/kept.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/update/kept_backup.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/event.h"
#include "msgq/rows.h"
#include "trust/listing.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

struct backup_task {
    struct task task;
    struct copylock lock;
    struct event *reply;
    struct kept_backup job;
};

static void backup_clear(void *backup)
{
    struct backup_task *b = backup;

    local_copies_unlock(&b->lock);
    if (b->reply != NULL) {
        event_free(b->reply);
    }
    free(b->job.from.path);
    free(b->job.to.path);
    manifest_free(b->job.manifest);
    selection_clear(&b->job.filter);
    selection_clear(&b->job.only);
}

static const struct task_type backup_type = {.size = sizeof(struct backup_task),
                                             .clear = backup_clear};

static void backup_work(void *backup)
{
    struct backup_task *b = backup;

    kept_backup_run(&b->job);
}

static void backup_done(void *backup)
{
    struct backup_task *b = backup;
    struct core *c = b->task.core;
    struct event *reply = b->reply;

    if (task_resume(&b->task, b->job.err.code, b->job.err.text)) {
        reply->rows.transfers->has_changed_disk |= b->job.has_copied;
        b->reply = NULL;
        task_free(&b->task);
        core_post(c, reply);
    }
}

static void on_locked(void *backup)
{
    struct backup_task *b = backup;

    task_write(&b->task, DISK_BULK, backup_work, backup_done);
}

static struct kept_folder describe_folder(const struct index_row *row)
{
    struct kept_folder x = {.path = mem_join(row->directory, row->file_name),
                            .fd = -1};

    memcpy(x.copy, row->copy, INDEX_HASH);
    return x;
}

static void start_backup(struct core *c, const struct index_row *row,
                         const struct index_row *archive, const char *only,
                         struct event *reply)
{
    struct backup_task *b =
        task_new(c, &(struct command){.request = reply->request}, &backup_type);

    b->reply = reply;
    b->job.is_stopped = &b->task.is_stopped;
    b->job.db = profile_db(c->profile);
    b->job.from = describe_folder(archive);
    b->job.to = describe_folder(row);
    b->job.manifest = manifest_ref(transfer_manifest(row->transfer));
    b->job.filter = transfer_choice_filter(row->transfer);
    selection_add(&b->job.only, SELECT_ONLY, only);
    local_copies_await_lock(
        &b->task, &b->lock,
        (struct copylock_target){b->job.to.copy, row->name, COPYLOCK_FILES},
        on_locked);
}

/* The main copy if it has kept files; else NULL. */
static const struct index_row *find_archive(struct core *c,
                                            const struct index_row *row)
{
    static const unsigned kinds[] = {INDEX_DOWNLOAD, INDEX_ORIGINAL};
    struct listing l;

    indexrow_listing(row, &l);
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
        const struct index_row *main_copy = index_main(c->index, &l, kinds[i]);

        if (main_copy != NULL &&
            kept_totals(profile_db(c->profile), main_copy->copy).files > 0) {
            return main_copy;
        }
    }
    return NULL;
}

void step_kept_answer(struct core *c, const struct index_row *row,
                      const char *only, struct event *reply)
{
    struct profiledb *db = profile_db(c->profile);
    const struct index_row *archive =
        row->is_directory ? find_archive(c, row) : NULL;

    if (archive != NULL && kept_choice(db, row->copy) == KEEP_ON) {
        start_backup(c, row, archive, only, reply);
        return;
    }
    if (archive != NULL) {
        const unsigned count = (unsigned)kept_totals(db, archive->copy).files;

        core_warn(c, reply->request, "kept_not_copied", row->group,
                  ngettext("%u kept file of %s/%s is not copied; --keep copies "
                           "it too.",
                           "%u kept files of %s/%s are not copied; --keep "
                           "copies them too.",
                           count),
                  count, archive->directory, archive->file_name);
    }
    core_post(c, reply);
}
