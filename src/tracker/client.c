/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/client.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>
#include <unistd.h>

#include "crypto/cert.h"
#include "crypto/tlsctx.h"
#include "net/conn.h"
#include "net/crowd.h"
#include "net/loop.h"
#include "net/rendezvous.h"
#include "tracker/cluster/cluster.h"
#include "tracker/online/notify.h"
#include "tracker/rpc/call.h"
#include "tracker/rpc/rpc.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/ratelimit.h"
#include "wire/jsonrpc.h"

/* Happy path
 *   clients_accept -> TLS handshake -> on_open -> lines: link_pump() takes one
 * line after the other; a request that is answered later (a write, a manifest)
 *   stops the pump until its answer, so answers keep their order.
 *   clients_turn() goes on with the sessions that were answered.
 * Failures
 *   A link that must end (slow reader, line too long, silence) is marked
 *   doomed and freed by clients_turn(), never inside a function that still uses
 * it. A request whose answer would be too much (tracker/online/usage.c) stays
 * in the buffer until older answers were read. Who neither reads nor sends on
 * ends. Closing on_close() of the connection frees the link, the session, its
 * swarms.
 */
enum { READ_SIZE = 16 * 1024, IN_MAX = JSONRPC_PUBLISH_MAX + READ_SIZE };

/* How much has gone through, and when that was last seen to grow. */
struct progress {
    uint64_t bytes;
    int64_t since_ms;
};

struct client_link {
    struct crowd_place place; /* first: a place pointer is a link pointer */
    struct usage_part usage;
    struct clients *clients;
    struct conn *conn;
    struct client_session *session;
    struct timer *timer; /* until the next request is allowed; may be NULL */
    struct ratelimit bucket;
    struct buf in;
    size_t searched;
    uint64_t charged;  /* of session->answered */
    uint64_t timed_us; /* of session->spent_us */
    size_t long_limit; /* bytes the long line on its way may have; 0: none */
    size_t long_here;  /* bytes of it, counted in clients->long_bytes */
    struct progress sends;
    struct progress reads;
    bool has_more;   /* the connection may have bytes that are not in `in` */
    bool is_waiting; /* in clients->waiting, for room for a long line */
    bool is_starved; /* in clients->starved, until older answers were read */
    bool is_queued;  /* in clients->queued, with a line that is no short one */
    bool has_turn;   /* for that line */
    bool is_owing;   /* in clients->owing: has much to read */
    bool is_slowed;  /* waits for the timer */
    bool is_doomed;  /* in clients->doomed */
    bool is_ready;   /* in clients->ready */
    TAILQ_ENTRY(client_link) doomed;
    TAILQ_ENTRY(client_link) ready;
    TAILQ_ENTRY(client_link) waiting;
    TAILQ_ENTRY(client_link) starved;
    TAILQ_ENTRY(client_link) queued;
    TAILQ_ENTRY(client_link) owing;
    TAILQ_ENTRY(client_link) sending;
};
TAILQ_HEAD(links, client_link);

struct clients {
    struct loop *loop;
    struct wake *wake; /* asks for clients_turn() */
    struct rpc *rpc;
    struct tlsctx *tls;
    struct client_limits limits;
    struct links doomed;
    struct links ready;
    struct links waiting;
    struct links starved;
    struct links queued;
    struct links owing;
    struct links sending; /* long lines, the oldest first */
    size_t long_bytes;    /* of them, that are here */
    struct crowd *crowd;  /* who is not logged in */
    struct usage *usage;
    uint8_t scratch[READ_SIZE]; /* so that a short line needs no large buffer */
};

/* ---- Links -------------------------------------------------------------- */

static void link_doom(struct client_link *k, const char *why)
{
    if (!k->is_doomed) {
        k->is_doomed = true;
        TAILQ_INSERT_TAIL(&k->clients->doomed, k, doomed);
        wake_send(k->clients->wake);
        log_trace("session", "%s: ended: %s", k->session->address, why);
    }
}

static void link_make_ready(struct client_link *k)
{
    if (!k->is_ready) {
        k->is_ready = true;
        TAILQ_INSERT_TAIL(&k->clients->ready, k, ready);
        wake_send(k->clients->wake);
    }
}

