/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "net/dial.h"

#include <assert.h>
#include <ctype.h>
#include <errno.h>
#include <netdb.h>
#include <netinet/in.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/socket.h>
#include <unistd.h>

#include <uv.h>

#include "net/address.h"
#include "net/loop_internal.h"
#include "net/timeout.h"
#include "net/watch.h"
#include "net/dial_internal.h"
#include "net/loop.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/log.h"

/* Happy path: dial_start -> (name: uv_getaddrinfo on libuv's pool; address: at
 * once) -> first address: non-blocking connect, wait until writable, SO_ERROR
 * is 0 -> callback with the descriptor.
 * Failures: after a refused address the next one is tried at once, beside a
 * silent one after DIAL_HEAD_START_MS (RFC 8305); the first that answers ends
 * the others. When none is left, or TIMEOUT_CONNECT has passed, the callback
 * gets the last reason.
 * A wished local address is tried first, with all addresses. Perhaps no way
 * leads back to it; then they are tried from any.
 * On close: a running look-up cannot be stopped; the dial is released in its
 * callback then.
 */

enum {
    DIAL_TRIES_MAX = 2 * DIAL_ADDRESSES_MAX,
    DIAL_PATIENCE_MS = 2000, /* before the wished local address is given up: a
                                lost packet is sent again after 1 s */
};

/* One connect() of a dial. */
struct attempt {
    struct dial *dial;
    struct watch *watch;
    int fd; /* -1: not under way */
};

struct dial {
    struct loop *loop;
    char *host;
    uint16_t port;
    dial_done_cb cb;
    void *arg;
    struct sockaddr_storage from; /* local address, port 0 */
    bool has_from;
    struct loop_task task; /* connects or reports outside dial_start() */
    struct timer *timer;   /* end of this look-up or attempt */
    int64_t limit_ms;      /* TIMEOUT_CONNECT */
    int64_t deadline_ms;   /* end of it all, loop_now_ms() */
    uv_getaddrinfo_t look_up;
    bool is_looking_up; /* libuv holds `look_up` */
    void *call;         /* of the hook, or NULL */
    struct sockaddr_storage addresses[DIAL_ADDRESSES_MAX];
    int count;                               /* addresses known */
    struct attempt attempts[DIAL_TRIES_MAX]; /* one for each address, then,
                                                with has_from, once more */
    int next;                                /* the attempt to begin next */
    int running;
    int code;               /* the last failure ... */
    char why[ERR_TEXT_MAX]; /* ... and its sentence */
    bool is_done;           /* no callback any more */
};

static void release(struct dial *d)
{
    if (d->is_looking_up) {
        return; /* on_looked_up() comes back to here */
    }
    free(d->host);
    free(d);
}

static void stop_attempt(struct attempt *a)
{
    if (a->fd < 0) {
        return;
    }
    watch_free(a->watch);
    a->watch = NULL;
    close(a->fd);
    a->fd = -1;
    a->dial->running--;
}

static void stop_all(struct dial *d)
{
    d->is_done = true;
    for (int i = 0; i < d->next; i++) {
        stop_attempt(&d->attempts[i]);
    }
    timer_free(d->timer);
    d->timer = NULL;
    loop_task_cancel(&d->task);
    if (d->call != NULL) {
        (*loop_dial_hook(d->loop))->cancel(d->call);
    }
    if (d->is_looking_up) {
        uv_cancel((uv_req_t *)&d->look_up); /* works while it is queued */
    }
}

static void finish(struct dial *d, int fd)
{
    stop_all(d);
    d->cb(d->arg, fd, fd >= 0 ? "" : d->why);
    release(d);
}

/* "connect to NAME:PORT (ADDRESS): reason", the address only when it says
 * something new. `to` NULL: it did not come to one. */
