/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/status/statusalert.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/hook/hook_process.h"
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
    INPUT_MAX = 1 << 20,
};

/* In the table meta: the program, a newline, and why it has failed. */
static const char failure_key[] = "failed alert";

struct alert_process {
    struct statusalert *alert;
    struct hook_process *process; /* NULL: the slot is free */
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

static void on_end(void *process, const char *failure)
{
    struct alert_process *p = process;
    struct statusalert *a = p->alert;

    p->process = NULL;
    a->count--;
    if (failure == NULL && p->began_ms > a->failed_ms) {
        forget_failure(a);
    } else if (failure != NULL && a->program != NULL) {
        complain(a, failure);
    }
    core_touch_status(a->core);
}

static bool start(struct statusalert *a, struct row_status entry, bool has_come)
{
    char *safe = text_safe_string(entry.message);
    char *sentence = has_come ? mem_strdup(safe)
                              : mem_printf(_("Ended or dismissed: %s"), safe);
    char *argument = mem_printf("p2ptui: %s", sentence);
    struct alert_process *p = a->running;
    struct err e = {0};
    struct jsonout j;
    struct buf input;
    int rv;

    entry.is_problem = has_come;
    buf_init(&input, INPUT_MAX);
    jsonout_init(&j, &input);
    status_json(&j, &entry);
    rv = buf_append(&input, "\n", 2);
    while (p->process != NULL) {
        p++;
    }
    *p = (struct alert_process){a, NULL, loop_now_ms(a->core->loop)};
    if (rv < 0) {
        err_set(&e, rv, "%s", _(err_text(rv)));
    } else {
        p->process = hook_process_start(
            a->core->loop,
            &(struct hook_setup){
                .setting = "status.command",
                .argv = (const char *[]){a->program, argument, NULL},
                .input = (const char *)buf_head(&input),
                .limit_s = LIMIT_S,
                .on_end = on_end,
                .arg = p},
            &e);
    }
    if (p->process != NULL) {
        a->count++;
    } else if (!text_equal(a->failure, e.text)) {
        complain(a, e.text);
    }
    buf_close(&input);
    free(argument);
    free(sentence);
    free(safe);
    return p->process != NULL;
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

    *a = (struct statusalert){.core = c};
    return a;
}

void statusalert_free(struct statusalert *a)
{
    for (size_t i = 0; i < RUNNING_MAX; i++) {
        hook_process_free(a->running[i].process);
    }
    free(a->program);
    free(a->failure);
    free(a);
}
