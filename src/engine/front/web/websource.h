/* SPDX-License-Identifier: MIT */
/* websource: reads the verified bytes of an item for a response on the thread
 * p2p-web. Missing data is downloaded from the swarm, with priority for the
 * range that is being read. */
#ifndef P2P_ENGINE_WEBSOURCE_H
#define P2P_ENGINE_WEBSOURCE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct bitfield;
struct core;
struct index_row;
struct listing;
struct loop;
struct manifest;
struct websource;
struct websources;

enum {
    WEBSOURCE_READ_MAX = 256 * 1024, /* most bytes that one read returns */
    /* A read that gets no byte for this long fails with P2P_ETIMEDOUT. */
    WEBSOURCE_STALL_MS = 60000,
    /* The shorter timeout for the first byte when waiting is futile, as when
     * nobody online has the item. */
    WEBSOURCE_FUTILE_MS = 4000,
    /* How long websource_look() waits for a peer that has a missing piece. */
    WEBSOURCE_SEEDER_MS = 15000,
    WEBSOURCE_EPAUSED = -200, /* an error code in addition to those of err.h */
};

/* Call both on p2p-dl, while the loop `web` is not running. Create the sources
 * before its thread starts. Free them after that thread has ended with every
 * source closed, but before loop_free() and before the transfer pool is
 * closed. */
struct websources *websources_new(struct core *c, struct loop *web);
void websources_free(struct websources *all); /* NULL is allowed. */

/* The files of a folder item that are known to be edited or missing, while
 * others are still intact. Returns a set of file indexes, which the caller
 * frees; NULL for any other item, and for NULL. Call it on p2p-dl. */
struct bitfield *websource_changes(const struct index_row *row);

/* The rest of this header is for p2p-web. websource_open() copies or references
 * the data that the setup points to. */
struct websource_setup {
    const char *group;
    const struct listing *listing; /* must be valid in the group's catalog */
    const char *publisher;
    const struct manifest *manifest; /* of `listing` */
    /* The file or subfolder that may be downloaded, as the manifest spells it,
     * without a trailing slash. NULL or "": the whole item. */
    const char *path;
    /* The response has already begun, so wait for the first byte too: neither
     * WEBSOURCE_FUTILE_MS nor WEBSOURCE_EPAUSED applies. */
    bool is_patient;
    bool is_background; /* do not give the range download priority */
    bool is_played;     /* by a media player; see playback.h */
    bool is_local_only; /* fail with P2P_ENOENT instead of downloading */
    /* Called after P2P_EAGAIN, when the read should be repeated. It is never
     * called from inside a websource function. */
    void (*on_ready)(void *arg);
    void *arg;
};
struct websource *websource_open(struct websources *all,
                                 const struct websource_setup *setup);
void websource_close(struct websource *s); /* at any time; NULL is allowed */

/* Select the range to read: `length` bytes from `offset` of file number `file`,
 * which must be at or below `path`. Call it again only when no read is pending,
 * such as for the next file of a ZIP. */
void websource_seek(struct websource *s, size_t file, uint64_t offset,
                    uint64_t length);

/* Read up to `size` bytes of that range. Returns their number, or 0 at the end
 * of the range. After P2P_EAGAIN, on_ready is called; `data` need not stay
 * valid. Other errors are final, among them:
 *    P2P_EVERIFY        the file has changed on the disk
 *    P2P_EBUSY          the user has paused or stopped the item
 *    P2P_ETIMEDOUT      nobody sends the data
 *    WEBSOURCE_EPAUSED  a pause here or at the seeders blocks the first byte */
int websource_read(struct websource *s, void *data, size_t size);

/* After a read that gave bytes: whether they came from a finished copy. */
bool websource_is_complete(const struct websource *s);

/* Check that the files below `path` are likely to be readable: connected peers
 * have all missing pieces, one of those arrives, and no stamp (size and times)
 * has changed. Use it instead of seeking and reading. The set of files
 * `left_out` (may be NULL) is ignored. Returns 0, or an error as
 * websource_read() does. */
int websource_look(struct websource *s, const struct bitfield *left_out);

#endif /* P2P_ENGINE_WEBSOURCE_H */
