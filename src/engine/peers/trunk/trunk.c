/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/trunk/trunk.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/queue.h>

#include "crypto/cert.h"
#include "net/conn.h"
#include "net/loop.h"
#include "net/timeout.h"
#include "util/err.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

enum frame_type { FRAME_HELLO, FRAME_OPEN, FRAME_DATA, FRAME_CLOSE };

enum {
    FRAME_HEAD = 8, /* type, length in 3 bytes, channel in 4 */
    FRAME_MAX = 0xffffff,
    HELLO_MIN = TRUNK_ID + 1, /* and the way; a name may follow */
    HELLO_MAX = HELLO_MIN + WAY_NAME - 1,
    TURN_BYTES = 16384,
    LEAVING_MAX = 2,     /* lent chunks at the carrier: one goes, one is next */
    OPENS_PER_TURN = 32, /* then others on the loop come first */
};

/* Bytes of a channel that wait for their turn, or are lent to the carrier. */
struct trunk_chunk {
    STAILQ_ENTRY(trunk_chunk) link;
    struct trunk *trunk;
    const void *data; /* `copy`, unless they are lent */
    size_t size;
    void (*release)(void *owner);
    void *owner;
    uint8_t copy[];
};

enum { TRUNK_RUNS = 16 };

/* A lent chunk that the carrier has taken. */
struct trunk_run {
    uint32_t size;
    uint32_t
        span; /* of the carrier's stream since the channel's previous run */
};

/* It lives until its user closes it. */
struct trunk_channel {
    struct trunk *trunk; /* NULL: ended */
    struct conn *conn;
    uint32_t number;
    TAILQ_ENTRY(trunk_channel) turn, written;
    size_t ahead; /* bytes of its last run that it has not sat out */
    STAILQ_HEAD(, trunk_chunk) chunks; /* with any it is in `turns` */
    size_t waiting;                    /* bytes in them */
    size_t backlog;                    /* memory of the copies among them */
    size_t given;     /* to the carrier, since that had nothing of ours */
    uint64_t end_at;  /* the trunk's `given` after our last frame */
    uint64_t lent_at; /* and after our last lent one; 0: none */
    struct trunk_run runs[TRUNK_RUNS]; /* the newest first */
    bool is_known;                     /* to the other side */
    bool is_written;                   /* it is in the trunk's `written` */
    bool is_paused, is_fast;
};

/* The one that is being read. */
struct frame {
    uint8_t head[FRAME_HEAD], body[HELLO_MAX];
    size_t head_size, length, left;
    uint32_t number;
};

struct trunk {
    struct loop *loop;
    struct conn *carrier;
    struct conn_far far;
    const struct trunk_ops *ops;
    void *arg;
    bool is_caller, has_id, has_ended;
    uint8_t id[TRUNK_ID];
    struct map *channels; /* by number */
    uint32_t last_number;
    struct timer *timer;
    int64_t heard_ms;
    int64_t asked_ms; /* an answer is due since then; -1: none is */
    /* reading */
    struct frame in;
    bool is_dry;     /* the carrier has no more in this turn */
    unsigned paused; /* channels */
    /* writing */
    TAILQ_HEAD(, trunk_channel) turns;   /* that have chunks */
    TAILQ_HEAD(, trunk_channel) written; /* that are to hear of on_drained */
    unsigned leaving;                    /* lent chunks at the carrier */
    unsigned fast;   /* channels that want no limit on `unsent` */
    unsigned unsent; /* see conn_set_unsent() */
    uint64_t given;  /* bytes to the carrier, since ever */
    size_t backlog;  /* of all channels */
};

/* ---- Time and ends ----------------------------------------------------- */

/* While there are channels and nothing is due, their users watch the time. */
static int64_t deadline(const struct trunk *t)
{
    if (t->has_ended) {
        return 0;
    }
    if (t->asked_ms >= 0) {
        return t->asked_ms + timeout_ms(TIMEOUT_CONNECT);
    }
    if (map_count(t->channels) > 0) {
        return INT64_MAX;
    }
    return t->heard_ms +
           (t->is_caller ? TRUNK_LINGER_MS : timeout_ms(TIMEOUT_IDLE));
}