/* They look themselves whether there is room now. */
static void wake_waiting(struct clients *t)
{
    struct client_link *k;

    while ((k = TAILQ_FIRST(&t->waiting)) != NULL) {
        TAILQ_REMOVE(&t->waiting, k, waiting);
        k->is_waiting = false;
        link_make_ready(k);
    }
}

static void wake_starved(struct clients *t)
{
    struct client_link *k;

    while ((k = TAILQ_FIRST(&t->starved)) != NULL) {
        TAILQ_REMOVE(&t->starved, k, starved);
        k->is_starved = false;
        if (conn_has_ended(k->conn)) {
            link_doom(k, "it left before its answer was made");
        }
        link_make_ready(k);
    }
}

/* Note how much waits to be read, or will when it has been made. */
static void link_count_unread(struct client_link *k)
{
    struct clients *t = k->clients;
    size_t queued = conn_queued(k->conn);

    k->session->unread = queued;
    if (!k->is_owing && queued > CLIENT_STEP) {
        k->is_owing = true;
        k->reads =
            (struct progress){conn_bytes_out(k->conn), loop_now_ms(t->loop)};
        TAILQ_INSERT_TAIL(&t->owing, k, owing);
    } else if (k->is_owing && queued <= CLIENT_STEP) {
        k->is_owing = false;
        TAILQ_REMOVE(&t->owing, k, owing);
    }
    if (usage_set_unread(t->usage, &k->usage, queued + k->session->promised)) {
        wake_starved(t);
    }
}

static void end_long_line(struct client_link *k)
{
    struct clients *t = k->clients;

    if (k->long_limit == 0) {
        return;
    }
    t->long_bytes -= k->long_here;
    k->long_here = 0;
    k->long_limit = 0;
    usage_end_line(&k->usage);
    TAILQ_REMOVE(&t->sending, k, sending);
    wake_waiting(t);
}

static void link_free(struct client_link *k)
{
    struct clients *t = k->clients;

    if (k->is_doomed) {
        TAILQ_REMOVE(&t->doomed, k, doomed);
    }
    if (k->is_ready) {
        TAILQ_REMOVE(&t->ready, k, ready);
    }
    if (k->is_waiting) {
        TAILQ_REMOVE(&t->waiting, k, waiting);
    }
    if (k->is_starved) {
        TAILQ_REMOVE(&t->starved, k, starved);
    }
    if (k->is_queued) {
        TAILQ_REMOVE(&t->queued, k, queued);
    }
    rpc_forget(t->rpc, k->session);
    end_long_line(k);
    if (k->is_owing) {
        TAILQ_REMOVE(&t->owing, k, owing);
    }
    if (usage_set_unread(t->usage, &k->usage, 0)) {
        wake_starved(t);
    }
    notify_log_out(t->rpc->notify, k->session);
    sessions_remove(t->rpc->sessions, k->session);
    crowd_leave(t->crowd, &k->place, false);
    usage_leave(t->usage, &k->usage, loop_now_ms(t->loop));
    timer_free(k->timer);
    mem_wipe(buf_head(&k->in), buf_length(&k->in)); /* may hold a secret */
    buf_close(&k->in);
    conn_free(k->conn);
    free(k);
    wake_send(t->wake); /* others in its swarms hear of it */
}

static bool link_is_blocked(const struct client_link *k)
{
    return k->session->pending > 0 || k->is_slowed || k->is_doomed ||
           k->is_waiting || k->is_starved || k->is_queued ||
           conn_queued(k->conn) > CLIENT_OUT_PAUSE;
}

static void on_allowed(void *arg)
{
    struct client_link *k = arg;

    k->is_slowed = false;
    link_make_ready(k);
}

static void link_slow_down(struct client_link *k, int64_t wait_ms)
{
    if (k->timer == NULL) {
        k->timer = timer_new(k->clients->loop, on_allowed, k);
    }
    k->is_slowed = true;
    timer_start(k->timer, wait_ms + 1);
}

/* What earlier requests took. */
static void charge(struct client_link *k, int64_t now)
{
    usage_add_traffic(&k->usage, k->session->answered - k->charged, now);
    usage_add_loop(&k->usage, k->session->spent_us - k->timed_us, now);
    k->charged = k->session->answered;
    k->timed_us = k->session->spent_us;
}

/* May the next request be answered? Otherwise the link is blocked until then.
 */
