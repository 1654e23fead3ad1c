/* SPDX-License-Identifier: MIT */
/* webthumb: a scaled photo for a guest, from the cache or from a child process.
 *
 *   first byte -> cache -> queue -> child -> stored -> done
 *                   '----------------------------------^
 */
#ifndef P2P_ENGINE_WEBTHUMB_H
#define P2P_ENGINE_WEBTHUMB_H

#include <stdbool.h>
#include <stdint.h>

struct buf;
struct core;
struct loop;
struct manifest_file;
struct websource;
struct webthumb;
struct webthumbs;

enum {
    WEBTHUMB_CHILDREN = 2, /* at once, for each listener */
    WEBTHUMB_WALL_S = 120, /* of one child, with the wait for its bytes */
};

/* As websources_new() and websources_free(). */
struct webthumbs *webthumbs_new(struct core *c, struct loop *web);
void webthumbs_free(struct webthumbs *all);

void webthumbs_set_reserve(struct webthumbs *all,
                           uint64_t bytes); /* any thread */
void webthumbs_clear_cache(struct core *c); /* on p2p-dl */

/* The rest is for p2p-web. */
struct webthumb_setup {
    const char *group;
    const struct manifest_file *file;
    struct websource *source; /* borrowed; set to all of the file */
    bool is_tile;
    void (*on_ready)(void *arg); /* as the source's */
    void *arg;
};
struct webthumb *webthumb_new(struct webthumbs *all,
                              const struct webthumb_setup *setup);
void webthumb_free(struct webthumb *t); /* at any time; NULL is allowed */

/* 0: `jpeg` is initialised and filled, and `taken` is as in wire/thumbmsg.h.
 * P2P_EAGAIN: on_ready follows, this one or the source's. Other codes are
 * final: P2P_ENOTSUP for another format, P2P_EINVAL for a JPEG that is bad or
 * beyond a limit, and those of websource_read(). */
int webthumb_read(struct webthumb *t, struct buf *jpeg, uint32_t *taken);

#endif /* P2P_ENGINE_WEBTHUMB_H */
