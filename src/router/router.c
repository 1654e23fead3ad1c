/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "router/router.h"

#include <arpa/inet.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>
#include <stdio.h>

#include "confine/confine.h"
#include "net/interfaces.h"
#include "net/portmap.h"
#include "router/natpmp.h"
#include "router/upnp.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/ipscope.h"
#include "util/log.h"

enum {
    ROUTER_MEMORY = 64 << 20,
    ROUTER_TRY_S = 15,     /* then SIGALRM ends the process */
    ROUTER_REST_S = 2,     /* between tries, whatever the router says */
    ROUTER_RETRY_S = 15,   /* after a failure; doubled each time */
    ROUTER_LOOK_S = 300,   /* few routers tell of a restart or a new address */
    ROUTER_ADDRESS_S = 10, /* between questions for the address by UPnP */
};

struct router {
    const char *host; /* where the listener is */
    struct lease lease;
    uint16_t wanted; /* outside port that others were told; 0: any */
    const struct lease_way *held; /* by which a port was got, or NULL */
    int news;                     /* socket, or -1 */
    /* For a lease after a router has told a public address, it counts as having
     * one, also while its line is down. By clock_boot_ms(). */
    int64_t public_until_ms;
};

/* From the moment that a port may be open, only the end of the input ends us.
 */
static void hold_on(bool on)
{
    sigset_t set;

    sigemptyset(&set);
    sigaddset(&set, SIGTERM);
    sigprocmask(on ? SIG_BLOCK : SIG_UNBLOCK, &set, NULL);
}

static enum portmap_result judge(int rv, const struct pmp_answer *got)
{
    enum ipscope scope = ipscope_v4(got->outside);

    if (scope == IPSCOPE_HOME || rv == P2P_ECONNECT) {
        return PORTMAP_HIDDEN;
    }
    if (rv == P2P_ETIMEDOUT) {
        return PORTMAP_SILENT;
    }
    if (rv == P2P_EACCES) {
        return PORTMAP_REFUSED;
    }
    return rv == 0 && scope == IPSCOPE_FAR && got->port != 0 && got->seconds > 0
               ? PORTMAP_OPEN
               : PORTMAP_NONSENSE;
}

/* Standard error is closed, so the parent logs this line. */
static void trace_answer(const struct lease *l, const char *protocol,
                         enum portmap_result result)
{
    char inside[INET_ADDRSTRLEN], outside[INET_ADDRSTRLEN];

    if (log_is_traced("router")) {
        inet_ntop(AF_INET, l->gateway.inside, inside, sizeof inside);
        inet_ntop(AF_INET, l->got.outside, outside, sizeof outside);
        dprintf(STDIN_FILENO,
                "%s port mapping for %s:%u: %s, external address %s:%u",
                protocol, inside, l->port, portmap_word(result), outside,
                l->got.port);
    }
}

static uint16_t choose_wish(const struct router *r)
{
    if (r->wanted != 0) {
        return r->wanted;
    }
    return r->lease.held_port != 0 ? r->lease.held_port : r->lease.port;
}

static void note_address(struct router *r)
{
    const enum ipscope scope = ipscope_v4(r->lease.got.outside);

    if (scope == IPSCOPE_FAR) {
        r->public_until_ms = clock_boot_ms() + (int64_t)LEASE_SECONDS * 1000;
    } else if (scope == IPSCOPE_HOME) {
        r->public_until_ms = 0;
    }
}

/* `best` keeps what says most. */
static void try_way(struct router *r, const struct lease_way *way,
                    struct portmap_state *best)
{
    struct lease *l = &r->lease;
    enum portmap_result result;
    int rv;

