/* SPDX-License-Identifier: MIT */
/* storage_update_internal: the state behind storage_update.h, shared by
 * storage_update.c, storage_update_ops.c and revert.c. */
#ifndef P2P_ENGINE_STORAGE_UPDATE_INTERNAL_H
#define P2P_ENGINE_STORAGE_UPDATE_INTERNAL_H

#include <stdbool.h>

#include "engine/local/store/storage_files.h"
#include "engine/local/update/diff.h"

struct apply_result;

struct storage_update {
    struct profiledb *db;
    struct item_record *wanted, *base; /* NULL `base`: nothing was there */
    char *notice; /* this and the next two: guarded by the storage's lock */
    bool is_conflict;
    unsigned trashed;
    unsigned rescues; /* guarded by the storage's claim_lock */
    /* The names of the items whose trash was read, and by root the
     * struct storage_source of its files; or NULL. Guarded by claim_lock. */
    struct map *searched_items, *trashed_sources;
    /* A value of profiledb_changes() that includes the copy's row. The database
     * must be durable up to it before the final rename. */
    uint64_t changes;
    bool is_sure;                   /* as in struct apply_task */
    const struct bitfield *omitted; /* as there; borrowed */
    const struct map *spared;       /* as there; borrowed */
    char **trashed_at;              /* as there; owned */
    bool is_done, has_written;
    struct diff_counts changed; /* the diff from the base, once `is_done` */
    unsigned removed;           /* as in struct apply_result */
};

extern const struct storage_ops storage_update_ops;

/* Copy from `result` which files are in place, and the notice for the user. */
void storage_update_take(struct storage *s, const struct apply_result *result);

#endif /* P2P_ENGINE_STORAGE_UPDATE_INTERNAL_H */
