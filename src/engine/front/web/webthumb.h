/* SPDX-License-Identifier: MIT */
/* webthumb: produces a scaled copy of a JPEG photo for a guest. It comes from
 * the cache (thumbcache.h), or else from a sandboxed child process
 * (thumbchild.h). The photo's first byte is read before the cache is consulted,
 * so that a file that cannot be read gets no cached picture either.
 *
 *    first byte -> cache -> queue -> child -> stored -> done
 *                    '----------------------------------^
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
    WEBTHUMB_CHILDREN = 2, /* most children at once, for each listener */
    WEBTHUMB_WALL_S = 120, /* time limit of a child, including waits for data */
};

/* Call both on p2p-dl, at the same points as websources_new() and
 * websources_free(). `all` must not be NULL. */
struct webthumbs *webthumbs_new(struct core *c, struct loop *web);
void webthumbs_free(struct webthumbs *all);

/* Set how much disk space the cache must leave free. Any thread. */
void webthumbs_set_reserve(struct webthumbs *all, uint64_t bytes);
/* Have a disk worker empty the cache. Call it on p2p-dl. */
void webthumbs_clear_cache(struct core *c);

/* The rest of this header is for p2p-web. */
struct webthumb_setup {
    const char *group;
    const struct manifest_file *file;
    struct websource *source; /* borrowed; its range must be the whole file */
    /* True for a square thumbnail, false for a picture of screen size. */
    bool is_tile;
    bool must_be_whole; /* a JPEG that decodes only in part counts as corrupt */
    void (*on_ready)(void *arg); /* as in struct websource_setup */
    void *arg;
};
struct webthumb *webthumb_new(struct webthumbs *all,
                              const struct webthumb_setup *setup);
void webthumb_free(struct webthumb *t); /* at any time; NULL is allowed */

/* Advance the work. Returns 0 when it is done: `jpeg` is then initialised with
 * the picture, and the caller closes it; `taken` is the photo's date as
 * YYYYMMDD, or 0. After P2P_EAGAIN, call again when this on_ready or the
 * source's is called. Other errors are final: P2P_ENOTSUP for a picture of
 * another format, P2P_EINVAL for a file that is corrupt or exceeds a limit,
 * P2P_EIO or P2P_ETIMEDOUT if the child fails, and those of websource_read().
 */
int webthumb_read(struct webthumb *t, struct buf *jpeg, uint32_t *taken);

#endif /* P2P_ENGINE_WEBTHUMB_H */
