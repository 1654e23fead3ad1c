/* SPDX-License-Identifier: MIT */
/* webscope: what a listener is told of links, and asks their owner. */
#ifndef P2P_ENGINE_WEBSCOPE_H
#define P2P_ENGINE_WEBSCOPE_H

#include <stdbool.h>
#include <stdint.h>

struct catalog_file;
struct core;
struct index_row;
struct listing;
struct manifest;
struct tlsctx;
struct webinbox;

enum { WEBSERVER_TOKEN_MAX = 32 /* characters */ };

/* A link works on one listener. */
enum webserver_kind {
    WEBSERVER_PUBLIC, /* HTTPS, or plain HTTP for a reverse proxy */
    WEBSERVER_LOCAL,  /* plain HTTP on 127.0.0.1, without speed limits */
    WEBSERVER_HOME,   /* plain HTTP in a private network */
    WEBSERVER_KINDS
};

/* What a link covers. The texts are borrowed until the loop's next turn. */
struct webserver_scope {
    uint64_t id; /* of the link; not 0 */
    const char *group;
    const char *name;       /* of its item; NULL: it is the group's link */
    const char *path;       /* of a file or folder inside that item; or NULL */
    int64_t until;          /* seconds since 1970; 0: it does not end */
    struct webinbox *inbox; /* NULL: guests add nothing */
    const struct index_row *original; /* to which they may add now, or NULL */
};

struct webserver_ops {
    /* False: there is no such link on this listener and for this caller, or it
     * has ended. `address` is NULL for a caller who was let in before. */
    bool (*resolve)(void *arg, const char *token, enum webserver_kind kind,
                    const char *address, struct webserver_scope *out);
    /* May this item, which counts in the group's catalog, leave by that link
     * now? */
    bool (*covers)(void *arg, uint64_t id, const struct catalog_file *f);
    /* Is this version of such an item what the link was made for? */
    bool (*admits)(void *arg, uint64_t id, const struct listing *version,
                   const struct manifest *m);
    /* A guest got so many more bytes. At most once a second for a response,
     * and at its end; the link may have ended. */
    void (*on_sent)(void *arg, uint64_t id, const char *address,
                    uint64_t bytes);
    /* A request has added [FOLDER/]GUEST/NAME (or NULL), and ended with this
     * code of webinbox.h. */
    void (*on_upload)(void *arg, uint64_t id, const char *added, int code);
};

struct webserver_setup {
    struct core *core;
    const char *host;   /* "" = all addresses */
    uint16_t port;      /* 0 = a free one */
    struct tlsctx *tls; /* referenced; NULL: plain HTTP */
    const char *url;    /* of the reverse proxy, or NULL */
    enum webserver_kind kind;
    const struct webserver_ops *ops;
    void *arg;
};

#endif /* P2P_ENGINE_WEBSCOPE_H */