static void set_timer(struct trunk *t)
{
    int64_t at = deadline(t), now = loop_now_ms(t->loop);

    if (at == INT64_MAX) {
        timer_stop(t->timer);
    } else {
        timer_start(t->timer, at > now ? at - now : 0);
    }
}

static void on_timer(void *arg)
{
    struct trunk *t = arg;

    if (t->has_ended) {
        t->ops->on_closed(t->arg);
    } else if (deadline(t) <= loop_now_ms(t->loop)) {
        trunk_end(t, P2P_ETIMEDOUT, "silent for too long");
    } else {
        set_timer(t);
    }
}

/* One that does not read holds up all. */
static void channel_pause(void *arg, bool is_paused)
{
    struct trunk_channel *c = arg;
    struct trunk *t = c->trunk;

    if (t == NULL || c->is_paused == is_paused) {
        return;
    }
    c->is_paused = is_paused;
    t->paused = is_paused ? t->paused + 1 : t->paused - 1;
    if (t->paused > 0) {
        conn_pause(t->carrier);
    } else {
        conn_resume(t->carrier);
    }
}

static void take_off(struct trunk *t, struct trunk_channel *c)
{
    bool was_full = map_count(t->channels) == TRUNK_CHANNELS;

    channel_pause(c, false);
    if (!STAILQ_EMPTY(&c->chunks)) {
        TAILQ_REMOVE(&t->turns, c, turn);
    }
    if (c->is_written) {
        TAILQ_REMOVE(&t->written, c, written);
    }
    t->fast -= c->is_fast;
    t->backlog -= c->backlog;
    (void)map_remove(t->channels, &c->number, sizeof c->number);
    c->trunk = NULL;
    set_timer(t);
    if (was_full && t->is_caller && !t->has_ended) {
        t->ops->on_change(t->arg);
    }
}

void trunk_end(struct trunk *t, int code, const char *why)
{
    size_t cursor = 0;
    struct trunk_channel *c;

    if (t->has_ended) {
        return;
    }
    log_trace("trunk", "%s: %s", t->far.address, why);
    t->has_ended = true;
    while ((c = map_next(t->channels, &cursor, NULL, NULL)) != NULL) {
        take_off(t, c);
        conn_tell_ended(c->conn, code, why);
    }
    conn_pause(t->carrier);
    set_timer(t);
}

void trunk_cut(struct trunk *t)
{
    trunk_end(t, P2P_EACCES, "no member has this key any more");
    conn_cut(t->carrier);
}

/* ---- Writing ----------------------------------------------------------- */

/* `length` bytes have to follow. */
static void put_head(struct trunk *t, enum frame_type type, uint32_t number,
                     size_t length)
{
    const uint8_t head[FRAME_HEAD] = {
        (uint8_t)type,           (uint8_t)(length >> 16),
        (uint8_t)(length >> 8),  (uint8_t)length,
        (uint8_t)(number >> 24), (uint8_t)(number >> 16),
        (uint8_t)(number >> 8),  (uint8_t)number};

    assert(length > 0 && length <= FRAME_MAX);
    conn_write(t->carrier, head, sizeof head);
    t->given += sizeof head + length;
}

/* How many of the last `bytes` that the carrier got are the channel's, or stand
 * before some that are. */
static size_t part_of(const struct trunk_channel *c, uint64_t end_at,
                      size_t bytes)
{
    uint64_t behind = c->trunk->given - end_at;

    return bytes > behind ? bytes - (size_t)behind : 0;
}

static size_t at_carrier(const struct trunk_channel *c)
{
    size_t part = part_of(c, c->end_at, conn_queued(c->trunk->carrier));

    return part < c->given ? part : c->given;
}

static void note_run(struct trunk_channel *c, size_t size)
{
    memmove(c->runs + 1, c->runs, sizeof c->runs - sizeof c->runs[0]);
    c->runs[0] = (struct trunk_run){
        (uint32_t)size, (uint32_t)MIN(c->end_at - c->lent_at, UINT32_MAX)};
    c->lent_at = c->end_at;
}

/* How many of the carrier's last `bytes` the channel has lent. The pacer adds
 * up all channels, so each may count only its own. */
