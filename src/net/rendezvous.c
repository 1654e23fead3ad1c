/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "net/rendezvous.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>
#include <unistd.h>

#include "net/dial.h"
#include "net/knock.h"
#include "net/loop.h"
#include "net/opening.h"
#include "net/relay.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"

struct rendezvous_ticket {
    TAILQ_ENTRY(rendezvous_ticket) next;
    struct rendezvous *owner;
    char user_id[RELAY_ID];
    struct opening first; /* the knock that waits, */
    int fd;               /* or -1 */
    struct timer *limit;
};

struct rendezvous_test {
    LIST_ENTRY(rendezvous_test) next;
    struct rendezvous *owner;
    struct opening opening;
    struct dial *dial;
};

struct rendezvous {
    struct loop *loop;
    struct relay *relay;
    struct map *tickets;
    TAILQ_HEAD(, rendezvous_ticket) by_age;
    LIST_HEAD(, rendezvous_test) tests;
    unsigned test_count;
    uint64_t meetings;
};

static void end_ticket(void *arg)
{
    struct rendezvous_ticket *t = arg;

    (void)map_remove_text(t->owner->tickets, t->first.ticket);
    TAILQ_REMOVE(&t->owner->by_age, t, next);
    fd_close(t->fd);
    timer_free(t->limit);
    free(t);
}

static void make_room(struct rendezvous *r, const char *user_id)
{
    struct rendezvous_ticket *t, *own = NULL;
    unsigned count = 0;

    TAILQ_FOREACH(t, &r->by_age, next)
    {
        if (strcmp(t->user_id, user_id) == 0 && count++ == 0) {
            own = t;
        }
    }
    end_ticket(count >= RENDEZVOUS_FEW ? own : TAILQ_FIRST(&r->by_age));
}

bool rendezvous_expect(struct rendezvous *r, const char *ticket,
                       const char *user_id)
{
    struct rendezvous_ticket *t;

    if (map_get_text(r->tickets, ticket) != NULL) {
        return false;
    }
    if (map_count(r->tickets) == RENDEZVOUS_TICKETS) {
        make_room(r, user_id);
    }
    t = mem_calloc(1, sizeof(*t));
    t->owner = r;
    t->fd = -1;
    snprintf(t->user_id, sizeof(t->user_id), "%s", user_id);
    memcpy(t->first.ticket, ticket, OPENING_TOKEN);
    t->limit = timer_new(r->loop, end_ticket, t);
    timer_start(t->limit, RENDEZVOUS_TICKET_MS);
    (void)map_put_text(r->tickets, ticket, t);
    TAILQ_INSERT_TAIL(&r->by_age, t, next);
    return true;
}

static void take_knock(struct rendezvous *r, int fd, const struct opening *o)
{
    struct rendezvous_ticket *t = map_get_text(r->tickets, o->ticket);

    if (t != NULL && t->fd < 0) {
        t->first = *o;
        t->fd = fd;
        return;
    }
    if (t != NULL && t->first.kind != o->kind) {
        knock_say_go(t->fd, fd, o);
        knock_say_go(fd, t->fd, &t->first);
        r->meetings++;
        end_ticket(t);
    }
    close(fd);
}

void rendezvous_take(struct rendezvous *r, int fd, const struct opening *o)
{
    if (o->kind == OPENING_RELAY) {
        relay_take(r->relay, fd, o);
    } else if (o->kind == OPENING_ASK || o->kind == OPENING_GIVE) {
        take_knock(r, fd, o);
    } else {
        close(fd);
    }
}

static void on_tested(void *arg, int fd, const char *why)
{
    struct rendezvous_test *t = arg;

    (void)why;
    if (fd >= 0) {
        (void)opening_send(fd, &t->opening);
        close(fd);
    }
    LIST_REMOVE(t, next);
    t->owner->test_count--;
    free(t);
}

bool rendezvous_test(struct rendezvous *r, const char *host, uint16_t port,
                     const char *ticket)
{
    struct rendezvous_test *t;

    if (r->test_count == RENDEZVOUS_TESTS) {
        return false;
    }
    t = mem_calloc(1, sizeof(*t));
    t->owner = r;
    t->opening.kind = OPENING_TEST;
    memcpy(t->opening.ticket, ticket, OPENING_TOKEN);
    t->dial = dial_start(r->loop, host, port, NULL, on_tested, t);
    LIST_INSERT_HEAD(&r->tests, t, next);
    r->test_count++;
    return true;
}

struct rendezvous *rendezvous_new(struct loop *l, unsigned links_max,
                                  void (*on_links)(void *arg), void *arg)
{
    struct rendezvous *r = mem_calloc(1, sizeof(*r));

    r->loop = l;
    r->relay = relay_new(l, links_max, on_links, arg);
    r->tickets = map_new();
    TAILQ_INIT(&r->by_age);
    return r;
}

void rendezvous_free(struct rendezvous *r)
{
    struct rendezvous_test *t, *next;

    if (r == NULL) {
        return;
    }
    while (map_count(r->tickets) > 0) {
        end_ticket(TAILQ_FIRST(&r->by_age));
    }
    for (t = LIST_FIRST(&r->tests); t != NULL; t = next) {
        next = LIST_NEXT(t, next);
        dial_cancel(t->dial);
        free(t);
    }
    relay_free(r->relay);
    map_free(r->tickets, NULL);
    free(r);
}

struct relay *rendezvous_relay(const struct rendezvous *r)
{
    return r->relay;
}

uint64_t rendezvous_meetings(const struct rendezvous *r)
{
    return r->meetings;
}
