/* SPDX-License-Identifier: MIT */
/* Each command has an entry here until its answer is sent. The entry points to
 * the task or the owner that has the command now. A task finds its entry by the
 * request number, since either of the two may end first. task.h has the rules.
 */
#include "config.h"

#include "engine/core/state/task.h"

#include <stdlib.h>
#include <string.h>

#include "net/loop.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

struct task_warning {
    struct task_warning *next;
    const char *word;
    char *group, *text;
};

struct task_entry {
    uint64_t request;
    unsigned needs;
    struct task *task;           /* or NULL */
    void (*cancel)(void *owner); /* NULL: it has no owner */
    void *owner;
    char *text;
    struct task_warning *warnings; /* for a successful answer */
    const char *sequel;
    uint64_t detach; /* a command to answer after this one, or 0 */
    bool is_canceled, has_told_wait;
    bool is_done;      /* its answer waits for the profile's disk */
    bool is_abandoned; /* it was answered before its work ended */
};

struct tasks {
    struct map *entries; /* request -> struct task_entry */
    LIST_HEAD(, task) list;
};

const struct task_type task_stateless = {.size = sizeof(struct task)};

static struct task_entry *find(const struct core *c, uint64_t request)
{
    return map_get(c->tasks->entries, &request, sizeof request);
}

static void drop_entry(void *entry)
{
    struct task_entry *k = entry;

    if (k == NULL) {
        return;
    }
    while (k->warnings != NULL) {
        struct task_warning *w = k->warnings;

        k->warnings = w->next;
        free(w->group);
        free(w->text);
        free(w);
    }
    free(k->text);
    free(k);
}

static bool is_same_front(uint64_t a, uint64_t b)
{
    return a >> COMMAND_FRONT_SHIFT == b >> COMMAND_FRONT_SHIFT;
}

/* ---- Answers ------------------------------------------------------------- */

static void send_reply(struct core *c, const struct task_entry *k,
                       struct event *e)
{
    if (k != NULL && k->is_canceled && k->sequel != NULL &&
        e->code == P2P_ECANCELED && rows_value(&e->rows, "paused") == NULL) {
        if (e->rows.kind == ROWS_NONE) {
            rows_init(&e->rows, ROWS_FIELDS);
        }
        core_add_field(&e->rows, "continues", "", k->sequel);
    }
    if (e->code < 0) { /* not its text, which may quote a mistyped secret */
        log_trace("engine", "request %llx fails: %s",
                  (unsigned long long)e->request, err_text(e->code));
    }
    log_trace("engine", "answer %llx", (unsigned long long)e->request);
    core_deliver(c, e);
}

/* Answer the leave of a front end, unless a canceled command must go first. */
static void answer_detach(struct core *c, uint64_t request)
{
    struct task_entry *k;
    size_t cursor = 0;

    while ((k = map_next(c->tasks->entries, &cursor, NULL, NULL)) != NULL) {
        if (is_same_front(k->request, request) && k->request != request &&
            k->detach == 0 && (k->is_canceled || k->is_done) &&
            !k->is_abandoned) {
            k->detach = request;
            return;
        }
    }
    core_reply(c, request, 0, NULL);
}

/* Every answer passes here, and a second time if commit_wait.c has held it. */
static void post_reply(struct core *c, struct event *e)
{
    struct task_entry *k = find(c, e->request);

    if (k != NULL && !k->is_done) {
        k->is_done = true;
        if (e->code == 0 && e->text == NULL) {
            e->text = mem_strdup(k->text);
        }
        for (const struct task_warning *w = k->warnings;
             w != NULL && e->code == 0; w = w->next) {
            core_warn(c, e->request, w->word, w->group, "%s", w->text);
        }
    }
    if (c->hold_reply != NULL && c->hold_reply(c, e)) {
        return;
    }
    (void)map_remove(c->tasks->entries, &e->request, sizeof e->request);
    if (k != NULL && k->is_abandoned) {
        event_free(e);
    } else {
        send_reply(c, k, e);
    }
    if (k != NULL && k->detach != 0) {
        answer_detach(c, k->detach);
    }
    drop_entry(k);
}

/* Answer now, and drop the answer that the command's work gives later. */
static void abandon(struct core *c, struct task_entry *k, int code,
                    const char *text, const char *note)
{
    struct event *e;

    if (k == NULL || k->is_abandoned) {
        return;
    }
    e = event_new(EVENT_REPLY);
    e->request = k->request;
    e->code = code;
    if (note != NULL) {
        e->text = mem_printf("%s; %s", text, note);
        rows_init(&e->rows, ROWS_FIELDS);
        core_add_field(&e->rows, "reason", _("Why"), note);
    } else {
        e->text = mem_strdup(text);
    }
    k->is_abandoned = true;
    send_reply(c, k, e);
}

