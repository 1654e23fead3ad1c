/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "net/punch.h"

#include <errno.h>
#include <linux/filter.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <uv.h>

#include "net/address.h"
#include "net/knock.h"
#include "net/loop.h"
#include "net/ownaddress.h"
#include "net/ration.h"
#include "net/timeout.h"
#include "net/watch.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/log.h"
#include "util/mem.h"

/* All sockets share the port. The knock stays open, because it holds the
 * router's mapping. The listener gets the other's call when that is here before
 * ours has left, or comes from a port that nobody knew.
 */
struct punch_socket {
    int fd;
    struct watch *watch;
};

struct punch_call {
    struct punch *punch;
    enum knock_target target;
    struct punch_socket socket;
    struct timer *again;
    unsigned count;
    bool has_filter; /* until `again` */
};

struct punch {
    struct punch_setup setup; /* without its texts */
    char *from, *member;
    struct knock_place own;
    struct sockaddr_storage tracker; /* where we knock */
    struct sockaddr_storage session; /* where next, or AF_UNSPEC */
    struct knock_go go;
    struct punch_socket listener, knock;
    struct punch_call calls[KNOCK_TARGETS];
    unsigned connections;
    bool is_introduced, is_through, wants_filter;
    struct timer *limit;
};

static const struct sockaddr *plain(const struct sockaddr_storage *a)
{
    return (const struct sockaddr *)a;
}

static void close_socket(struct punch_socket *s)
{
    watch_free(s->watch);
    fd_close(s->fd);
    *s = (struct punch_socket){-1, NULL};
}

static void stop(struct punch *p)
{
    close_socket(&p->listener);
    close_socket(&p->knock);
    for (int i = 0; i < KNOCK_TARGETS; i++) {
        close_socket(&p->calls[i].socket);
        timer_stop(p->calls[i].again);
    }
    timer_stop(p->limit);
}

void punch_free(struct punch *p)
{
    if (p == NULL) {
        return;
    }
    stop(p);
    for (int i = 0; i < KNOCK_TARGETS; i++) {
        timer_free(p->calls[i].again);
    }
    timer_free(p->limit);
    free(p->from);
    free(p->member);
    free(p);
}

static void report(struct punch *p, int fd)
{
    if (fd < 0 || ++p->connections == PUNCH_CONNECTIONS) {
        stop(p);
    }
    p->setup.cb(p->setup.arg, fd);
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
                        const char *host, void (*cb)(void *arg, int events),
                        void *arg)
{
    struct sockaddr_storage own;
    int off = 0;

    close_socket(s);
    (void)address_from_host(host, p->own.port, &own);
    s->fd =
        socket(own.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (s->fd < 0) {
        return false;
    }
    (void)setsockopt(s->fd, IPPROTO_IPV6, IPV6_V6ONLY, &off, sizeof off);
    if (p->own.port != 0) {
        share_port(s->fd);
    }
    return bind(s->fd, plain(&own), sizeof own) == 0 &&
           watch_new(p->setup.loop, s->fd, cb, arg, &s->watch) == 0;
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
                 void (*cb)(void *arg, int events), void *arg)
{
    const char *host =
        own_host(p, to, to->ss_family == AF_INET6 ? "::" : "0.0.0.0");
    const char *said =
        strchr(p->own.host, ':') != NULL ? p->own.host : p->own.six;

    if (to->ss_family == AF_INET6 && strchr(said, ':') != NULL) {
        host = said; /* there are many, and the other's firewall expects this */
    }
    if (!open_socket(p, s, host, cb, arg) ||
        (connect(s->fd, plain(to), sizeof *to) < 0 && errno != EINPROGRESS)) {
        return false;
    }
    watch_set(s->watch, UV_WRITABLE);
    return true;
}

static bool may_call(struct punch *p, const struct sockaddr_storage *to,
                     const char *member)
{
    char address[ADDRESS_TEXT_MAX];

    address_format(plain(to), address);
    return (address_scope(plain(to)) == IPSCOPE_SELF &&
            address_scope(plain(&p->tracker)) == IPSCOPE_SELF) ||
           ration_take(p->setup.ration, address, member,
                       loop_now_ms(p->setup.loop));
}

/* ---- Crossing SYNs ------------------------------------------------------ */

/* When the SYNs cross, Linux takes the time between the two SYN-ACKs for the
 * round trip: about half of it. BBR sizes its window by that for 10 s, and
 * starves. If the giver's socket drops the other's SYN, the handshake is an
 * ordinary one, and the routers still see both calls. */
static bool needs_filter(const struct punch *p)
{
    struct tcp_info info = {0};
    char name[16] = "";
    socklen_t size = sizeof info, length = sizeof name - 1;

    (void)getsockopt(p->knock.fd, IPPROTO_TCP, TCP_INFO, &info, &size);
    (void)getsockopt(p->knock.fd, IPPROTO_TCP, TCP_CONGESTION, name, &length);
    return p->setup.knock.kind == OPENING_GIVE &&
           strncmp(name, "bbr", 3) == 0 &&
           info.tcpi_rtt / 1000 + 2 * p->go.delay_ms >= PUNCH_FILTER_RTT_MS;
}

static void attach_filter(struct punch_call *c)
{
    struct sock_filter code[] = {
        BPF_STMT(BPF_LD | BPF_B | BPF_ABS, offsetof(struct tcphdr, th_flags)),
        BPF_STMT(BPF_ALU | BPF_AND | BPF_K, TH_SYN | TH_ACK),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, TH_SYN, 0, 1),
        BPF_STMT(BPF_RET | BPF_K, 0), BPF_STMT(BPF_RET | BPF_K, UINT32_MAX)};
    struct sock_fprog program = {sizeof code / sizeof *code, code};

    c->has_filter = setsockopt(c->socket.fd, SOL_SOCKET, SO_ATTACH_FILTER,
                               &program, sizeof program) == 0;
    if (c->has_filter) {
        timer_start(c->again, PUNCH_FILTER_MS);
    }
}

