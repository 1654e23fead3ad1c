/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/place/trashcmd.h"

#include <stdlib.h>

#include "engine/core/state/task.h"
#include "engine/local/profile/profile.h"
#include "engine/local/update/trash.h"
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
    unsigned older; /* contents that a restore has passed over */
    struct err err;
};

static void list_work(void *arg)
{
    struct trash_job *j = arg;
    char size[UNITS_TEXT];

    trash_list(j->db, &j->reply->rows);
    if (j->reply->rows.count > 0) {
        j->reply->text = mem_printf(_("The trash holds %s"),
                                    units_size(trash_size(j->db, ""), size));
    }
}

static void empty_work(void *arg)
{
    struct trash_job *j = arg;
    struct trash_emptying e = {
        .path = j->task.command->path != NULL ? j->task.command->path : "",
        .takes_own = command_has(j->task.command, COMMAND_OPTION_ALL),
        .spared = &j->reply->rows,
        .err = &j->err};
    char size[UNITS_TEXT];

    trash_empty(j->db, &e);
    j->reply->text = mem_printf(e.spared->count == 0
                                    ? _("Freed %s")
                                    : _("Freed %s; these files may be your own "
                                        "work, and stay unless you add --all"),
                                units_size(e.freed, size));
}

static void restore_work(void *arg)
{
    struct trash_job *j = arg;
    char *where;

    j->err.code =
        trash_restore(j->db, j->task.command->path, j->task.command->text,
                      &where, &j->older, &j->err);
    rows_init(&j->reply->rows, ROWS_FIELDS);
    core_add_field(&j->reply->rows, "path", _("Path"),
                   where != NULL ? where : "");
    free(where);
}

static void job_clear(void *arg)
{
    event_free(((struct trash_job *)arg)->reply);
}

static const struct task_type trash_task = {.size = sizeof(struct trash_job),
                                            .clear = job_clear};

static void job_done(void *arg)
{
    struct trash_job *j = arg;

    if (j->older > 0) {
        core_warn(j->task.core, j->task.command->request, "older_in_trash",
                  NULL,
                  _("Only the newest content of each file is restored; older "
                    "ones in the trash: %u. Repeat 'restore' to another place "
                    "for the next older, or see 'versions'"),
                  j->older);
    }
    if (j->err.code < 0) {
        task_end(&j->task, j->err.code, j->err.text);
    } else {
        task_end_with(&j->task, 0, j->reply->text, &j->reply->rows);
    }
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
    if (restores || empties) {
        task_commit(&j->task, NULL);
        task_write(&j->task, DISK_NORMAL, restores ? restore_work : empty_work,
                   job_done);
    } else {
        task_read(&j->task, DISK_NORMAL, list_work, job_done);
    }
}
