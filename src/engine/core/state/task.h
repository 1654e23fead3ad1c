/* SPDX-License-Identifier: MIT */
/* task: the life of a command, from its arrival to its one answer.
 *
 * A handler that must wait keeps its state in a struct that begins with a
 * struct task. It creates the struct with task_new(), and ends it with
 * task_end(), or with task_free() when it has passed the command on. In
 * between, the task waits for one thing at a time:
 *
 *   a worker     task_read() or task_write()
 *   some time    task_sleep()
 *   a callback   of any other module; the callback begins with task_resume()
 *
 * The command's row in handlers.c says what the command needs. When one of
 * those things goes, tasks_end() stops the task, and so does a cancel. A
 * stopped task runs no further step, so no handler tests for a stop itself.
 * HACKING has a complete example.
 *
 * These rules hold:
 *
 * - The front end gets exactly one answer. A stopped task is answered at once,
 *   unless a worker is changing files for it: then the answer follows the last
 *   change.
 * - A task is not freed while a callback or a worker has its address. It may
 *   therefore outlive its answer.
 * - Downloads and checks outlive their commands, so they are no tasks.
 *   They take a command over with task_own(), and then decide themselves
 *   what ends it. A task lends its command to a login in the same way.
 */
#ifndef P2P_ENGINE_TASK_H
#define P2P_ENGINE_TASK_H

#include <stdatomic.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/disk.h"
#include "trust/listing.h"
#include "util/err.h"

enum task_need {
    TASK_ENGINE = 1, /* every command needs it; lost at `quit` */
    TASK_LOGIN = 2,  /* the user stays logged in */
    TASK_FRONT = 4,  /* the requesting shell is attached (not for a TUI) */
    /* The remaining needs apply once the task has set its `item`. Until then,
     * the lookup of the item reports their loss with its own messages. */
    TASK_GROUP = 8,    /* the user stays in the item's group */
    TASK_ITEM = 16,    /* the item is not withdrawn */
    TASK_FILES = 32,   /* its local copy is not removed or forgotten */
    TASK_VERSION = 64, /* no new version of the item is shared */
};

typedef void task_fn(void *task);

struct task_type {
    size_t size;    /* of the struct that begins with the task */
    task_fn *clear; /* frees that struct's other members; may be NULL */
    /* Lets a task customize the answer to a stop; may be NULL. It either
     * answers and returns true, or adjusts `verdict` or `note`. */
    bool (*on_stop)(void *task);
};

/* For a command that needs no state beyond its arguments. */
extern const struct task_type task_stateless;

struct task {
    struct core *core;
    struct command *command; /* a copy, which the handler may change */

    /* The handler sets these. */
    struct listing item;          /* the item it works on; zeros: none yet */
    const struct listing *source; /* a second item under TASK_ITEM, or NULL */
    struct glimpse *glimpse;      /* its running preview fetch, or NULL */
    /* A string constant for the answer to a stop, saying what continues
     * anyway. */
    const char *note;
    /* From the command's row in handlers.c. A later step may clear bits. */
    unsigned needs;

    /* The handler may read these. A worker may read only `is_stopped`. */
    atomic_bool is_stopped;
    enum task_need lost; /* a cancel counts as TASK_FRONT */
    struct err verdict;  /* the answer to the stop */
    struct timer *timer; /* NULL until it is first set */
    bool is_committed;

    /* Private. */
    const struct task_type *type;
    LIST_ENTRY(task) link;
    task_fn *on_worked, *on_timer;
    bool is_writing, is_recallable;
};

/* ---- For handlers -------------------------------------------------------- */

/* Returns the new struct, whose other members are zero. */
void *task_new(struct core *c, const struct command *command,
               const struct task_type *type);

/* Answer the command, and free the task. The content of `rows` is moved into
 * the answer. Both `text` and `rows` may point into the task. */
void task_end(struct task *t, int code, const char *text);
void task_end_rows(struct task *t, struct rows *rows);
void task_end_with(struct task *t, int code, const char *text,
                   struct rows *rows);