static size_t lent_part(const struct trunk_channel *c, size_t bytes)
{
    uint64_t all = part_of(c, c->lent_at, bytes), seen = 0, own = 0;

    for (size_t i = 0; i < TRUNK_RUNS && seen < all; i++) {
        own += MIN(c->runs[i].size, all - seen);
        seen += c->runs[i].span;
    }
    /* Assume that older runs had the same share. */
    return (size_t)(seen > 0 && seen < all ? own * all / seen : own);
}

/* A later message does not make blocks that have arrived count again. */
static size_t in_kernel(const struct trunk_channel *c)
{
    size_t queued = conn_queued(c->trunk->carrier);
    size_t out = queued + conn_unacked(c->trunk->carrier);

    if (c->lent_at > 0) {
        return lent_part(c, out) - lent_part(c, queued);
    }
    return part_of(c, c->end_at, out) - part_of(c, c->end_at, queued);
}

static void begin_frame(struct trunk_channel *c, size_t length)
{
    struct trunk *t = c->trunk;

    assert(c->is_known || length == TRUNK_GREETING);
    c->given = at_carrier(c) + length;
    put_head(t, c->is_known ? FRAME_DATA : FRAME_OPEN, c->number, length);
    c->end_at = t->given;
    if (!c->is_known && t->asked_ms < 0) {
        t->asked_ms = loop_now_ms(t->loop);
        set_timer(t);
    }
    c->is_known = true;
    if (c->is_written) {
        TAILQ_REMOVE(&t->written, c, written);
    }
    c->is_written = true;
    TAILQ_INSERT_TAIL(&t->written, c, written);
}

static void chunk_free(struct trunk_chunk *k)
{
    if (k->release != NULL) {
        k->release(k->owner);
    }
    free(k);
}

static struct trunk_chunk *take_chunk(struct trunk_channel *c)
{
    struct trunk_chunk *k = STAILQ_FIRST(&c->chunks);

    STAILQ_REMOVE_HEAD(&c->chunks, link);
    c->waiting -= k->size;
    return k;
}

static void give_turns(struct trunk *t);

static void on_left(void *arg)
{
    struct trunk_chunk *k = arg;

    k->trunk->leaving--;
    give_turns(k->trunk);
    chunk_free(k);
}

/* Who sent a long run sits out. Runs grow with an item's rate, so with equal
 * turns the one that is ahead would stay so. */
static struct trunk_channel *whose_turn(struct trunk *t)
{
    for (;;) {
        struct trunk_channel *c = TAILQ_FIRST(&t->turns);
        const struct trunk_chunk *k = STAILQ_FIRST(&c->chunks);

        if (c->ahead < 2 * TURN_BYTES || k->data == k->copy) {
            return c;
        }
        c->ahead -= TURN_BYTES;
        TAILQ_REMOVE(&t->turns, c, turn);
        TAILQ_INSERT_TAIL(&t->turns, c, turn);
    }
}

/* A turn is one lent chunk, and the copies that follow it. */
static void give_turns(struct trunk *t)
{
    while (t->leaving < LEAVING_MAX && !TAILQ_EMPTY(&t->turns) &&
           conn_takes_writes(t->carrier)) {
        struct trunk_channel *c = whose_turn(t);
        struct trunk_chunk *k = take_chunk(c);
        const struct trunk_chunk *next = STAILQ_FIRST(&c->chunks);

        TAILQ_REMOVE(&t->turns, c, turn);
        if (next != NULL && next->data == next->copy) {
            TAILQ_INSERT_HEAD(&t->turns, c, turn);
        } else if (next != NULL) {
            TAILQ_INSERT_TAIL(&t->turns, c, turn);
        }
        begin_frame(c, k->size);
        if (k->data == k->copy) {
            conn_write(t->carrier, k->data, k->size);
            c->backlog -= sizeof *k + k->size;
            t->backlog -= sizeof *k + k->size;
            free(k);
        } else {
            c->ahead = k->size;
            note_run(c, k->size);
            t->leaving++;
            conn_write_take(t->carrier, k->data, k->size, on_left, k);
        }
    }
}

static void end_if_deaf(struct trunk *t)
{
    if (t->backlog + conn_queued(t->carrier) > TRUNK_BACKLOG) {
        trunk_end(t, P2P_EFULL, "does not read what is due to it");
    }
}