static bool link_may_request(struct client_link *k)
{
    struct clients *t = k->clients;
    int64_t now = loop_now_ms(t->loop);
    int64_t wait;

    wait = usage_wait(t->usage, &k->usage, now);
    if (wait == USAGE_UNTIL_READ) {
        k->is_starved = true;
        TAILQ_INSERT_TAIL(&t->starved, k, starved);
        return false;
    }
    if (wait > 0) {
        link_slow_down(k, wait);
        return false;
    }
    if (!ratelimit_take(&k->bucket, 1, now)) {
        link_slow_down(k, ratelimit_wait_ms(&k->bucket, 1, now));
        return false;
    }
    return true;
}

static void refuse_line(struct client_link *k, int code, const char *text)
{
    rpc_complain(k->clients->rpc, k->session, code, text);
    /* What was said is sent, then the connection ends. */
    k->is_slowed = true;
    conn_finish(k->conn);
}

static void wait_for_lines(struct client_link *k)
{
    k->is_waiting = true;
    TAILQ_INSERT_TAIL(&k->clients->waiting, k, waiting);
}

/* How long may the line be whose start is in the buffer? 0: it must wait until
 * other long lines are done. */
static size_t line_limit(struct client_link *k)
{
    struct clients *t = k->clients;
    const char *head = (const char *)buf_head(&k->in);
    size_t limit = JSONRPC_LINE_MAX;

    if (k->long_limit != 0) {
        return k->long_limit;
    }
    if (buf_length(&k->in) > JSONRPC_LINE_MAX &&
        memchr(head, '\n', JSONRPC_LINE_MAX) == NULL) {
        limit = rpc_line_limit(t->rpc, k->session, head, buf_length(&k->in));
    }
    if (limit == JSONRPC_LINE_MAX) {
        return limit;
    }
    if (!usage_begin_line(&k->usage)) {
        wait_for_lines(k);
        return 0;
    }
    k->long_limit = limit;
    k->sends = (struct progress){0, loop_now_ms(t->loop)};
    TAILQ_INSERT_TAIL(&t->sending, k, sending);
    return limit;
}

/* Count what is here of a long line. May more of it come? What was not sent yet
 * takes no memory, so it keeps nobody waiting; the oldest line always goes on,
 * so that one after the other gets done. */
static bool may_read_on(struct client_link *k)
{
    struct clients *t = k->clients;

    if (k->long_limit == 0) {
        return true;
    }
    t->long_bytes += buf_length(&k->in) - k->long_here;
    k->long_here = buf_length(&k->in);
    if (t->long_bytes < CLIENT_LONG_BYTES || k == TAILQ_FIRST(&t->sending)) {
        return true;
    }
    wait_for_lines(k);
    return false;
}

static void take_line(struct client_link *k, const char *line, size_t length,
                      size_t used)
{
    struct clients *t = k->clients;

    int64_t now = loop_now_ms(t->loop);

    sessions_touch(t->rpc->sessions, k->session, now);
    crowd_touch(t->crowd, &k->place, now);
    usage_add_traffic(&k->usage, used, now);
    if (length > JSONRPC_LINE_MAX) { /* on_idle() ends it */
        struct buf all = k->in;

        buf_init(&k->in, IN_MAX);
        buf_append(&k->in, buf_head(&all) + used, buf_length(&all) - used);
        rpc_handle_long(t->rpc, k->session, &all, length);
        return;
    }
    end_long_line(k);
    if (length > 0) {
        rpc_handle(t->rpc, k->session, line, length);
        link_count_unread(k);
        charge(k, now); /* before others of the account go on */
        /* It may have held a login secret. */
        mem_wipe(buf_head(&k->in), length);
    }
    buf_consume(&k->in, used);
}

/* Has the line to wait for its turn? When a hundred members come back, each
 * with an announce of hundreds of items, the loop looks at everybody else after
 * every one of them. The same goes for who asks for long lists all the time. */
static bool must_queue(struct client_link *k, size_t length)
{
    int64_t now = loop_now_ms(k->clients->loop);

    charge(k, now);
    if (k->has_turn ||
        (length <= CLIENT_SHORT_LINE && !usage_is_busy(&k->usage, now))) {
        k->has_turn = false;
        return false;
    }
    k->is_queued = true;
    TAILQ_INSERT_TAIL(&k->clients->queued, k, queued);
    wake_send(k->clients->wake);
    return true;
}

