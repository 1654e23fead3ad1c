/* SPDX-License-Identifier: MIT */
/* webscope: what a listener is told of links, and asks their owner. */
#ifndef P2P_ENGINE_WEBSCOPE_H
#define P2P_ENGINE_WEBSCOPE_H

#include <stdbool.h>
#include <stdint.h>

struct catalog_file;
struct core;
struct tlsctx;

enum { WEBSERVER_TOKEN_MAX = 32 /* characters */ };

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

#endif /* P2P_ENGINE_WEBSCOPE_H */
