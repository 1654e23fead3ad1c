/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/host/hosting.h"

#include <poll.h>
#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/front/host/hostfiles.h"
#include "engine/front/host/hostnews.h"
#include "net/bulletin.h"
#include "net/readable.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"

enum { HOSTING_AWAIT_MS = 1000 };

struct hosting {
    struct core *core;
    int fd; /* of its bulletin; less than 0 when it does not run */
    struct readable *readable;
    struct hostnews news;
    void (*cb)(void *arg);
    void *arg;
};

static void hang_up(struct hosting *h)
{
    readable_free(h->readable);
    h->readable = NULL;
    fd_close(h->fd);
    h->fd = -1;
    h->news = (struct hostnews){.router = PORTMAP_ASKING};
}

static void on_readable(void *arg)
{
    struct hosting *h = arg;
    char text[BULLETIN_MAX];
    int rv;

    do {
        rv = bulletin_read(h->fd, 0, text);
    } while (rv == 0 && hostnews_read(text, h->core->dht, &h->news));
    if (rv != P2P_EAGAIN) {
        hang_up(h);
    }
    h->cb(h->arg);
}

void hosting_look(struct hosting *h)
{
    char *dir = hostfiles_dir(h->core);

    hang_up(h);
    h->fd = bulletin_open(dir);
    if (h->fd >= 0 &&
        readable_new(h->core->loop, h->fd, on_readable, h, &h->readable) < 0) {
        hang_up(h);
    }
    free(dir);
}

void hosting_await(const struct hosting *h)
{
    if (h->fd >= 0) {
        (void)poll(&(struct pollfd){h->fd, POLLIN, 0}, 1, HOSTING_AWAIT_MS);
    }
}

bool hosting_is_asking(const struct hosting *h)
{
    return h->fd >= 0 &&
           (h->news.router == PORTMAP_ASKING ||
            (h->news.dht.state == HOSTDHT_TRYING && !h->news.is_direct));
}

const struct hostnews *hosting_news(const struct hosting *h)
{
    return h->news.router != PORTMAP_ASKING ? &h->news : NULL;
}

const struct hostnews *hosting_early_news(const struct hosting *h)
{
    return h->news.local.port != 0 ? &h->news : NULL;
}

struct hosting *hosting_new(struct core *c, void (*cb)(void *arg), void *arg)
{
    struct hosting *h = mem_calloc(1, sizeof *h);

    *h = (struct hosting){.core = c, .fd = -1, .cb = cb, .arg = arg};
    return h;
}

void hosting_free(struct hosting *h)
{
    hang_up(h);
    free(h);
}
