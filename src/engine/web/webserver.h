/* SPDX-License-Identifier: MIT */
/* webserver: one listener for links, with a thread of its own (p2p-web), so
 * that members never wait for a guest.
 *
 * Its addresses are /TOKEN/ and /TOKEN/PATH; a link to a file is /TOKEN/NAME.
 * For each request p2p-dl decides what may leave. All functions here, and the
 * calls back, run on p2p-dl.
 */
#ifndef P2P_ENGINE_WEBSERVER_H
#define P2P_ENGINE_WEBSERVER_H

#include <stdbool.h>
#include <stdint.h>

struct catalog_file;
struct core;
struct err;
struct tlsctx;
struct webserver;

enum { WEBSERVER_TOKEN_MAX = 32 /* characters of [A-Za-z0-9_-] */ };

/* What a link covers. The texts are borrowed until the loop's next turn. */
struct webserver_scope {
    uint64_t id; /* of the link; not 0 */
    const char *group;
    const char *name; /* of its item; NULL: it is the group's link */
    const char *path; /* of a file or folder inside that item; or NULL */
    int64_t until;    /* seconds since 1970; 0: it does not end */
};

struct webserver_ops {
    /* False: there is no such link on this listener, or it has ended. */
    bool (*resolve)(void *arg, const char *token, bool is_local,
                    struct webserver_scope *out);
    /* May this item, which counts in the group's catalog, leave by that link
     * now? */
    bool (*covers)(void *arg, uint64_t id, const struct catalog_file *f);
    /* A guest got so many more bytes. At most once a second for a response,
     * and at its end; the link may have ended. */
    void (*on_sent)(void *arg, uint64_t id, const char *address,
                    uint64_t bytes);
};

struct webserver_setup {
    struct core *core;
    const char *host;   /* "" = all addresses */
    uint16_t port;      /* 0 = a free one */
    struct tlsctx *tls; /* referenced; NULL: plain HTTP */
    bool is_local;      /* for resolve(); speed limits do not hold there */
    const struct webserver_ops *ops;
    void *arg;
};

/* Listen and start the thread. P2P_EBUSY with a sentence when the port is
 * taken. */
int webserver_new(const struct webserver_setup *setup, struct webserver **out,
                  struct err *e);

/* Close all connections; blocks until the thread has ended. Not inside a call
 * back, and before the core's lists and transfers go. NULL is allowed. */
void webserver_free(struct webserver *s);

uint16_t webserver_port(const struct webserver *s);

/* Another certificate for new connections. It is referenced. */
void webserver_set_tls(struct webserver *s, struct tlsctx *tls);

/* Ask resolve() and covers() again for the running responses, and cut those
 * that fail: after a link has ended. It also happens each second. */
void webserver_recheck(struct webserver *s);

#endif /* P2P_ENGINE_WEBSERVER_H */