void task_end_event(struct task *t, struct event *reply); /* takes `reply` */

/* Free the task, because somebody else answers its command. */
void task_free(struct task *t);

/* Continue after a callback. If the task was stopped, or `code` is an error,
 * this ends the task and returns false. */
bool task_resume(struct task *t, int code, const char *text);

/* The next four calls may free the task, so each is the last of its step. */

/* Run `work` on a worker, and then `done` unless the task was stopped. Work
 * that changes the user's files needs task_write(). */
void task_read(struct task *t, enum disk_class class, task_fn *work,
               task_fn *done);
void task_write(struct task *t, enum disk_class class, task_fn *work,
                task_fn *done);

/* Run `next` after `ms` milliseconds. A second call replaces the first. */
void task_sleep(struct task *t, int64_t ms, task_fn *next);

/* Declare that the task waits for a callback which its `clear` cancels, so that
 * a stop can end the task at once. Without this call, a stopped task would go
 * on fetching until the callback comes. */
void task_await(struct task *t);

/* Run `alarm` after `ms` milliseconds, while the task waits for a callback. */
void task_set_alarm(struct task *t, int64_t ms, task_fn *alarm);

/* From here on the task runs to its end, unless the engine ends first. A cancel
 * is answered at once with `note`, or without one by the task's result. The
 * worker of task_write() calls this when it has made its change. */
void task_commit(struct task *t, const char *note);

/* Returns the next task of this type (NULL: any type) after `t`, or the first
 * if `t` is NULL. Returns NULL after the last. */
void *tasks_next(const struct core *c, const struct task_type *type,
                 const struct task *t);

/* ---- For those who take a command over ------------------------------------
 * These ignore a request that has been answered. */

/* Take over the command: from now on a cancel calls `cancel`, which must make
 * sure that it is answered promptly. An owner that passes the command on calls
 * task_disown(). */
void task_own(struct core *c, uint64_t request, void (*cancel)(void *owner),
              void *owner);
void task_disown(struct core *c, uint64_t request, const void *owner);

/* Name the work that goes on if the command is canceled: the constant
 * "download", "serve" or "check". The answer has it as the field "continues".
 */
void task_set_sequel(struct core *c, uint64_t request, const char *work);

/* Send a notice that says what the command is waiting for, at most once per
 * command. Frees `text`. */
void task_tell_wait(struct core *c, uint64_t request, char *text);

/* Set the text for the answer, used if that is a success without its own
 * text. */
void task_set_text(struct core *c, uint64_t request, const char *text);
const char *task_text(const struct core *c, uint64_t request);

/* Like core_warn(), but only if the command succeeds, just before its answer.
 * `word` must be static. */
void task_warn_on_success(struct core *c, uint64_t request, const char *word,
                          const char *group, const char *text);

/* ---- For the engine ------------------------------------------------------ */

void tasks_open(struct core *c);
void tasks_close(struct core *c); /* after everything that calls back */

/* Register a command that has arrived. `needs` has bits of enum task_need. */
void tasks_admit(struct core *c, uint64_t request, unsigned needs);

/* Cancel a command. Returns false if it has been answered already. */
bool tasks_cancel(struct core *c, uint64_t request);

/* Identifies something that tasks may need and that has been lost. */
struct task_scope {
    enum task_need need;
    uint64_t request;  /* TASK_FRONT: any request of that front end */
    const char *group; /* TASK_GROUP */
    /* For TASK_ITEM and the later needs: any version of the item. */
    const struct listing *item;
};

/* Stop every task that needs `gone`. Returns false if there was none. */
bool tasks_end(struct core *c, struct task_scope gone);

/* A front end detaches with the command `request`. Stop the tasks that need it,
 * and answer `request` after them, so that the front end gets their answers. */
void tasks_leave(struct core *c, uint64_t request);

/* Whether a command is leaving or deleting the group. */
bool tasks_are_leaving(const struct core *c, const char *group);

#endif /* P2P_ENGINE_TASK_H */
