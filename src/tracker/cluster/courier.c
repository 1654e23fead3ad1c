/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/cluster/courier.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "crypto/random.h"
#include "net/loop.h"
#include "tracker/cluster/image.h"
#include "tracker/cluster/packet.h"
#include "tracker/store/rowsum.h"
#include "tracker/store/worker.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/log.h"
#include "util/mem.h"

enum {
    CHUNK = 512 * 1024,
    OFFERS = 4,          /* images that are given out at the same time */
    ASK_AGAIN_MS = 1000, /* doubles, up to */
    ABANDONED_MS = 30000,
    SCRUB_MS = 3600 * 1000,
};

/* An image in either direction. While it is busy the thread has it. */
struct courier_trip {
    struct worker_job job; /* first */
    struct courier *courier;
    bool is_busy;
    char address[RAFTLOG_ADDRESS];
    uint64_t token; /* 0: a free place */
    uint64_t offset, total;
    int fd;
    uint8_t *data;
    size_t size;
    struct err error;
    struct timer *timer;
};

struct courier {
    const char *dir;
    const struct courier_ops *ops;
    void *arg;
    struct worker *worker;
    bool is_ending;
    struct courier_trip offers[OFFERS];
    struct courier_trip in;
    struct courier_trip scrub; /* only reads what an image would be made of */
    uint64_t token, offset;    /* what we ask for; token 0: nothing */
    int64_t wait_ms;
};

static void begin_job(struct courier_trip *t)
{
    t->error.code = 0;
    t->is_busy = worker_submit(t->courier->worker, &t->job) == 0;
}

static void end_job(struct courier_trip *t)
{
    const struct courier *c = t->courier;

    if (t->error.code == P2P_EVERIFY && !c->is_ending) {
        c->ops->on_damaged(c->arg, t->error.text);
    } else if (t->error.code < 0) {
        log_error("cluster", "no %s of the state: %s",
                  t == &c->scrub ? "check" : "copy", t->error.text);
    }
    free(t->data);
    t->data = NULL;
    t->is_busy = false;
}

/* ---- Checking ----------------------------------------------------------- */

/* Damage shall be found while the others still have good copies. */
static void scrub(struct worker_job *job)
{
    struct courier_trip *t = (struct courier_trip *)job;

    rowsum_check_dir(t->courier->dir, &t->error);
}

static void begin_scrub(void *arg)
{
    begin_job(arg);
}

static void on_scrubbed(struct worker_job *job)
{
    struct courier_trip *t = (struct courier_trip *)job;

    end_job(t);
    timer_start(t->timer, SCRUB_MS);
}

/* ---- Giving ------------------------------------------------------------- */

static void read_chunk(struct worker_job *job)
{
    struct courier_trip *t = (struct courier_trip *)job;
    int rv;

    if (t->fd < 0) {
        scrub(job);
        t->fd = t->error.code < 0 ? -1 : image_make(t->courier->dir, &t->error);
        if (t->fd < 0) {
            return;
        }
        t->total = (uint64_t)lseek(t->fd, 0, SEEK_END);
    }
    t->size = (size_t)MIN(CHUNK, t->total - MIN(t->offset, t->total));
    t->data = mem_alloc(t->size);
    rv = fd_pread_all(t->fd, t->data, t->size, t->offset);
    if (rv < 0) {
        err_set(&t->error, rv, "%s", err_text(rv));
    }
}

static void end_offer(void *arg)
{
    struct courier_trip *t = arg;

    fd_close(t->fd);
    t->fd = -1;
    t->token = 0;
}

static void on_chunk_read(struct worker_job *job)
{
    struct courier_trip *t = (struct courier_trip *)job;
    struct packet p = {.kind = PACKET_CHUNK, .data = t->data, .size = t->size};

    p.image.token = t->token;
    p.image.offset = t->offset;
    p.image.total = t->total;
    if (!t->courier->is_ending && t->error.code == 0) {
        t->courier->ops->send(t->courier->arg, t->address, &p);
    }
    end_job(t);
    timer_start(t->timer, ABANDONED_MS);
}

/* The place of that member, a free one, or one whose last chunk is sent. */
static struct courier_trip *find_offer(struct courier *c, const char *address)
{
    struct courier_trip *found = NULL;

    for (struct courier_trip *t = c->offers; t < c->offers + OFFERS; t++) {
        if (strcmp(t->address, address) == 0) {
            return t;
        }
        if (t->token == 0 ||
            (found == NULL && !t->is_busy && t->offset + t->size >= t->total)) {
            found = t;
        }
    }
    return found;
}

static void on_fetch(struct courier *c, const struct packet *p)
{
    struct courier_trip *t = find_offer(c, p->address);

    if (t == NULL || t->is_busy) {
        struct packet wait = {.kind = PACKET_CHUNK};

        if (t == NULL) {
            log_info("cluster",
                     "%s waits for its copy until others have theirs",
                     p->address);
        }
        wait.image.token = p->image.token;
        wait.image.offset = p->image.offset;
        c->ops->send(c->arg, p->address, &wait);
        return;
    }
    if (t->token != p->image.token) {
        if (p->image.offset != 0) {
            return; /* of an image that is gone */
        }
        end_offer(t);
        t->token = p->image.token;
        snprintf(t->address, sizeof(t->address), "%s", p->address);
    }
    t->offset = p->image.offset;
    timer_stop(t->timer);
    begin_job(t);
}

