/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webthumb.h"

#include <errno.h>
#include <inttypes.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/core/state/core.h"
#include "engine/front/web/thumbcache.h"
#include "engine/front/web/thumbchild.h"
#include "engine/front/web/websource.h"
#include "engine/local/disk/disk.h"
#include "net/loop.h"
#include "net/readable.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"
#include "wire/manifest.h"
#include "wire/thumbmsg.h"

enum { CHUNK = 64 * 1024, JPEG_FIRST_BYTE = 0xff, SIGNATURE_MAX = 16 };

/* A lane, so that no tile is stored after the cache was cleared. */
static const char writers = 0;

struct webthumbs {
    struct loop *loop;
    struct disk_port *port;
    char *state_dir;
    _Atomic uint64_t reserve;
    TAILQ_HEAD(, webthumb) queue;
    unsigned children;
    struct timer *turn;
};

struct webthumb {
    struct webthumbs *all;
    struct webthumb_setup setup;
    int (*step)(struct webthumb *t); /* the next one; as webthumb_read() */
    TAILQ_ENTRY(webthumb) link;
    bool is_queued, is_busy, is_freed;
    struct buf input; /* read, and not yet in the pipe */
    struct readable *room, *answer;
    struct timer *deadline; /* NULL: it is not one of the `children` */

    /* A worker's while it `is_busy`. */
    char *state_dir;
    uint64_t reserve;
    uint8_t key[SHA256_SIZE];
    struct thumbchild child;
    struct buf output; /* empty for a bad picture */
    bool has_output;
};

/* ---- On a worker -------------------------------------------------------- */

static void load_work(void *arg)
{
    struct webthumb *t = arg;

    t->has_output = thumbcache_get(t->state_dir, t->key, &t->output);
}

/* A bad picture is remembered too, so that it costs its time once. */
static void store_work(void *arg)
{
    struct webthumb *t = arg;
    int rv = thumbchild_end(t->child.pid);

    if (rv == P2P_EINVAL || buf_length(&t->output) > THUMBMSG_MAX) {
        buf_clear(&t->output);
        rv = 0;
    }
    t->has_output = rv == 0;
    if (t->has_output) {
        thumbcache_put(t->state_dir, t->key, &t->output, t->reserve);
    }
}

static void reap_work(void *arg)
{
    const struct webthumb *t = arg;

    (void)thumbchild_end(t->child.pid);
}

static void clear_work(void *state_dir)
{
    thumbcache_clear(state_dir);
}

static void release(void *arg)
{
    struct webthumb *t = arg;

    buf_close(&t->input);
    buf_close(&t->output);
    free(t->state_dir);
    free(t);
}

/* ---- On p2p-web --------------------------------------------------------- */

static void wake(void *arg)
{
    const struct webthumb *t = arg;

    t->setup.on_ready(t->setup.arg);
}

static void on_worked(void *arg)
{
    struct webthumb *t = arg;

    t->is_busy = false;
    if (t->is_freed) {
        release(t);
    } else {
        wake(t);
    }
}

static int submit(struct webthumb *t, void (*work)(void *arg))
{
    t->is_busy = true;
    t->reserve = atomic_load(&t->all->reserve);
    disk_submit(t->all->port,
                &(struct disk_job){.work = work,
                                   .done = on_worked,
                                   .drop = release,
                                   .arg = t,
                                   .lane = work == store_work ? &writers : NULL,
                                   .class = DISK_NORMAL});
    return P2P_EAGAIN;
}

static void close_input(struct webthumb *t)
{
    readable_free(t->room);
    fd_close(t->child.input);
    t->room = NULL;
    t->child.input = -1;
}

static void close_child(struct webthumb *t)
{
    close_input(t);
    readable_free(t->answer);
    fd_close(t->child.output);
    timer_free(t->deadline);
    t->deadline = NULL;
    t->all->children--;
    timer_start(t->all->turn, 0);
}

static int read_source(struct webthumb *t, size_t size)
{
    int got =
        websource_read(t->setup.source, buf_reserve(&t->input, size), size);

    buf_commit(&t->input, got > 0 ? (size_t)got : 0);
    return got;
}

/* One chunk in a turn of the loop. The child need not read to the end. */
static int feed(struct webthumb *t)
{
    int got = buf_length(&t->input) > 0 ? 1 : read_source(t, CHUNK);
    ssize_t put;

    readable_set(t->room, got > 0);
    if (got < 0) {
        return got;
    }
    put = got > 0 ? write(t->child.input, buf_head(&t->input),
                          buf_length(&t->input))
                  : 0;
    if (put > 0) {
        buf_consume(&t->input, (size_t)put);
    } else if (put == 0 || errno != EAGAIN) {
        close_input(t);
    }
    return P2P_EAGAIN;
}

static int step_stored(struct webthumb *t)
{
    return t->has_output ? 0 : P2P_EIO;
}

static int step_scale(struct webthumb *t)
{
    ssize_t got = read(t->child.output, buf_reserve(&t->output, CHUNK), CHUNK);

    buf_commit(&t->output, got > 0 ? (size_t)got : 0);
    if (got == 0 || buf_length(&t->output) > THUMBMSG_MAX) {
        close_child(t);
        t->step = step_stored;
        return submit(t, store_work);
    }
    if (!timer_is_running(t->deadline)) {
        return P2P_ETIMEDOUT;
    }
    return t->room != NULL ? feed(t) : P2P_EAGAIN;
}