static void give_turn(struct clients *t)
{
    struct client_link *k = TAILQ_FIRST(&t->queued);

    if (k != NULL) {
        TAILQ_REMOVE(&t->queued, k, queued);
        k->is_queued = false;
        k->has_turn = true;
        link_make_ready(k);
        wake_send(t->wake); /* for the next link in the queue */
    }
}

/* Most sessions are idle most of the time: they need no buffer then. */
static void give_back(struct client_link *k)
{
    if (buf_length(&k->in) == 0) {
        buf_close(&k->in);
        buf_init(&k->in, IN_MAX);
    }
}

static void link_read(struct client_link *k)
{
    uint8_t *scratch = k->clients->scratch;
    ssize_t n = conn_read(k->conn, scratch, READ_SIZE);

    k->has_more = n == READ_SIZE;
    if (n <= 0) {
        return;
    }
    if (buf_append(&k->in, scratch, (size_t)n) < 0) {
        link_doom(k, "input buffer is full");
    }
    mem_wipe(scratch, (size_t)n);
}

/* Read and handle lines until nothing is there or the link must wait. */
static void link_pump(struct client_link *k)
{
    for (;;) {
        char *line;
        size_t length;
        size_t used;
        size_t limit;
        int rv;

        if (link_is_blocked(k)) {
            if (k->has_more) { /* a pause costs system calls; most need none */
                conn_pause(k->conn);
            }
            return;
        }
        limit = line_limit(k);
        if (limit == 0) {
            continue;
        }
        rv = jsonrpc_take_long_line(&k->in, limit, &k->searched, &line, &length,
                                    &used);
        if (rv < 0) {
            refuse_line(k, P2P_ETOOBIG, "the line is too long");
            continue;
        }
        if (rv > 0) {
            if (!must_queue(k, length) && link_may_request(k)) {
                take_line(k, line, length, used);
            }
            continue;
        }
        if (!may_read_on(k)) {
            continue;
        }
        if (!k->has_more) {
            give_back(k);
            return;
        }
        link_read(k);
    }
}

static void on_open(void *arg)
{
    struct client_link *k = arg;
    struct cluster *cluster = k->clients->rpc->cluster;
    struct cert *shown = conn_peer_cert(k->conn);

    snprintf(k->session->address, sizeof(k->session->address), "%s",
             conn_address(k->conn));
    if (shown != NULL) {
        pubkey_of_cert(shown, k->session->key);
        cert_free(shown);
    }
    if (cluster != NULL && cluster_adopt(cluster, k->conn, k->session->key)) {
        k->conn = NULL;
        crowd_leave(k->clients->crowd, &k->place, true);
        link_free(k);
    }
}

static void on_opening(void *arg, int fd, const struct opening *o)
{
    struct client_link *k = arg;

    rendezvous_take(k->clients->rpc->rendezvous, fd, o);
    link_free(k);
}

static void on_readable(void *arg)
{
    struct client_link *k = arg;

    k->has_more = true;
    link_pump(k);
    wake_send(k->clients->wake); /* others hear what it has announced */
}

/* What has blocked it may be over. */
static void link_go_on(struct client_link *k)
{
    link_count_unread(k);
    if (k->has_more || buf_length(&k->in) > 0) {
        link_make_ready(k);
    }
}

static void on_drained(void *arg)
{
    link_go_on(arg);
}

static void on_close(void *arg, int code, const char *why)
{
    struct client_link *k = arg;

    log_trace("session", "%s: closed: %s (%s)", k->session->address,
              code == 0 ? "end" : err_word(code), why == NULL ? "" : why);
    link_free(k);
}

static void on_ended(void *arg)
{
    const struct client_link *k = arg;

    rpc_forget(k->clients->rpc, k->session);
}

static const struct conn_ops link_ops = {on_open, on_readable, on_drained,
                                         on_close, on_ended};

/* ---- Sessions ----------------------------------------------------------- */

static void send_line(void *arg, struct client_session *s, char *line,
                      size_t length)
{
    struct client_link *k = s->link;

    (void)arg;
    if (k->is_doomed) {
        free(line);
        return;
    }
    if (conn_queued(k->conn) > CLIENT_OUT_MAX) {
        free(line);
        link_doom(k, "it does not read");
        return;
    }
    conn_write_take(k->conn, line, length, free, line);
    link_count_unread(k);
}