static void note_failure(struct dial *d, const struct sockaddr_storage *to,
                         int code, const char *reason)
{
    const struct sockaddr *a = (const struct sockaddr *)to;
    char address[ADDRESS_TEXT_MAX] = "";
    char host[ADDRESS_TEXT_MAX] = "";
    char first;

    if (a != NULL) {
        address_format(a, address);
        address_host(a, host);
    }
    /* Other languages have their own rules: nouns of German are capital. */
    first = strcmp(_("connect to %s: %c%s"), "connect to %s: %c%s") == 0
                ? (char)tolower((unsigned char)reason[0])
                : reason[0];
    d->code = code;
    if (a != NULL && (d->host == NULL || strcmp(host, d->host) == 0)) {
        snprintf(d->why, sizeof(d->why), _("connect to %s: %c%s"), address,
                 first, reason + 1);
    } else {
        snprintf(d->why, sizeof(d->why), _("connect to %s:%u%s%s%s: %c%s"),
                 d->host != NULL ? d->host : "?", (unsigned)d->port,
                 a != NULL ? " (" : "", address, a != NULL ? ")" : "", first,
                 reason + 1);
    }
}

static void note_errno(struct dial *d, const struct sockaddr_storage *to,
                       int number)
{
    int code = number == ETIMEDOUT ? P2P_ETIMEDOUT : P2P_ECONNECT;

    note_failure(d, to, code, strerror(number));
}

static socklen_t address_size(const struct sockaddr_storage *a)
{
    return a->ss_family == AF_INET6 ? sizeof(struct sockaddr_in6)
                                    : sizeof(struct sockaddr_in);
}

/* A connect to a port of the machine's own ephemeral range may meet itself:
 * TCP's simultaneous open with one socket. Nobody is listening there. */
static bool is_connected_to_itself(int fd)
{
    struct sockaddr_storage own;
    struct sockaddr_storage other;
    socklen_t own_size = sizeof(own);
    socklen_t other_size = sizeof(other);

    return getsockname(fd, (struct sockaddr *)&own, &own_size) == 0 &&
           getpeername(fd, (struct sockaddr *)&other, &other_size) == 0 &&
           address_is_equal((struct sockaddr *)&own, (struct sockaddr *)&other);
}

static void on_event(void *arg, int events);

