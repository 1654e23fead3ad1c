/* SPDX-License-Identifier: MIT */
/* storage_update_internal: what the files of storage_update.h share. */
#ifndef P2P_ENGINE_STORAGE_UPDATE_INTERNAL_H
#define P2P_ENGINE_STORAGE_UPDATE_INTERNAL_H

#include <stdbool.h>

#include "engine/local/store/storage_files.h"
#include "engine/local/update/diff.h"

struct apply_result;

struct storage_update {
    struct profiledb *db;
    struct item_record *wanted, *base; /* the latter: NULL for nothing */
    char *notice; /* these three under the storage's lock */
    bool is_conflict;
    unsigned trashed;
    unsigned rescues;               /* under its claim_lock */
    uint64_t changes;               /* of the profile, with its row */
    bool is_sure;                   /* as in struct apply_task */
    const struct bitfield *omitted; /* likewise; borrowed */
    const struct map *spared;       /* the same */
    char **trashed_at;              /* the same, but owned */
    bool is_done;
    struct diff_counts changed; /* since the base, once it is done */
    unsigned removed;           /* as in struct apply_result */
};

extern const struct storage_ops storage_update_ops;

/* Note which files are in place, and what is to be told. */
void storage_update_take(struct storage *s, const struct apply_result *result);

#endif /* P2P_ENGINE_STORAGE_UPDATE_INTERNAL_H */
