/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/scan/read_ahead.h"

#include <fcntl.h>
#include <pthread.h>
#include <stdlib.h>
#include <sys/param.h>
#include <sys/resource.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/scan/tree.h"
#include "util/fd.h"
#include "util/mem.h"

/* Linux cuts a request to the disk's read-ahead size, which is this by
 * default. */
enum { REQUEST_BYTES = 128 * 1024 };

struct read_ahead {
    const struct tree *tree;
    uint32_t piece_length;
    pthread_mutex_t lock; /* for the rest; held while requests are made */
    uint32_t piece;       /* the first that is not covered yet */
    size_t file;          /* none before it has that piece */
    long blocks_read;     /* by this process, at the last call */
};

struct read_ahead *read_ahead_new(const struct tree *t, uint32_t piece_length)
{
    struct read_ahead *r = mem_calloc(1, sizeof *r);

    r->tree = t;
    r->piece_length = piece_length;
    r->blocks_read = -1;
    pthread_mutex_init(&r->lock, NULL);
    return r;
}

void read_ahead_free(struct read_ahead *r)
{
    if (r != NULL) {
        pthread_mutex_destroy(&r->lock);
        free(r);
    }
}

/* Whether anything was read from a disk since the last call. If not, the data
 * is in the cache, and requests would only cost time. */
static bool uses_disk(struct read_ahead *r)
{
    const long before = r->blocks_read;
    struct rusage usage;

    if (getrusage(RUSAGE_SELF, &usage) == 0) {
        r->blocks_read = usage.ru_inblock;
    }
    return r->blocks_read != before;
}

/* Request the part of `f` from r->piece until `end`. Errors are left to the
 * worker that reads it. A hole would fill the cache with zeros. */
static void request(const struct read_ahead *r, const struct tree_file *f,
                    uint32_t end)
{
    const uint64_t from =
        (uint64_t)(r->piece - f->first_piece) * r->piece_length;
    const uint64_t to =
        MIN((uint64_t)(end - f->first_piece) * r->piece_length, f->stamp.size);
    struct stat status;
    const int fd = beneath_open_file(r->tree->dir, f->path, O_RDONLY, &status);

    for (uint64_t at = from; fd >= 0 && at < to; at += REQUEST_BYTES) {
        const size_t size = (size_t)MIN(to - at, REQUEST_BYTES);

        if (!fd_is_hole(fd, size, at)) {
            (void)posix_fadvise(fd, (off_t)at, (off_t)size,
                                POSIX_FADV_WILLNEED);
        }
    }
    fd_close(fd);
}

void read_ahead_until(struct read_ahead *r, uint32_t end)
{
    pthread_mutex_lock(&r->lock);
    if (r->piece < end && !uses_disk(r)) {
        r->piece = end;
    }
    while (r->piece < end) {
        const struct tree_file *f = &r->tree->files[r->file];
        const uint32_t file_end = f->first_piece + f->piece_count;

        if (r->piece >= file_end) {
            r->file++;
        } else {
            if (!f->is_restored) {
                request(r, f, end);
            }
            r->piece = MIN(file_end, end);
        }
    }
    pthread_mutex_unlock(&r->lock);
}