/* Our own SYN may never get through, and then the other's has to do. */
static void detach_filter(struct punch_call *c)
{
    int none = 0;

    if (c->has_filter) {
        (void)setsockopt(c->socket.fd, SOL_SOCKET, SO_DETACH_FILTER, &none,
                         sizeof none);
        c->has_filter = false;
        timer_stop(c->again);
    }
}

/* ---- Calling ------------------------------------------------------------ */

static void on_listener(void *arg, int events)
{
    struct punch *p = arg;
    int fd = accept4(p->listener.fd, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);

    (void)events;
    if (fd >= 0) {
        p->is_through = true;
        report(p, fd);
    } else if (errno != EAGAIN && errno != ECONNABORTED) {
        report(p, P2P_EAGAIN);
    }
}

/* A door that is shut stays so. */
static void call_later(struct punch_call *c)
{
    close_socket(&c->socket);
    if (c->target != KNOCK_DOOR && !c->punch->is_through) {
        timer_start(c->again, ++c->count < PUNCH_QUICK_CALLS ? PUNCH_AGAIN_MS
                                                             : PUNCH_SLOW_MS);
    }
}

static void on_call(void *arg, int events)
{
    struct punch_call *c = arg;
    struct punch *p = c->punch;
    struct opening back = p->setup.knock;
    struct sockaddr_storage peer;
    socklen_t size = sizeof peer;
    int fd = c->socket.fd;

    detach_filter(c);
    back.kind = OPENING_BACK;
    if (events == WATCH_BROKEN ||
        getpeername(fd, (struct sockaddr *)&peer, &size) != 0 ||
        (c->target == KNOCK_DOOR && !opening_send(fd, &back))) {
        call_later(c);
        return;
    }
    p->is_through |= c->target != KNOCK_DOOR; /* that may be a neighbour's */
    c->socket.fd = -1;
    close_socket(&c->socket);
    report(p, fd);
}

static void on_again(void *arg)
{
    struct punch_call *c = arg;
    struct punch *p = c->punch;
    struct sockaddr_storage *all = p->go.to, *to = &all[c->target];
    bool is_hearsay = p->go.is_hearsay && c->target != KNOCK_SIX;

    if (c->has_filter) {
        detach_filter(c);
        return;
    }
    if (!may_call(p, to, is_hearsay ? NULL : p->member)) {
        timer_start(c->again, PUNCH_SLOW_MS);
        return;
    }
    if (call(p, &c->socket, to, on_call, c)) {
        if (p->wants_filter && c->count == 0 && c->target != KNOCK_DOOR) {
            attach_filter(c);
        }
        return;
    }
    if (errno != ENETUNREACH && errno != EAFNOSUPPORT) {
        call_later(c);
        return;
    }
    to->ss_family = AF_UNSPEC;
    if (all[KNOCK_HOST].ss_family == AF_UNSPEC &&
        all[KNOCK_SIX].ss_family == AF_UNSPEC) {
        report(p, P2P_ENOTSUP);
    }
}

static void hear_go(struct punch *p)
{
    char line[KNOCK_GO_MAX] = "";

    if (recv(p->knock.fd, line, sizeof line - 1, 0) < 0 && errno == EAGAIN) {
        return;
    }
    if (!knock_read_go(p->setup.key, p->setup.knock.kind, plain(&p->tracker),
                       line, &p->go)) {
        report(p, P2P_EAGAIN);
        return;
    }
    address_format(plain(&p->go.to[KNOCK_HOST]), line);
    log_trace("reach", "introduced to %s", line);
    p->is_introduced = true;
    p->wants_filter = needs_filter(p);
    if (strchr(p->setup.knock.place, ':') == NULL) {
        p->go.to[KNOCK_SIX].ss_family = AF_UNSPEC; /* we have no IPv6 */
    }
    for (int i = 0; i < KNOCK_TARGETS; i++) {
        if (p->go.to[i].ss_family != AF_UNSPEC) {
            timer_start(p->calls[i].again, p->go.delay_ms);
        }
    }
    watch_set(p->knock.watch, 0);
    watch_set(p->listener.watch, UV_READABLE);
    timer_start(p->limit, p->go.delay_ms + PUNCH_CALL_MS);
}

