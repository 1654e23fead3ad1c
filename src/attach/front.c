/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "attach/front.h"

#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <sys/queue.h>
#include <unistd.h>

#include "attach/backlog.h"
#include "msgq/command.h"
#include "msgq/event.h"
#include "msgq/link.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"

struct front_request {
    TAILQ_ENTRY(front_request) link;
    struct command *command;
};

struct front {
    struct link *link;
    int wake;
    atomic_bool is_gone;
    bool has_quit;
    struct backlog *backlog;
    TAILQ_HEAD(front_requests, front_request) open, again; /* oldest first */
    struct map *numbers;        /* request -> one of `open` */
    struct command *watches[2]; /* the last of each kind */
};

static void wake(void *arg)
{
    const struct front *f = arg;

    eventfd_write(f->wake, 1);
}

struct front *front_new(struct link *link)
{
    struct front *f = mem_calloc(1, sizeof *f);

    f->wake = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    if (f->wake < 0) { /* at the start of the program, as in link_new() */
        perror("eventfd");
        exit(EXIT_FAILURE);
    }
    f->link = link;
    f->backlog = backlog_new(event_drop);
    f->numbers = map_new();
    TAILQ_INIT(&f->open);
    TAILQ_INIT(&f->again);
    link_set_engine_wake(link, wake, f);
    return f;
}

static struct front_request *append(struct front_requests *list,
                                    struct command *c)
{
    struct front_request *r = mem_calloc(1, sizeof *r);

    r->command = c;
    TAILQ_INSERT_TAIL(list, r, link);
    return r;
}

/* NULL gives NULL. */
static struct command *take_out(struct front *f, struct front_requests *list,
                                struct front_request *r)
{
    struct command *c = r != NULL ? r->command : NULL;

    if (r != NULL) {
        map_remove(f->numbers, &c->request, sizeof c->request);
        TAILQ_REMOVE(list, r, link);
        free(r);
    }
    return c;
}

static struct command *shift(struct front *f, struct front_requests *list)
{
    return take_out(f, list, TAILQ_FIRST(list));
}

void front_free(struct front *f)
{
    link_set_engine_wake(f->link, NULL, NULL);
    front_fail_all(f, P2P_ECANCELED, NULL);
    command_free(f->watches[0]);
    command_free(f->watches[1]);
    map_free(f->numbers, NULL);
    backlog_free(f->backlog);
    close(f->wake);
    free(f);
}

void front_go(struct front *f)
{
    atomic_store(&f->is_gone, true);
    wake(f);
}

bool front_is_gone(const struct front *f)
{
    return atomic_load(&f->is_gone);
}

int front_fd(const struct front *f)
{
    return f->wake;
}

bool front_flush(struct front *f)
{
    struct event *e;
    eventfd_t wakes;

    eventfd_read(f->wake, &wakes);
    while ((e = backlog_first(f->backlog)) != NULL && link_post(f->link, e)) {
        backlog_shift(f->backlog);
    }
    return e == NULL;
}

struct command *front_take(struct front *f)
{
    bool is_gone = front_is_gone(f); /* then all that it sent is in the queue */
    struct command *c = shift(f, &f->again);

    c = c != NULL ? c : link_take(f->link);
    if (c == NULL && is_gone && !f->has_quit) {
        c = command_new(COMMAND_QUIT, link_next_request(f->link));
        c->number = COMMAND_ONLY_ME;
    }
    f->has_quit |= c != NULL && c->kind == COMMAND_QUIT;
    return c;
}

void front_post(struct front *f, struct event *e)
{
    if (e->kind == EVENT_REPLY) {
        command_free(take_out(
            f, &f->open, map_get(f->numbers, &e->request, sizeof e->request)));
    }
    if (backlog_first(f->backlog) != NULL || !link_post(f->link, e)) {
        backlog_add(f->backlog, e, e);
    }
}

void front_fail(struct front *f, uint64_t request, int code, const char *text)
{
    struct event *e = event_new(EVENT_REPLY);

    e->request = request;
    e->code = code;
    e->text = mem_strdup(text);
    front_post(f, e);
}

void front_warn(struct front *f, const char *word, char *text)
{
    struct event *e = event_notice(NOTICE_WARNING);

    e->warning = mem_strdup(word);
    e->text = text;
    front_post(f, e);
}

void front_remember(struct front *f, struct command *c)
{
    if (c->kind == COMMAND_WATCH || c->kind == COMMAND_WATCH_TRACKERS) {
        struct command **last = &f->watches[c->kind != COMMAND_WATCH];

        command_free(*last);
        *last = command_copy(c);
    }
    map_put(f->numbers, &c->request, sizeof c->request, append(&f->open, c));
}

void front_repeat(struct front *f, const char *why)
{
    struct front_requests all = TAILQ_HEAD_INITIALIZER(all);
    struct command *c;

    for (size_t i = 0; i < 2; i++) {
        c = f->watches[i];
        f->watches[i] = NULL;
        if (c != NULL && (why != NULL || map_get(f->numbers, &c->request,
                                                 sizeof c->request) == NULL)) {
            append(&all, c);
        } else {
            command_free(c);
        }
    }
    while ((c = shift(f, &f->open)) != NULL) {
        if (why == NULL || command_can_repeat(c->kind)) {
            append(&all, c);
        } else {
            front_fail(f, c->request, P2P_ECLOSED, why);
            command_free(c);
        }
    }
    TAILQ_CONCAT(&all, &f->again, link);
    TAILQ_CONCAT(&f->again, &all, link);
}

bool front_fail_all(struct front *f, int code, const char *why)
{
    struct command *c;
    bool has_any = false;

    TAILQ_CONCAT(&f->open, &f->again, link);
    while ((c = shift(f, &f->open)) != NULL) {
        front_fail(f, c->request, code, why);
        command_free(c);
        has_any = true;
    }
    return has_any;
}