    memset(&l->got, 0, sizeof l->got);
    l->wish = choose_wish(r);
    rv = way->find(l);
    if (rv == 0) {
        hold_on(true);
        rv = way->take(l);
    }
    if (rv == 0 && l->got.port != 0) {
        r->held = way;
        l->held_port = l->got.port;
        memcpy(l->last_inside, l->gateway.inside, sizeof l->last_inside);
    }
    hold_on(r->held != NULL);
    note_address(r);
    result = judge(rv, &l->got);
    trace_answer(l, way == &upnp_way ? "UPnP" : "PCP or NAT-PMP", result);
    best->result = (uint16_t)MAX(best->result, result);
    best->port = result == PORTMAP_OPEN ? l->got.port : 0;
    if (result >= PORTMAP_REFUSED &&
        ipscope_v4(l->got.outside) == IPSCOPE_FAR) {
        memcpy(best->outside, l->got.outside, sizeof best->outside);
    }
}

static int open_news(const struct gateway *g)
{
    struct sockaddr_in at = {.sin_family = AF_INET,
                             .sin_port = htons(PMP_NEWS_PORT),
                             .sin_addr.s_addr = htonl(INADDR_ALLHOSTS_GROUP)};
    int fd = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    int on = 1;

    if (fd < 0 ||
        setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) != 0 ||
        bind(fd, (struct sockaddr *)&at, sizeof at) != 0 ||
        !gateway_connect(g, fd, PMP_PORT)) {
        fd_close(fd);
        return -1;
    }
    return fd;
}

static bool listens_at(const char *host, const uint8_t ip[4])
{
    char text[INET_ADDRSTRLEN];

    inet_ntop(AF_INET, ip, text, sizeof text);
    return strcmp(host, text) == 0 || strcmp(host, "0.0.0.0") == 0 ||
           strcmp(host, "::") == 0 || host[0] == '\0';
}

/* A router takes a port back only from the address that got it. If this
 * computer has lost that address, the mapping stays until its lease ends. */
static void give_back(struct router *r)
{
    char inside[INET_ADDRSTRLEN];

    inet_ntop(AF_INET, r->lease.gateway.inside, inside, sizeof inside);
    if (r->held != NULL && interfaces_owns(0, inside)) {
        alarm(ROUTER_TRY_S);
        r->held->give_back(&r->lease);
    }
    r->held = NULL;
    r->lease.held_port = 0;
}

/* PORTMAP_ASKING when there is a router to ask. */
static enum portmap_result look_around(struct router *r)
{
    struct gateway g;
    const bool has_router = gateway_find(&g);

    fd_close(r->news);
    r->news = -1;
    if (memcmp(&g, &r->lease.gateway, sizeof g) != 0) {
        give_back(r);
        hold_on(false);
        r->lease.gateway = g;
        r->public_until_ms = 0;
        alarm(ROUTER_TRY_S);
    }
    if (!has_router) {
        return PORTMAP_SILENT;
    }
    if (!listens_at(r->host, g.inside)) {
        return PORTMAP_OFF;
    }
    if (ipscope_v4(g.inside) == IPSCOPE_FAR) {
        return PORTMAP_NEEDLESS;
    }
    r->news = open_news(&g);
    return PORTMAP_ASKING;
}

/* 100.64.0.0/10, the addresses behind carrier-grade NAT (RFC 6598). */
static bool is_carriers(const uint8_t ip[4])
{
    return ip[0] == 100 && ipscope_v4(ip) == IPSCOPE_HOME;
}

/* A router reports a fault of its own, a line that is down and carrier-grade
 * NAT with the same error. Only the address that it tells sets them apart. */
static enum portmap_result judge_nat(const struct router *r,
                                     enum portmap_result result)
{
    if (clock_boot_ms() < r->public_until_ms) {
        return result == PORTMAP_HIDDEN ? PORTMAP_REFUSED : result;
    }
    if (result < PORTMAP_HIDDEN && is_carriers(r->lease.gateway.inside)) {
        return PORTMAP_HIDDEN;
    }
    return result;
}

/* The first question is brief, so that UPnP need not wait for it. A busy router
 * misses that. One without NAT-PMP usually refuses the datagram at once. */
static void try_patiently(struct router *r, struct portmap_state *best)
{
    alarm(ROUTER_TRY_S);
    r->lease.is_patient = true;
    try_way(r, &natpmp_way, best);
    r->lease.is_patient = false;
}

