/* SPDX-License-Identifier: MIT */
/* lastcopy: removes a copy as removal.h does, except that its files go to the
 * trash, since they may exist nowhere else. Only partial data is put aside. For
 * workers. */
#ifndef P2P_ENGINE_LASTCOPY_H
#define P2P_ENGINE_LASTCOPY_H

#include <stdbool.h>
#include <stdint.h>

struct bitfield;
struct err;
struct item_aside;
struct item_record;
struct profiledb;

enum lastcopy_outcome {
    LASTCOPY_NONE,       /* nothing needed the trash */
    LASTCOPY_TRASHED,    /* the version is in the trash */
    LASTCOPY_EDITS,      /* unpublished edits are, perhaps with the version */
    LASTCOPY_DELETED,    /* the disk had no room to record the trash */
    LASTCOPY_EDITS_STAY, /* likewise, and the edits were left in place */
};

struct lastcopy_order {
    bool may_delete; /* --delete: a full disk does not stop the removal */
    /* The results. `bin` is the bin that has got published files, for free(),
     * or NULL; `bytes` is their size. */
    enum lastcopy_outcome outcome;
    char *bin;
    uint64_t bytes;
};

/* Remove the `placed` files (NULL: all) of `r`. `order` is a struct
 * lastcopy_order; this is a filejob_taker. Returns 0, or a negative error code
 * with the copy as it was. */
int lastcopy_remove(void *order, struct profiledb *db,
                    const struct item_record *r, const struct bitfield *placed,
                    struct err *e);

/* removal_undo(), also for files in the trash. `r` is the removed record. */
int lastcopy_undo(struct profiledb *db, const struct item_aside *removed,
                  const struct item_record *r, struct item_record **out,
                  struct err *e);

#endif /* P2P_ENGINE_LASTCOPY_H */