/* ---- Knocking ----------------------------------------------------------- */

/* Who was given one address shows no other. */
static bool is_everywhere(const struct punch *p)
{
    return p->from[0] == '\0' || strcmp(p->from, "::") == 0;
}

static void note_if_public(int fd, char out[ADDRESS_TEXT_MAX])
{
    struct sockaddr_storage own = {0};
    socklen_t size = sizeof own;

    if (getsockname(fd, (struct sockaddr *)&own, &size) == 0 &&
        address_scope(plain(&own)) == IPSCOPE_FAR) {
        address_host(plain(&own), out);
    }
}

/* The one from which the kernel would call somebody far away; nothing is sent.
 */
static void note_six(char out[ADDRESS_TEXT_MAX])
{
    int fd = socket(AF_INET6, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    char host[ADDRESS_TEXT_MAX] = "-";
    struct sockaddr_storage far;

    (void)address_from_host("2001:db8::ffff", 1, &far);
    if (fd >= 0 && connect(fd, plain(&far), sizeof far) == 0) {
        note_if_public(fd, host);
    }
    if (!ownaddress_is_hidden(host)) {
        memcpy(out, host, sizeof host);
    }
    fd_close(fd);
}

static bool say_place(struct punch *p)
{
    struct punch_setup *s = &p->setup;
    bool is_six;

    note_if_public(p->knock.fd, p->own.host);
    is_six = strchr(p->own.host, ':') != NULL;
    if (!is_six && is_everywhere(p)) {
        note_six(p->own.six);
    }
    p->own.door = s->outside != 0 && !is_six ? s->outside : s->door;
    knock_write(s->key, &p->own, &s->knock);
    return opening_send(p->knock.fd, &s->knock);
}

static void on_knock(void *arg, int events)
{
    struct punch *p = arg;

    if (events == UV_READABLE) {
        hear_go(p);
    } else if (events == UV_WRITABLE && say_place(p)) {
        p->session.ss_family = AF_UNSPEC;
        watch_set(p->knock.watch, UV_READABLE);
        timer_start(p->limit, timeout_ms(TIMEOUT_CONNECT));
    } else {
        close_socket(&p->knock);
        timer_start(p->limit, 0);
    }
}

static void knock(struct punch *p)
{
    int64_t ms = p->session.ss_family != AF_UNSPEC
                     ? PUNCH_DETOUR_MS
                     : timeout_ms(TIMEOUT_CONNECT);

    p->own = (struct knock_place){.port = p->own.port, .host = "-", .six = "-"};
    timer_start(p->limit,
                call(p, &p->knock, &p->tracker, on_knock, p) ? ms : 0);
}

static void on_limit(void *arg)
{
    struct punch *p = arg;

    if (p->session.ss_family == AF_UNSPEC) {
        report(p, p->is_introduced ? P2P_ETIMEDOUT : P2P_EAGAIN);
        return;
    }
    p->tracker = p->session;
    p->session.ss_family = AF_UNSPEC;
    knock(p);
}

/* Only a knock in IPv4 shows our address there, and the other may have no more.
 */
static void prefer_ipv4(struct punch *p, const char *host)
{
    struct sockaddr_storage four;

    if (p->tracker.ss_family == AF_INET6 && is_everywhere(p) &&
        address_from_host(host, address_port(plain(&p->tracker)), &four) &&
        four.ss_family == AF_INET &&
        address_scope(plain(&four)) == IPSCOPE_FAR &&
        may_call(p, &four, p->member)) {
        p->session = p->tracker;
        p->tracker = four;
    }
}

static bool take_port(struct punch *p)
{
    struct punch_socket *s = &p->listener;

    if (!open_socket(p, s, own_host(p, &p->tracker, "::"), on_listener, p) &&
        (errno != EAFNOSUPPORT ||
         !open_socket(p, s, "0.0.0.0", on_listener, p))) {
        return false;
    }
    p->own.port = address_own_port(s->fd);
    share_port(s->fd);
    return listen(s->fd, PUNCH_CONNECTIONS) == 0;
}

struct punch *punch_new(const struct punch_setup *setup)
{
    struct punch *p = mem_calloc(1, sizeof *p);

    p->setup = *setup;
    p->from = mem_strdup(setup->from);
    p->member = mem_strdup(setup->member);
    p->listener.fd = p->knock.fd = -1;
    for (enum knock_target i = KNOCK_DOOR; i < KNOCK_TARGETS; i++) {
        p->calls[i] =
            (struct punch_call){.punch = p, .target = i, .socket.fd = -1};
        p->calls[i].again = timer_new(setup->loop, on_again, &p->calls[i]);
    }
    p->limit = timer_new(setup->loop, on_limit, p);
    if (address_from_text(setup->tracker, &p->tracker) && take_port(p)) {
        prefer_ipv4(p, setup->ipv4);
        knock(p);
    } else {
        timer_start(p->limit, 0);
    }
    return p;
}
