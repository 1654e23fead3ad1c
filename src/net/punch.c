/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "net/punch.h"

#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>
#include <uv.h>

#include "net/address.h"
#include "net/loop.h"
#include "net/opening.h"
#include "net/timeout.h"
#include "net/watch.h"
#include "util/err.h"
#include "util/log.h"
#include "util/mem.h"

/* Three sockets share the port. The knock stays open, because it holds the
 * router's mapping. The listener gets the other's call when that is here before
 * ours has left, or comes from a port that nobody knew.
 */
enum { GO_MAX = 96 /* bytes of "go HOST PORT DELAY\n" */ };

struct punch_socket {
    int fd;
    struct watch *watch;
};

struct punch {
    struct loop *loop;
    struct opening opening;
    char from[ADDRESS_TEXT_MAX];
    uint16_t port;
    struct sockaddr_storage tracker, other;
    struct punch_socket listener, knock, call;
    unsigned calls;
    struct timer *again, *limit;
    punch_done_cb cb;
    void *arg;
};

static const struct sockaddr *plain(const struct sockaddr_storage *a)
{
    return (const struct sockaddr *)a;
}

static void close_socket(struct punch_socket *s)
{
    watch_free(s->watch);
    if (s->fd >= 0) {
        close(s->fd);
    }
    *s = (struct punch_socket){-1, NULL};
}

void punch_cancel(struct punch *p)
{
    if (p == NULL) {
        return;
    }
    close_socket(&p->listener);
    close_socket(&p->knock);
    close_socket(&p->call);
    timer_free(p->again);
    timer_free(p->limit);
    free(p);
}

static void finish(struct punch *p, int fd)
{
    punch_done_cb cb = p->cb;
    void *arg = p->arg;

    punch_cancel(p);
    cb(arg, fd);
}

/* ---- Sockets ------------------------------------------------------------ */

static void share_port(int fd)
{
    int on = 1;

    (void)setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    (void)setsockopt(fd, SOL_SOCKET, SO_REUSEPORT, &on, sizeof on);
}