/* ---- Stopping ------------------------------------------------------------ */

/* Only the first reason counts. */
static void set_verdict(struct task *t, enum task_need lost)
{
    static const struct {
        enum task_need lost;
        int code;
        const char *text;
    } verdicts[] = {
        {TASK_ENGINE, P2P_ECANCELED, N_("p2ptui is stopping")},
        {TASK_LOGIN, P2P_ENOTLOGIN, N_("not logged in")},
        {TASK_FRONT, P2P_ECANCELED, N_("canceled")},
        {TASK_GROUP, P2P_EACCES, N_("you are not in its group")},
        {TASK_ITEM, P2P_ENOENT, N_("it was withdrawn from its group")},
        {TASK_FILES, P2P_ECANCELED,
         N_("its files were replaced or removed meanwhile")},
        {TASK_VERSION, P2P_ECANCELED,
         N_("canceled, since it was shared again")},
    };

    for (size_t i = 0; i < sizeof verdicts / sizeof *verdicts; i++) {
        if (verdicts[i].lost == lost &&
            !atomic_exchange(&t->is_stopped, true)) {
            t->lost = lost;
            (void)err_set(&t->verdict, verdicts[i].code, "%s",
                          _(verdicts[i].text));
        }
    }
}

static bool must_end(struct task *t)
{
    if (t->core->is_stopping) {
        set_verdict(t, TASK_ENGINE);
        return true;
    }
    return t->verdict.code != 0 && !t->is_committed;
}

static void answer_stop(struct task *t)
{
    abandon(t->core, find(t->core, t->command->request), t->verdict.code,
            t->verdict.text, t->note);
}

/* Act on the verdict, as far as the present wait of the task allows. */
static void stop(struct task *t)
{
    if (t->is_writing ||
        (!t->is_committed && t->type->on_stop != NULL && t->type->on_stop(t))) {
        return;
    }
    if (t->is_recallable && must_end(t)) {
        task_end(t, t->verdict.code, t->verdict.text);
    } else if (!t->is_committed || t->note != NULL) {
        answer_stop(t);
    }
}

static void interrupt(struct task_entry *k, enum task_need lost)
{
    k->is_canceled = true;
    if (k->task != NULL) {
        set_verdict(k->task, lost);
    }
    if (k->cancel != NULL) {
        k->cancel(k->owner);
    } else if (k->task != NULL) {
        stop(k->task);
    }
}

bool tasks_cancel(struct core *c, uint64_t request)
{
    struct task_entry *k = find(c, request);

    if (k == NULL || k->is_done || k->is_abandoned) {
        return false;
    }
    if (k->task == NULL && k->cancel == NULL) {
        /* Nothing can stop its work. */
        k->is_canceled = true;
        abandon(c, k, P2P_ECANCELED, _("canceled"),
                k->sequel == NULL ? _("the command may still be carried out")
                                  : NULL);
    } else {
        interrupt(k, TASK_FRONT);
    }
    return true;
}

static bool is_same_item(const struct listing *a, const struct listing *b)
{
    return a != NULL && strcmp(a->group, b->group) == 0 &&
           strcmp(a->by, b->by) == 0 && strcmp(a->name, b->name) == 0;
}

static bool has_lost(const struct task_entry *k, const struct task_scope *gone)
{
    const struct task *t = k->task;

    if (k->is_done || gone->need == TASK_ENGINE) {
        return !k->is_done;
    }
    /* While the task writes, `is_committed` belongs to its worker. */
    if (t == NULL || k->cancel != NULL || k->is_canceled ||
        (t->needs & gone->need) == 0 || (!t->is_writing && t->is_committed)) {
        return false;
    }
    switch (gone->need) {
    case TASK_LOGIN:
        return true;
    case TASK_FRONT:
        return is_same_front(k->request, gone->request);
    case TASK_GROUP:
        return t->item.name[0] != '\0' &&
               text_equal(t->command->group, gone->group);
    default:
        return is_same_item(&t->item, gone->item) ||
               (gone->need == TASK_ITEM && is_same_item(t->source, gone->item));
    }
}