static void channel_write(void *arg, const void *data, size_t size)
{
    struct trunk_channel *c = arg;
    struct trunk *t = c->trunk;

    if (t == NULL) {
        return;
    }
    if (STAILQ_EMPTY(&c->chunks)) {
        begin_frame(c, size);
        conn_write(t->carrier, data, size);
    } else {
        struct trunk_chunk *k = mem_calloc(1, sizeof *k + size);

        k->data = memcpy(k->copy, data, size);
        k->size = size;
        STAILQ_INSERT_TAIL(&c->chunks, k, link);
        c->waiting += size;
        c->backlog += sizeof *k + size;
        t->backlog += sizeof *k + size;
    }
    end_if_deaf(t);
}

/* After the end it is kept until the user closes: it does not count as sent. */
static void channel_lend(void *arg, const void *data, size_t size,
                         void (*release)(void *owner), void *owner)
{
    struct trunk_channel *c = arg;
    struct trunk *t = c->trunk;
    struct trunk_chunk *k = mem_alloc(sizeof *k);

    *k = (struct trunk_chunk){.trunk = t,
                              .data = data,
                              .size = size,
                              .release = release,
                              .owner = owner};
    if (t != NULL && STAILQ_EMPTY(&c->chunks)) {
        TAILQ_INSERT_TAIL(&t->turns, c, turn);
    }
    STAILQ_INSERT_TAIL(&c->chunks, k, link);
    c->waiting += size;
    if (t != NULL) {
        give_turns(t);
    }
}

/* The line is fast as long as one channel finds it so. */
static void channel_set_unsent(void *arg, unsigned bytes)
{
    struct trunk_channel *c = arg;
    struct trunk *t = c->trunk;

    if (t == NULL) {
        return;
    }
    t->fast -= c->is_fast;
    c->is_fast = bytes == 0;
    t->fast += c->is_fast;
    bytes = t->fast > 0 ? 0 : bytes;
    if (bytes != t->unsent) {
        t->unsent = bytes;
        conn_set_unsent(t->carrier, bytes);
    }
}

/* Who writes in this call hears of it the next time. */
static void on_drained(void *arg)
{
    struct trunk *t = arg;
    uint64_t given = t->given;
    struct trunk_channel *c;

    while ((c = TAILQ_FIRST(&t->written)) != NULL && c->end_at <= given) {
        TAILQ_REMOVE(&t->written, c, written);
        c->is_written = false;
        conn_tell_drained(c->conn);
    }
}

/* ---- Reading ----------------------------------------------------------- */

static size_t pull(struct trunk *t, void *data, size_t size)
{
    ssize_t n = t->is_dry ? 0 : conn_read(t->carrier, data, size);

    t->is_dry = n < (ssize_t)size;
    return n > 0 ? (size_t)n : 0;
}

static bool is_allowed(const struct trunk *t, unsigned type, size_t length)
{
    if (!t->has_id) {
        return type == FRAME_HELLO && length >= HELLO_MIN &&
               length <= HELLO_MAX;
    }
    return (type == FRAME_DATA && length > 0) ||
           (type == FRAME_CLOSE && length == 1) ||
           (type == FRAME_OPEN && length == TRUNK_GREETING && !t->is_caller);
}

/* True when some of a frame's body is to be read next. */
static bool read_head(struct trunk *t)
{
    struct frame *f = &t->in;
    const uint8_t *h = f->head;

    if (f->left > 0) {
        return true;
    }
    f->head_size += pull(t, f->head + f->head_size, FRAME_HEAD - f->head_size);
    if (f->head_size < FRAME_HEAD) {
        return false;
    }
    f->head_size = 0;
    f->length = (size_t)h[1] << 16 | (size_t)h[2] << 8 | h[3];
    f->number = (uint32_t)h[4] << 24 | (uint32_t)h[5] << 16 |
                (uint32_t)h[6] << 8 | h[7];
    if (!is_allowed(t, h[0], f->length)) {
        trunk_end(t, P2P_EPROTO, "sent a frame that is not allowed");
        return false;
    }
    f->left = f->length;
    return true;
}

static size_t read_body(struct trunk *t, void *data, size_t size)
{
    size_t n = pull(t, data, size < t->in.left ? size : t->in.left);

    t->in.left -= n;
    return n;
}