static void on_idle(void *arg, struct client_session *s)
{
    (void)arg;
    end_long_line(s->link);
    link_count_unread(s->link);
    link_make_ready(s->link);
}

static void on_login(void *arg, struct client_session *s)
{
    struct clients *t = arg;
    struct client_link *k = s->link;
    int64_t now = loop_now_ms(t->loop);

    if (s->is_logged_in) {
        crowd_leave(t->crowd, &k->place, true);
        usage_log_in(t->usage, &k->usage, s->user_id, now);
    } else {
        crowd_enter(t->crowd, &k->place, s->host, now);
    }
}

static void end_session(void *arg, struct client_session *s, const char *why)
{
    (void)arg;
    link_doom(s->link, why);
}

static const struct sessions_ops session_ops = {send_line, on_idle, on_login,
                                                end_session};

static bool may_leave(const struct crowd_place *p)
{
    return ((const struct client_link *)p)->session->pending == 0;
}

/* Whether one more may come from `address`; somebody else may end for it. */
static bool make_room(struct clients *t, const char *address, int64_t now)
{
    struct crowd_place *leaves;
    struct client_session *surplus;

    if (!crowd_knock(t->crowd, address, now, &leaves)) {
        return false;
    }
    if (leaves != NULL) {
        link_free((struct client_link *)leaves);
    }
    surplus =
        sessions_surplus(t->rpc->sessions, address, t->limits.per_address);
    if (surplus != NULL) {
        link_free(surplus->link);
    }
    return true;
}

static struct client_link *add_link(struct clients *t, int fd,
                                    const char *address, struct tlsctx *tls)
{
    struct conn_setup setup = {.loop = t->loop,
                               .fd = fd,
                               .tls = tls,
                               .is_server = true,
                               .is_mostly_idle = true,
                               .on_opening = tls != NULL ? on_opening : NULL,
                               .ops = &link_ops};
    struct client_link *k;
    int64_t now = loop_now_ms(t->loop);

    k = mem_calloc(1, sizeof(*k));
    k->clients = t;
    buf_init(&k->in, IN_MAX);
    ratelimit_init(&k->bucket, t->limits.rate, t->limits.burst, now);
    k->session = sessions_add(t->rpc->sessions, address, address, now);
    k->session->link = k;
    usage_enter(t->usage, &k->usage, address, now);
    setup.arg = k;
    k->conn = conn_new(&setup);
    return k;
}

void clients_accept(void *arg, int fd, const char *address)
{
    struct clients *t = arg;
    int64_t now = loop_now_ms(t->loop);
    struct client_link *k;

    if (!make_room(t, address, now)) {
        log_trace("session", "%s: too many are not logged in", address);
        close(fd);
        return;
    }
    k = add_link(t, fd, address, t->tls);
    crowd_enter(t->crowd, &k->place, address, now);
}

void clients_accept_operator(void *arg, int fd, const char *address)
{
    struct clients *t = arg;

    add_link(t, fd, address, NULL)->session->is_operator = true;
}

static int64_t silence_limit(const struct client_session *s)
{
    if (s->has_announced) {
        return CLIENT_SILENT_MS;
    }
    return s->is_logged_in ? CLIENT_SILENT_IDLE_MS : CLIENT_SILENT_ANONYMOUS_MS;
}

/* Whether less than CLIENT_STEP went through for too long. */
static bool is_stuck(struct progress *p, uint64_t bytes, int64_t now,
                     bool is_pressed)
{
    if (bytes - p->bytes >= CLIENT_STEP) {
        *p = (struct progress){bytes, now};
    }
    return now - p->since_ms >
           (is_pressed ? CLIENT_PRESSED_MS : CLIENT_STUCK_MS);
}

/* Who has much to read, or a long line to send, must get on with it. */
static void sweep_stuck(struct clients *t, int64_t now)
{
    bool others_wait = !TAILQ_EMPTY(&t->waiting);
    bool others_starve = !TAILQ_EMPTY(&t->starved);
    struct client_link *k;

    TAILQ_FOREACH(k, &t->owing, owing)
    {
        if (is_stuck(&k->reads, conn_bytes_out(k->conn), now,
                     others_starve && usage_presses(t->usage, &k->usage))) {
            link_doom(k, "it does not read");
        } else if (k->reads.since_ms == now) { /* a sign of life */
            sessions_touch(t->rpc->sessions, k->session, now);
        }
    }
    TAILQ_FOREACH(k, &t->sending, sending)
    {
        if (link_is_blocked(k)) {
            k->sends.since_ms = now; /* it waits for us */
        } else if (is_stuck(&k->sends, buf_length(&k->in), now, others_wait)) {
            link_doom(k, "a line took too long");
        }
    }
}

