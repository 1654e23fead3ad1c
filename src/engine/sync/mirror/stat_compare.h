/* SPDX-License-Identifier: MIT */
/* stat_compare: lists the files of a copy that are new, changed, renamed or
 * removed, by comparing their metadata with the item's record. For workers. */
#ifndef P2P_ENGINE_STAT_COMPARE_H
#define P2P_ENGINE_STAT_COMPARE_H

#include <stdatomic.h>
#include <stdint.h>

#include "engine/local/scan/tree.h"
#include "msgq/rows.h"

struct hash_reuse;
struct err;

struct stat_compare_job {
    const atomic_bool *cancel;
    const char *downloads; /* sharing_list_downloads(); or NULL */
    /* If set, gets a row for each change, and a file that may have changed but
     * kept its size is hashed to be sure. If NULL, only stamps are compared. */
    struct rows *rows;
    tree_left_out_cb on_left_out; /* or NULL */
    void *arg;
    /* The result: the number of changes of each enum change_kind. */
    uint32_t counts[CHANGE_REMOVED + 1];
    uint32_t strays; /* new or renamed entries that `revert --exact` trashes */
};

/* Scan the copy of `item` and add its changes to `s`. Returns 0, or a negative
 * error code if the scan fails. Blocks. */
int stat_compare_run(struct stat_compare_job *s, const struct hash_reuse *item,
                     struct err *e);

/* Append a change to `rows`; the strings are copied. `from` is the old path of
 * a renamed file, else NULL. */
void stat_compare_add_row(struct rows *rows, enum change_source source,
                          enum change_kind kind, const char *path,
                          const char *from, uint64_t size);

#endif /* P2P_ENGINE_STAT_COMPARE_H */