/* Goes on through the frames of this channel that follow each other. */
static ssize_t channel_read(void *arg, void *data, size_t size)
{
    const struct trunk_channel *c = arg;
    struct trunk *t = c->trunk;
    size_t n = 0;

    if (t != NULL && read_head(t) && t->in.head[0] == FRAME_DATA &&
        t->in.number == c->number) {
        n = read_body(t, data, size);
    }
    return n > 0 ? (ssize_t)n : P2P_EAGAIN;
}

/* ---- Channels ---------------------------------------------------------- */

static int64_t channel_measure(void *arg, enum conn_measure what)
{
    const struct trunk_channel *c = arg;
    const struct trunk *t = c->trunk;

    if (t == NULL) {
        return 0;
    }
    switch (what) {
    case CONN_QUEUED:
        return (int64_t)(c->waiting + at_carrier(c));
    case CONN_UNACKED:
        return (int64_t)in_kernel(c);
    case CONN_RTT_US:
        return conn_rtt_us(t->carrier);
    case CONN_STRANDED:
        return trunk_is_stranded(t);
    case CONN_LOSSY:
        return conn_is_lossy(t->carrier);
    case CONN_HEARD_MS:
        return t->heard_ms;
    }
    return 0;
}

static void channel_close(void *arg, bool is_cut)
{
    struct trunk_channel *c = arg;
    struct trunk *t = c->trunk;

    if (t != NULL) {
        take_off(t, c);
        if (is_cut) {
            trunk_cut(t);
        } else if (c->is_known) {
            put_head(t, FRAME_CLOSE, c->number, 1);
            conn_write(t->carrier, "", 1);
            end_if_deaf(t);
        }
    }
    while (!STAILQ_EMPTY(&c->chunks)) {
        chunk_free(take_chunk(c));
    }
    free(c);
}

static const struct conn_via channel_calls = {
    .read = channel_read,
    .write = channel_write,
    .lend = channel_lend,
    .pause = channel_pause,
    .set_unsent = channel_set_unsent,
    .measure = channel_measure,
    .close = channel_close,
};

static struct trunk_channel *find(const struct trunk *t, uint32_t number)
{
    return map_get(t->channels, &number, sizeof number);
}

static struct conn *channel_new(struct trunk *t, uint32_t number)
{
    struct trunk_channel *c = mem_calloc(1, sizeof *c);

    c->trunk = t;
    c->number = number;
    c->is_known = !t->is_caller;
    STAILQ_INIT(&c->chunks);
    c->conn = conn_new_via(t->loop, &channel_calls, c, &t->far);
    (void)map_put(t->channels, &number, sizeof number, c);
    set_timer(t);
    return c->conn;
}

struct conn *trunk_open(struct trunk *t)
{
    assert(t->is_caller);
    if (t->has_ended || map_count(t->channels) == TRUNK_CHANNELS) {
        return NULL;
    }
    do {
        t->last_number++;
    } while (find(t, t->last_number) != NULL);
    return channel_new(t, t->last_number);
}

/* ---- Frames ------------------------------------------------------------ */

/* Who called knows more of how the connection came about. But he cannot deny a
 * relay, whose address would then pass for his own. */
static void take_hello(struct trunk *t)
{
    const struct frame *f = &t->in;
    struct way way = {.kind = (enum way_kind)f->body[TRUNK_ID]};

    memcpy(way.via, f->body + HELLO_MIN, f->length - HELLO_MIN);
    if (f->body[TRUNK_ID] >= WAY_NONE ||
        (f->length > HELLO_MIN &&
         (way.kind != WAY_RELAY || !text_is_name(way.via)))) {
        trunk_end(t, P2P_EPROTO, "named a way that there is not");
        return;
    }
    memcpy(t->id, f->body, sizeof t->id);
    t->has_id = true;
    if (t->is_caller) {
        t->ops->on_change(t->arg);
    } else if (t->far.way.kind != WAY_RELAY || way.kind == WAY_RELAY) {
        t->far.way = way;
    }
}

/* `c` is NULL when we have closed the channel, which the other side may not
 * know yet. */
static void take_data(struct trunk *t, struct trunk_channel *c)
{
    uint8_t waste[4096];

    if (c != NULL) {
        conn_tell_readable(c->conn);
    } else {
        (void)read_body(t, waste, sizeof waste);
    }
}