bool tasks_end(struct core *c, struct task_scope gone)
{
    struct task_entry *k;
    size_t cursor = 0, count = 0;
    uint64_t *requests;

    if (LIST_EMPTY(&c->tasks->list) && gone.need != TASK_ENGINE) {
        return false;
    }
    /* The end of one command may end others, so each is looked up anew. */
    requests = mem_calloc(map_count(c->tasks->entries) + 1, sizeof *requests);
    while ((k = map_next(c->tasks->entries, &cursor, NULL, NULL)) != NULL) {
        if (has_lost(k, &gone)) {
            requests[count++] = k->request;
        }
    }
    for (size_t i = 0; i < count; i++) {
        k = find(c, requests[i]);
        if (k != NULL && !k->is_done) {
            interrupt(k, gone.need);
        }
    }
    free(requests);
    return count > 0;
}

void tasks_leave(struct core *c, uint64_t request)
{
    tasks_end(c, (struct task_scope){.need = TASK_FRONT, .request = request});
    answer_detach(c, request);
}

/* ---- The life of a task -------------------------------------------------- */

void *task_new(struct core *c, const struct command *command,
               const struct task_type *type)
{
    struct task *t = mem_calloc(1, type->size);
    struct task_entry *k = find(c, command->request);

    t->core = c;
    t->command = command_copy(command);
    t->type = type;
    LIST_INSERT_HEAD(&c->tasks->list, t, link);
    if (k != NULL) {
        k->task = t;
        t->needs = k->needs;
        if (k->is_canceled) {
            set_verdict(t, TASK_FRONT);
        }
    }
    return t;
}

static void release(struct task *t)
{
    timer_free(t->timer);
    command_free(t->command);
    mem_wipe(t, t->type->size); /* it may hold an invitation */
    free(t);
}

void task_free(struct task *t)
{
    struct task_entry *k = find(t->core, t->command->request);

    if (k != NULL && k->task == t) {
        k->task = NULL;
    }
    LIST_REMOVE(t, link);
    if (t->type->clear != NULL) {
        t->type->clear(t);
    }
    release(t);
}

/* The task goes first, so that its locks are free when the answer arrives. */
void task_end(struct task *t, int code, const char *text)
{
    struct core *c = t->core;
    const uint64_t request = t->command->request;
    char *copy = mem_strdup(text);

    task_free(t);
    core_reply(c, request, code, copy);
    free(copy);
}

void task_end_event(struct task *t, struct event *reply)
{
    struct core *c = t->core;

    reply->request = t->command->request;
    task_free(t);
    core_warn_if_old(c, reply->request, reply->rows.kind);
    core_post(c, reply);
}

void task_end_with(struct task *t, int code, const char *text,
                   struct rows *rows)
{
    struct event *e = event_new(EVENT_REPLY);

    e->code = code;
    e->text = mem_strdup(text);
    e->rows = *rows;
    rows_init(rows, ROWS_NONE);
    task_end_event(t, e);
}

void task_end_rows(struct task *t, struct rows *rows)
{
    task_end_with(t, 0, NULL, rows);
}

void task_commit(struct task *t, const char *note)
{
    t->is_committed = true;
    t->note = note;
}

void *tasks_next(const struct core *c, const struct task_type *type,
                 const struct task *t)
{
    struct task *next =
        t != NULL ? LIST_NEXT(t, link) : LIST_FIRST(&c->tasks->list);

    while (next != NULL && type != NULL && next->type != type) {
        next = LIST_NEXT(next, link);
    }
    return next;
}

/* ---- Waiting ------------------------------------------------------------- */

bool task_resume(struct task *t, int code, const char *text)
{
    t->is_recallable = false;
    if (must_end(t)) {
        code = t->verdict.code;
        text = t->verdict.text;
    }
    if (code != 0) {
        task_end(t, code, text);
    }
    return code == 0;
}

void task_await(struct task *t)
{
    t->is_recallable = true;
    if (must_end(t) || t->verdict.code != 0) {
        stop(t);
    }
}

/* A change that was made is reported, even while the engine stops. */
static void on_worked(void *task)
{
    struct task *t = task;
    const bool has_changed = t->is_writing && t->is_committed;
    task_fn *done = t->on_worked;

    if (t->is_writing && !has_changed && t->note != NULL && must_end(t)) {
        answer_stop(t);
    }
    t->on_worked = NULL;
    t->is_writing = false;
    if (has_changed || task_resume(t, 0, NULL)) {
        done(t);
    }
}

