/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/diary/download_hook.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/wait.h>

#include "engine/core/diary/diary.h"
#include "engine/core/state/task.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/itemrecord.h"
#include "msgq/status.h"
#include "net/loop.h"
#include "util/child.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "wire/manifest.h"

enum { HOOK_QUEUE_MAX = 100000, HOOK_POLL_MS = 250 };

/* A row of the table meta names the queued runs, so that the next start can
 * report them after a kill. */
static const char queue_key[] = "queued download.command";

struct hook_run {
    STAILQ_ENTRY(hook_run) link;
    char *variables[5]; /* NAME=VALUE, from P2P_PATH to a NULL */
};

struct download_hook {
    char *program;
    STAILQ_HEAD(, hook_run) queue;
    unsigned queued;
    struct hook_run *running; /* or NULL */
    pid_t pid;
    struct timer *timer; /* runs while there is any work */
    int poll_ms; /* doubles, so that short runs follow each other fast */
};

static const char *path_of(const struct hook_run *run)
{
    return strchr(run->variables[0], '=') + 1;
}

static void run_free(struct hook_run *run)
{
    for (size_t i = 0; run != NULL && run->variables[i] != NULL; i++) {
        free(run->variables[i]);
    }
    free(run);
}

/* The status list has the latest of each cause, and the log has them all. */
static void report(struct core *c, const char *cause, const char *path,
                   const char *why)
{
    char *text =
        mem_printf(_("download.command failed for %s: %s."), path, why);

    core_notice(c, NOTICE_WARNING, NULL, NULL, "%s", text);
    diary_keep_note(c->diary,
                    (struct status_entry){.kind = STATUS_COMMAND_FAILED,
                                          .key = cause,
                                          .cause = cause,
                                          .message = text});
}

static void store_queue(struct core *c)
{
    const struct download_hook *h = c->download_hook;
    char *paths =
        h->queued > 0
            ? status_first_of(path_of(STAILQ_FIRST(&h->queue)), h->queued)
            : mem_strdup("");

    profiledb_put(profile_db(c->profile), PROFILEDB_META, queue_key,
                  strlen(queue_key), paths, strlen(paths) + 1);
    free(paths);
}

static struct hook_run *dequeue(struct download_hook *h)
{
    struct hook_run *run = STAILQ_FIRST(&h->queue);

    STAILQ_REMOVE_HEAD(&h->queue, link);
    h->queued--;
    return run;
}

static void drop_queue(struct core *c, const char *why)
{
    uint8_t *paths = NULL;

    while (c->download_hook->queued > 0) {
        run_free(dequeue(c->download_hook));
    }
    if (profiledb_get(profile_db(c->profile), PROFILEDB_META, queue_key,
                      strlen(queue_key), &paths, NULL) == 0 &&
        paths[0] != '\0') {
        report(c, "dropped", (char *)paths, why);
        store_queue(c);
    }
    free(paths);
}

/* `failure` is NULL after a success. */
static void end_run(struct core *c, const char *failure)
{
    if (failure != NULL) {
        report(c, "failed", path_of(c->download_hook->running), failure);
    }
    run_free(c->download_hook->running);
    c->download_hook->running = NULL;
}

static void on_timer(void *core)
{
    struct core *c = core;
    struct download_hook *h = c->download_hook;
    struct err e = {0};
    int status = 0;

    if (h->running != NULL && waitpid(h->pid, &status, WNOHANG) != 0) {
        err_set(&e, P2P_EIO, _("it ended with status %d"), WEXITSTATUS(status));
        end_run(c, status == 0         ? NULL
                   : WIFEXITED(status) ? e.text
                                       : strsignal(WTERMSIG(status)));
    }
    if (h->running == NULL && h->queued > 0 && !c->is_stopping) {
        h->running = dequeue(h);
        h->poll_ms = 1;
        store_queue(c);
        status = child_start_with_variables(&h->pid, h->program,
                                            h->running->variables);
        if (status < 0) {
            err_set(&e, status, "%s: %s", h->program, _(err_file_text(status)));
            end_run(c, e.text);
        }
    }
    if ((h->running != NULL || h->queued > 0) && !c->is_stopping) {
        h->poll_ms = MIN(2 * h->poll_ms, HOOK_POLL_MS);
        timer_start(h->timer, h->poll_ms);
    }
}

void download_hook_add(struct core *c, const struct item_record *r)
{
    struct download_hook *h = c->download_hook;
    struct hook_run *run;

    if (h == NULL || h->program[0] == '\0') {
        return;
    }
    if (h->queued == HOOK_QUEUE_MAX) {
        drop_queue(c, _("too many runs were waiting"));
    }
    run = mem_calloc(1, sizeof *run);
    run->variables[0] =
        mem_printf("P2P_PATH=%s/%s", r->directory, r->file_name);
    run->variables[1] = mem_printf("P2P_NAME=%s", r->manifest->true_name);
    run->variables[2] = mem_printf("P2P_GROUP=%s", r->group);
    run->variables[3] = mem_printf("P2P_AUTHOR=%s", r->publisher);
    STAILQ_INSERT_TAIL(&h->queue, run, link);
    h->queued++;
    store_queue(c);
    timer_start(h->timer, 0);
}

/* Only the engine's own front end waits: another may be the program itself. */
static void await_runs(void *task)
{
    struct task *t = task;

    if (t->command->request >> COMMAND_FRONT_SHIFT == 0 &&
        timer_is_running(t->core->download_hook->timer)) {
        task_sleep(t, HOOK_POLL_MS, await_runs);
    } else {
        task_end(t, 0, NULL);
    }
}

void download_hook_wait(struct core *c, const struct command *command)
{
    await_runs(task_new(c, command, &task_stateless));
}

void download_hook_set_program(struct core *c, const char *program)
{
    free(c->download_hook->program);
    c->download_hook->program = spelling_path(program != NULL ? program : "");
    if (c->download_hook->program[0] == '\0') {
        drop_queue(c, _("the setting was removed"));
    }
}

void download_hook_stop(struct core *c)
{
    drop_queue(c, _("p2ptui stopped before its turn"));
}

void download_hook_open(struct core *c, const char *program)
{
    c->download_hook = mem_calloc(1, sizeof *c->download_hook);
    c->download_hook->timer = timer_new(c->loop, on_timer, c);
    STAILQ_INIT(&c->download_hook->queue);
    download_hook_stop(c); /* reports what a kill has dropped */
    download_hook_set_program(c, program);
}

void download_hook_close(struct core *c)
{
    struct download_hook *h = c->download_hook;

    while (h->queued > 0) {
        run_free(dequeue(h));
    }
    run_free(h->running);
    timer_free(h->timer);
    free(h->program);
    free(h);
}