/* The waits for a silent router, one for each protocol, run side by side. */
static struct portmap_state ask(struct router *r)
{
    struct portmap_state s = {.result = (uint16_t)look_around(r)};
    bool upnp_first = r->held == &upnp_way;

    if (s.result == PORTMAP_ASKING) {
        if (r->held == NULL) {
            upnp_search(&r->lease);
        }
        try_way(r, upnp_first ? &upnp_way : &natpmp_way, &s);
        if (s.result != PORTMAP_OPEN &&
            ipscope_v4(r->lease.got.outside) != IPSCOPE_HOME) {
            try_way(r, upnp_first ? &natpmp_way : &upnp_way, &s);
        }
        if (s.result == PORTMAP_SILENT) {
            try_patiently(r, &s);
        }
        s.result = (uint16_t)judge_nat(r, s.result);
    }
    return s;
}

/* NAT-PMP announces a new address; by UPnP it has to be asked for. */
static bool has_new_address(const struct router *r)
{
    bool is_new;

    alarm(ROUTER_TRY_S);
    is_new = r->held != &natpmp_way && upnp_has_new_address(&r->lease);
    alarm(0);
    return is_new;
}

/* Until it is time, or there is a reason, to ask again. False: the input ended.
 */
static bool rest(struct router *r, uint32_t seconds)
{
    struct pollfd p[] = {{.fd = STDIN_FILENO, .events = POLLIN},
                         {.fd = r->news, .events = POLLIN}};
    int left = (int)MIN(seconds, ROUTER_LOOK_S) - ROUTER_REST_S;

    if (poll(p, 1, ROUTER_REST_S * 1000) == 0) {
        while (left > 0 &&
               poll(p, 2, MIN(left, ROUTER_ADDRESS_S) * 1000) == 0 &&
               !has_new_address(r)) {
            left -= ROUTER_ADDRESS_S;
        }
    }
    return p[0].revents == 0 ||
           read(STDIN_FILENO, &r->wanted, sizeof r->wanted) == sizeof r->wanted;
}

static void keep_open(struct router *r)
{
    uint32_t retry = ROUTER_RETRY_S, seconds;

    do {
        struct portmap_state s;

        alarm(ROUTER_TRY_S);
        s = ask(r);
        alarm(0);
        send(STDIN_FILENO, &s, sizeof s, MSG_NOSIGNAL);
        seconds = s.port != 0 ? r->lease.got.seconds / 2 : retry;
        if (s.port != 0 && r->wanted != 0 && s.port != r->wanted) {
            seconds = MIN(seconds, LEASE_CONTESTED_S);
        }
        retry = s.port != 0 ? ROUTER_RETRY_S : MIN(2 * retry, ROUTER_LOOK_S);
    } while (rest(r, seconds));
    give_back(r);
}

static void confine(void)
{
    int null = open("/dev/null", O_WRONLY | O_CLOEXEC);

    if (null >= 0) { /* the library prints its complaints */
        dup2(null, STDOUT_FILENO);
        dup2(null, STDERR_FILENO);
        close(null);
    }
    prctl(PR_SET_NAME, PORTMAP_PROGRAM);
    signal(SIGPIPE, SIG_IGN);
    setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
#ifndef P2P_INSTRUMENTED /* sanitizers reserve terabytes */
    setrlimit(RLIMIT_DATA, &(struct rlimit){ROUTER_MEMORY, ROUTER_MEMORY});
#endif
    confine_files(NULL, NULL);
    confine_sockets();
}

void router_take_over(int argc, char **argv)
{
    struct router r = {.news = -1};

    if (argc != 5 || strcmp(argv[0], PORTMAP_PROGRAM) != 0) {
        return;
    }
    r.host = argv[1];
    r.lease.port = (uint16_t)strtoul(argv[2], NULL, 10);
    r.wanted = (uint16_t)strtoul(argv[4], NULL, 10);
    lease_load_secret(argv[3]);
    confine();
    keep_open(&r);
    exit(EXIT_SUCCESS);
}