void task_read(struct task *t, enum disk_class class, task_fn *work,
               task_fn *done)
{
    if (task_resume(t, 0, NULL)) {
        t->on_worked = done;
        disk_submit(t->core->port, &(struct disk_job){.work = work,
                                                      .done = on_worked,
                                                      .arg = t,
                                                      .class = class});
    }
}

void task_write(struct task *t, enum disk_class class, task_fn *work,
                task_fn *done)
{
    t->is_writing = true;
    task_read(t, class, work, done);
}

static void on_timer(void *task)
{
    struct task *t = task;

    t->is_recallable = false;
    t->on_timer(t);
}

void task_set_alarm(struct task *t, int64_t ms, task_fn *alarm)
{
    if (t->timer == NULL) {
        t->timer = timer_new(t->core->loop, on_timer, t);
    }
    t->on_timer = alarm;
    timer_start(t->timer, ms);
}

void task_sleep(struct task *t, int64_t ms, task_fn *next)
{
    task_set_alarm(t, ms, next);
    task_await(t);
}

/* ---- Owners -------------------------------------------------------------- */

void task_own(struct core *c, uint64_t request, void (*cancel)(void *owner),
              void *owner)
{
    struct task_entry *k = find(c, request);

    if (k != NULL) {
        k->cancel = cancel;
        k->owner = owner;
    }
}

void task_disown(struct core *c, uint64_t request, const void *owner)
{
    const struct task_entry *k = find(c, request);

    if (k != NULL && k->owner == owner) {
        task_own(c, request, NULL, NULL);
    }
}

void task_set_sequel(struct core *c, uint64_t request, const char *work)
{
    struct task_entry *k = find(c, request);

    if (k != NULL) {
        k->sequel = work;
    }
}

void task_tell_wait(struct core *c, uint64_t request, char *text)
{
    struct task_entry *k = find(c, request);

    if (k != NULL && !k->has_told_wait) {
        struct event *e = event_notice(NOTICE_WARNING);

        k->has_told_wait = true;
        e->request = request;
        e->text = mem_strdup(text);
        core_post(c, e);
    }
    free(text);
}

void task_warn_on_success(struct core *c, uint64_t request, const char *word,
                          const char *group, const char *text)
{
    struct task_entry *k = find(c, request);

    if (k != NULL) {
        const struct task_warning w = {k->warnings, word, mem_strdup(group),
                                       mem_strdup(text)};

        k->warnings = mem_dup(&w, sizeof w);
    }
}

void task_set_text(struct core *c, uint64_t request, const char *text)
{
    struct task_entry *k = find(c, request);

    if (k != NULL) {
        mem_set_string(&k->text, text);
    }
}

const char *task_text(const struct core *c, uint64_t request)
{
    const struct task_entry *k = find(c, request);

    return k != NULL ? k->text : NULL;
}

/* ---- The table ----------------------------------------------------------- */

void tasks_admit(struct core *c, uint64_t request, unsigned needs)
{
    struct task_entry k = {.request = request, .needs = needs};

    if (core_is_of_screen(c, request)) {
        k.needs &= ~(unsigned)TASK_FRONT;
    }
    drop_entry(map_put(c->tasks->entries, &request, sizeof request,
                       mem_dup(&k, sizeof k)));
}

void tasks_open(struct core *c)
{
    c->tasks = mem_calloc(1, sizeof *c->tasks);
    c->tasks->entries = map_new();
    c->post_reply = post_reply;
}

/* A task is left if the stop gave up on a slow disk. If it waited for a worker,
 * its `clear` runs, though most of the engine is gone: a fetch can no longer be
 * ended, and the next start deletes its files. Any other task's `clear` would
 * take a callback back from a module that is freed. */
void tasks_close(struct core *c)
{
    for (struct task *t = LIST_FIRST(&c->tasks->list), *next; t != NULL;
         t = next) {
        next = LIST_NEXT(t, link);
        if (t->on_worked != NULL) {
            t->glimpse = NULL;
            task_free(t);
        } else {
            LIST_REMOVE(t, link);
            release(t);
        }
    }
    map_free(c->tasks->entries, drop_entry);
    free(c->tasks);
}

bool tasks_are_leaving(const struct core *c, const char *group)
{
    const struct task *t = NULL;

    while ((t = tasks_next(c, NULL, t)) != NULL) {
        if (t->command != NULL && text_equal(t->command->group, group) &&
            (t->command->kind == COMMAND_LEAVE_GROUP ||
             t->command->kind == COMMAND_DELETE_GROUP)) {
            return true;
        }
    }
    return false;
}