/* ---- Getting ------------------------------------------------------------ */

static void end_fetch(struct courier *c, bool is_here)
{
    courier_fetch(c, NULL);
    c->ops->on_fetched(c->arg, is_here);
}

static void ask(void *arg)
{
    struct courier *c = arg;
    struct packet p = {.kind = PACKET_FETCH};

    if (c->wait_ms > ABANDONED_MS / 2) {
        end_fetch(c, false);
        return;
    }
    p.image.token = c->token;
    p.image.offset = c->offset;
    c->ops->send(c->arg, c->in.address, &p);
    timer_start(c->in.timer, c->wait_ms);
    c->wait_ms *= 2;
}

static void write_chunk(struct worker_job *job)
{
    struct courier_trip *t = (struct courier_trip *)job;
    char *path = image_path(t->courier->dir);
    int fd = open(
        path, O_WRONLY | O_CLOEXEC | (t->offset == 0 ? O_CREAT | O_TRUNC : 0),
        0600);
    int rv = fd < 0 ? err_from_errno(errno)
                    : fd_pwrite_all(fd, t->data, t->size, t->offset);

    if (rv < 0) {
        err_set(&t->error, rv, "%s: %s", path, err_text(rv));
        unlink(path);
    }
    fd_close(fd);
    free(path);
}

static void on_chunk_written(struct worker_job *job)
{
    struct courier_trip *t = (struct courier_trip *)job;
    struct courier *c = t->courier;

    end_job(t);
    if (c->is_ending || t->token != c->token) {
        return;
    }
    c->offset += t->size;
    if (t->error.code < 0) { /* give up, but do not begin anew at once */
        c->token = 0;
        c->wait_ms = ABANDONED_MS;
        timer_start(t->timer, 5 * ASK_AGAIN_MS);
    } else if (c->offset >= t->total) {
        end_fetch(c, true);
    } else {
        ask(c);
    }
}

static void on_chunk(struct courier *c, const struct packet *p)
{
    struct courier_trip *t = &c->in;

    if (t->is_busy || p->image.token != c->token ||
        p->image.offset != c->offset) {
        return;
    }
    c->wait_ms = ASK_AGAIN_MS;
    if (p->size > 0) {
        t->token = c->token;
        t->offset = c->offset;
        t->total = p->image.total;
        t->data = mem_dup(p->data, p->size);
        t->size = p->size;
        timer_stop(t->timer);
        begin_job(t);
    }
}

void courier_fetch(struct courier *c, const char *address)
{
    c->token = c->offset = 0;
    timer_stop(c->in.timer);
    if (address != NULL) {
        log_info("cluster", "fetching a copy of the state from %s", address);
        snprintf(c->in.address, sizeof(c->in.address), "%s", address);
        random_fill(&c->token, sizeof(c->token));
        c->token |= 1;
        c->wait_ms = ASK_AGAIN_MS;
        ask(c);
    }
}

void courier_receive(struct courier *c, const struct packet *p)
{
    if (p->image.token != 0) {
        (p->kind == PACKET_FETCH ? on_fetch : on_chunk)(c, p);
    }
}

/* ---- Life --------------------------------------------------------------- */

struct courier *courier_new(struct loop *l, const char *dir,
                            const struct courier_ops *ops, void *arg)
{
    struct courier *c = mem_calloc(1, sizeof(*c));

    c->dir = dir;
    c->ops = ops;
    c->arg = arg;
    c->worker = worker_new(l, "p2p-image", 1, OFFERS + 2);
    for (struct courier_trip *t = c->offers; t < c->offers + OFFERS; t++) {
        t->job = (struct worker_job){.work = read_chunk, .done = on_chunk_read};
        t->courier = c;
        t->fd = -1;
        t->timer = timer_new(l, end_offer, t);
    }
    c->in.job =
        (struct worker_job){.work = write_chunk, .done = on_chunk_written};
    c->in.courier = c;
    c->in.timer = timer_new(l, ask, c);
    c->scrub.job = (struct worker_job){.work = scrub, .done = on_scrubbed};
    c->scrub.courier = c;
    c->scrub.timer = timer_new(l, begin_scrub, &c->scrub);
    timer_start(c->scrub.timer, SCRUB_MS);
    return c;
}

void courier_free(struct courier *c)
{
    c->is_ending = true;
    worker_free(c->worker);
    for (struct courier_trip *t = c->offers; t < c->offers + OFFERS; t++) {
        end_offer(t);
        timer_free(t->timer);
    }
    timer_free(c->in.timer);
    timer_free(c->scrub.timer);
    free(c);
}
