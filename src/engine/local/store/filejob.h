/* SPDX-License-Identifier: MIT */
/* filejob: work on an item's files that runs in the worker pool and comes back
 * to the loop: open, stamp, verify, delete.
 */
#ifndef P2P_ENGINE_FILEJOB_H
#define P2P_ENGINE_FILEJOB_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/local/index/indexrow.h"
#include "engine/local/store/place.h"
#include "util/buf.h"
#include "util/err.h"

struct disk_port;
struct content;
struct manifest;
struct profiledb;
struct storage;
struct bitfield;
struct item_record;
struct storage_stamp;

enum filejob_origin {
    FILEJOB_DISK,     /* remembered: open what is there */
    FILEJOB_SHARE,    /* new: remember it; the files are complete */
    FILEJOB_DOWNLOAD, /* new: remember it; find or make the files */
};

/* What a download starts from, beside its record. All is owned. */
struct filejob_wish {
    struct item_record *previous; /* what the copy's row has said; or NULL */
    struct bitfield *asked; /* NULL, or the only deleted files that come back */
    /* The keys of the item's other rows. Afterwards: of those whose place is
     * missing, and whether one of them may have moved to this place. */
    struct index_key *others;
    size_t other_count;
    bool has_moved;
    bool is_by_author;  /* its listing; else it replaces no other version */
    bool needs_staging; /* to go on; else P2P_ECANCELED */
    /* Packed, for each source: root, directory, path (NULL: it is in the
     * trash), and `item` as in struct storage_source. */
    struct buf siblings;
};
void filejob_wish_close(const struct filejob_wish *w);

/* What opening found. On failure `storage` is NULL. */
struct filejob_opened {
    struct err err;
    enum place_state place;    /* after a failure */
    struct storage *storage;   /* reference handed over */
    struct bitfield *verified; /* pieces that are there; handed over */
    bool has_changed; /* complete once, but some files are not what was hashed:
                         their pieces are not among `verified` */
    /* Of a download, and borrowed. The caller may swap the record with its own.
     */
    struct item_record *record;
    const struct filejob_wish *wish;
};
typedef void (*filejob_opened_cb)(void *arg,
                                  const struct filejob_opened *result);

/* Open the files of the complete `r`, which is copied. `leaves_path` (SHARE;
 * may be NULL) becomes the item's leaves file. `replaced` (likewise) is the
 * version that its place had, if that is in memory. `checker` (DISK;
 * likewise) runs on the worker: if it returns true and adds all files to its
 * set, they have their stored stamps and are not examined. */
typedef bool (*filejob_checker)(const struct item_record *, struct bitfield *);
void filejob_open(struct disk_port *port, struct profiledb *db,
                  const struct item_record *r, enum filejob_origin origin,
                  const char *leaves_path, const struct manifest *replaced,
                  filejob_checker checker, filejob_opened_cb cb, void *arg);

/* The same for an unfinished one, which is taken, like the members of `w`. On
 * the worker `opener` makes its storage; then it is stored in place of the
 * previous one. */
typedef int (*filejob_opener)(struct profiledb *db, struct item_record *r,
                              struct filejob_wish *w, struct storage **out,
                              struct err *e);
void filejob_open_download(struct disk_port *port, struct profiledb *db,
                           struct item_record *r, const struct filejob_wish *w,
                           filejob_opener opener, filejob_opened_cb cb,
                           void *arg);

typedef void (*filejob_done_cb)(void *arg, int code, const char *why);

/* Stamps of a complete item; `cb` gets them (owned by it; NULL on failure). All
 * but LOOK tell them to the storage and store `r` with them, as it is when `cb`
 * runs. */
enum filejob_stamps {
    FILEJOB_STAMPS_LOOK,   /* as the files are now */
    FILEJOB_STAMPS_HASHED, /* as they were when they were hashed: who writes to
                              them between is noticed */
};
typedef void (*filejob_stamped_cb)(void *arg, int code, const char *why,
                                   struct storage_stamp *stamps);
void filejob_stamp(struct disk_port *port, struct content *content,
                   const struct item_record *r, enum filejob_stamps which,
                   filejob_stamped_cb cb, void *arg);

/* place_look_at(); `why` is empty when the item is here. */
typedef void (*filejob_placed_cb)(void *arg, enum place_state state,
                                  const char *why);
void filejob_look(struct disk_port *port, struct content *content,
                  const struct item_record *r, filejob_placed_cb cb, void *arg);

/* Hash every piece that is not `known` to be good; there is at least one.
 * `on_progress` with bytes done, then `on_done` with the good pieces (owned by
 * it). A code and `why` when some could not be read, so that nothing is known
 * of them: that is not the same as pieces that no longer fit. */
struct filejob_verify;
struct filejob_verify_ops {
    void (*on_progress)(void *arg, uint64_t done);
    void (*on_done)(void *arg, int code, const char *why,
                    struct bitfield *good);
};
struct filejob_verify *
filejob_verify_start(struct disk_port *port, struct content *content,
                     const struct bitfield *known,
                     const struct filejob_verify_ops *ops, void *arg);

/* No callback follows. */
void filejob_verify_cancel(struct filejob_verify *v);

enum filejob_removal {
    FILEJOB_REMOVE_NOTHING,
    FILEJOB_REMOVE_STAGING,    /* only of an unfinished record */
    FILEJOB_REMOVE_UNFINISHED, /* the same, after placing its finished files */
    FILEJOB_REMOVE_OURS, /* also the unchanged files that we have downloaded */
};

/* On the worker, `take` removes the `placed` files, as removal_take() does. */
struct filejob_taker {
    int (*take)(void *arg, struct profiledb *db, const struct item_record *r,
                const struct bitfield *placed, struct err *e);
    void *arg;
};

/* Forget the item, and take its data away when asked to (removal.h). `r` and
 * the taker's `arg` must not be touched until `cb` runs. */
void filejob_forget(struct disk_port *port, struct content *content,
                    const struct item_record *r, enum filejob_removal removal,
                    struct filejob_taker taker, filejob_done_cb cb, void *arg);

#endif /* P2P_ENGINE_FILEJOB_H */
