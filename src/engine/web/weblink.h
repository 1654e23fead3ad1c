/* SPDX-License-Identifier: MIT */
/* weblink: the links for browsers, and what each lets a guest have. Lives on
 * thread p2p-dl, as `web` of struct core.
 *
 * A link is https://HOST:PORT/TOKEN/, followed by the name if it is to a file.
 * Only the SHA-256 of the token is kept.
 */
#ifndef P2P_ENGINE_WEBLINK_H
#define P2P_ENGINE_WEBLINK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct catalog_file;
struct core;
struct weblink;

enum {
    WEBLINK_TOKEN_SIZE = 33, /* 32 hex digits and a NUL */
    WEBLINK_ID_SIZE = 9,     /* 8 hex digits and a NUL; no secret */
};

/* What a link covers now. Borrowed, until the callback returns. */
struct weblink_scope {
    struct core *core;
    const struct weblink *link;
    const char *id;
    const char *group; /* its name here */
    const char *maker;
    /* In the one item: a file, a folder, or "" for all of it. NULL: the link is
     * to the group, and has any number of items. */
    const char *path;
    int64_t until; /* seconds since 1970 */
    bool is_local;
};

/* `scope` is NULL for a token that is wrong or has ended, whose maker may not
 * share any more, or whose one item is not listed any more or is stopped. */
typedef void (*weblink_cb)(void *arg, const struct weblink_scope *scope);

/* To be asked for each request. `cb` runs exactly once, perhaps inside this
 * call; it waits for no tracker. A local link counts only on the local listener
 * (`is_local`), and no other does there. */
void weblink_resolve(struct core *c, const char *token, bool is_local,
                     weblink_cb cb, void *arg);

/* The newest version of each item that is still listed and not stopped; NULL
 * after the last. `cursor` begins at 0. `label` (NULL allowed) gets its name in
 * URLs, pages and ZIP, which no other item of the link has. */
const struct catalog_file *weblink_next(const struct weblink_scope *scope,
                                        size_t *cursor, const char **label);

/* The one with this label, or NULL. */
const struct catalog_file *weblink_find(const struct weblink_scope *scope,
                                        const char *label);

/* `bytes` more have left for the guest at `address` (without a port). Nothing
 * happens when the link has ended. */
void weblink_count(struct core *c, const char *id, const char *address,
                   uint64_t bytes);

#endif /* P2P_ENGINE_WEBLINK_H */