/* The first one does not share yet, so that it gets a port that nobody has. */
static bool open_socket(struct punch *p, struct punch_socket *s,
                        const char *host, void (*cb)(void *arg, int events))
{
    struct sockaddr_storage own;
    int off = 0;

    close_socket(s);
    (void)address_from_host(host, p->port, &own);
    s->fd =
        socket(own.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (s->fd < 0) {
        return false;
    }
    (void)setsockopt(s->fd, IPPROTO_IPV6, IPV6_V6ONLY, &off, sizeof off);
    if (p->port != 0) {
        share_port(s->fd);
    }
    return bind(s->fd, plain(&own), sizeof own) == 0 &&
           watch_new(p->loop, s->fd, cb, p, &s->watch) == 0;
}

/* The address that we were given, where it leads there; else `any`. */
static const char *own_host(const struct punch *p,
                            const struct sockaddr_storage *to, const char *any)
{
    struct sockaddr_storage own;

    return address_from_host(p->from, 0, &own) &&
                   address_can_call(plain(&own), plain(to))
               ? p->from
               : any;
}

static bool call(struct punch *p, struct punch_socket *s,
                 const struct sockaddr_storage *to,
                 void (*cb)(void *arg, int events))
{
    const char *any = to->ss_family == AF_INET6 ? "::" : "0.0.0.0";

    if (!open_socket(p, s, own_host(p, to, any), cb) ||
        (connect(s->fd, plain(to), sizeof *to) < 0 && errno != EINPROGRESS)) {
        return false;
    }
    watch_set(s->watch, UV_WRITABLE);
    return true;
}

static bool get_peer(int fd, struct sockaddr_storage *out)
{
    socklen_t size = sizeof *out;

    return getpeername(fd, (struct sockaddr *)out, &size) == 0;
}

/* ---- Calling ------------------------------------------------------------ */

static void on_listener(void *arg, int events)
{
    struct punch *p = arg;
    int fd = accept4(p->listener.fd, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);

    (void)events;
    if (fd >= 0) {
        finish(p, fd);
    } else if (errno != EAGAIN && errno != ECONNABORTED) {
        finish(p, P2P_EAGAIN);
    }
}

static void call_later(struct punch *p)
{
    close_socket(&p->call);
    timer_start(p->again,
                p->calls < PUNCH_QUICK_CALLS ? PUNCH_AGAIN_MS : PUNCH_SLOW_MS);
}

static void on_call(void *arg, int events)
{
    struct punch *p = arg;
    struct sockaddr_storage peer;
    int fd = p->call.fd;

    if (events == WATCH_BROKEN || !get_peer(fd, &peer)) {
        call_later(p);
        return;
    }
    p->call.fd = -1;
    finish(p, fd);
}

static void on_again(void *arg)
{
    struct punch *p = arg;

    p->calls++;
    if (call(p, &p->call, &p->other, on_call)) {
        return;
    }
    if (errno == ENETUNREACH || errno == EAFNOSUPPORT) {
        finish(p, P2P_ENOTSUP);
    } else {
        call_later(p);
    }
}

static void on_limit(void *arg)
{
    struct punch *p = arg;

    finish(p, p->calls > 0 ? P2P_ETIMEDOUT : P2P_EAGAIN);
}

/* ---- Knocking ----------------------------------------------------------- */

/* Returns the delay, or -1. A tracker cannot have seen a knock from nearer to
 * us than it is itself, so it sends nobody into our home. */
static long read_go(struct punch *p, char *line)
{
    char tracker[ADDRESS_TEXT_MAX];
    char *at = strncmp(line, "go ", 3) == 0 ? strchr(line + 3, ' ') : NULL;
    long port, delay;

    if (at == NULL) {
        return -1;
    }
    *at = '\0';
    port = strtol(at + 1, &at, 10);
    delay = strtol(at, &at, 10);
    address_host(plain(&p->tracker), tracker);
    if (*at != '\n' || port < PUNCH_PORT_MIN || port > UINT16_MAX ||
        delay > PUNCH_DELAY_MAX_MS ||
        !address_from_host(strcmp(line + 3, "-") == 0 ? tracker : line + 3,
                           (uint16_t)port, &p->other) ||
        address_scope(plain(&p->other)) < address_scope(plain(&p->tracker))) {
        return -1;
    }
    log_trace("reach", "introduced to %s port %ld", line + 3, port);
    return delay;
}

static void hear_go(struct punch *p)
{
    char line[GO_MAX] = "";
    long delay;

    if (recv(p->knock.fd, line, sizeof line - 1, 0) < 0 && errno == EAGAIN) {
        return;
    }
    delay = read_go(p, line);
    if (delay < 0) {
        finish(p, P2P_EAGAIN);
        return;
    }
    watch_set(p->knock.watch, 0);
    watch_set(p->listener.watch, UV_READABLE);
    timer_start(p->again, delay);
    timer_start(p->limit, delay + PUNCH_CALL_MS);
}

static void on_knock(void *arg, int events)
{
    struct punch *p = arg;

    if (events == UV_READABLE) {
        hear_go(p);
    } else if (events == UV_WRITABLE &&
               opening_send(p->knock.fd, &p->opening)) {
        watch_set(p->knock.watch, UV_READABLE);
    } else {
        finish(p, P2P_EAGAIN);
    }
}

static bool begin(struct punch *p)
{
    struct punch_socket *s = &p->listener;

    if (!open_socket(p, s, own_host(p, &p->tracker, "::"), on_listener) &&
        (errno != EAFNOSUPPORT || !open_socket(p, s, "0.0.0.0", on_listener))) {
        return false;
    }
    p->port = address_own_port(s->fd);
    share_port(s->fd);
    return listen(s->fd, 1) == 0 && call(p, &p->knock, &p->tracker, on_knock);
}

struct punch *punch_start(struct loop *l, const char *tracker, const char *from,
                          const struct opening *knock, punch_done_cb cb,
                          void *arg)
{
    struct punch *p = mem_calloc(1, sizeof *p);
    bool has_begun;

    p->loop = l;
    p->opening = *knock;
    (void)snprintf(p->from, sizeof p->from, "%s", from);
    p->listener.fd = p->knock.fd = p->call.fd = -1;
    p->again = timer_new(l, on_again, p);
    p->limit = timer_new(l, on_limit, p);
    p->cb = cb;
    p->arg = arg;
    has_begun = address_from_text(tracker, &p->tracker) && begin(p);
    timer_start(p->limit, has_begun ? timeout_ms(TIMEOUT_CONNECT) : 0);
    return p;
}

/* ---- At the tracker ----------------------------------------------------- */

static long one_way_ms(int fd)
{
    struct tcp_info info = {0};
    socklen_t size = sizeof info;

    (void)getsockopt(fd, IPPROTO_TCP, TCP_INFO, &info, &size);
    return (long)(info.tcpi_rtt / 2000);
}

/* Who hears it first waits for the other. Who is nearer to the tracker, on its
 * computer or in its home, is found at the tracker's own address: "-". */
static void say_go(int fd, int other_fd)
{
    long delay = one_way_ms(other_fd) - one_way_ms(fd);
    struct sockaddr_storage reader, other;
    char host[ADDRESS_TEXT_MAX] = "-", line[GO_MAX];
    int length;

    if (!get_peer(fd, &reader) || !get_peer(other_fd, &other)) {
        return;
    }
    if (address_scope(plain(&other)) >= address_scope(plain(&reader))) {
        address_host(plain(&other), host);
    }
    length = snprintf(line, sizeof line, "go %s %u %ld\n", host,
                      (unsigned)address_port(plain(&other)),
                      delay < 0 || delay > PUNCH_DELAY_MAX_MS ? 0 : delay);
    (void)send(fd, line, (size_t)length, MSG_NOSIGNAL);
}

void punch_introduce(int first_fd, int second_fd)
{
    say_go(first_fd, second_fd);
    say_go(second_fd, first_fd);
}