static void take_frame(struct trunk *t)
{
    struct frame *f = &t->in;
    struct trunk_channel *c = find(t, f->number);

    if (f->head[0] == FRAME_DATA) {
        take_data(t, c);
        return;
    }
    (void)read_body(t, f->body + f->length - f->left, f->left);
    if (f->left > 0) {
        return;
    }
    if (f->head[0] == FRAME_HELLO) {
        take_hello(t);
    } else if (f->head[0] == FRAME_CLOSE) {
        if (c != NULL) {
            take_off(t, c);
            conn_tell_ended(c->conn, P2P_ECLOSED, "closed by the other side");
        }
    } else if (c != NULL || map_count(t->channels) == TRUNK_CHANNELS) {
        trunk_end(t, P2P_EPROTO, "opened a channel twice, or too many");
    } else {
        t->ops->on_channel(t->arg, channel_new(t, f->number), f->body);
    }
}

/* No frame is empty, so the carrier calls again wherever this stops. */
static void on_readable(void *arg)
{
    struct trunk *t = arg;
    unsigned opens = 0;

    /* Who was called cannot keep a trunk that we have no use for. */
    if (!t->is_caller || map_count(t->channels) > 0) {
        t->heard_ms = loop_now_ms(t->loop);
    }
    t->is_dry = false;
    while (!t->has_ended && !t->is_dry && t->paused == 0 &&
           opens < OPENS_PER_TURN && read_head(t)) {
        opens += t->in.head[0] == FRAME_OPEN;
        take_frame(t);
    }
    if (t->has_id && t->asked_ms >= 0) {
        t->asked_ms = -1;
        set_timer(t);
    }
}

static void on_close(void *arg, int code, const char *why)
{
    trunk_end(arg, code, why);
}

static const struct conn_ops carrier_calls = {
    .on_readable = on_readable,
    .on_drained = on_drained,
    .on_close = on_close,
};

/* ---- Life -------------------------------------------------------------- */

static void say_hello(struct trunk *t, const uint8_t *own_id)
{
    uint8_t kind = (uint8_t)t->far.way.kind;
    size_t length = strlen(t->far.way.via);

    put_head(t, FRAME_HELLO, 0, HELLO_MIN + length);
    conn_write(t->carrier, own_id, TRUNK_ID);
    conn_write(t->carrier, &kind, 1);
    conn_write(t->carrier, t->far.way.via, length);
}

struct trunk *trunk_new(const struct trunk_setup *setup)
{
    static const char *const routes[] = {[WAY_DIRECT] = "directly",
                                         [WAY_LAN] = "in the LAN",
                                         [WAY_MET] = "by hole punching",
                                         [WAY_RELAY] = "through a relay",
                                         [WAY_NONE] = ""};
    struct trunk *t = mem_calloc(1, sizeof *t);

    t->loop = setup->loop;
    t->carrier = setup->carrier;
    t->is_caller = setup->is_caller;
    t->ops = setup->ops;
    t->arg = setup->arg;
    t->channels = map_new();
    TAILQ_INIT(&t->turns);
    TAILQ_INIT(&t->written);
    t->timer = timer_new(t->loop, on_timer, t);
    t->heard_ms = loop_now_ms(t->loop);
    t->asked_ms = t->heard_ms;
    conn_get_far(t->carrier, &t->far);
    log_trace("trunk", "%s: connected %s", t->far.address,
              t->is_caller ? routes[t->far.way.kind] : "to us");
    conn_set_ops(t->carrier, &carrier_calls, t);
    say_hello(t, setup->own_id);
    set_timer(t);
    return t;
}

void trunk_free(struct trunk *t)
{
    if (t == NULL) {
        return;
    }
    trunk_end(t, P2P_ECLOSED, "not needed any more");
    conn_free(t->carrier);
    cert_free(t->far.cert);
    map_free(t->channels, NULL);
    timer_free(t->timer);
    free(t);
}

const uint8_t *trunk_id(const struct trunk *t)
{
    return t->has_id ? t->id : NULL;
}

const struct conn_far *trunk_far(const struct trunk *t)
{
    return &t->far;
}

int64_t trunk_heard_ms(const struct trunk *t)
{
    return t->heard_ms;
}

uint64_t trunk_bytes_in(const struct trunk *t)
{
    return conn_bytes_in(t->carrier);
}

bool trunk_is_stranded(const struct trunk *t)
{
    return conn_is_stranded(t->carrier);
}
