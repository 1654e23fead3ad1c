/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/trashcmd.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/task.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/trash/trash.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "msgq/command.h"
#include "msgq/event.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/units.h"

struct trash_job {
    struct task task;
    struct profiledb *db;
    struct event *reply;
    struct err err;

    /* For `restore`, which fills one copy at a time: choice.files[first..end)
     * are the files of the current copy. */
    struct trash_choice choice;
    size_t first, end;
    struct copylock lock;
};

static void list_work(void *arg)
{
    struct trash_job *j = arg;
    struct rows *files = &j->reply->rows;
    char size[UNITS_TEXT];
    uint64_t total = 0;

    trash_list(j->db, files);
    /* trash_size() leaves out the files that expire with `undo`. */
    for (size_t i = 0; i < files->count; i++) {
        const struct row_trash *file = rows_at(files, i);

        total += file->size;
    }
    if (files->count > 0) {
        j->reply->text =
            mem_printf(_("The trash holds %s"), units_size(total, size));
    }
}

static void empty_work(void *arg)
{
    struct trash_job *j = arg;
    struct trash_emptying e = {
        .path = j->task.command->path != NULL ? j->task.command->path : "",
        .takes_all = command_has(j->task.command, COMMAND_OPTION_ALL),
        .spared = &j->reply->rows,
        .err = &j->err};
    char size[UNITS_TEXT];

    trash_empty(j->db, &e);
    j->reply->text = mem_printf(
        e.spared->count == 0 ? _("Freed %s")
                             : _("Freed %s; these files may exist nowhere "
                                 "else, and stay unless you add --all"),
        units_size(e.freed, size));
}

static void job_clear(void *arg)
{
    struct trash_job *j = arg;

    local_copies_unlock(&j->lock);
    trash_choice_close(&j->choice);
    event_free(j->reply);
}

static const struct task_type trash_task = {.size = sizeof(struct trash_job),
                                            .clear = job_clear};

static void job_done(void *arg)
{
    struct trash_job *j = arg;

    if (j->task.command->path == NULL) {
        core_warn_of_silent_disk(j->task.core, j->task.command->request);
    }
    if (j->err.code == 0 && j->choice.older > 0) {
        core_warn(j->task.core, j->task.command->request, "older_in_trash",
                  NULL,
                  _("Only the newest content of each file is restored; older "
                    "ones in the trash: %u. Repeat 'restore' to another path "
                    "for the next older, or see 'versions'"),
                  j->choice.older);
    }
    if (j->err.code < 0) {
        task_end(&j->task, j->err.code, j->err.text);
    } else {
        task_end_with(&j->task, 0, j->reply->text, &j->reply->rows);
    }
}

static void choose_work(void *arg)
{
    struct trash_job *j = arg;

    j->err.code = trash_choose(j->db, j->task.command->path,
                               j->task.command->text, &j->choice, &j->err);
    rows_init(&j->reply->rows, ROWS_FIELDS);
    core_add_field(&j->reply->rows, "path", _("Path"),
                   j->choice.where != NULL ? j->choice.where : "");
}

static void restore_work(void *arg)
{
    struct trash_job *j = arg;
    struct err e = {0};

    e.code =
        trash_restore(j->db, j->choice.files + j->first, j->end - j->first, &e);
    if (j->err.code == 0) {
        j->err = e;
    }
}

/* The innermost copy that a chosen file goes into, or NULL. */
static const struct index_row *find_copy(const struct trash_job *j, size_t file)
{
    char *directory = mem_strdup(j->choice.files[file].path), *slash;
    const struct index_row *row = NULL;

    while (row == NULL && (slash = strrchr(directory, '/')) != NULL) {
        *slash = '\0';
        row =
            index_at_copy(j->task.core->index,
                          slash > directory ? directory : "/", slash + 1, NULL);
    }
    free(directory);
    return row;
}

static void restore_next(void *arg);

static void on_locked(void *arg)
{
    task_commit(arg, _("the command may still be carried out"));
    task_write(arg, DISK_NORMAL, restore_work, restore_next);
}

static void restore_next(void *arg)
{
    struct trash_job *j = arg;
    const struct index_row *row;

    local_copies_unlock(&j->lock);
    j->first = j->end;
    if (j->first == j->choice.count) {
        job_done(j);
        return;
    }
    row = find_copy(j, j->first);
    do {
        j->end++;
    } while (j->end < j->choice.count && find_copy(j, j->end) == row);
    if (row == NULL) {
        on_locked(j);
        return;
    }
    local_copies_await_lock(
        &j->task, &j->lock,
        (struct copylock_target){row->copy, row->name, COPYLOCK_FILES},
        on_locked);
}

static bool is_relative(const char *path)
{
    return path != NULL && path[0] != '/';
}

void trashcmd_run(struct core *c, const struct command *command)
{
    const bool restores = command->kind == COMMAND_RESTORE;
    const bool empties = (command->options & COMMAND_OPTION_EMPTY) != 0;
    struct trash_job *j;

    if (is_relative(command->path) ||
        (restores && (command->path == NULL || is_relative(command->text)))) {
        core_reply(c, command->request, P2P_EINVAL, NULL);
        return;
    }
    if (!restores && !empties &&
        (command->path != NULL || command_has(command, COMMAND_OPTION_ALL))) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("a path and --all go only with --empty"));
        return;
    }
    j = task_new(c, command, &trash_task);
    j->db = profile_db(c->profile);
    j->reply = event_new(EVENT_REPLY);
    if (restores) {
        task_read(&j->task, DISK_NORMAL, choose_work, restore_next);
    } else if (empties) {
        task_commit(&j->task, NULL);
        task_write(&j->task, DISK_NORMAL, empty_work, job_done);
    } else {
        task_read(&j->task, DISK_NORMAL, list_work, job_done);
    }
}
