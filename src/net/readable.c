/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "net/readable.h"

#include <stdlib.h>

#include <uv.h>

#include "net/watch.h"
#include "util/mem.h"

struct readable {
    struct watch *watch;
    int events;
    void (*cb)(void *arg);
    void *arg;
};

static void on_event(void *arg, int events)
{
    struct readable *r = arg;

    if (events == WATCH_BROKEN || (events & r->events)) {
        r->cb(r->arg);
    }
}

static int start(struct loop *l, int fd, int events, void (*cb)(void *arg),
                 void *arg, struct readable **out)
{
    struct readable *r = mem_calloc(1, sizeof *r);
    int rv;

    r->events = events;
    r->cb = cb;
    r->arg = arg;
    rv = watch_new(l, fd, on_event, r, &r->watch);
    if (rv < 0) {
        free(r);
        return rv;
    }
    watch_set(r->watch, events);
    *out = r;
    return 0;
}

int readable_new(struct loop *l, int fd, void (*cb)(void *arg), void *arg,
                 struct readable **out)
{
    return start(l, fd, UV_READABLE, cb, arg, out);
}

int readable_new_urgent(struct loop *l, int fd, void (*cb)(void *arg),
                        void *arg, struct readable **out)
{
    return start(l, fd, UV_PRIORITIZED, cb, arg, out);
}

int readable_new_writable(struct loop *l, int fd, void (*cb)(void *arg),
                          void *arg, struct readable **out)
{
    return start(l, fd, UV_WRITABLE, cb, arg, out);
}

void readable_set(struct readable *r, bool on)
{
    watch_set(r->watch, on ? r->events : 0);
}

void readable_free(struct readable *r)
{
    if (r != NULL) {
        watch_free(r->watch);
        free(r);
    }
}