void clients_sweep(struct clients *t, int64_t now)
{
    struct client_session *s = sessions_first(t->rpc->sessions);

    sweep_stuck(t, now);
    for (; s != NULL && now - s->last_ms > CLIENT_SILENT_MS;
         s = sessions_next(s)) {
        struct client_link *k = s->link;

        if (k->long_limit == 0 && !k->is_ready && !link_is_blocked(k) &&
            now - s->last_ms > silence_limit(s)) {
            link_doom(k, "silence");
        }
    }
}

/* ---- Life --------------------------------------------------------------- */

void clients_turn(struct clients *t)
{
    struct links ready = TAILQ_HEAD_INITIALIZER(ready);
    struct client_link *k;

    give_turn(t);
    /* Those that become ready meanwhile have their turn after the others. */
    TAILQ_CONCAT(&ready, &t->ready, ready);
    while ((k = TAILQ_FIRST(&ready)) != NULL) {
        TAILQ_REMOVE(&ready, k, ready);
        k->is_ready = false;
        if (!link_is_blocked(k)) {
            conn_resume(k->conn);
            link_pump(k);
        }
    }
    while ((k = TAILQ_FIRST(&t->doomed)) != NULL) {
        link_free(k);
    }
}

struct clients *clients_new(struct loop *l, struct wake *wake, struct rpc *rpc,
                            struct tlsctx *tls,
                            const struct client_limits *limits)
{
    struct clients *t = mem_calloc(1, sizeof(*t));

    t->loop = l;
    t->wake = wake;
    t->rpc = rpc;
    t->tls = tls;
    TAILQ_INIT(&t->doomed);
    TAILQ_INIT(&t->ready);
    TAILQ_INIT(&t->waiting);
    TAILQ_INIT(&t->starved);
    TAILQ_INIT(&t->queued);
    TAILQ_INIT(&t->owing);
    TAILQ_INIT(&t->sending);
    t->crowd = crowd_new(limits->anonymous, may_leave);
    t->usage = usage_new(&limits->usage);
    rpc->sessions = sessions_new(&session_ops, t);
    clients_set_limits(t, limits);
    return t;
}

void clients_set_limits(struct clients *t, const struct client_limits *limits)
{
    t->limits = *limits;
    t->rpc->limits =
        (struct rpc_limits){.sessions_per_account = limits->per_account,
                            .account_bytes = (int64_t)limits->account_bytes,
                            .account_items = limits->account_items,
                            .group_bytes = (int64_t)limits->group_bytes,
                            .group_items = limits->group_items,
                            .total_bytes = (int64_t)limits->total_bytes,
                            .total_items = limits->total_items};
    crowd_set_places(t->crowd, limits->anonymous);
    usage_set_limits(t->usage, &limits->usage);
}

void clients_charge(struct clients *t, const char *user_id, uint64_t us)
{
    usage_add_change(t->usage, user_id, us, loop_now_ms(t->loop));
}

void clients_dismiss_unknown(struct clients *t)
{
    struct client_session *s = sessions_first(t->rpc->sessions), *next;

    for (; s != NULL; s = next) {
        next = sessions_next(s);
        if (!s->is_logged_in && s->key[0] != '\0') {
            link_free(s->link);
        }
    }
}

void clients_dismiss(struct clients *t)
{
    struct client_session *s = sessions_first(t->rpc->sessions), *next;

    for (; s != NULL; s = next) {
        next = sessions_next(s);
        if (s->is_logged_in) {
            link_free(s->link);
        }
    }
}

void clients_free(struct clients *t)
{
    struct client_session *s;

    if (t == NULL) {
        return;
    }
    while ((s = sessions_first(t->rpc->sessions)) != NULL) {
        link_free(s->link);
    }
    crowd_free(t->crowd);
    usage_free(t->usage);
    free(t);
}
