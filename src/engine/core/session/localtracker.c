/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/session/localtracker.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "crypto/tlsctx.h"
#include "net/conn.h"
#include "net/dial.h"
#include "net/loop.h"
#include "util/contact.h"

enum {
    LOCALTRACKER_MS = 3000,
    UID_FIRST_PERSON = 1000,   /* UID_MIN of login.defs(5) */
    UID_FIRST_DYNAMIC = 61184, /* systemd's DynamicUser=, as in our unit */
    UID_LAST_DYNAMIC = 65519,
};

/* ---- Who listens -------------------------------------------------------- */

static bool is_trusted(unsigned long uid)
{
    return uid == geteuid() || uid < UID_FIRST_PERSON ||
           (uid >= UID_FIRST_DYNAMIC && uid <= UID_LAST_DYNAMIC);
}

/* Whether a socket at this address of /proc/net/tcp or tcp6 gets the calls to
 * 127.0.0.1. The kernel prints each 32 bits in the host's byte order. */
static bool takes_loopback(const char *hex)
{
    char own[9], mapped[33];

    (void)snprintf(own, sizeof own, "%08X", htonl(INADDR_LOOPBACK));
    (void)snprintf(mapped, sizeof mapped, "%016X%08X%s", 0U, htonl(0xffff),
                   own);
    return hex[strspn(hex, "0")] == '\0' || strcmp(hex, own) == 0 ||
           strcmp(hex, mapped) == 0;
}

static void count_listeners(const char *path, unsigned *trusted,
                            unsigned *others)
{
    FILE *f = fopen(path, "re");
    char line[256], address[33], port[5], state[3], uid[11];

    while (f != NULL && fgets(line, sizeof line, f) != NULL) {
        if (sscanf(line, "%*s %32[0-9A-F]:%4s %*s %2s %*s %*s %*s %10s",
                   address, port, state, uid) == 4 &&
            strcmp(state, "0A") == 0 && /* TCP_LISTEN */
            strtoul(port, NULL, 16) == CONTACT_TRACKER_PORT &&
            takes_loopback(address)) {
            ++*(is_trusted(strtoul(uid, NULL, 10)) ? trusted : others);
        }
    }
    if (f != NULL) {
        (void)fclose(f);
    }
}

/* ---- Whether it answers ------------------------------------------------- */

struct localtracker_probe {
    struct loop *loop;
    struct tlsctx *tls;
    struct dial *dial;
    struct conn *conn;
    bool has_answered;
};

static void stop(void *probe)
{
    loop_stop(((struct localtracker_probe *)probe)->loop);
}

static void on_open(void *probe)
{
    ((struct localtracker_probe *)probe)->has_answered = true;
    stop(probe);
}

static void on_close(void *probe, int code, const char *why)
{
    (void)code;
    (void)why;
    stop(probe);
}

static void on_dialed(void *probe, int fd, const char *why)
{
    static const struct conn_ops ops = {
        .on_open = on_open, .on_readable = stop, .on_close = on_close};
    struct localtracker_probe *p = probe;

    p->dial = NULL;
    if (fd < 0) {
        on_close(p, fd, why);
        return;
    }
    p->conn = conn_new(&(struct conn_setup){
        .loop = p->loop, .fd = fd, .tls = p->tls, .ops = &ops, .arg = p});
}

bool localtracker_is_at(const char *host, uint16_t port)
{
    struct localtracker_probe p = {.loop = loop_new(),
                                   .tls = tlsctx_new_tracker_client()};
    struct timer *limit = timer_new(p.loop, stop, &p);

    timer_start(limit, LOCALTRACKER_MS);
    p.dial = dial_start(p.loop, host, port, NULL, on_dialed, &p);
    loop_run(p.loop, NULL);
    dial_cancel(p.dial);
    conn_free(p.conn);
    timer_free(limit);
    tlsctx_unref(p.tls);
    loop_free(p.loop);
    return p.has_answered;
}

bool localtracker_answers(void)
{
    unsigned trusted = 0, others = 0;

    count_listeners("/proc/net/tcp", &trusted, &others);
    count_listeners("/proc/net/tcp6", &trusted, &others);
    return trusted > 0 && others == 0 &&
           localtracker_is_at(LOCALTRACKER_HOST, CONTACT_TRACKER_PORT);
}
