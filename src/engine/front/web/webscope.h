/* SPDX-License-Identifier: MIT */
/* webscope: the interface between a web server (webserver.h) and the owner of
 * the links (weblink.c): the server's setup, and the callbacks by which it asks
 * what a token gives access to. */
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

/* The kinds of listener. Each link works on only one of them. */
enum webserver_kind {
    WEBSERVER_PUBLIC, /* HTTPS, or plain HTTP for a reverse proxy */
    WEBSERVER_LOCAL,  /* plain HTTP on 127.0.0.1, without speed limits */
    WEBSERVER_HOME,   /* plain HTTP in a private network */
    WEBSERVER_KINDS
};

/* What a link gives access to. The pointers are valid until the loop's next
 * turn. */
struct webserver_scope {
    uint64_t id; /* of the link; not 0 */
    const char *group;
    const char *name; /* of the linked item; NULL for a link to a whole group */
    const char *path; /* of a file or folder inside that item; or NULL */
    int64_t until;    /* expiry in seconds since 1970; 0: none */
    bool has_lost_items;    /* some are gone from this computer */
    struct webinbox *inbox; /* NULL if the link allows no uploads */
    /* The copy into which guests may upload now, or NULL. */
    const struct index_row *original;
};

struct webserver_ops {
    /* Look up a token, and fill in `out`. Returns false if no such link exists
     * for this listener and guest address, or it has ended. `address` is NULL
     * for an internal request (a renewal, or cache warming), which skips the
     * address check. */
    bool (*resolve)(void *arg, const char *token, enum webserver_kind kind,
                    const char *address, struct webserver_scope *out);
    /* Whether the link `id` may serve this entry of the group's catalog now. */
    bool (*covers)(void *arg, uint64_t id, const struct catalog_file *f);
    /* Whether this version of a covered item is the content that the link was
     * made for, or descends from it (webcover.h). */
    bool (*admits)(void *arg, uint64_t id, const struct listing *version,
                   const struct manifest *m);
    /* Reports that a guest was sent `bytes` more bytes. Called at most once a
     * second for a response, and at its end. The link may have ended by
     * then. */
    void (*on_sent)(void *arg, uint64_t id, const char *address,
                    uint64_t bytes);
    /* Reports the end of an upload request. `added` is the new file,
     * [FOLDER/]GUEST/NAME, or NULL. `code` is as in struct webinbox_call. */
    void (*on_upload)(void *arg, uint64_t id, const char *added, int code);
};

struct webserver_setup {
    struct core *core;
    const char *host;   /* "" = all addresses */
    uint16_t port;      /* 0 = a free one */
    struct tlsctx *tls; /* the server takes a reference; NULL: plain HTTP */
    const char *url;    /* of the reverse proxy, or NULL */
    enum webserver_kind kind;
    const struct webserver_ops *ops;
    void *arg;
};

#endif /* P2P_ENGINE_WEBSCOPE_H */