static int step_start(struct webthumb *t)
{
    struct loop *loop = t->all->loop;

    if (thumbchild_start(&t->child, t->setup.is_tile ? THUMBMSG_TILE
                                                     : THUMBMSG_SCREEN) < 0) {
        return P2P_EIO;
    }
    t->all->children++;
    t->step = step_scale;
    t->deadline = timer_new(loop, wake, t);
    timer_start(t->deadline, (int64_t)WEBTHUMB_WALL_S * 1000);
    if (readable_new(loop, t->child.output, wake, t, &t->answer) < 0 ||
        readable_new_writable(loop, t->child.input, wake, t, &t->room) < 0) {
        return P2P_EIO;
    }
    return P2P_EAGAIN;
}

static void dequeue(struct webthumb *t)
{
    if (t->is_queued) {
        TAILQ_REMOVE(&t->all->queue, t, link);
        t->is_queued = false;
    }
}

static void on_turn(void *arg)
{
    struct webthumbs *all = arg;
    struct webthumb *t;

    while (all->children < WEBTHUMB_CHILDREN &&
           (t = TAILQ_FIRST(&all->queue)) != NULL) {
        dequeue(t);
        wake(t);
    }
}

static int step_loaded(struct webthumb *t)
{
    if (t->has_output) {
        return 0;
    }
    TAILQ_INSERT_TAIL(&t->all->queue, t, link);
    t->is_queued = true;
    t->step = step_start;
    timer_start(t->all->turn, 0);
    return P2P_EAGAIN;
}

/* Whether the file begins like another format that browsers show. */
static bool is_other_picture(const struct buf *start)
{
    static const struct {
        size_t offset;
        const char *bytes;
    } signatures[] = {
        {0, "\x89PNG"}, {0, "GIF8"}, {0, "BM"}, {8, "WEBP"}, {4, "ftypavi"}};

    for (size_t i = 0; i < sizeof signatures / sizeof *signatures; i++) {
        const size_t offset = signatures[i].offset;
        const size_t size = strlen(signatures[i].bytes);

        if (offset + size <= buf_length(start) &&
            memcmp(buf_head(start) + offset, signatures[i].bytes, size) == 0) {
            return true;
        }
    }
    return false;
}

/* Before the cache: a manifest that merely names a root gets nothing, nor does
 * a file that was edited. And no child waits for a download to begin. */
static int step_first_byte(struct webthumb *t)
{
    int got = read_source(t, SIGNATURE_MAX);

    if (got < 0) {
        return got;
    }
    if (got == 0 || *buf_head(&t->input) != JPEG_FIRST_BYTE) {
        return is_other_picture(&t->input) ? P2P_ENOTSUP : P2P_EINVAL;
    }
    t->step = step_loaded;
    return submit(t, load_work);
}

int webthumb_read(struct webthumb *t, struct buf *jpeg, uint32_t *taken)
{
    int rv = t->is_busy || t->is_queued ? P2P_EAGAIN : t->step(t);
    struct thumbmsg_head head;

    if (rv < 0) {
        return rv;
    }
    if (buf_length(&t->output) <= sizeof head) {
        return P2P_EINVAL;
    }
    memcpy(&head, buf_head(&t->output), sizeof head);
    if (head.is_damaged != 0 && t->setup.must_be_whole) {
        return P2P_EINVAL;
    }
    buf_consume(&t->output, sizeof head);
    *taken = head.taken;
    *jpeg = t->output;
    buf_init(&t->output, 0);
    return 0;
}

struct webthumb *webthumb_new(struct webthumbs *all,
                              const struct webthumb_setup *setup)
{
    struct webthumb *t = mem_alloc(sizeof *t);
    char *kind = mem_printf(PACKAGE_VERSION " %d %" PRIu64 " %s",
                            setup->is_tile, setup->file->size, setup->group);

    *t = (struct webthumb){.all = all,
                           .setup = *setup,
                           .step = step_first_byte,
                           .state_dir = mem_strdup(all->state_dir)};
    sha256_digest(kind, strlen(kind), t->key);
    sha256_pair(t->key, setup->file->root, t->key);
    buf_init(&t->input, CHUNK);
    buf_init(&t->output, THUMBMSG_MAX + CHUNK);
    free(kind);
    return t;
}

void webthumb_free(struct webthumb *t)
{
    if (t == NULL) {
        return;
    }
    dequeue(t);
    t->is_freed = true;
    if (t->deadline != NULL) {
        (void)kill(t->child.pid, SIGKILL); /* before another takes its place */
        close_child(t);
        (void)submit(t, reap_work);
    } else if (!t->is_busy) {
        release(t);
    }
}

/* ---- On p2p-dl ---------------------------------------------------------- */

struct webthumbs *webthumbs_new(struct core *c, struct loop *web)
{
    struct webthumbs *all = mem_alloc(sizeof *all);

    *all = (struct webthumbs){.loop = web,
                              .port = disk_port_new(c->disk, web),
                              .state_dir = mem_strdup(c->state_dir),
                              .turn = timer_new(web, on_turn, all)};
    TAILQ_INIT(&all->queue);
    return all;
}

void webthumbs_free(struct webthumbs *all)
{
    timer_free(all->turn);
    disk_port_free(all->port);
    free(all->state_dir);
    free(all);
}

void webthumbs_set_reserve(struct webthumbs *all, uint64_t bytes)
{
    atomic_store(&all->reserve, bytes);
}

void webthumbs_clear_cache(struct core *c)
{
    disk_submit(c->port, &(struct disk_job){.work = clear_work,
                                            .done = free,
                                            .drop = free,
                                            .arg = mem_strdup(c->state_dir),
                                            .lane = &writers,
                                            .class = DISK_NORMAL});
}
