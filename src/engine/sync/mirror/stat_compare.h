/* SPDX-License-Identifier: MIT */
/* stat_compare: finds an item's changed files by their metadata. Workers. */
#ifndef P2P_ENGINE_STAT_COMPARE_H
#define P2P_ENGINE_STAT_COMPARE_H

#include <stdatomic.h>
#include <stdint.h>

#include "msgq/rows.h"

struct hash_reuse;
struct err;
struct leftout;

struct stat_compare_job {
    const atomic_bool *cancel;
    const char *downloads; /* sharing_list_downloads(); or NULL */
    /* Gets a row for each change, and then a file of the old size is hashed.
     * NULL: only stamps are compared. */
    struct rows *rows;
    struct leftout *left_out; /* takes that of the scan; or NULL */
    uint32_t counts[CHANGE_REMOVED + 1];
};

int stat_compare_run(struct stat_compare_job *s, const struct hash_reuse *item,
                     struct err *e);

/* `from` may be NULL. */
void stat_compare_add_row(struct rows *rows, enum change_source source,
                          enum change_kind kind, const char *path,
                          const char *from, uint64_t size);

#endif /* P2P_ENGINE_STAT_COMPARE_H */
