/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/hook/download_hook.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/diary/diary.h"
#include "engine/core/hook/hook_process.h"
#include "engine/core/state/task.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/itemrecord.h"
#include "msgq/status.h"
#include "net/loop.h"
#include "util/commalist.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "wire/manifest.h"

/* Runs beyond HOOK_QUEUE_MAX are dropped, with a note in `status`. */
enum { HOOK_QUEUE_MAX = 100000, HOOK_PATIENCE_MS = 30000 };

/* A row of the table meta names the runs that have not ended, so that the next
 * start can report them after a kill. */
static const char queue_key[] = "queued download.command";

struct hook_run {
    STAILQ_ENTRY(hook_run) link;
    char *variables[5]; /* NAME=VALUE, from P2P_PATH to a NULL */
};

struct download_hook {
    char *program;
    STAILQ_HEAD(, hook_run) queue;
    unsigned queued;          /* without the running one */
    struct hook_run *running; /* or NULL */
    struct hook_process *process;
    struct timer *next, *patience;
    bool is_blocking; /* `running` has used up the patience of the queue */
};

static const struct task_type wait_task = {.size = sizeof(struct task)};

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

/* The status list has the latest of each cause, and the log has them all. Takes
 * `text`. */
static void keep_note(struct core *c, const char *cause, char *text)
{
    core_notice(c, NOTICE_WARNING, NULL, NULL, "%s", text);
    diary_keep_note(c->diary,
                    (struct status_entry){.kind = STATUS_COMMAND_FAILED,
                                          .key = cause,
                                          .cause = cause,
                                          .message = text});
}

static void report(struct core *c, const char *cause, const char *path,
                   const char *why)
{
    keep_note(c, cause,
              mem_printf(_("download.command failed for %s: %s."), path, why));
}

/* free() */
static char *name_queued(const struct download_hook *h)
{
    return status_first_of(path_of(STAILQ_FIRST(&h->queue)), h->queued);
}

static void store_queue(struct core *c)
{
    const struct download_hook *h = c->download_hook;
    char *paths = h->running != NULL ? mem_strdup(path_of(h->running)) : NULL;
    char *queued = h->queued > 0 ? name_queued(h) : NULL;

    if (queued != NULL || paths == NULL) {
        commalist_add(&paths, queued != NULL ? queued : "");
    }
    free(queued);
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

static void clear_queue(struct download_hook *h)
{
    while (h->queued > 0) {
        run_free(dequeue(h));
    }
    h->is_blocking = false;
    timer_stop(h->patience);
}

static void drop_queue(struct core *c, const char *why)
{
    if (c->download_hook->queued > 0) {
        char *paths = name_queued(c->download_hook);

        report(c, "dropped", paths, why);
        free(paths);
        clear_queue(c->download_hook);
        store_queue(c);
    }
}

static void end_run(void *core, const char *failure)
{
    struct core *c = core;
    struct download_hook *h = c->download_hook;

    if (failure != NULL) {
        report(c, "failed", path_of(h->running), failure);
    } else if (h->is_blocking) {
        core_touch_status(c);
    }
    run_free(h->running);
    h->running = NULL;
    h->process = NULL;
    h->is_blocking = false;
    store_queue(c);
    timer_stop(h->patience);
    timer_start(h->next, 0);
}

static void start_run(struct core *c)
{
    struct download_hook *h = c->download_hook;
    struct err e = {0};

    h->running = dequeue(h);
    store_queue(c);
    h->process = hook_process_start(
        c->loop,
        &(struct hook_setup){.setting = "download.command",
                             .argv = (const char *[]){h->program, NULL},
                             .variables = h->running->variables,
                             .input = "",
                             .on_end = end_run,
                             .arg = c},
        &e);
    if (h->process == NULL) {
        err_set(&e, e.code, "%s: %s", h->program, e.text);
        end_run(c, e.text);
    }
}

static void advance(void *core)
{
    struct core *c = core;
    struct download_hook *h = c->download_hook;
    struct task *t;

    if (h->running == NULL && h->queued > 0 && !c->is_stopping) {
        start_run(c);
    }
    if (h->running != NULL && !h->is_blocking &&
        (h->queued > 0 || tasks_next(c, &wait_task, NULL) != NULL) &&
        !timer_is_running(h->patience)) {
        timer_start(h->patience, HOOK_PATIENCE_MS);
    }
    while (h->running == NULL && h->queued == 0 &&
           (t = tasks_next(c, &wait_task, NULL)) != NULL) {
        task_end(t, 0, NULL);
    }
}

/* free() */
static char *describe_blocking(const struct download_hook *h)
{
    char *queued =
        h->queued > 0 ? name_queued(h) : mem_strdup(_("the end of p2ptui"));
    char *text = mem_printf(_("download.command is still running for %s "
                              "(process %d), which holds up %s."),
                            path_of(h->running),
                            (int)hook_process_id(h->process), queued);

    free(queued);
    return text;
}

static void on_patience_over(void *core)
{
    struct core *c = core;
    char *text = describe_blocking(c->download_hook);

    c->download_hook->is_blocking = true;
    core_notice(c, NOTICE_WARNING, NULL, NULL, "%s", text);
    core_touch_status(c);
    free(text);
}

void download_hook_add_status(const struct core *c, struct rows *list)
{
    const struct download_hook *h = c->download_hook;

    if (h != NULL && h->is_blocking) {
        status_add(list,
                   (struct status_entry){.kind = STATUS_COMMAND_FAILED,
                                         .key = path_of(h->running),
                                         .cause = DOWNLOAD_HOOK_BLOCKING,
                                         .message = describe_blocking(h)});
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
    timer_start(h->next, 0);
}

/* Only the engine's own front end waits: another may be the program itself. */
void download_hook_wait(struct core *c, const struct command *command)
{
    if (command->request >> COMMAND_FRONT_SHIFT != 0) {
        core_reply(c, command->request, 0, NULL);
        return;
    }
    timer_start(c->download_hook->next, 0);
    task_await(task_new(c, command, &wait_task));
}

void download_hook_set_program(struct core *c, const char *program)
{
    free(c->download_hook->program);
    c->download_hook->program = spelling_path(program != NULL ? program : "");
    if (c->download_hook->program[0] == '\0') {
        drop_queue(c, _("the setting was removed"));
    }
}

static void abandon_runs(struct download_hook *h)
{
    clear_queue(h);
    hook_process_free(h->process);
    h->process = NULL;
    run_free(h->running);
    h->running = NULL;
}

void download_hook_stop(struct core *c)
{
    uint8_t *paths = NULL;

    abandon_runs(c->download_hook);
    if (profiledb_get(profile_db(c->profile), PROFILEDB_META, queue_key,
                      strlen(queue_key), &paths, NULL) == 0 &&
        paths[0] != '\0') {
        keep_note(c, "dropped",
                  mem_printf(_("p2ptui stopped before download.command had "
                               "finished for %s. It is not run again."),
                             (char *)paths));
        store_queue(c);
    }
    free(paths);
}

void download_hook_open(struct core *c, const char *program)
{
    c->download_hook = mem_calloc(1, sizeof *c->download_hook);
    c->download_hook->next = timer_new(c->loop, advance, c);
    c->download_hook->patience = timer_new(c->loop, on_patience_over, c);
    STAILQ_INIT(&c->download_hook->queue);
    download_hook_stop(c); /* reports what a kill has dropped */
    download_hook_set_program(c, program);
}

void download_hook_close(struct core *c)
{
    struct download_hook *h = c->download_hook;

    abandon_runs(h);
    timer_free(h->next);
    timer_free(h->patience);
    free(h->program);
    free(h);
}