/* Make the socket and start connecting. 0 or an errno. */
static int start_attempt(struct attempt *a, const struct sockaddr_storage *to,
                         const struct sockaddr_storage *from)
{
    struct dial *d = a->dial;
    int on = 1;
    int rv;

    a->fd =
        socket(to->ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (a->fd < 0) {
        return errno;
    }
    d->running++;
#ifdef IP_BIND_ADDRESS_NO_PORT
    /* The port is then chosen by connect(), which may share it. */
    setsockopt(a->fd, IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, &on, sizeof(on));
#endif
    if (from != NULL &&
        bind(a->fd, (const struct sockaddr *)from, address_size(from)) != 0) {
        return errno;
    }
    rv = connect(a->fd, (const struct sockaddr *)to, address_size(to));
    if (rv != 0 && errno != EINPROGRESS && errno != EINTR) {
        return errno;
    }
    rv = watch_new(d->loop, a->fd, on_event, a, &a->watch);
    if (rv < 0) {
        return ENOMEM;
    }
    watch_set(a->watch, UV_WRITABLE);
    return 0;
}

static const struct sockaddr_storage *address_of(const struct attempt *a)
{
    const struct dial *d = a->dial;

    return &d->addresses[(a - d->attempts) % d->count];
}

/* The wished local address, for the first round and where it can lead to. */
static bool begin_attempt(struct attempt *a)
{
    struct dial *d = a->dial;
    const struct sockaddr_storage *to = address_of(a);
    const struct sockaddr_storage *from = NULL;
    int number;

    if (d->has_from && a < &d->attempts[d->count]) {
        if (!address_can_call((const struct sockaddr *)&d->from,
                              (const struct sockaddr *)to)) {
            return false;
        }
        from = &d->from;
    }
    number = start_attempt(a, to, from);
    if (number == 0) {
        return true;
    }
    note_errno(d, to, number);
    stop_attempt(a);
    return false;
}

/* How long the next attempt waits for those that are under way. */
static int64_t head_start(const struct dial *d, int64_t left_ms)
{
    int tries = d->has_from ? 2 * d->count : d->count;
    int64_t wait = left_ms;

    if (d->next < tries) {
        wait = d->next == d->count ? DIAL_PATIENCE_MS : DIAL_HEAD_START_MS;
    }
    return wait < left_ms ? wait : left_ms;
}

/* Begin the next attempt, or give up with the last reason when there is none
 * and nothing is under way. */
static void try_next(struct dial *d)
{
    int tries = d->has_from ? 2 * d->count : d->count;
    int64_t left_ms = d->deadline_ms - loop_now_ms(d->loop);

    while (left_ms > 0 && d->next < tries) {
        struct attempt *a = &d->attempts[d->next];

        d->next++;
        a->dial = d;
        a->fd = -1;
        if (begin_attempt(a)) {
            break;
        }
    }
    if (d->running == 0) {
        if (d->code == 0) {
            note_errno(d, NULL, left_ms > 0 ? EADDRNOTAVAIL : ETIMEDOUT);
        }
        finish(d, d->code);
    } else {
        timer_start(d->timer, head_start(d, left_ms > 0 ? left_ms : 0));
    }
}

static void on_event(void *arg, int events)
{
    struct attempt *a = arg;
    struct dial *d = a->dial;
    socklen_t size = sizeof(int);
    int number = 0;
    int fd;

    (void)events; /* SO_ERROR tells success and failure apart */
    if (getsockopt(a->fd, SOL_SOCKET, SO_ERROR, &number, &size) != 0) {
        number = errno;
    }
    if (number == 0 && (events & WATCH_BROKEN) != 0) {
        number = ECONNABORTED;
    }
    if (number == 0 && is_connected_to_itself(a->fd)) {
        number = ECONNREFUSED;
    }
    if (number != 0) {
        note_errno(d, address_of(a), number);
        stop_attempt(a);
        try_next(d);
        return;
    }
    watch_free(a->watch);
    a->watch = NULL;
    fd = a->fd;
    a->fd = -1;
    d->running--;
    finish(d, fd);
}

/* Which one is silent? The first that is under way. */
static void give_up(struct dial *d)
{
    const struct attempt *a = d->attempts;

    while (a->fd < 0) {
        a++;
    }
    note_failure(d, address_of(a), P2P_ETIMEDOUT, "connection timed out");
    finish(d, d->code);
}

static void on_timeout(void *arg)
{
    struct dial *d = arg;

    if (d->running == 0) {
        note_failure(d, NULL, P2P_ETIMEDOUT, "looking up the name timed out");
        finish(d, d->code);
    } else if (loop_now_ms(d->loop) >= d->deadline_ms) {
        give_up(d);
    } else {
        try_next(d);
    }
}

static void keep_addresses(struct dial *d, const struct addrinfo *list)
{
    const struct addrinfo *a;

    for (a = list; a != NULL && d->count < DIAL_ADDRESSES_MAX; a = a->ai_next) {
        if (a->ai_family == AF_INET || a->ai_family == AF_INET6) {
            memcpy(&d->addresses[d->count], a->ai_addr, a->ai_addrlen);
            d->count++;
        }
    }
}

static void on_looked_up(uv_getaddrinfo_t *request, int status,
                         struct addrinfo *list)
{
    struct dial *d = request->data;

    d->is_looking_up = false;
    if (d->is_done) {
        uv_freeaddrinfo(list);
        release(d);
        return;
    }
    log_trace("dial", "DNS lookup of %s: %s", d->host,
              status == 0 ? "resolved" : uv_strerror(status));
    if (status != 0) {
        note_failure(d, NULL, P2P_ECONNECT, uv_strerror(status));
    } else {
        keep_addresses(d, list);
    }
    uv_freeaddrinfo(list);
    try_next(d);
}

/* A look-up of a written address needs no thread: it cannot block. */
static bool read_address(const char *host, uint16_t port, struct addrinfo **out)
{
    struct addrinfo hints = {.ai_socktype = SOCK_STREAM,
                             .ai_flags = AI_NUMERICHOST | AI_NUMERICSERV};
    char service[8];

    snprintf(service, sizeof(service), "%u", (unsigned)port);
    return getaddrinfo(host, service, &hints, out) == 0;
}

static void start_look_up(struct dial *d)
{
    struct addrinfo hints = {.ai_socktype = SOCK_STREAM,
                             .ai_flags = AI_NUMERICSERV};
    char service[8];
    int rv;

    snprintf(service, sizeof(service), "%u", (unsigned)d->port);
    d->look_up.data = d;
    rv = uv_getaddrinfo(loop_uv(d->loop), &d->look_up, on_looked_up, d->host,
                        service, &hints);
    if (rv != 0) {
        note_failure(d, NULL, P2P_ECONNECT, uv_strerror(rv));
        finish(d, d->code);
        return;
    }
    d->is_looking_up = true;
    timer_start(d->timer, d->limit_ms);
}

bool dial_is_dht_name(const char *host)
{
    static const char suffix[] = ".dht.invalid";
    const size_t size = sizeof suffix - 1;
    size_t length = strlen(host);

    length -= length > 0 && host[length - 1] == '.';
    return length >= size &&
           strncasecmp(host + length - size, suffix, size) == 0;
}

void dial_set_hook(struct loop *l, const struct dial_hook *hook)
{
    *loop_dial_hook(l) = hook;
}

static void on_called(void *arg, int fd, const char *why)
{
    struct dial *d = arg;

    d->call = NULL;
    snprintf(d->why, sizeof(d->why), "%s", why);
    finish(d, fd);
}

static void start_call(struct dial *d)
{
    const struct dial_hook *hook = *loop_dial_hook(d->loop);
    struct err e = {0};

    if (hook == NULL) {
        note_errno(d, NULL, EHOSTUNREACH);
        finish(d, d->code);
        return;
    }
    d->call = hook->start(hook->arg, d->host, on_called, d, &e);
    if (d->call == NULL) {
        on_called(d, e.code, e.text);
    }
}

static void on_task(void *arg)
{
    struct dial *d = arg;
    struct addrinfo *list = NULL;

    d->deadline_ms = loop_now_ms(d->loop) + d->limit_ms;
    if (d->code != 0) {
        finish(d, d->code); /* found by dial_start() */
    } else if (d->host == NULL) {
        try_next(d);
    } else if (dial_is_dht_name(d->host)) {
        start_call(d);
    } else if (read_address(d->host, d->port, &list)) {
        keep_addresses(d, list);
        freeaddrinfo(list);
        try_next(d);
    } else {
        start_look_up(d);
    }
}

static void set_from(struct dial *d, const char *from)
{
    struct addrinfo *list = NULL;

    if (from == NULL || from[0] == '\0') {
        return;
    }
    if (!read_address(from, 0, &list)) {
        d->code = P2P_EINVAL;
        snprintf(d->why, sizeof(d->why), "%s is not an address to connect from",
                 from);
        return;
    }
    memcpy(&d->from, list->ai_addr, list->ai_addrlen);
    d->has_from = true;
    freeaddrinfo(list);
}

static struct dial *new_dial(struct loop *l, const char *from, dial_done_cb cb,
                             void *arg)
{
    struct dial *d = mem_calloc(1, sizeof(*d));

    loop_assert_owner(l);
    d->loop = l;
    d->cb = cb;
    d->arg = arg;
    d->limit_ms = timeout_ms(TIMEOUT_CONNECT);
    loop_task_init(&d->task, on_task, d);
    set_from(d, from);
    d->timer = timer_new(l, on_timeout, d);
    loop_defer(l, &d->task);
    return d;
}

struct dial *dial_start(struct loop *l, const char *host, uint16_t port,
                        const char *from, dial_done_cb cb, void *arg)
{
    struct dial *d = new_dial(l, from, cb, arg);

    d->host = mem_strdup(host);
    d->port = port;
    return d;
}

struct dial *dial_start_any(struct loop *l, const char *const *addresses,
                            size_t count, const char *from, dial_done_cb cb,
                            void *arg)
{
    struct dial *d = new_dial(l, from, cb, arg);
    struct addrinfo *list = NULL;
    struct contact c;

    for (size_t i = 0; i < count; i++) {
        if (contact_parse(addresses[i], &c, NULL) == 0 &&
            read_address(c.host, c.port, &list)) {
            keep_addresses(d, list);
            freeaddrinfo(list);
        }
    }
    return d;
}

bool dial_is_resolving(const struct dial *d)
{
    return d->is_looking_up;
}

void dial_cancel(struct dial *d)
{
    if (d == NULL || d->is_done) {
        return;
    }
    loop_assert_owner(d->loop);
    stop_all(d);
    release(d);
}

void dial_set_limit(struct dial *d, int64_t ms)
{
    d->limit_ms = ms;
}
