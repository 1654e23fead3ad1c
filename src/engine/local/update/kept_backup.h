/* SPDX-License-Identifier: MIT */
/* kept_backup: copies the kept files (kept.h) of one copy to another copy,
 * whose kept files they become. It blocks, so a worker runs it. */
#ifndef P2P_ENGINE_KEPT_BACKUP_H
#define P2P_ENGINE_KEPT_BACKUP_H

#include <stdatomic.h>
#include <stdint.h>

#include "engine/local/index/indexrow.h"
#include "util/err.h"

struct kept_folder {
    uint8_t copy[INDEX_HASH];
    char *path;
    /* Only during the run. */
    int fd;
    struct map *list;
};

struct kept_backup {
    struct profiledb *db;
    struct kept_folder from, to;
    struct manifest *manifest;            /* the version that `to` has */
    struct file_selection *filter, *only; /* a file must pass both */
    const atomic_bool *is_stopped;
    bool has_copied;
    struct err err; /* of the first file that could not be copied */
};

void kept_backup_run(struct kept_backup *b);

#endif /* P2P_ENGINE_KEPT_BACKUP_H */
