/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/status/statusalert.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>

#include "engine/core/state/core.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "msgq/status.h"
#include "net/loop.h"
#include "util/buf.h"
#include "util/child.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/jsonout.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"

enum {
    RUNNING_MAX = 16, /* further alerts wait */
    LIMIT_S = 60,
    REAP_MS = 500,
    INPUT_MAX = 1 << 20,
};

/* In the table meta: the program, a newline, and why it has failed. */
static const char failure_key[] = "failed alert";

struct alert_process {
    pid_t pid;
    int64_t began_ms;
};

struct statusalert {
    struct core *core;
    char *program;
    bool was_found; /* it was executable since it was set */
    char *failure;  /* of the last alert, or NULL */
    int64_t failed_ms;
    struct alert_process running[RUNNING_MAX];
    size_t count;
    struct timer *timer;
};

static void forget_failure(struct statusalert *a)
{
    if (a->failure != NULL) {
        mem_set_string(&a->failure, NULL);
        profiledb_delete(profile_db(a->core->profile), PROFILEDB_META,
                         failure_key, strlen(failure_key));
    }
}

static void complain(struct statusalert *a, const char *why)
{
    char *value = mem_printf("%s\n%s", a->program, why);

    core_notice(a->core, NOTICE_WARNING, NULL, NULL,
                _("The alert of status.command has failed: %s"), why);
    mem_set_string(&a->failure, why);
    a->failed_ms = loop_now_ms(a->core->loop);
    profiledb_put(profile_db(a->core->profile), PROFILEDB_META, failure_key,
                  strlen(failure_key), value, strlen(value));
    core_touch_status(a->core);
    free(value);
}

static void on_timer(void *arg)
{
    struct statusalert *a = arg;

    for (size_t i = a->count; i-- > 0;) {
        struct alert_process *p = &a->running[i];
        int status = 0;

        if (waitpid(p->pid, &status, WNOHANG) != 0) {
            if (status == 0 && p->began_ms > a->failed_ms) {
                forget_failure(a);
            }
            *p = a->running[--a->count];
            core_touch_status(a->core);
        } else if (loop_now_ms(a->core->loop) - p->began_ms > LIMIT_S * 1000) {
            (void)kill(-p->pid, SIGKILL);
        }
        if (status != 0 && a->program != NULL) {
            char *why =
                WIFEXITED(status)
                    ? mem_printf(_("it ended with status %d"),
                                 WEXITSTATUS(status))
                    : mem_printf(_("it was killed; it may take %d seconds"),
                                 LIMIT_S);

            complain(a, why);
            free(why);
        }
    }
    if (a->count > 0) {
        timer_start(a->timer, REAP_MS);
    }
}

static bool start(struct statusalert *a, struct row_status entry, bool has_come)
{
    char *safe = text_safe_string(entry.message);
    char *sentence = has_come ? mem_strdup(safe)
                              : mem_printf(_("Ended or dismissed: %s"), safe);
    char *argument = mem_printf("p2ptui: %s", sentence);
    struct alert_process *p = &a->running[a->count];
    struct jsonout j;
    struct buf input;
    int rv;

    entry.is_problem = has_come;
    buf_init(&input, INPUT_MAX);
    jsonout_init(&j, &input);
    status_json(&j, &entry);
    rv = buf_append(&input, "\n", 2);
    rv = rv < 0 ? rv
                : child_start_with_input(
                      &p->pid, (const char *[]){a->program, argument, NULL},
                      (const char *)buf_head(&input));
    if (rv == 0) {
        p->began_ms = loop_now_ms(a->core->loop);
        a->count++;
        timer_start(a->timer, REAP_MS);
    } else if (!text_equal(a->failure, _(err_file_text(rv)))) {
        complain(a, _(err_file_text(rv)));
    }
    buf_close(&input);
    free(argument);
    free(sentence);
    free(safe);
    return rv == 0;
}

void statusalert_run(struct statusalert *a, struct rows *list)
{
    for (size_t i = 0; i < list->count && a->count < RUNNING_MAX; i++) {
        struct row_status *entry = &list->status[i];
        const bool stands = entry->is_problem && status_is_shown(entry, NULL);

        if (a->program != NULL && stands != entry->is_alerted &&
            !start(a, *entry, stands)) {
            continue;
        }
        entry->is_alerted = stands && (a->program != NULL || entry->is_alerted);
    }
}

void statusalert_add(struct statusalert *a, struct rows *list)
{
    const char *why = a->failure;

    if (a->program != NULL && !a->was_found) {
        a->was_found = child_is_executable(a->program);
        if (!a->was_found) {
            why = _("there is no such program, or it is not executable");
        }
    }
    if (why != NULL) {
        status_add(list,
                   (struct status_entry){
                       .kind = STATUS_ALERT_FAILED,
                       .key = a->program,
                       .message = mem_printf(_("The alert program %s "
                                               "(status.command) fails: %s."),
                                             a->program, why)});
    }
}

static void load_failure(struct statusalert *a)
{
    uint8_t *value = NULL;
    char *why;

    mem_set_string(&a->failure, NULL);
    if (profiledb_get(profile_db(a->core->profile), PROFILEDB_META, failure_key,
                      strlen(failure_key), &value, NULL) == 0 &&
        (why = strrchr((char *)value, '\n')) != NULL) {
        *why++ = '\0';
        a->failure = mem_strdup(why);
        if (!text_equal((char *)value, a->program)) {
            forget_failure(a);
        }
    }
    free(value);
}

void statusalert_set_program(struct statusalert *a, const char *program)
{
    free(a->program);
    a->program =
        program != NULL && program[0] != '\0' ? spelling_path(program) : NULL;
    a->was_found = false;
    load_failure(a);
    core_touch_status(a->core);
}

struct statusalert *statusalert_new(struct core *c)
{
    struct statusalert *a = mem_alloc(sizeof *a);

    *a = (struct statusalert){.core = c,
                              .timer = timer_new(c->loop, on_timer, a)};
    return a;
}

void statusalert_free(struct statusalert *a)
{
    timer_free(a->timer);
    free(a->program);
    free(a->failure);
    free(a);
}
