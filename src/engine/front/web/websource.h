/* SPDX-License-Identifier: MIT */
/* websource: the verified bytes of an item, for a reader on the thread p2p-web.
 * What is not here yet is downloaded, the range that is being read first.
 */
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
    WEBSOURCE_READ_MAX = 256 * 1024, /* bytes of one read */
    WEBSOURCE_STALL_MS = 60000,      /* without a byte: P2P_ETIMEDOUT */
    WEBSOURCE_FUTILE_MS = 4000,      /* the same, when none can come */
    WEBSOURCE_EPAUSED = -200,        /* an error code beside those of err.h */
};

/* On p2p-dl, while `web` does not run: before its thread starts, and after it
 * has ended with all sources closed, but before loop_free() and before the
 * transfers' pool is closed. */
struct websources *websources_new(struct core *c, struct loop *web);
void websources_free(struct websources *all); /* NULL is allowed. */

/* The files of a folder that are known to be edited or gone, while others of
 * them are sound. All zero for any other item. */
struct websource_changes {
    struct bitfield *files; /* bitfield_free() */
    uint64_t size;
};
struct websource_changes websource_changes(const struct index_row *row);

/* The rest is for p2p-web. All is copied or referenced. */
struct websource_setup {
    const char *group;
    const struct listing *listing; /* it counts in the group */
    const char *publisher;
    const struct manifest *manifest; /* what the listing names */
    /* The file or sub-folder that may be downloaded, as the manifest spells it,
     * without a last slash. NULL or "": the whole item. */
    const char *path;
    bool is_patient;    /* a response has begun: no WEBSOURCE_FUTILE_MS */
    bool is_background; /* its download goes ahead of no other */
    bool is_local_only; /* P2P_ENOENT instead of a download */
    /* After P2P_EAGAIN: read again. Never inside another call of these. */
    void (*on_ready)(void *arg);
    void *arg;
};
struct websource *websource_open(struct websources *all,
                                 const struct websource_setup *setup);
void websource_close(struct websource *s); /* at any time; NULL is allowed */

/* Read `length` bytes from `offset` of file number `file`, which is at or below
 * `path`. Again after the last of them, as for the next file of a ZIP. */
void websource_seek(struct websource *s, size_t file, uint64_t offset,
                    uint64_t length);

/* The next bytes of that range, at most `size`: how many, or 0 at its end.
 * P2P_EAGAIN: on_ready follows; `data` is not kept. Other codes are final:
 * P2P_EVERIFY when the file has changed, P2P_EBUSY when the user has paused or
 * stopped it, P2P_ETIMEDOUT when nobody sends it, WEBSOURCE_EPAUSED when a
 * pause here or at the seeders holds up the first byte. */
int websource_read(struct websource *s, void *data, size_t size);

/* Instead of seeking and reading: can all below `path` be read, as far as its
 * first byte and the stamps tell? 0, or a code as above. The files in
 * `left_out` (or NULL) do not count. */
int websource_look(struct websource *s, const struct bitfield *left_out);

#endif /* P2P_ENGINE_WEBSOURCE_H */
